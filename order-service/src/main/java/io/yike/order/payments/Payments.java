package io.yike.order.payments;

import io.yike.kit.jdbc.Row;
import io.yike.kit.step.LeasedSteps;
import io.yike.kit.wire.WireValues;
import io.yike.order.payments.domain.Payment;
import io.yike.order.payments.domain.PaymentMethod;
import io.yike.payments.Money;
import io.yike.payments.PaymentState;
import io.yike.payments.provider.OfferedProvider;
import io.yike.payments.rows.DueSteps;
import io.yike.payments.rows.PaymentRows;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores payments and their due steps. An order has one payment, which has the order's id.
@Repository
public class Payments implements io.yike.payments.steps.Payments<Payment> {

    private static final String SELECT = "select payment.*, until as quiet_from from payment where order_id ";

    private static final DueSteps.Columns COLUMNS = new DueSteps.Columns(
            "order_id", "method = 'provider'", DueSteps.Columns.NOT_LEASED, "payment.*, until as quiet_from");

    private final JdbcClient jdbc;
    private final DueSteps<Payment> dueSteps;
    private final ObjectProvider<LeasedSteps<Payment>> steps;

    Payments(JdbcClient jdbc, OfferedProvider provider, ObjectProvider<LeasedSteps<Payment>> steps) {
        this.jdbc = jdbc;
        this.dueSteps = new DueSteps<>(jdbc, provider, COLUMNS, Row.to(Payments::payment));
        this.steps = steps;
    }

    /// Inserts a new payment and schedules its first step.
    ///
    /// @param until the time at which a missing response counts as a refusal
    void begin(Payment payment, Instant now, Instant until) {
        jdbc.sql("""
                insert into payment (order_id, method, amount, currency, state, token, until, attempts, step_due_at)
                values (:id, :method, :amount, :currency, :state, :token, :until, :attempts, :stepDueAt)
                """)
                .params(columns(payment, now))
                .param("method", WireValues.wireValue(payment.method()))
                .param("amount", payment.amount().amount())
                .param("currency", payment.amount().currency())
                .param("until", Row.utc(until))
                .update();
        wakeAfterCommit(payment);
    }

    @Override
    public void add(Payment payment, Instant due) {
        begin(payment, due, due);
    }

    public Map<UUID, Payment> of(Collection<UUID> orderIds) {
        return jdbc
                .sql(SELECT + "= any(:ids)")
                .param("ids", orderIds.toArray(UUID[]::new))
                .query(Row.to(Payments::payment))
                .list()
                .stream()
                .collect(Collectors.toMap(Payment::orderId, payment -> payment));
    }

    @Override
    public Map<UUID, List<Payment>> list(Collection<UUID> orderIds) {
        return of(orderIds).values().stream().collect(Collectors.groupingBy(Payment::orderId));
    }

    @Override
    public List<Payment> lockAll(UUID orderId) {
        return List.of(lock(orderId));
    }

    @Override
    public Payment lock(UUID orderId) {
        return jdbc.sql(SELECT + "= :id for update")
                .param("id", orderId)
                .query(Row.to(Payments::payment))
                .single();
    }

    @Override
    public void save(Payment payment, Instant due) {
        jdbc.sql("""
                update payment
                set state = :state, token = :token, authorisation_id = :authorisationId, moved = :moved,
                    reason = :reason, until = case when :pending then until else :quietFrom end, attempts = :attempts,
                    step_due_at = :stepDueAt, refunded = :refunded, refund_id = :refundId,
                    refund_amount = :refundAmount, leased_until = null
                where order_id = :id
                """)
                .params(columns(payment, due))
                .param("pending", payment.state() instanceof PaymentState.Pending)
                .update();
        wakeAfterCommit(payment);
    }

    @Override
    public void retryLater(UUID paymentId, Instant due) {
        jdbc.sql("""
                update payment set step_due_at = :due, leased_until = null
                where order_id = :id and leased_until is not null and step_due_at is not null
                """).param("due", Row.utc(due)).param("id", paymentId).update();
        steps.ifAvailable(LeasedSteps::wakeAfterCommit);
    }

    @Override
    public List<Payment> lease(Instant now, Duration lease, int limit) {
        return dueSteps.lease(now, lease, limit);
    }

    void changeMethod(UUID orderId, PaymentMethod method) {
        jdbc.sql("update payment set method = :method where order_id = :id")
                .param("method", WireValues.wireValue(method))
                .param("id", orderId)
                .update();
    }

    /// Starts a due step right after the commit. If this wake-up is lost, polling finds the step.
    private void wakeAfterCommit(Payment payment) {
        if (payment.findStep().isPresent()) {
            steps.ifAvailable(LeasedSteps::wakeAfterCommit);
        }
    }

    /// Returns the SQL parameters of a payment. The table has no refunded state, so a refunded payment is stored
    /// as captured, with the refunded amount in its own column.
    private static Map<String, @Nullable Object> columns(Payment payment, Instant due) {
        Map<String, @Nullable Object> columns = new HashMap<>(PaymentRows.columns(
                payment.state(), payment.attempts(), payment.findStep().isPresent() ? due : null));
        columns.put("id", payment.orderId());
        if (payment.state() instanceof PaymentState.Refunded) {
            columns.put("state", "captured");
        }
        return columns;
    }

    private static Payment payment(Row row) throws SQLException {
        String currency = row.text("currency");
        Money refunded = new Money(row.number("refunded"), currency);
        PaymentState state = PaymentRows.state(row);
        return new Payment(
                row.uuid("order_id"),
                WireValues.constant(PaymentMethod.class, row.text("method")),
                new Money(row.number("amount"), currency),
                state instanceof PaymentState.Captured(String held, Money taken) && refunded.isPositive()
                        ? new PaymentState.Refunded(held, taken, refunded)
                        : state,
                row.integer("attempts"));
    }
}
