package io.yike.payments.rows;

import io.yike.kit.jdbc.Row;
import io.yike.kit.step.LeasedSteps;
import io.yike.payments.HeldPayment;
import io.yike.payments.PaymentState;
import io.yike.payments.provider.OfferedProvider;
import io.yike.payments.steps.Payments;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Stores payments in a service's table `payment`. Besides the service's own columns, it needs `id`, `amount`,
/// `currency`, `state`, `token`, `authorisation_id`, `moved`, `reason`, `quiet_from`, `attempts`, `step_due_at` and
/// `leased_until`.
public final class JdbcPayments<P extends HeldPayment<P>> implements Payments<P> {

    private static final String LOCK = "select * from payment where id = :id for update";

    private static final String SAVE = """
            update payment
            set state = :state, token = :token, authorisation_id = :authorisationId, moved = :moved,
                reason = :reason, quiet_from = :quietFrom, attempts = :attempts,
                step_due_at = :stepDueAt, leased_until = null
            """;

    private static final String REFUND_COLUMNS =
            ", refunded = :refunded, refund_id = :refundId, refund_amount = :refundAmount";

    /// The parts of the table `payment` that differ between services.
    ///
    /// @param insert sets all columns except `leased_until`, from the standard parameters and those of `own`
    /// @param ofSubjects selects the payments for `:ids`, oldest first
    /// @param own returns the parameters for the service's own columns
    /// @param steps the SQL fragments for leasing due steps
    /// @param payment maps a row to a payment
    /// @param hasRefunds whether the table has the columns `refunded`, `refund_id` and `refund_amount`
    public record Table<P>(
            String insert,
            String ofSubjects,
            Function<P, Map<String, ?>> own,
            DueSteps.Columns steps,
            RowPayment<P> payment,
            boolean hasRefunds) {

        /// Describes a table whose payments are never refunded after their capture.
        public Table(
                String insert,
                String ofSubjects,
                Function<P, Map<String, ?>> own,
                DueSteps.Columns steps,
                RowPayment<P> payment) {
            this(insert, ofSubjects, own, steps, payment, false);
        }
    }

    /// Maps a row and its already parsed state to a payment.
    @FunctionalInterface
    public interface RowPayment<P> {

        P map(Row row, PaymentState state) throws SQLException;
    }

    private final JdbcClient jdbc;
    private final Table<P> table;
    private final RowMapper<P> payment;
    private final DueSteps<P> due;
    private final ObjectProvider<LeasedSteps<P>> steps;

    /// Creates the repository.
    ///
    /// @param steps is woken after each commit that makes a step due
    public JdbcPayments(
            JdbcClient jdbc, OfferedProvider provider, Table<P> table, ObjectProvider<LeasedSteps<P>> steps) {
        this.jdbc = jdbc;
        this.table = table;
        this.payment = Row.to(row -> table.payment().map(row, PaymentRows.state(row)));
        this.due = new DueSteps<>(jdbc, provider, table.steps(), payment);
        this.steps = steps;
    }

    @Override
    public void add(P payment, Instant due) {
        jdbc.sql(table.insert())
                .params(columns(payment, due))
                .params(table.own().apply(payment))
                .param("amount", payment.amount().amount())
                .param("currency", payment.amount().currency())
                .update();
        wakeAfterCommit(payment);
    }

    @Override
    public Map<UUID, List<P>> list(Collection<UUID> subjectIds) {
        return jdbc.sql(table.ofSubjects()).param("ids", subjectIds.toArray(UUID[]::new)).query(payment).list().stream()
                .collect(Collectors.groupingBy(HeldPayment::subjectId));
    }

    @Override
    public List<P> lockAll(UUID subjectId) {
        return jdbc.sql(table.ofSubjects() + " for update")
                .param("ids", new UUID[] {subjectId})
                .query(payment)
                .list();
    }

    @Override
    public P lock(UUID paymentId) {
        return jdbc.sql(LOCK).param("id", paymentId).query(payment).single();
    }

    @Override
    public void save(P payment, Instant due) {
        jdbc.sql(SAVE + (table.hasRefunds() ? REFUND_COLUMNS : "") + " where id = :id")
                .params(columns(payment, due))
                .update();
        wakeAfterCommit(payment);
    }

    @Override
    public void retryLater(UUID paymentId, Instant due) {
        jdbc.sql("""
                update payment set step_due_at = :due, leased_until = null
                where id = :id and leased_until is not null and step_due_at is not null
                """).param("due", Row.utc(due)).param("id", paymentId).update();
        steps.ifAvailable(LeasedSteps::wakeAfterCommit);
    }

    @Override
    public List<P> lease(Instant now, Duration lease, int limit) {
        return due.lease(now, lease, limit);
    }

    /// Wakes this instance's step runner after the commit, if the payment has a due step. Polling finds all other
    /// steps.
    private void wakeAfterCommit(P payment) {
        if (payment.findStep().isPresent()) {
            steps.ifAvailable(LeasedSteps::wakeAfterCommit);
        }
    }

    private Map<String, @Nullable Object> columns(P payment, Instant due) {
        Map<String, @Nullable Object> columns = PaymentRows.columns(
                payment.state(), payment.attempts(), payment.findStep().isPresent() ? due : null);
        columns.put("id", payment.id());
        return columns;
    }
}
