package io.yike.payments.paidfirst;

import io.yike.kit.jdbc.Row;
import io.yike.payments.Money;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Stores the checkouts whose money is only held. A hold is captured once, when all its payments are settled.
final class Holds {

    /// When a hold is captured at the latest. Card holds last 7 days, and Visa's sometimes just under 5.
    private static final Duration CAPTURE_WITHIN = Duration.ofDays(4);

    /// How long a refund waits for the checkout's other payments. It is less than the hour after which a refund is
    /// overdue.
    private static final Duration REFUND_WAITS = Duration.ofMinutes(30);

    /// @param requested the amount to capture, in minor units
    /// @param replaced the refunds that are not needed if only `requested` is captured
    /// @param at the time of the first attempt
    record Request(long requested, List<UUID> replaced, Instant at) {}

    private final JdbcClient jdbc;
    private final Runnable wake;

    /// @param wake starts the due steps after the commit
    Holds(JdbcClient jdbc, Runnable wake) {
        this.jdbc = jdbc;
        this.wake = wake;
    }

    /// @param unsettled the payments that the checkout has paid; none if all of it goes back
    void add(UUID checkoutId, Set<UUID> unsettled, Instant now) {
        jdbc.sql(
                        "insert into checkout_hold (checkout_id, unsettled, step_due_at) values (:id, :unsettled::uuid[], :dueAt)")
                .param("id", checkoutId)
                .param("unsettled", unsettled.toArray(UUID[]::new))
                .param("dueAt", Row.utc(unsettled.isEmpty() ? now : now.plus(CAPTURE_WITHIN)))
                .update();
        wake.run();
    }

    /// Records that a payment's amount to keep is known. Store the refund of its rest first.
    void settled(UUID checkoutId, UUID paymentId, boolean hasRefund, Instant now) {
        int changed = jdbc.sql("""
                update checkout_hold
                set unsettled = array_remove(unsettled, :paymentId),
                    step_due_at = least(step_due_at, case when array_remove(unsettled, :paymentId) = '{}' then :now
                        else :refundBy::timestamptz end)
                where checkout_id = :id and captured is null
                """)
                .param("id", checkoutId)
                .param("paymentId", paymentId)
                .param("now", Row.utc(now))
                .param("refundBy", hasRefund ? Row.utc(now.plus(REFUND_WAITS)) : null)
                .update();
        if (changed > 0) {
            wake.run();
        }
    }

    /// Leases due holds, and returns their checkouts' ids. A hold that is not captured is retried when its lease ends.
    List<UUID> lease(Set<String> providers, Instant now, Duration lease, int limit) {
        return jdbc.sql("""
                update checkout_hold set leased_until = :until
                where checkout_id in (
                    select h.checkout_id from checkout_hold h join checkout c on c.id = h.checkout_id
                    where h.step_due_at <= :now and (h.leased_until is null or h.leased_until <= :now)
                        and c.provider = any(:providers)
                    order by h.step_due_at
                    limit :limit
                    for update of h skip locked)
                returning checkout_id
                """)
                .param("providers", providers.toArray(String[]::new))
                .param("now", Row.utc(now))
                .param("until", Row.utc(now.plus(lease)))
                .param("limit", limit)
                .query(Row.to(row -> row.uuid("checkout_id")))
                .list();
    }

    /// Returns what to capture: the payment less its refunds. The first call fixes it, so that a retry asks for the
    /// same. Later refunds are sent as usual.
    Request request(UUID checkoutId, Instant now) {
        jdbc.sql("""
                update checkout_hold h set requested = c.paid_amount - r.amount, replaced = r.ids, requested_at = :now
                from checkout c, (
                    select coalesce(sum(amount), 0) as amount, coalesce(array_agg(id), '{}') as ids
                    from checkout_refund where checkout_id = :id) r
                where h.checkout_id = :id and c.id = :id and h.requested is null
                """).param("id", checkoutId).param("now", Row.utc(now)).update();
        List<UUID> replaced = jdbc.sql("select unnest(replaced) as id from checkout_hold where checkout_id = ?")
                .param(checkoutId)
                .query(Row.to(row -> row.uuid("id")))
                .list();
        return jdbc.sql("select requested, requested_at from checkout_hold where checkout_id = ?")
                .param(checkoutId)
                .query(Row.to(row -> new Request(row.number("requested"), replaced, row.instant("requested_at"))))
                .single();
    }

    /// Ends a hold.
    ///
    /// @return false if another step has already ended it
    boolean captured(UUID checkoutId, Money amount, boolean differs, Instant now) {
        int changed = jdbc.sql("""
                update checkout_hold
                set captured = ?, captured_at = ?, differs = ?, acknowledged_at = null, step_due_at = null,
                    leased_until = null
                where checkout_id = ? and captured is null
                """)
                .params(amount.amount(), Row.utc(now), differs, checkoutId)
                .update();
        wake.run();
        return changed > 0;
    }
}
