package io.yike.drills.check;

import io.yike.cli.invariants.InvariantCheck.Harm;
import java.util.List;
import java.util.stream.Stream;

/// The invariants of bookings, recycling credit and waste collection.
final class BookingAndRecyclingRules {

    private static final String BOOKING = "booking-service";
    private static final String RECYCLING = "recycling-service";

    private BookingAndRecyclingRules() {}

    static List<Rule> all() {
        return Stream.of(bookings(), credit(), wasteCollection())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Rule> bookings() {
        return List.of(
                new Rule(
                        4,
                        Harm.DOUBLED,
                        "No two bookings of a room or unit overlap",
                        BOOKING,
                        "select count(*) from claim where active",
                        """
                        select 'unit ' || one.unit_id || ' is booked by ' || one.booking_id || ' and ' || other.booking_id
                          from claim one
                          join claim other on other.unit_id = one.unit_id and other.id > one.id
                                          and other.blocked && one.blocked
                         where one.active and other.active"""),
                new Rule(
                        4,
                        Harm.CONTRADICTED,
                        "Claims match bookings exactly",
                        BOOKING,
                        "select count(*) from booking_line",
                        """
                        select 'booking ' || booking.id || ' is ' || booking.state || ' with ' || line.quantity
                               || ' of ' || line.resource_id || ', claimed are ' || count(claim.id)
                          from booking
                          join booking_line line on line.booking_id = booking.id
                          left join claim on claim.booking_id = line.booking_id and claim.line = line.line and claim.active
                          left join unit on unit.id = claim.unit_id
                          join resource on resource.id = line.resource_id
                         group by booking.id, booking.state, line.quantity, line.resource_id, resource.kind
                        having case when booking.state in ('held', 'requested', 'confirmed', 'in_use', 'overdue')
                                    then count(claim.id) = 0 or resource.kind = 'items' and count(claim.id) <> line.quantity
                                    else count(claim.id) > 0 end"""),
                new Rule(
                        7,
                        Harm.STUCK,
                        "Every hold on a room or a tool expires",
                        BOOKING,
                        "select count(*) from booking where held_until is not null",
                        """
                        select 'booking ' || id || ' is ' || state || ' until ' || held_until
                          from booking where held_until < now() - interval '30 seconds'"""),
                new Rule(4, Harm.DOUBLED, "No cell is held twice", BOOKING, "select count(*) from cell_hold", """
                        select 'cell ' || cell_id || ' is held ' || count(*) || ' times'
                          from cell_hold where state <> 'released' group by cell_id having count(*) > 1"""),
                new Rule(
                        7,
                        Harm.STUCK,
                        "Every hold on a cell expires",
                        BOOKING,
                        "select count(*) from cell_hold where state <> 'released'",
                        """
                        select 'hold ' || id || ' is ' || state || ' until ' || ends_at
                          from cell_hold where ends_at < now() - interval '30 seconds'
                        union all
                        select 'hold ' || id || ' is ' || state || ', and nothing ends it'
                          from cell_hold
                         where state <> 'released'
                           and not exists (
                               select from deadline where kind = 'cell-hold-end' and deadline.id = cell_hold.id::text)"""),
                new Rule(
                        4,
                        Harm.CONTRADICTED,
                        "No lot that has expired by its calendar has gone out",
                        BOOKING,
                        "select count(*) from dispensed",
                        """
                        select 'lot ' || lot.id || ' expired on ' || lot.expires_on || ' and went out on ' || dispensing.day
                          from dispensed
                          join lot on lot.id = dispensed.lot_id
                          join dispensing on dispensing.id = dispensed.dispensing_id
                         where lot.expires_on <= dispensing.day"""),
                new Rule(
                        4,
                        Harm.OVERSOLD,
                        "A lot's stock equals the quantity received minus the quantity issued",
                        BOOKING,
                        "select count(*) from lot",
                        """
                        select 'lot ' || lot.id || ' has ' || lot.remaining || ' of ' || lot.received || ', gone are '
                               || coalesce(sum(dispensed.quantity), 0)
                          from lot left join dispensed on dispensed.lot_id = lot.id
                         group by lot.id
                        having lot.remaining <> lot.received - coalesce(sum(dispensed.quantity), 0)"""),
                new Rule(
                        4,
                        Harm.CONTRADICTED,
                        "Every unit that is handed out has a booking",
                        BOOKING,
                        "select count(*) from possession",
                        """
                        select 'unit ' || possession.unit_id || ' is with booking ' || booking.id || ', which is '
                               || booking.state
                          from possession join booking on booking.id = possession.booking_id
                         where booking.state not in ('in_use', 'overdue')"""),
                new Rule(
                        4,
                        Harm.CONTRADICTED,
                        "No entry of a waiting list is skipped",
                        BOOKING,
                        "select count(*) from waiting",
                        """
                        select 'waiting ' || passed.id || ' came before ' || served.id || ' for the same time'
                          from waiting served
                          join waiting passed on passed.resource_id = served.resource_id and passed.during = served.during
                                             and passed.quantity <= served.quantity and passed.id < served.id
                         where served.state in ('offered', 'taken') and passed.state = 'waiting'"""));
    }

    private static List<Rule> credit() {
        return List.of(
                new Rule(
                        4,
                        Harm.CONTRADICTED,
                        "Every journal of the credit ledger sums to zero",
                        RECYCLING,
                        "select count(*) from ledger_entry",
                        """
                        select 'journal ' || journal_id || ' sums to ' || sum(amount) || ' ' || currency
                          from ledger_entry group by journal_id, currency having sum(amount) <> 0"""),
                new Rule(
                        4,
                        Harm.CONTRADICTED,
                        "A resident's credit balance equals the sum of its entries and is never negative",
                        RECYCLING,
                        "select count(*) from credit_balance",
                        """
                        select coalesce(balance.party, entries.party) || ' is owed ' || coalesce(balance.amount, 0)
                               || ', the entries say ' || coalesce(entries.amount, 0)
                          from credit_balance balance
                          full join (
                              select party, code, currency, sum(amount) as amount from ledger_entry
                               where party like 'resident:%' group by party, code, currency) entries
                            on entries.party = balance.party and entries.code = balance.code
                           and entries.currency = balance.currency
                         where coalesce(balance.amount, 0) <> coalesce(entries.amount, 0) or balance.amount < 0"""),
                new Rule(
                        4,
                        Harm.DOUBLED,
                        "Every weigh-in is in the ledger once",
                        RECYCLING,
                        "select count(*) from weigh_in",
                        """
                        select 'weigh-in ' || weigh_in.weigh_in_id || ' is in ' || count(journal.id) || ' journals'
                          from weigh_in
                          left join ledger_journal journal
                            on journal.reference = weigh_in.weigh_in_id::text
                           and journal.kind in ('weigh_in_credited', 'weigh_in_held')
                         where weigh_in.credited > 0
                         group by weigh_in.weigh_in_id having count(journal.id) <> 1"""),
                new Rule(
                        7,
                        Harm.STUCK,
                        "Every code at a bin expires",
                        RECYCLING,
                        "select count(*) from drop_off where state in ('awaiting', 'opened')",
                        """
                        select 'drop-off ' || drop_off_id || ' is awaiting since ' || created_at
                          from drop_off where state = 'awaiting' and expires_at < now() - interval '30 seconds'"""));
    }

    private static List<Rule> wasteCollection() {
        return List.of(
                new Rule(
                        7,
                        Harm.STUCK,
                        "Every hold on a pickup slot expires",
                        RECYCLING,
                        "select count(*) from pickup",
                        """
                        select 'pickup ' || pickup_id || ' was held until ' || held_until
                          from pickup where state = 'held' and held_until < now() - interval '30 seconds'"""),
                new Rule(
                        4,
                        Harm.OVERSOLD,
                        "A slot's count equals the number of its pickups",
                        RECYCLING,
                        "select count(*) from pickup_slot",
                        """
                        select 'slot ' || slot.slot_id || ' is taken ' || slot.taken || ' times, by '
                               || count(pickup.pickup_id) || ' pickups'
                          from pickup_slot slot
                          left join pickup
                            on pickup.slot_id = slot.slot_id and pickup.state not in ('cancelled', 'expired')
                         group by slot.slot_id having slot.taken <> count(pickup.pickup_id)"""),
                new Rule(
                        3,
                        Harm.DOUBLED,
                        "A job is on one route, and only while it is to be done",
                        RECYCLING,
                        "select count(*) from stop",
                        """
                        select 'job ' || job.job_id || ' is ' || job.state || ', and on ' || count(*) || ' routes'
                          from stop join recycling_job job on job.job_id = stop.job_id
                         where stop.state in ('planned', 'arrived')
                           -- A crew that was offline may arrive at bins whose job was withdrawn.
                           and not (stop.state = 'arrived' and job.state = 'void' and job.point_id is not null)
                         group by job.job_id, job.state having count(*) > 1 or job.state <> 'open'"""),
                new Rule(
                        4,
                        Harm.CONTRADICTED,
                        "The waste in a holder's custody equals the weight received minus the weight handed over",
                        RECYCLING,
                        "select count(*) from custody_entry",
                        """
                        select coalesce(holder.kind || ' ' || holder.id, stock.holder_kind || ' ' || stock.holder_id)
                               || ' has ' || coalesce(stock.grams, 0) || ' g of '
                               || coalesce(holder.stream, stock.stream) || ', by the entries '
                               || coalesce(holder.grams, 0)
                          from (select kind, id, stream, sum(grams) as grams
                                  from (select taker_kind as kind, taker_id as id, stream, accepted_grams as grams
                                          from custody_entry
                                        union all
                                        select giver_kind, giver_id, stream, -accepted_grams from custody_entry) entry
                                 where kind in ('crew', 'depot', 'plant') group by kind, id, stream) holder
                          full join custody_stock stock
                            on stock.holder_kind = holder.kind and stock.holder_id = holder.id
                           and stock.stream = holder.stream
                         where coalesce(stock.grams, 0) is distinct from coalesce(holder.grams, 0)"""),
                new Rule(
                        4,
                        Harm.CONTRADICTED,
                        "A resident's reserved credit is held for open orders",
                        RECYCLING,
                        "select count(*) from order_credit",
                        """
                        select coalesce(held.party, balance.party) || ' has ' || coalesce(balance.amount, 0)
                               || ' reserved, for orders ' || coalesce(held.amount, 0)
                          from (select 'resident:' || resident_id as party, currency, sum(held) as amount
                                  from order_credit where state = 'held' group by resident_id, currency) held
                          full join (select party, currency, amount from credit_balance where code = 'reserved') balance
                            on balance.party = held.party and balance.currency = held.currency
                         where coalesce(balance.amount, 0) <> coalesce(held.amount, 0)"""));
    }
}
