package io.yike.cli.invariants;

import io.yike.cli.invariants.InvariantCheck.Harm;
import io.yike.cli.invariants.InvariantCheck.Invariant;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Checks that order-, store- and dispatch-service agree about each order, which no single database can show.
public final class Agreement {

    private static final Set<String> ACCEPTED_STATES = Set.of("accepted", "ready", "completed");
    private static final Set<String> DELIVERY_OVER = Set.of("delivered", "returned", "cancelled");

    /// The delivery states from which a bag can no longer be handed over.
    private static final Set<String> STOPPED = Set.of("cancelled", "returning", "returned");

    private final Map<String, OrderRow> orders = new HashMap<>();
    private final Map<String, String> routings = new HashMap<>();
    private final Map<String, String> acceptedBy = new HashMap<>();
    private final Map<String, DeliveryRow> deliveries = new HashMap<>();

    /// Reads the downstream databases first: order-service stores a change before dispatch-service learns of it. Test
    /// orders are left out, because only order-service has them.
    public static Agreement read(Database dispatch, Database stores, Database orders) throws SQLException {
        return read(dispatch, stores, orders, new UUID(0, 0));
    }

    /// Reads only the orders from this id on. Ids rise with time.
    public static Agreement read(Database dispatch, Database stores, Database orders, UUID first) throws SQLException {
        var agreement = new Agreement();
        var from = " >= '" + first + "'";
        dispatch.rows(
                        "select order_id, state, store_id, platform_id, resident_id from delivery where order_id"
                                + from,
                        row -> Map.entry(
                                row.text(1),
                                new DeliveryRow(row.text(2), row.text(3), row.textOrNull(4), row.textOrNull(5))))
                .forEach(entry -> agreement.deliveries.put(entry.getKey(), entry.getValue()));
        stores.rows(
                        "select order_id, state from routing where order_id" + from,
                        row -> Map.entry(row.text(1), row.text(2)))
                .forEach(entry -> agreement.routings.put(entry.getKey(), entry.getValue()));
        stores.rows(
                        "select order_id, store_id from offer where state in ('accepted', 'ready', 'completed') and order_id"
                                + from,
                        row -> Map.entry(row.text(1), row.text(2)))
                .forEach(entry -> agreement.acceptedBy.put(entry.getKey(), entry.getValue()));
        orders.rows(
                        """
                        select orders.id, status, fulfilment, store_id,
                               -- A programme's office is stored as the buyer, and may not see the delivery.
                               buyer_role = 'platform' and agreement ->> 'programme' is null, buyer_id, resident_id,
                               exists (select from deadline where deadline.id = orders.id::text)
                               or exists (select from payment where payment.order_id = orders.id
                                             and payment.until > now() - interval '30 seconds'),
                               agreement #>> '{amendments,changedToPickupAt}' is not null,
                               agreement #>> '{amendments,passedOnBy}' is not null
                          from orders
                         where agreement ->> 'testRun' is null and orders.id""" + from,
                        row -> Map.entry(
                                row.text(1),
                                new OrderRow(
                                        row.text(2),
                                        row.text(3).equals("delivery"),
                                        row.textOrNull(4),
                                        row.flag(5) ? row.text(6) : null,
                                        row.textOrNull(7),
                                        row.flag(8),
                                        row.flag(9),
                                        row.flag(10))))
                .forEach(entry -> agreement.orders.put(entry.getKey(), entry.getValue()));
        return agreement;
    }

    public List<Invariant> check() {
        return List.of(
                invariant(
                        1,
                        Harm.STUCK,
                        "Every open order waits for something that has a deadline",
                        this::deadlineViolation),
                invariant(
                        1,
                        Harm.CONTRADICTED,
                        "An accepted delivery order has a delivery, and their final states match",
                        this::deliveryViolation),
                invariant(
                        2,
                        Harm.CONTRADICTED,
                        "A store is done with an order when the order is over",
                        this::routingViolation),
                invariant(3, Harm.CONTRADICTED, "An order is at the store that accepted it", this::storeViolation),
                invariant(
                        6,
                        Harm.CONTRADICTED,
                        "A delivery is seen by the platform and the resident of its order",
                        this::visibilityViolation));
    }

