package io.yike.payments.paidfirst;

import io.yike.kit.id.Ids;
import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Stores the refunds of checkouts.
public final class CheckoutRefunds {

    private static final String SELECT =
            "select r.*, c.paid_currency from checkout_refund r join checkout c on c.id = r.checkout_id ";

    /// The condition for a refund that needs an operator although it has not failed. Stripe accepts a card refund that
    /// the balance does not cover, and leaves it pending for weeks.
    static final String OVERDUE = """
            (state = 'due' and due_since < :now - interval '1 hour')
                or (state = 'accepted' and due_since < :now - interval '3 days')""";

    private final JdbcClient jdbc;
    private final Supplier<SubjectKind> kind;
    private final Ids ids;
    private final Runnable wake;

    /// @param wake starts the due steps after the commit
    CheckoutRefunds(JdbcClient jdbc, Supplier<SubjectKind> kind, Ids ids, Runnable wake) {
        this.jdbc = jdbc;
        this.kind = kind;
        this.ids = ids;
        this.wake = wake;
    }

    /// The refunds of each of these payments that has any. Refunds of a checkout that was not applied are
    /// not included.
    public Map<UUID, RefundTotals> totals(Collection<UUID> paymentIds) {
        if (paymentIds.isEmpty()) {
            return Map.of();
        }
        return jdbc
                .sql("""
                select payment_id, coalesce(sum(amount) filter (where done_at is not null), 0)::bigint as done,
                    coalesce(sum(amount) filter (where done_at is null), 0)::bigint as owed
                from checkout_refund where payment_id = any(:ids) group by payment_id
                """)
                .param("ids", paymentIds.toArray(UUID[]::new))
                .query(Row.to(row ->
                        Map.entry(row.uuid("payment_id"), new RefundTotals(row.number("done"), row.number("owed")))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// The ids of the service's own refunds of this payment that are still owed. A provider can fail a
    /// refund after reporting it as done.
    public List<UUID> owedRefundIds(UUID paymentId) {
        return jdbc.sql("select step from checkout_refund where payment_id = ? and step <> 'rest' and done_at is null")
                .param(paymentId)
                .query(Row.to(row -> UUID.fromString(row.text("step"))))
                .list();
    }

    /// Adds a refund once per payment and step, and returns its state. PostgreSQL rejects a refund that
    /// would exceed what was paid.
    ///
    /// @param paymentId null if the whole checkout goes back
    StoredRefund.State owe(UUID checkoutId, @Nullable UUID paymentId, String step, Money amount, Instant now) {
        UUID id = ids.next();
        int added = jdbc.sql("""
                with added as (
                    insert into checkout_refund
                        (id, reference, checkout_id, payment_id, step, amount, state, created_at, due_since, step_due_at)
                    values (:id, :reference, :checkoutId, :paymentId::uuid, :step, :amount, 'due', :now, :now, :now)
                    on conflict do nothing
                    returning amount)
                update checkout set refunded = refunded + added.amount from added where id = :checkoutId
                """)
                .param("id", id)
                .param("reference", kind.get().reference(id))
                .param("checkoutId", checkoutId)
                .param("paymentId", paymentId)
                .param("step", step)
                .param("amount", amount.amount())
                .param("now", Row.utc(now))
                .update();
        if (added > 0) {
            wake.run();
            return StoredRefund.State.DUE;
        }
        return jdbc.sql("""
                select state from checkout_refund
                where checkout_id = :checkoutId and payment_id is not distinct from :paymentId::uuid and step = :step
                """)
                .param("checkoutId", checkoutId)
                .param("paymentId", paymentId)
                .param("step", step)
                .query(Row.to(row -> WireValues.constant(StoredRefund.State.class, row.text("state"))))
                .single();
    }

    Optional<StoredRefund> find(UUID id) {
        return jdbc.sql(SELECT + "where r.id = ?")
                .param(id)
                .query(Row.to(CheckoutRefunds::refund))
                .optional();
    }

    StoredRefund lock(UUID id) {
        return jdbc.sql(SELECT + "where r.id = ? for update of r")
                .param(id)
                .query(Row.to(CheckoutRefunds::refund))
                .single();
    }

    /// Returns the refunds of an order, booking or pickup, oldest first.
    List<StoredRefund> of(UUID subjectId) {
        return jdbc.sql(SELECT + "where c.subject_id = ? order by r.created_at, r.id")
                .param(subjectId)
                .query(Row.to(CheckoutRefunds::refund))
                .list();
    }

    /// Lists refunds, newest first.
    ///
    /// @param state null for all states
    List<StoredRefund> list(StoredRefund.@Nullable State state, @Nullable Cursor after, int limit) {
        return jdbc.sql(SELECT + """
                where (:state::text is null or r.state = :state)
                    and (:afterId::uuid is null or (r.created_at, r.id) < (:afterAt::timestamptz, :afterId::uuid))
                order by r.created_at desc, r.id desc
                limit :limit
                """)
                .param("state", WireValues.wireValueOrNull(state), Types.VARCHAR)
                .param("afterId", after == null ? null : after.id())
                .param("afterAt", after == null ? null : Row.utc(after.at()))
                .param("limit", limit)
                .query(Row.to(CheckoutRefunds::refund))
                .list();
    }

    /// Schedules a status query of a refund for now. A refund that is not sent yet keeps its schedule, and one
    /// that was finished without being paid by the provider is skipped.
    void prompt(String provider, String reference, Instant now) {
        int changed = jdbc.sql("""
                update checkout_refund r
                set step_due_at = case r.state when 'due' then r.step_due_at else least(r.step_due_at, :now) end,
                    prompts = r.prompts + 1
                from checkout c
                where r.reference = :reference and r.state <> 'repaid' and c.id = r.checkout_id
                    and c.provider = :provider and (r.state <> 'done' or r.sent_at is not null)
                """)
                .param("provider", provider)
                .param("reference", reference)
                .param("now", Row.utc(now))
                .update();
        if (changed > 0) {
            wake.run();
        }
    }

    /// Whether the provider has none of a checkout's money left, because a hold has expired or a dispute is lost.
    ///
    /// @param refused a refund that does not count, even if it was reported as done; null for none
    boolean isChargedBack(UUID checkoutId, @Nullable UUID refused) {
        return jdbc.sql("""
                select (h.differs is true or d.checkout_id is not null)
                    and coalesce(h.captured, c.paid_amount) <= coalesce(d.withdrawn, 0) + (
                        select coalesce(sum(amount), 0) from checkout_refund
                        where checkout_id = c.id and state = 'done' and sent_at is not null
                            and id is distinct from :refused::uuid)
                from checkout c
                    left join checkout_hold h on h.checkout_id = c.id
                    left join checkout_dispute d on d.checkout_id = c.id and d.stage = 'lost'
                where c.id = :id
                """)
                .param("id", checkoutId)
                .param("refused", refused)
                .query(Boolean.class)
                .single();
    }

    /// Schedules a step for now for each of a checkout's unfinished refunds.
    void promptUnfinished(UUID checkoutId, Instant now) {
        int changed = jdbc.sql("""
                update checkout_refund set step_due_at = least(step_due_at, ?), prompts = prompts + 1
                where checkout_id = ? and done_at is null
                """).params(Row.utc(now), checkoutId).update();
        if (changed > 0) {
            wake.run();
        }
    }

    /// Finishes a refund whose money the payer has from a chargeback. It counts as never sent, so no bill must list it.
    void coveredByChargeback(UUID id, Instant now) {
        jdbc.sql("""
                update checkout_refund
                set state = 'done', done_at = ?, sent_at = null, failure = null, needs_new_reference = false,
                    step_due_at = null, leased_until = null
                where id = ?
                """).params(Row.utc(now), id).update();
    }

    /// Leases due steps. The refunds of one checkout are sent in order and a minute apart, as WeChat Pay
    /// requires.
    List<StoredRefund> lease(Set<String> providers, Instant now, Duration lease, int limit) {
        return jdbc.sql("""
                update checkout_refund leased
                set leased_until = :until, sent_at = case state when 'due' then :now else sent_at end
                where id in (
                    select r.id from checkout_refund r join checkout c on c.id = r.checkout_id
                    where r.step_due_at <= :now and (r.leased_until is null or r.leased_until <= :now)
                        and c.provider = any(:providers)
                        and not exists (select from checkout_hold where checkout_id = c.id and captured is null)
                        and (r.state <> 'due' or not exists (
                            select from checkout_refund other
                            where other.checkout_id = r.checkout_id and other.id <> r.id
                                and (other.sent_at > :now - interval '1 min' or (other.state = 'due'
                                    and (other.created_at, other.id) < (r.created_at, r.id)))))
                    order by r.step_due_at
                    limit :limit
                    for update of r skip locked)
                returning *, (select paid_currency from checkout where id = leased.checkout_id) as paid_currency
                """)
                .param("providers", providers.toArray(String[]::new))
                .param("now", Row.utc(now))
                .param("until", Row.utc(now.plus(lease)))
                .param("limit", limit)
                .query(Row.to(CheckoutRefunds::refund))
                .list();
    }

    /// The state after a step.
    ///
    /// @param next when the next step is due; null if none follows
    record Progress(
            StoredRefund.State state,
            @Nullable String failure,
            boolean needsNewReference,
            @Nullable Instant next) {}

    /// Stores the result of a step and ends the lease.
    void save(UUID id, Progress progress, Instant now) {
        jdbc.sql("""
                update checkout_refund
                set state = :state, failure = :failure, needs_new_reference = :needsNewReference,
                    done_at = case when :state = 'done' then coalesce(done_at, :now) end,
                    queries = case when :state = 'accepted' then queries + 1 else 0 end,
                    step_due_at = :next::timestamptz, leased_until = null
                where id = :id
                """)
                .param("id", id)
                .param("state", WireValues.wireValue(progress.state()))
                .param("failure", progress.failure(), Types.VARCHAR)
                .param("needsNewReference", progress.needsNewReference())
                .param("next", WireValues.timeOrNull(progress.next()))
                .param("now", Row.utc(now))
                .update();
    }

    /// Schedules a stuck refund to be sent again. It keeps its reference unless the provider has closed that, so
    /// that it cannot be paid twice.
    void resend(StoredRefund stuck, Instant now) {
        jdbc.sql("""
                update checkout_refund
                set state = 'due', due_since = :now, step_due_at = :now, needs_new_reference = false, failure = null,
                    former_references = case when reference = :reference then former_references
                        else former_references || reference end,
                    reference = :reference, leased_until = null
                where id = :id
                """)
                .param("id", stuck.id())
                .param("reference", stuck.needsNewReference() ? kind.get().reference(ids.next()) : stuck.reference())
                .param("now", Row.utc(now))
                .update();
        wake.run();
    }

    void repaid(UUID id, String operator, String reference, Instant now) {
        jdbc.sql("""
                update checkout_refund
                set state = 'repaid', repaid_by = ?, repayment_reference = ?, done_at = ?, step_due_at = null,
                    leased_until = null
                where id = ?
                """).params(operator, reference, Row.utc(now), id).update();
    }

    private static StoredRefund refund(Row row) throws SQLException {
        return new StoredRefund(
                row.uuid("id"),
                row.text("reference"),
                row.uuid("checkout_id"),
                row.findUuid("payment_id").orElse(null),
                new Money(row.number("amount"), row.text("paid_currency")),
                WireValues.constant(StoredRefund.State.class, row.text("state")),
                row.findText("failure").orElse(null),
                row.flag("needs_new_reference"),
                row.instant("created_at"),
                row.instant("due_since"),
                row.findInstant("done_at").orElse(null),
                row.findText("repaid_by").orElse(null),
                row.findText("repayment_reference").orElse(null),
                row.integer("queries"),
                row.integer("prompts"),
                row.findInstant("leased_until").orElse(null));
    }
}
