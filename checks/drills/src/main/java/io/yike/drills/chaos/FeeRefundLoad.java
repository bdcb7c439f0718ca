package io.yike.drills.chaos;

import io.yike.cli.invariants.Database;
import io.yike.cli.invariants.InvariantCheck.Harm;
import io.yike.cli.invariants.InvariantCheck.Invariant;
import io.yike.demo.StackAddresses;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.ApiException;
import io.yike.demo.city.api.CancellableWait;
import io.yike.demo.city.api.SimulatorClient;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/// Refunds the fees of some bookings or pickups during the faults, one minor unit at a time. Each request is sent twice
/// with one key.
final class FeeRefundLoad {

    private static final Map<String, Object> REFUND =
            Map.of("amount", Map.of("amount", 1, "currency", "CNY"), "reason", "goodwill");
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /// A killed service keeps a refund's lease for a minute, and the later refunds of that payment wait behind it.
    private static final Duration SETTLES_WITHIN = Duration.ofMinutes(2);

    /// What is refunded. Its query selects each one's id, its reference at the provider, and the posted refunds.
    enum Subject {
        BOOKING("booking", "booking-service", """
                select booking_id, payment.id,
                       (select coalesce(sum(entry.amount), 0)
                          from ledger_journal journal join ledger_entry entry on journal_id = journal.id
                         where journal.reference = booking_id::text and journal.kind like 'refund%'
                           and entry.code = 'captured')
                  from payment"""),
        PICKUP("pickup", "recycling-service", """
                select pickup_id, payment.id,
                       (select coalesce(sum(entry.amount), 0)
                          from pickup_refund refund
                          join ledger_journal journal on journal.reference = refund.refund_id::text
                          join ledger_entry entry on journal_id = journal.id
                         where refund.pickup_id = payment.pickup_id and entry.code = 'captured')
                  from payment""");

        private final String noun;
        private final String service;
        private final String query;

        Subject(String noun, String service, String query) {
            this.noun = noun;
            this.service = service;
            this.query = query;
        }
    }

    private record Posted(UUID id, String reference, long amount) {}

    private final Map<UUID, Long> acknowledged = new ConcurrentHashMap<>();
    /// The requests that were never answered, which may or may not have had their effect.
    private final Map<UUID, Long> inDoubt = new ConcurrentHashMap<>();

    private final Subject subject;
    private final List<UUID> ids;
    private final ApiClient operator;
    private final CancellableWait waits;

    FeeRefundLoad(Subject subject, List<UUID> ids, ApiClient operator, CancellableWait waits) {
        this.subject = subject;
        this.ids = ids;
        this.operator = operator;
        this.waits = waits;
    }

    void runWhile(BooleanSupplier condition) {
        int turn = 0;
        do {
            UUID id = ids.get(turn++ % ids.size());
            try {
                RefundLoad.twice(operator, "/v1/%ss/%s/refunds".formatted(subject.noun, id), id + "-" + turn, REFUND)
                        .ifPresent(_ -> acknowledged.merge(id, 1L, Long::sum));
            } catch (ApiException unanswered) {
                inDoubt.merge(id, 1L, Long::sum);
            }
        } while (waits.wait(INTERVAL) && condition.getAsBoolean());
    }

    /// Waits until the refunds are paid, and compares the ledger and the provider with the acknowledged requests.
    Invariant check(StackAddresses stack, SimulatorClient provider) throws SQLException, IOException {
        List<String> violations = violations(stack, provider);
        for (long polls = SETTLES_WITHIN.dividedBy(INTERVAL);
                polls > 0 && !violations.isEmpty() && waits.wait(INTERVAL);
                polls--) {
            violations = violations(stack, provider);
        }
        return new Invariant(
                1,
                Harm.LOST,
                "Every acknowledged refund of a " + subject.noun + " is paid and posted once",
                acknowledged.values().stream().mapToLong(Long::longValue).sum(),
                violations);
    }

    private List<String> violations(StackAddresses stack, SimulatorClient provider) throws SQLException, IOException {
        Map<String, Long> atProvider = new HashMap<>();
        provider.list("authorizations")
                .forEach(each -> atProvider.merge(
                        each.path("reference").asString(""),
                        each.path("refunded").asLong(),
                        Long::sum));
        List<Posted> payments;
        try (var database = Database.open(stack.database(subject.service))) {
            payments = database.rows(
                    subject.query, row -> new Posted(UUID.fromString(row.text(1)), row.text(2), row.number(3)));
        }
        List<String> violations = new ArrayList<>();
        for (UUID id : ids) {
            Posted posted = payments.stream()
                    .filter(each -> each.id().equals(id))
                    .findFirst()
                    .orElse(new Posted(id, "", 0));
            long due = acknowledged.getOrDefault(id, 0L);
            long paid = atProvider.getOrDefault(posted.reference(), 0L);
            if (paid != posted.amount() || paid < due || paid > due + inDoubt.getOrDefault(id, 0L)) {
                violations.add("%s %s: %s acknowledged, %s paid, %s posted"
                        .formatted(subject.noun, id, due, paid, posted.amount()));
            }
        }
        return violations;
    }
}