    private Invariant invariant(int number, Harm harm, String statement, Judge judge) {
        var violations = new ArrayList<String>();
        orders.forEach((id, order) -> {
            var violation = judge.judge(id, order);
            if (violation != null) {
                violations.add("order " + id + " is " + order.state() + ", " + violation);
            }
        });
        return new Invariant(number, harm, statement, orders.size(), violations);
    }

    private @Nullable String deadlineViolation(String id, OrderRow order) {
        boolean open = Set.of("placed", "offered", "accepted", "ready").contains(order.state());
        var delivery = deliveries.get(id);
        boolean underWay = delivery != null && !DELIVERY_OVER.contains(delivery.state());
        return open && !order.awaited() && !underWay ? "and nothing will ever end it" : null;
    }

    private @Nullable String deliveryViolation(String id, OrderRow order) {
        var delivery = deliveries.get(id);
        if (order.changedToPickup() && delivery != null) {
            return delivery.state().equals("cancelled")
                    ? null
                    : "was changed to a pickup, and its delivery is " + delivery.state();
        }
        if (!order.delivery()) {
            return delivery == null ? null : "is a pickup order, and has a delivery";
        }
        if (delivery == null) {
            return ACCEPTED_STATES.contains(order.state()) ? "and has no delivery" : null;
        }
        boolean fits = switch (order.state()) {
            case "accepted", "ready" -> !DELIVERY_OVER.contains(delivery.state());
            case "completed" -> delivery.state().equals("delivered");
            case "cancelled" -> STOPPED.contains(delivery.state());
            case "returned" ->
                delivery.state().equals("returned") || delivery.state().equals("cancelled");
            // Its store has passed it on.
            default -> order.passedOn() && delivery.state().equals("cancelled");
        };
        return fits ? null : "its delivery " + delivery.state();
    }

    private @Nullable String routingViolation(String id, OrderRow order) {
        var routing = routings.get(id);
        boolean fits = switch (order.state()) {
            case "completed" -> "completed".equals(routing);
            case "accepted" -> "accepted".equals(routing) || "ready".equals(routing);
            case "ready" -> "ready".equals(routing);
            case "cancelled", "returned", "unfulfilled" ->
                routing == null || routing.equals("released") || routing.equals("failed");
            default -> true;
        };
        return fits ? null : "its routing " + routing;
    }

    private @Nullable String storeViolation(String id, OrderRow order) {
        var store = acceptedBy.get(id);
        return ACCEPTED_STATES.contains(order.state()) && store != null && !store.equals(order.store())
                ? "at store " + order.store() + ", store " + store + " has it"
                : null;
    }

    private @Nullable String visibilityViolation(String id, OrderRow order) {
        var delivery = deliveries.get(id);
        if (delivery == null) {
            return null;
        }
        boolean same = Objects.equals(order.platform(), delivery.platform())
                && Objects.equals(order.resident(), delivery.resident());
        return same
                ? null
                : "its delivery is shown to the platform %s and the resident %s instead of %s and %s"
                        .formatted(delivery.platform(), delivery.resident(), order.platform(), order.resident());
    }

    private interface Judge {
        @Nullable String judge(String id, OrderRow order);
    }

    /// An order as order-service stores it.
    ///
    /// @param awaited whether a deadline or the payment's expiry is still to come
    private record OrderRow(
            String state,
            boolean delivery,
            @Nullable String store,
            @Nullable String platform,
            @Nullable String resident,
            boolean awaited,
            boolean changedToPickup,
            boolean passedOn) {}

    private record DeliveryRow(
            String state,
            String store,
            @Nullable String platform,
            @Nullable String resident) {}
}
