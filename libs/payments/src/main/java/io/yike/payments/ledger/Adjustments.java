package io.yike.payments.ledger;

import io.yike.kit.jdbc.Row;
import io.yike.kit.retention.ErasedText;
import io.yike.payments.Money;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Stores adjustments with their journals. Only an erasure changes one, so they are their own audit log.
public final class Adjustments {

    private final JdbcClient jdbc;
    private final Ledger ledger;

    public Adjustments(JdbcClient jdbc) {
        this.jdbc = jdbc;
        this.ledger = new Ledger(jdbc);
    }

    /// Posts an adjustment in the caller's transaction, and returns its journal.
    public Journal post(Adjustment adjustment) {
        Money amount = adjustment.amount();
        Journal journal = new Journal(
                adjustment.id(),
                adjustment.subjectId().toString(),
                Adjustment.CODE + "_" + adjustment.id().toString().replace("-", ""),
                adjustment.day(),
                adjustment.postedAt(),
                List.of(
                        new Entry(adjustment.payer(), Adjustment.CODE, amount.negated()),
                        new Entry(adjustment.payee(), Adjustment.CODE, amount)));
        ledger.post(journal);
        jdbc.sql("""
                insert into ledger_adjustment
                    (id, subject_id, payer, payee, amount, currency, reason, posted_by, day, posted_at)
                values (:id, :subjectId, :payer, :payee, :amount, :currency, :reason, :postedBy, :day, :postedAt)
                """)
                .param("id", adjustment.id())
                .param("subjectId", adjustment.subjectId())
                .param("payer", adjustment.payer())
                .param("payee", adjustment.payee())
                .param("amount", amount.amount())
                .param("currency", amount.currency())
                .param("reason", adjustment.reason())
                .param("postedBy", adjustment.postedBy())
                .param("day", adjustment.day())
                .param("postedAt", Row.utc(adjustment.postedAt()))
                .update();
        return journal;
    }

    /// Erases the reasons for the adjustments of an erased resident's orders, bookings or pickups.
    ///
    /// @return the ids of the adjustments that still had a reason
    public List<UUID> eraseReasons(Collection<UUID> subjectIds) {
        return jdbc.sql("""
                update ledger_adjustment set reason = :erased where subject_id = any(:ids) and reason <> :erased
                returning id
                """)
                .param("erased", ErasedText.PLACEHOLDER)
                .param("ids", subjectIds.toArray(UUID[]::new))
                .query(Row.to(row -> row.uuid("id")))
                .list();
    }

    /// Lists the adjustments of the subjects that these journal references name, oldest first.
    public List<Adjustment> of(Collection<String> references) {
        return references.isEmpty()
                ? List.of()
                : jdbc.sql(
                                "select * from ledger_adjustment where subject_id = any(:ids::uuid[]) order by posted_at, id")
                        .param("ids", BankReferences.ids(references))
                        .query(Row.to(Adjustments::adjustment))
                        .list();
    }

    /// Returns the reasons for the adjustments on a page of an account's statement, by the lines' references.
    public Map<String, List<String>> reasons(String account, DayRange range, List<AccountLine> lines) {
        List<String> adjusted = lines.stream()
                .filter(line -> line.totals().amount(List.of(Adjustment.CODE)) != 0)
                .map(AccountLine::reference)
                .toList();
        return of(adjusted).stream()
                .filter(each -> each.payer().equals(account) || each.payee().equals(account))
                .filter(each ->
                        !each.day().isBefore(range.from()) && !each.day().isAfter(range.to()))
                .collect(Collectors.groupingBy(
                        each -> each.subjectId().toString(),
                        Collectors.mapping(Adjustment::reason, Collectors.toList())));
    }

    private static Adjustment adjustment(Row row) throws SQLException {
        return new Adjustment(
                row.uuid("id"),
                row.uuid("subject_id"),
                row.text("payer"),
                row.text("payee"),
                new Money(row.number("amount"), row.text("currency")),
                row.text("reason"),
                row.text("posted_by"),
                LocalDate.parse(row.text("day")),
                row.instant("posted_at"));
    }
}
