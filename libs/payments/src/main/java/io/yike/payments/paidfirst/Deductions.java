package io.yike.payments.paidfirst;

import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Keeps what the provider has deducted from a payee's payment equal to what the payee owes for it.
///
/// A checkout has one deduction, after its subject has ended. Whatever exceeds the debt, then or later, is returned.
/// What the provider does not move stays in the payee's account in the ledger.
///
/// The provider's own refund of a fee cannot do this: Stripe fixes the fee with the payment, and refunds it only in
/// proportion.
public final class Deductions {

    /// WeChat Pay shares a payment only after a minute. By then, the refund of any rest has left the frozen funds.
    private static final Duration DEDUCT_AFTER = Duration.ofMinutes(1);

    private static final String SELECT = """
            select t.*, d.party, d.owed, c.subject_id, c.paid_currency
            from %s t join checkout_deduction d using (checkout_id) join checkout c on c.id = t.checkout_id
            """;

    /// The deduction of a checkout, or a return of part of it.
    ///
    /// @param number 0 for the deduction
    /// @param amount for the deduction, zero until it is done
    /// @param owed what the payee owes for the subject now
    /// @param failure the provider's last error code
    record Transfer(
            UUID id,
            UUID checkoutId,
            UUID subjectId,
            String party,
            int number,
            String reference,
            Money amount,
            Money owed,
            State state,
            @Nullable String failure,
            int attempts,
            Instant createdAt,
            @Nullable Instant leasedUntil) {

        boolean isReturn() {
            return number > 0;
        }
    }

    enum State {
        DUE,
        DONE,
        FAILED
    }

    private final JdbcClient jdbc;
    private final Supplier<SubjectKind> kind;
    private final Runnable wake;

    /// @param wake starts the due steps after the commit
    Deductions(JdbcClient jdbc, Supplier<SubjectKind> kind, Runnable wake) {
        this.jdbc = jdbc;
        this.kind = kind;
        this.wake = wake;
    }

    /// Records what the payee owes for a subject that has ended. Call it with the subject's lock, and again whenever
    /// the amount may have changed. It has no effect unless the subject was paid by a checkout with a deduction.
    ///
    /// @param owed in minor units, without the deductions; negative if the payee is owed money
    public void settle(UUID subjectId, long owed, Instant now) {
        jdbc.sql("""
                update checkout_deduction d set owed = :owed from checkout c
                where c.id = d.checkout_id and c.subject_id = :subjectId and c.outcome = 'applied'
                    and d.owed is distinct from :owed
                returning d.checkout_id
                """)
                .param("subjectId", subjectId)
                .param("owed", Math.max(0, owed))
                .query(Row.to(row -> row.uuid("checkout_id")))
                .list()
                .forEach(checkoutId -> planNext(checkoutId, now));
    }

    /// Records that the payee owes nothing for a checkout, because all of it is refunded.
    void waive(UUID checkoutId, Instant now) {
        int changed = jdbc.sql("update checkout_deduction set owed = 0 where checkout_id = ?")
                .param(checkoutId)
                .update();
        if (changed > 0) {
            planNext(checkoutId, now);
        }
    }

    /// Plans the deduction that has waited for the release of a mini program's payment. The row is locked even if its
    /// debt is not known yet, so that either this or a concurrent [#settle] sees the other's change.
    void released(UUID checkoutId, Instant now) {
        boolean isSettled = jdbc.sql(
                        "select owed is not null from checkout_deduction where checkout_id = ? for no key update")
                .param(checkoutId)
                .query(Boolean.class)
                .optional()
                .orElse(false);
        if (isSettled) {
            planNext(checkoutId, now);
        }
    }

    void add(UUID checkoutId, String party, Money estimate) {
        jdbc.sql("insert into checkout_deduction (checkout_id, party, estimate) values (?, ?, ?)")
                .params(checkoutId, party, estimate.amount())
                .update();
    }

    /// Removes the deduction of a checkout that the provider opened without it, or whose hold it released.
    void remove(UUID checkoutId) {
        jdbc.sql("delete from deduction_transfer where checkout_id = ? and state = 'due'")
                .param(checkoutId)
                .update();
        jdbc.sql("delete from checkout_deduction where checkout_id = ?")
                .param(checkoutId)
                .update();
    }

    Optional<Money> findEstimate(StoredCheckout checkout) {
        return jdbc.sql("select estimate from checkout_deduction where checkout_id = ?")
                .param(checkout.id())
                .query(Row.to(row ->
                        new Money(row.number("estimate"), checkout.amount().currency())))
                .optional();
    }

    /// Adds the transfer that is needed next, if any. The caller holds the lock of the checkout's deduction.
    ///
    /// A failed return counts as made, because the operator then pays it with a payout.
    void planNext(UUID checkoutId, Instant now) {
        List<Transfer> transfers = of(checkoutId);
        if (transfers.isEmpty()) {
            if (!awaitsRelease(checkoutId)) {
                addTransfer(checkoutId, 0, 0, now, now.plus(DEDUCT_AFTER));
            }
        } else if (transfers.stream().noneMatch(transfer -> transfer.state() == State.DUE)) {
            long kept = transfers.stream()
                    .mapToLong(transfer -> transfer.amount().amount() * (transfer.isReturn() ? -1 : 1))
                    .sum();
            long excess = kept - transfers.getFirst().owed().amount();
            if (excess > 0) {
                addTransfer(checkoutId, transfers.size(), excess, now, now);
            }
        }
    }

