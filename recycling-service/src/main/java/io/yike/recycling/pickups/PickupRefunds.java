package io.yike.recycling.pickups;

import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import io.yike.payments.refund.RefundedItem;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores the refunds of pickups that have ended, and their steps at the payment provider.
@Repository
public class PickupRefunds {

    private final JdbcClient jdbc;

    PickupRefunds(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// The state of a refund's part at the provider.
    enum State {
        PENDING,
        DONE,
        /// The provider refused the refund, so the resident got credit.
        CREDITED,
        /// The provider refused the capture, so there is nothing to return.
        NEVER_CHARGED
    }

    /// The part of a refund that the provider has yet to pay.
    ///
    /// @param bearer the ledger account that bears it
    /// @param refundedBefore the total that the provider has already refunded for the pickup
    public record Due(UUID id, UUID pickupId, Money amount, String bearer, Money refundedBefore, int attempts) {}

    void add(
            UUID id,
            UUID pickupId,
            Money amount,
            Money providerPart,
            String bearer,
            List<RefundedItem> items,
            Instant now) {
        jdbc.sql("""
                INSERT INTO pickup_refund (refund_id, pickup_id, amount, provider_amount, currency, bearer, state, step_due_at)
                VALUES (:id, :pickupId, :amount, :providerAmount, :currency, :bearer, :state, :dueAt)
                """)
                .param("id", id)
                .param("pickupId", pickupId)
                .param("amount", amount.amount())
                .param("providerAmount", providerPart.amount())
                .param("currency", amount.currency())
                .param("bearer", bearer)
                .param("state", WireValues.wireValue(providerPart.isZero() ? State.DONE : State.PENDING))
                .param("dueAt", providerPart.isZero() ? null : Row.utc(now), Types.TIMESTAMP_WITH_TIMEZONE)
                .update();
        for (RefundedItem item : items) {
            jdbc.sql("INSERT INTO pickup_refund_item VALUES (:id, :itemId, :quantity, :amount)")
                    .param("id", id)
                    .param("itemId", item.id())
                    .param("quantity", item.quantity())
                    .param("amount", item.amount())
                    .update();
        }
    }

    List<RefundedItem> listItems(UUID pickupId) {
        return jdbc.sql(
                        "SELECT i.* FROM pickup_refund_item i JOIN pickup_refund USING (refund_id) WHERE pickup_id = :id")
                .param("id", pickupId)
                .query(Row.to(
                        row -> new RefundedItem(row.text("item_id"), row.integer("quantity"), row.number("amount"))))
                .list();
    }

    /// Leases due refunds. A pickup's refunds run in order, because the provider compares each with its refunded total.
    public List<Due> lease(Instant now, Duration lease, int limit) {
        return jdbc.sql("""
                UPDATE pickup_refund r SET step_due_at = :until, attempts = attempts + 1
                WHERE refund_id IN (
                    SELECT refund_id FROM pickup_refund due
                    WHERE step_due_at <= :now AND NOT EXISTS (
                        SELECT FROM pickup_refund earlier
                        WHERE earlier.pickup_id = due.pickup_id AND earlier.state = 'pending'
                          AND earlier.position < due.position)
                    ORDER BY step_due_at LIMIT :limit FOR UPDATE SKIP LOCKED)
                RETURNING r.*, (
                    SELECT coalesce(sum(provider_amount), 0)::bigint FROM pickup_refund paid
                    WHERE paid.pickup_id = r.pickup_id AND paid.state = 'done') AS refunded_before
                """)
                .param("now", Row.utc(now))
                .param("until", Row.utc(now.plus(lease)))
                .param("limit", limit)
                .query(Row.to(row -> new Due(
                        row.uuid("refund_id"),
                        row.uuid("pickup_id"),
                        new Money(row.number("provider_amount"), row.text("currency")),
                        row.text("bearer"),
                        new Money(row.number("refunded_before"), row.text("currency")),
                        row.integer("attempts"))))
                .list();
    }

    void retryAt(UUID id, Instant at) {
        jdbc.sql("UPDATE pickup_refund SET step_due_at = :at WHERE refund_id = :id AND state = 'pending'")
                .param("at", Row.utc(at))
                .param("id", id)
                .update();
    }

    /// Makes a pickup's pending refunds due, without waiting for their backoff.
    void wake(UUID pickupId, Instant now) {
        jdbc.sql("UPDATE pickup_refund SET step_due_at = :now WHERE pickup_id = :id AND state = 'pending'")
                .param("now", Row.utc(now))
                .param("id", pickupId)
                .update();
    }

    /// Ends a pending refund. Returns false if another instance has ended it.
    boolean end(UUID id, State state) {
        return jdbc.sql(
                                "UPDATE pickup_refund SET state = :state, step_due_at = NULL WHERE refund_id = :id AND state = 'pending'")
                        .param("state", WireValues.wireValue(state))
                        .param("id", id)
                        .update()
                == 1;
    }
}
