package io.yike.payments.paidfirst;

import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import io.yike.payments.checkout.Way;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Stores checkouts and their parts.
final class Checkouts {

    private final JdbcClient jdbc;
    private final Runnable wake;

    /// @param wake starts the due steps after the commit
    Checkouts(JdbcClient jdbc, Runnable wake) {
        this.jdbc = jdbc;
        this.wake = wake;
    }

    void add(StoredCheckout checkout, Map<UUID, Money> parts) {
        jdbc.sql("""
                insert into checkout (id, reference, subject_id, provider, way, state, amount, currency, description,
                    payee, payee_name, payer_ip, openid, until, created_at, step_due_at)
                values (:id, :reference, :subjectId, :provider, :way, 'opening', :amount, :currency, :description,
                    :payee, :payeeName, :payerIp, :openid, :until, :now, :now)
                """)
                .param("id", checkout.id())
                .param("reference", checkout.reference())
                .param("subjectId", checkout.subjectId())
                .param("provider", checkout.way().provider())
                .param("way", WireValues.wireValue(checkout.way()))
                .param("amount", checkout.amount().amount())
                .param("currency", checkout.amount().currency())
                .param("description", checkout.description())
                .param("payee", checkout.payee(), Types.VARCHAR)
                // The table requires a name with each account. That of the operator's sub-merchant is empty.
                .param(
                        "payeeName",
                        checkout.payee() == null ? null : Objects.requireNonNullElse(checkout.payeeName(), ""),
                        Types.VARCHAR)
                .param("payerIp", checkout.payerIp(), Types.VARCHAR)
                .param("openid", checkout.openid(), Types.VARCHAR)
                .param("until", Row.utc(checkout.until()))
                .param("now", Row.utc(checkout.createdAt()))
                .update();
        parts.forEach((paymentId, amount) -> jdbc.sql(
                        "insert into checkout_part (checkout_id, payment_id, amount) values (?, ?, ?)")
                .params(checkout.id(), paymentId, amount.amount())
                .update());
        wake.run();
    }

    Map<UUID, StoredCheckout> findAll(List<UUID> ids) {
        return jdbc
                .sql("select * from checkout where id = any(:ids)")
                .param("ids", ids.toArray(UUID[]::new))
                .query(Row.to(Checkouts::checkout))
                .list()
                .stream()
                .collect(Collectors.toMap(StoredCheckout::id, checkout -> checkout));
    }

    StoredCheckout get(UUID id) {
        return jdbc.sql("select * from checkout where id = ?")
                .param(id)
                .query(Row.to(Checkouts::checkout))
                .single();
    }

    StoredCheckout lock(UUID id) {
        return jdbc.sql("select * from checkout where id = ? for no key update")
                .param(id)
                .query(Row.to(Checkouts::checkout))
                .single();
    }

    /// Returns the checkouts of an order, booking or pickup, newest first.
    List<StoredCheckout> of(UUID subjectId) {
        return jdbc.sql("select * from checkout where subject_id = ? order by created_at desc, id desc")
                .param(subjectId)
                .query(Row.to(Checkouts::checkout))
                .list();
    }

    /// The amount of each payment that a checkout covers, in the order of the payments' ids.
    Map<UUID, Money> parts(UUID checkoutId) {
        Map<UUID, Money> parts = new LinkedHashMap<>();
        jdbc.sql("""
                select p.payment_id, p.amount, c.currency from checkout_part p join checkout c on c.id = p.checkout_id
                where c.id = ? order by p.payment_id
                """)
                .param(checkoutId)
                .query(Row.to(row ->
                        Map.entry(row.uuid("payment_id"), new Money(row.number("amount"), row.text("currency")))))
                .list()
                .forEach(part -> parts.put(part.getKey(), part.getValue()));
        return parts;
    }

    /// The number of checkouts that cover any of these payments.
    int count(Collection<UUID> paymentIds) {
        return jdbc.sql("select count(distinct checkout_id)::int from checkout_part where payment_id = any(:ids)")
                .param("ids", paymentIds.toArray(UUID[]::new))
                .query(Integer.class)
                .single();
    }

    /// Starts closing the checkouts of a subject that the payer could still use.
    void closeAll(UUID subjectId, Instant now) {
        startClosing("subject_id = :id", subjectId, now);
    }

    /// Starts closing the checkouts that cover a payment that has ended.
    void closeCovering(UUID paymentId, Instant now) {
        startClosing("id in (select checkout_id from checkout_part where payment_id = :id)", paymentId, now);
    }

    private void startClosing(String condition, UUID id, Instant now) {
        int changed = jdbc.sql("""
                update checkout
                set state = 'closing', action = null, payer_ip = null, openid = null, step_due_at = :now,
                    prompts = prompts + 1
                where state in ('opening', 'open') and
                """ + condition)
                .param("id", id)
                .param("now", Row.utc(now))
                .update();
        wakeIf(changed);
    }

    /// Schedules a status query of an unpaid checkout for now, even if the checkout is closed.
    void scheduleQuery(String provider, String reference, Instant now) {
        wakeIf(jdbc.sql("""
                update checkout set step_due_at = least(step_due_at, :now), prompts = prompts + 1
                where reference = :reference and provider = :provider and state <> 'paid'
                """)
                .param("provider", provider)
                .param("reference", reference)
                .param("now", Row.utc(now))
                .update());
    }