    private boolean awaitsRelease(UUID checkoutId) {
        return jdbc.sql("select exists (select from checkout_shipment where checkout_id = ? and ended_at is null)")
                .param(checkoutId)
                .query(Boolean.class)
                .single();
    }

    /// Adds a transfer. Its reference derives from the checkout and the number, so that a restored database finds an
    /// earlier return at the provider instead of repeating it.
    private void addTransfer(UUID checkoutId, int number, long amount, Instant now, Instant dueAt) {
        UUID id = UUID.nameUUIDFromBytes((checkoutId + "/" + number).getBytes(StandardCharsets.UTF_8));
        jdbc.sql("""
                insert into deduction_transfer (id, checkout_id, number, reference, amount, state, created_at, step_due_at)
                values (?, ?, ?, ?, ?, 'due', ?, ?)
                """)
                .params(
                        id,
                        checkoutId,
                        number,
                        kind.get().reference(number == 0 ? checkoutId : id),
                        amount,
                        Row.utc(now),
                        Row.utc(dueAt))
                .update();
        wake.run();
    }

    /// Returns the checkout's deduction and then its returns.
    List<Transfer> of(UUID checkoutId) {
        return jdbc.sql(SELECT.formatted("deduction_transfer") + "where t.checkout_id = ? order by t.number")
                .param(checkoutId)
                .query(Row.to(Deductions::transfer))
                .list();
    }

    /// Locks the checkout's deduction, and returns the transfer as it is now.
    Transfer lock(Transfer transfer) {
        jdbc.sql("select checkout_id from checkout_deduction where checkout_id = ? for no key update")
                .param(transfer.checkoutId())
                .query(UUID.class)
                .single();
        return of(transfer.checkoutId()).get(transfer.number());
    }

    List<Transfer> lease(Set<String> providers, Instant now, Duration lease, int limit) {
        return jdbc.sql("""
                with leased as (
                    update deduction_transfer set leased_until = :until
                    where id in (
                        select t.id from deduction_transfer t join checkout c on c.id = t.checkout_id
                        where t.step_due_at <= :now and (t.leased_until is null or t.leased_until <= :now)
                            and c.provider = any(:providers)
                            and not exists (select from checkout_hold where checkout_id = c.id and captured is null)
                        order by t.step_due_at
                        limit :limit
                        for update of t skip locked)
                    returning *)
                """ + SELECT.formatted("leased"))
                .param("providers", providers.toArray(String[]::new))
                .param("now", Row.utc(now))
                .param("until", Row.utc(now.plus(lease)))
                .param("limit", limit)
                .query(Row.to(Deductions::transfer))
                .list();
    }

    void done(UUID id, Money amount, Instant now) {
        jdbc.sql("""
                update deduction_transfer
                set state = 'done', amount = ?, done_at = ?, failure = null, step_due_at = null, leased_until = null
                where id = ?
                """).params(amount.amount(), Row.utc(now), id).update();
    }

    /// Records a failure. The operator must acknowledge only the first one.
    void failed(UUID id, String failure) {
        jdbc.sql("""
                update deduction_transfer
                set state = 'failed', failure = ?, step_due_at = null, leased_until = null,
                    acknowledged_at = case state when 'failed' then acknowledged_at end
                where id = ?
                """).params(failure, id).update();
    }

    /// @param failure null to keep the last one
    void retry(UUID id, @Nullable String failure, Instant at) {
        jdbc.sql("""
                update deduction_transfer
                set failure = coalesce(:failure, failure), attempts = attempts + 1, step_due_at = :at, leased_until = null
                where id = :id
                """)
                .param("id", id)
                .param("failure", failure, Types.VARCHAR)
                .param("at", Row.utc(at))
                .update();
    }

    /// Schedules a query of a transfer that is on a bill, even if it counts as failed.
    void prompt(String reference, Instant now) {
        int changed = jdbc.sql("update deduction_transfer set step_due_at = ? where reference = ? and state <> 'done'")
                .params(Row.utc(now), reference)
                .update();
        if (changed > 0) {
            wake.run();
        }
    }

    /// Whether a transfer of the bill's account may be on the bill of its day.
    boolean mayBeOn(UUID billId) {
        return jdbc.sql("""
                select exists (
                    select from checkout_bill b
                        join deduction_transfer t on t.done_at is null or t.done_at >= b.starts_at
                        join checkout c on c.id = t.checkout_id
                    where b.id = ? and c.provider = b.provider and c.payee = b.payee)
                """).param(billId).query(Boolean.class).single();
    }

    private static Transfer transfer(Row row) throws SQLException {
        String currency = row.text("paid_currency");
        return new Transfer(
                row.uuid("id"),
                row.uuid("checkout_id"),
                row.uuid("subject_id"),
                row.text("party"),
                row.integer("number"),
                row.text("reference"),
                new Money(row.number("amount"), currency),
                new Money(row.number("owed"), currency),
                WireValues.constant(State.class, row.text("state")),
                row.findText("failure").orElse(null),
                row.integer("attempts"),
                row.instant("created_at"),
                row.findInstant("leased_until").orElse(null));
    }
}
