package io.yike.payments.paidfirst;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.yike.kit.jdbc.Row;
import io.yike.payments.checkout.Notice;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The metrics of checkouts. The gauges are read from the database at most every ten seconds, and only if
/// a provider is configured.
final class CheckoutMeters {

    private static final Duration FRESH_FOR = Duration.ofSeconds(10);

    private static final String READ = """
            select
                (select count(*) from checkout where step_due_at is not null and state in ('opening', 'open')) as open,
                (select count(*) from checkout
                    where step_due_at is not null and until < :now - interval '1 hour' and state <> 'closed')
                    as undecided,
                (select count(*) from checkout where outcome = 'wrong_amount' and paid_at > :now - interval '1 day')
                    as wrong_amount,
                (select count(*) from checkout_refund where state in ('due', 'accepted', 'stuck')) as owed,
                (select count(*) from checkout_refund where %s) as overdue,
                (select count(*) from checkout_refund where state = 'stuck') as stuck,
                (select coalesce(sum(unsettled), 0) from checkout_bill where day > :weekAgo) as differences,
                (select count(*) from checkout_bill
                    where day > :weekAgo and fetched_at is null and ends_at < :now - interval '34 hours') as missing
            """.formatted(CheckoutRefunds.OVERDUE);

    private record Meter(String name, String column, String description) {}

    private static final List<Meter> GAUGES = List.of(
            new Meter("yike.checkouts.open", "open", "Checkouts that wait for their payer"),
            new Meter("yike.checkouts.undecided", "undecided", "Checkouts without a result an hour after the deadline"),
            new Meter("yike.checkouts.wrong.amount", "wrong_amount", "Checkouts paid with another amount in 24 hours"),
            new Meter("yike.refunds.owed", "owed", "Refunds that the payer does not have yet"),
            new Meter("yike.refunds.overdue", "overdue", "Refunds not accepted for an hour, or pending for three days"),
            new Meter("yike.refunds.stuck", "stuck", "Refunds that failed and need an operator"),
            new Meter("yike.bills.differences", "differences", "Unsettled differences on the bills of seven days"),
            new Meter("yike.bills.missing", "missing", "Bills of seven days that are more than a day late"));

    private final JdbcClient jdbc;
    private final MeterRegistry meters;
    private final Clock clock;
    private Instant readAt = Instant.EPOCH;
    private Map<String, Long> values = Map.of();

    CheckoutMeters(JdbcClient jdbc, MeterRegistry meters, CheckoutOffer offer, Clock clock) {
        this.jdbc = jdbc;
        this.meters = meters;
        this.clock = clock;
        boolean configured = !offer.providerNames().isEmpty();
        for (Meter meter : GAUGES) {
            Gauge.builder(meter.name(), () -> configured ? read(meter.column()) : 0L)
                    .description(meter.description())
                    .register(meters);
        }
    }

    void noticeRead(String provider, Notice notice) {
        String result = switch (notice) {
            case Notice.About _, Notice.Disputed _ -> "verified";
            case Notice.NotOurs _ -> "ignored";
            case Notice.Forged _ -> "rejected";
        };
        Counter.builder("yike.payment.notices")
                .tag("provider", provider)
                .tag("result", result)
                .description("Notifications from payment providers")
                .register(meters)
                .increment();
    }

    private synchronized long read(String column) {
        Instant now = clock.instant();
        if (!now.isBefore(readAt.plus(FRESH_FOR))) {
            values = jdbc.sql(READ)
                    .param("now", Row.utc(now))
                    .param("weekAgo", LocalDate.ofInstant(now, ZoneOffset.UTC).minusDays(8))
                    .query(Row.to(CheckoutMeters::values))
                    .single();
            readAt = now;
        }
        return values.getOrDefault(column, 0L);
    }

    private static Map<String, Long> values(Row row) throws SQLException {
        Map<String, Long> values = new HashMap<>();
        for (Meter meter : GAUGES) {
            values.put(meter.column(), row.number(meter.column()));
        }
        return values;
    }
}