    /// Schedules status queries of the checkouts of an order, booking or pickup for now. It skips those that were
    /// just queried, because the payer's page polls.
    void scheduleQueriesForPayer(UUID subjectId, Instant now) {
        wakeIf(jdbc.sql("""
                update checkout set step_due_at = :now
                where id in (
                    select id from checkout
                    where subject_id = :subjectId and state in ('open', 'closing') and step_due_at > :now
                        and (checked_at is null or checked_at
                            <= :now - case state when 'open' then interval '2 s' else interval '10 s' end)
                    for no key update skip locked)
                """)
                .param("subjectId", subjectId)
                .param("now", Row.utc(now))
                .update());
    }

    List<StoredCheckout> lease(Set<String> providers, Instant now, Duration lease, int limit) {
        return jdbc.sql("""
                update checkout set leased_until = :until
                where id in (
                    select id from checkout
                    where step_due_at <= :now and (leased_until is null or leased_until <= :now)
                        and provider = any(:providers)
                    order by step_due_at
                    limit :limit
                    for no key update skip locked)
                returning *
                """)
                .param("providers", providers.toArray(String[]::new))
                .param("now", Row.utc(now))
                .param("until", Row.utc(now.plus(lease)))
                .param("limit", limit)
                .query(Row.to(Checkouts::checkout))
                .list();
    }

    /// Stores the provider's id. The checkout opens unless it was replaced in the meantime.
    void opened(UUID id, @Nullable String providerId, String action) {
        jdbc.sql("""
                update checkout
                set provider_id = :providerId, payer_ip = null, openid = null,
                    action = case state when 'opening' then :action::jsonb else action end,
                    state = case state when 'opening' then 'open' else state end
                where id = :id
                """)
                .param("id", id)
                .param("providerId", providerId, Types.VARCHAR)
                .param("action", action)
                .update();
    }

    /// Marks a checkout as closing.
    ///
    /// @param failure why it could not be opened; null if it closes for another reason
    void closing(UUID id, @Nullable String failure) {
        jdbc.sql("""
                update checkout set state = 'closing', failure = :failure, action = null, payer_ip = null, openid = null
                where id = :id and state in ('opening', 'open')
                """).param("id", id).param("failure", failure, Types.VARCHAR).update();
    }

    void closed(UUID id) {
        jdbc.sql("update checkout set state = 'closed', action = null where id = ? and state in ('open', 'closing')")
                .param(id)
                .update();
    }

    void paid(UUID id, StoredCheckout.Receipt receipt, Instant now) {
        jdbc.sql("""
                update checkout
                set state = 'paid', transaction_id = :transactionId, paid_amount = :amount, paid_currency = :currency,
                    outcome = :outcome, paid_at = :now, action = null, payer_ip = null, openid = null,
                    step_due_at = null, leased_until = null
                where id = :id
                """)
                .param("id", id)
                .param("transactionId", receipt.transactionId())
                .param("amount", receipt.amount().amount())
                .param("currency", receipt.amount().currency())
                .param("outcome", WireValues.wireValue(receipt.use()))
                .param("now", Row.utc(now))
                .update();
        if (receipt.use() == StoredCheckout.Use.APPLIED) {
            jdbc.sql("update checkout_part set applied = true where checkout_id = ?")
                    .param(id)
                    .update();
        }
    }

    /// Ends a lease. If a query was requested during the step, the next one is due at once.
    ///
    /// @param queried whether the step asked for the state at the provider
    /// @param next null if no step follows
    void release(StoredCheckout leased, boolean queried, @Nullable Instant next, Instant now) {
        jdbc.sql("""
                update checkout
                set leased_until = null, checked_at = case when :queried then :now else checked_at end,
                    step_due_at = case when prompts <> :prompts then :now else :next::timestamptz end
                where id = :id and state <> 'paid'
                """)
                .param("id", leased.id())
                .param("queried", queried)
                .param("prompts", leased.prompts())
                .param("next", WireValues.timeOrNull(next))
                .param("now", Row.utc(now))
                .update();
    }

    private void wakeIf(int changed) {
        if (changed > 0) {
            wake.run();
        }
    }

    private static StoredCheckout checkout(Row row) throws SQLException {
        String use = row.findText("outcome").orElse(null);
        return new StoredCheckout(
                row.uuid("id"),
                row.text("reference"),
                row.uuid("subject_id"),
                WireValues.constant(Way.class, row.text("way")),
                WireValues.constant(StoredCheckout.State.class, row.text("state")),
                new Money(row.number("amount"), row.text("currency")),
                row.text("description"),
                row.findText("payee").orElse(null),
                row.findText("payee_name").filter(name -> !name.isEmpty()).orElse(null),
                row.findText("payer_ip").orElse(null),
                row.findText("openid").orElse(null),
                row.instant("until"),
                row.instant("created_at"),
                row.findText("provider_id").orElse(null),
                row.findText("action").orElse(null),
                row.findText("failure").orElse(null),
                use == null
                        ? null
                        : new StoredCheckout.Receipt(
                                row.text("transaction_id"),
                                new Money(row.number("paid_amount"), row.text("paid_currency")),
                                WireValues.constant(StoredCheckout.Use.class, use)),
                row.integer("prompts"));
    }
}
