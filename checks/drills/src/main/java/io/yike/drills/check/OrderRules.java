package io.yike.drills.check;

import io.yike.cli.invariants.InvariantCheck.Harm;
import java.util.List;
import java.util.stream.Stream;

/// The invariants of orders, stock, couriers and payments.
final class OrderRules {

    private static final String ORDER = "order-service";
    private static final String STORE = "store-service";
    private static final String DISPATCH = "dispatch-service";

    private OrderRules() {}

    static List<Rule> all() {
        return Stream.of(orders(), stock(), oneAtATime(), money())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Rule> orders() {
        return List.of(
                new Rule(
                        1,
                        Harm.CONTRADICTED,
                        "An ended order has exactly one final event, which matches its state",
                        ORDER,
                        "select count(*) from orders where ended_at is not null",
                        """
                        select 'order ' || orders.id || ' is ' || orders.state || ', its timeline says '
                               || coalesce(string_agg(entry.type, ', ' order by entry.sequence), 'nothing')
                          from orders
                          left join timeline_entry entry
                            on entry.order_id = orders.id
                           and entry.type in ('order.completed', 'order.cancelled', 'order.unfulfilled', 'order.returned')
                         where orders.ended_at is not null
                         group by orders.id, orders.state
                        having count(entry.type) <> 1 or min(entry.type) <> 'order.' || orders.state"""),
                new Rule(
                        1,
                        Harm.CONTRADICTED,
                        "An open order has no final event",
                        ORDER,
                        "select count(*) from orders where ended_at is null",
                        """
                        select 'order ' || orders.id || ' is ' || orders.state || ', its timeline says ' || entry.type
                          from orders join timeline_entry entry on entry.order_id = orders.id
                         where orders.ended_at is null
                           and entry.type in ('order.completed', 'order.cancelled', 'order.unfulfilled', 'order.returned')"""),
                new Rule(
                        1,
                        Harm.LOST,
                        "A timeline counts from 1 without a gap",
                        ORDER,
                        "select count(*) from timeline_entry",
                        """
                        select 'order ' || order_id || ' has ' || count(*) || ' entries up to ' || max(sequence)
                          from timeline_entry
                         group by order_id having count(*) <> max(sequence)"""),
                new Rule(1, Harm.LOST, "Every order that an idempotency key refers to exists", ORDER, """
                        select count(*) from idempotency_key where operation = 'placeOrder' and status = 201""", """
                        select 'key ' || kept.key || ' of ' || kept.client || ' was answered with order '
                               || (kept.body::jsonb ->> 'orderId') || ', and there is none'
                          from idempotency_key kept
                         where kept.operation = 'placeOrder' and kept.status = 201
                           and not exists (
                               select from orders where orders.id = (kept.body::jsonb ->> 'orderId')::uuid)"""),
                new Rule(1, Harm.DOUBLED, "An order was placed under one idempotency key", ORDER, """
                        select count(*) from orders where placed_at > now() - interval '23 hours'""", """
                        with kept as (
                            select (body::jsonb ->> 'orderId')::uuid as order_id
                              from idempotency_key where operation = 'placeOrder' and status = 201)
                        select 'order ' || orders.id || ' was placed under ' || count(kept.order_id) || ' keys'
                          from orders left join kept on kept.order_id = orders.id
                         where orders.placed_at > now() - interval '23 hours'
                         group by orders.id having count(kept.order_id) <> 1"""));
    }

    private static List<Rule> stock() {
        return List.of(
                new Rule(
                        2,
                        Harm.OVERSOLD,
                        "No more is reserved than is on hand",
                        STORE,
                        "select count(*) from item",
                        """
                        select 'item ' || sku || ' of store ' || store_id || ': ' || reserved || ' of ' || on_hand
                          from item where reserved > on_hand or reserved < 0"""),
                new Rule(
                        2,
                        Harm.OVERSOLD,
                        "An item's reserved quantity equals the sum of its reservations",
                        STORE,
                        "select count(*) from item where reserved > 0",
                        """
                        select 'item ' || item.sku || ' of store ' || item.store_id || ': ' || item.reserved
                               || ' reserved, orders hold ' || coalesce(sum(reservation.quantity), 0)
                          from item
                          left join reservation on reservation.store_id = item.store_id and reservation.sku = item.sku
                         group by item.store_id, item.sku, item.reserved
                        having item.reserved <> coalesce(sum(reservation.quantity), 0)"""),
                new Rule(
                        2,
                        Harm.STUCK,
                        "An order that is over holds no stock",
                        STORE,
                        "select count(*) from routing where state in ('completed', 'failed', 'released')",
                        """
                        select 'order ' || routing.order_id || ' is ' || routing.state || ' and holds ' || reservation.sku
                          from routing join reservation on reservation.order_id = routing.order_id
                         where routing.state in ('completed', 'failed', 'released')"""),
                new Rule(
                        2,
                        Harm.OVERSOLD,
                        "An order reserves stock only at its own store",
                        STORE,
                        "select count(*) from reservation",
                        """
                        select 'order ' || routing.order_id || ' is at store ' || coalesce(routing.store_id::text, 'none')
                               || ' and holds ' || reservation.sku || ' at store ' || reservation.store_id
                          from routing join reservation on reservation.order_id = routing.order_id
                         where reservation.store_id is distinct from routing.store_id"""),
                new Rule(
                        2,
                        Harm.OVERSOLD,
                        "A completed order has sold what it was accepted with, once",
                        STORE,
                        "select count(*) from stock_movement where kind = 'sold'",
                        """
                        with sold as (
                            select order_id, sku, -sum(delta) as pieces
                              from stock_movement where kind = 'sold' group by order_id, sku),
                        accepted as (
                            select offer.order_id, line ->> 'sku' as sku,
                                   sum((line ->> 'quantity')::int * coalesce((line ->> 'grams')::int, 1)) as pieces
                              from offer join routing on routing.order_id = offer.order_id,
                                   jsonb_array_elements(coalesce(offer.accepted_lines, offer.lines)) line
                             where offer.state = 'completed' and routing.kind = 'routed'
                               and (line ->> 'quantity')::int > 0
                             group by offer.order_id, line ->> 'sku')
                        select 'order ' || accepted.order_id || ' took ' || accepted.pieces || ' of ' || accepted.sku
                               || ', sold were ' || coalesce(sold.pieces, 0)
                          from accepted
                          left join sold on sold.order_id = accepted.order_id and sold.sku = accepted.sku
                         where sold.pieces is distinct from accepted.pieces"""));
    }

    private static List<Rule> oneAtATime() {
        return List.of(
                new Rule(
                        3,
                        Harm.DOUBLED,
                        "An order is with one store at most",
                        STORE,
                        "select count(*) from offer",
                        """
                        select 'order ' || order_id || ' is with ' || count(*) || ' stores'
                          from offer where state in ('open', 'accepted', 'ready', 'completed')
                         group by order_id having count(*) > 1"""),
                new Rule(
                        3,
                        Harm.DOUBLED,
                        "An order records at most one acceptance",
                        ORDER,
                        "select count(*) from timeline_entry where type = 'order.accepted'",
                        """
                        select 'order ' || order_id || ' was accepted ' || count(*) || ' times'
                          from timeline_entry where type = 'order.accepted' group by order_id
                        having count(*) > 1 + (
                               select coalesce(jsonb_array_length(nullif(agreement #> '{amendments,passedOnBy}', 'null')), 0)
                                 from orders where orders.id = timeline_entry.order_id)"""),
                new Rule(
                        3,
                        Harm.CONTRADICTED,
                        "A delivery that is under way is in one slot, of its own courier",
                        DISPATCH,
                        "select count(*) from delivery",
                        """
                        select 'delivery ' || delivery.delivery_id || ' (' || delivery.state || ') is in '
                               || count(slot.delivery_id) || ' slots'
                          from delivery
                          left join courier_slot slot
                            on slot.delivery_id = delivery.delivery_id and slot.courier_id = delivery.courier_id
                         where delivery.state in ('assigned', 'at_pickup', 'picked_up', 'at_dropoff', 'returning')
                         group by delivery.delivery_id, delivery.state having count(slot.delivery_id) <> 1"""),
                new Rule(
                        3,
                        Harm.STUCK,
                        "A delivery that is over is in no slot",
                        DISPATCH,
                        "select count(*) from courier_slot where delivery_id is not null",
                        """
                        select 'delivery ' || delivery.delivery_id || ' is ' || delivery.state || ' and still with courier '
                               || slot.courier_id
                          from delivery join courier_slot slot on slot.delivery_id = delivery.delivery_id
                         where delivery.state in ('delivered', 'returned', 'cancelled')"""),
                new Rule(
                        3,
                        Harm.DOUBLED,
                        "A delivery is offered to one courier at a time",
                        DISPATCH,
                        "select count(*) from courier_offer",
                        """
                        select 'delivery ' || delivery_id || ' is offered to ' || count(*) || ' couriers'
                          from courier_offer where state = 'open' group by delivery_id having count(*) > 1"""),
                new Rule(
                        3,
                        Harm.DOUBLED,
                        "A delivery was taken as often as it was given",
                        DISPATCH,
                        "select count(*) from courier_offer where state = 'accepted'",
                        """
                        select 'delivery ' || delivery.delivery_id || ' was given ' || delivery.attempt || ' times and taken '
                               || count(offer.offer_id)
                          from delivery
                          left join courier_offer offer
                            on offer.delivery_id = delivery.delivery_id and offer.state = 'accepted'
                         group by delivery.delivery_id, delivery.attempt
                        -- A store takes its delivery without an offer, through a placeholder with the delivery's id.
                        having case when exists (select from courier where courier.courier_id = delivery.delivery_id)
                                    then count(offer.offer_id) >= delivery.attempt
                                    else count(offer.offer_id) <> delivery.attempt end"""));
    }

    private static List<Rule> money() {
        return List.of(
                new Rule(
                        1,
                        Harm.CONTRADICTED,
                        "Every journal of the ledger sums to zero",
                        ORDER,
                        "select count(*) from ledger_entry",
                        """
                        select 'journal ' || journal_id || ' sums to ' || sum(amount) || ' ' || currency
                          from ledger_entry group by journal_id, currency having sum(amount) <> 0"""),
                new Rule(
                        1,
                        Harm.CONTRADICTED,
                        "The city's own account never pays for goods",
                        ORDER,
                        "select count(*) from ledger_entry where party = 'city'",
                        """
                        select 'journal ' || journal_id || ' takes ' || -amount || ' ' || currency || ' from the city'
                          from ledger_entry where party = 'city' and code = 'margin' and amount < 0"""),
                new Rule(
                        1,
                        Harm.DOUBLED,
                        "No more is captured than was authorised",
                        ORDER,
                        "select count(*) from payment",
                        """
                        select 'order ' || order_id || ': ' || moved || ' of ' || amount
                          from payment where moved > amount"""),
                // A doubtful payment holds nothing. It is polled for a late authorisation until its quiet period ends.
                new Rule(1, Harm.STUCK, "An ended order has no payment hold", ORDER, """
                        select count(*) from payment join orders on orders.id = payment.order_id
                         where orders.ended_at is not null and payment.method in ('provider', 'credit', 'checkout')""", """
                        select 'order ' || orders.id || ' is ' || orders.state || ', its payment ' || payment.state
                          from payment join orders on orders.id = payment.order_id
                         where orders.ended_at is not null and payment.method in ('provider', 'credit', 'checkout')
                           and (payment.state in ('pending', 'authorised', 'capturing', 'releasing', 'capture_refused')
                               or (payment.state = 'doubtful' and payment.until <= now()))"""));
    }
}
