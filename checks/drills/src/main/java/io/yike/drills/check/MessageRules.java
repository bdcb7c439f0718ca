package io.yike.drills.check;

import io.yike.cli.invariants.InvariantCheck.Harm;
import java.util.List;
import java.util.stream.Stream;

/// The invariants of every service's events and deadlines.
final class MessageRules {

    private static final String ORDER = "order-service";
    private static final String STORE = "store-service";
    private static final String DISPATCH = "dispatch-service";
    private static final String BOOKING = "booking-service";
    private static final String RECYCLING = "recycling-service";

    private MessageRules() {}

    static List<Rule> all() {
        return Stream.of(events(), deadlines()).flatMap(List::stream).toList();
    }

    private static List<Rule> events() {
        return Stream.of(ORDER, STORE, DISPATCH, BOOKING, RECYCLING)
                .flatMap(service -> Stream.of(
                        new Rule(
                                5,
                                Harm.STUCK,
                                "Every event of " + service + " is published",
                                service,
                                "select count(*) from outbox_event",
                                """
                                select type || ' of ' || subject || ' waits since ' || occurred_at
                                       || coalesce(': ' || last_error, '')
                                  from outbox_event"""),
                        new Rule(
                                5,
                                Harm.DOUBLED,
                                "Every event has its effect once in " + service,
                                service,
                                "select count(*) from inbox_event",
                                """
                                select type || ' of ' || subject || ', number ' || sequence || ', was taken in '
                                       || count(*) || ' times'
                                  from inbox_event group by source, subject, type, sequence having count(*) > 1"""),
                        new Rule(
                                5,
                                Harm.STUCK,
                                "No event waits for another one in " + service,
                                service,
                                "select count(*) from parked_event",
                                """
                                select type || ' waits for ' || waits_for || ' since ' || parked_at || ': ' || reason
                                  from parked_event"""),
                        new Rule(
                                5,
                                Harm.LOST,
                                "No event was dead-lettered in " + service,
                                service,
                                "select count(*) from dead_letter",
                                """
                                select coalesce(type, 'message') || ' of ' || coalesce(subject, '?') || ': '
                                       || split_part(error, chr(10), 1)
                                  from dead_letter where replayed_at is null""")))
                .toList();
    }

    private static List<Rule> deadlines() {
        return Stream.of(ORDER, STORE, DISPATCH, BOOKING, RECYCLING)
                .map(service -> new Rule(
                        7,
                        Harm.STUCK,
                        "No deadline of " + service + " is overdue by more than 30 s",
                        service,
                        "select count(*) from deadline",
                        """
                        select kind || ' of ' || id || ' was due ' || due
                          from deadline where due < now() - interval '30 seconds'"""))
                .toList();
    }
}
