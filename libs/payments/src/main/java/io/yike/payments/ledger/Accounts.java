package io.yike.payments.ledger;

import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Reads balances and statements from the ledger's sums, in one currency. Call [#sumUp] first: the sums hold
/// the journals that were committed before its last call.
public final class Accounts {

    private final JdbcClient jdbc;
    private final String currency;

    public Accounts(JdbcClient jdbc, String currency) {
        this.jdbc = jdbc;
        this.currency = currency;
    }

    /// Adds new journals to the sums. Inside a transaction, it blocks other callers until the commit, so a
    /// balance that is read afterwards cannot be paid out twice. Postings never wait for it.
    public void sumUp() {
        sumUp(jdbc);
    }

    static void sumUp(JdbcClient jdbc) {
        jdbc.sql("select ledger_sum_up()").query((_, _) -> true).single();
    }

    /// Returns the totals of all entries of an account.
    public AccountTotals balance(String party) {
        return balances(List.of(party)).getOrDefault(party, AccountTotals.NONE);
    }

    /// Returns the totals of each of these accounts, by party. Accounts without entries are omitted.
    public SortedMap<String, AccountTotals> balances(Collection<String> parties) {
        SortedMap<String, AccountTotals> balances = new TreeMap<>();
        jdbc.sql("select party, code, amount from ledger_balance where party = any(:parties) and currency = :currency")
                .param("parties", parties.toArray(String[]::new))
                .param("currency", currency)
                .query(Row.to(row -> Map.entry(row.text("party"), amount(row))))
                .list()
                .forEach(entry -> balances.merge(entry.getKey(), entry.getValue(), AccountTotals::plus));
        return balances;
    }

    /// Lists the accounts that have entries, by name.
    ///
    /// @param pattern a pattern for SQL's `LIKE`
    /// @param after the last name of the previous page; empty for the first page
    public List<String> parties(String pattern, String after, int limit) {
        return jdbc.sql("""
                select distinct party from ledger_balance
                where party like :pattern and party > :after and currency = :currency
                order by party
                limit :limit
                """)
                .param("pattern", pattern)
                .param("after", after)
                .param("currency", currency)
                .param("limit", limit)
                .query(Row.to(row -> row.text("party")))
                .list();
    }

    /// The balance at the start of a day, in minor units.
    public long balanceBefore(String party, LocalDate day) {
        return jdbc.sql("""
                select coalesce(sum(amount), 0)::bigint from ledger_day_total
                where party = :party and currency = :currency and day < :day
                """)
                .param("party", party)
                .param("currency", currency)
                .param("day", day)
                .query(Long.class)
                .single();
    }

    /// The negated totals of the first day's journals that the range leaves out.
    AccountTotals leftOut(String party, DayRange range) {
        return jdbc.sql("""
                select regexp_replace(j.kind, '_[0-9a-f]{32}$', '') as kind, e.code, -e.amount as amount,
                    case when row_number() over (partition by j.id) = 1 then -1 else 0 end::bigint as journals
                from ledger_party_journal p
                cross join lateral (select * from ledger_journal where id = p.journal_id limit 1) j
                cross join lateral (select * from ledger_entry where journal_id = j.id offset 0) e
                where p.party = :party and p.currency = :currency and p.day = :from and p.posted_at < :since
                    and e.party = :party and e.currency = :currency
                """).params(scope(party, range)).query(Row.to(Accounts::counted)).list().stream()
                .reduce(AccountTotals.NONE, AccountTotals::plus);
    }

    private static AccountTotals counted(Row row) throws SQLException {
        return new AccountTotals(
                Map.of(row.text("code"), row.number("amount")), Map.of(row.text("kind"), row.number("journals")));
    }

    /// The totals of each whole day that has entries.
    public SortedMap<LocalDate, AccountTotals> days(String party, DayRange range) {
        SortedMap<LocalDate, AccountTotals> days = new TreeMap<>();
        jdbc.sql("""
                select day, kind, code, amount, journals from ledger_day_total
                where party = :party and currency = :currency and day between :from and :to
                """)
                .params(scope(party, range))
                .query(Row.to(row -> Map.entry(LocalDate.parse(row.text("day")), counted(row))))
                .list()
                .forEach(entry -> days.merge(entry.getKey(), entry.getValue(), AccountTotals::plus));
        return days;
    }

    /// One line per reference, newest first. A later journal, such as a refund, changes its line's amounts but
    /// not its position, so paging neither repeats nor skips a line.
    public List<AccountLine> lines(String party, DayRange range, @Nullable Cursor after, int limit) {
        long end = range.to().toEpochDay() + 1;
        long afterDay =
                after == null ? end : Math.clamp(after.line(), range.from().toEpochDay() - 1, end);
        List<AccountLine> heads = jdbc.sql("""
                select j.reference, regexp_replace(j.kind, '_[0-9a-f]{32}$', '') as kind, p.day, p.posted_at, j.id
                from ledger_party_journal p
                cross join lateral (select * from ledger_journal where id = p.journal_id limit 1) j
                where p.party = :party and p.currency = :currency and p.day between :from and :to
                    and p.posted_at >= :since
                    and (p.day, p.posted_at, p.journal_id) < (:afterDay, :afterAt, :afterId)
                    and (select count(*) from ledger_journal earlier
                        where earlier.reference = j.reference and earlier.day >= :from and earlier.posted_at >= :since
                            and (earlier.day, earlier.posted_at, earlier.id) < (j.day, j.posted_at, j.id)
                            and (select bool_or(party = :party) from ledger_entry where journal_id = earlier.id)) = 0
                order by p.day desc, p.posted_at desc, p.journal_id desc
                limit :limit
                """)
                .params(scope(party, range))
                .param("to", LocalDate.ofEpochDay(Math.min(afterDay, end - 1)))
                .param("afterDay", LocalDate.ofEpochDay(afterDay))
                .param("afterAt", Row.utc(after == null ? Instant.EPOCH : after.at()))
                .param("afterId", after == null ? new UUID(0, 0) : after.id())
                .param("limit", limit)
                .query(Row.to(Accounts::head))
                .list();
        return withTotals(party, range, heads);
    }

    /// The lines of these references, newest first.
    public List<AccountLine> lines(String party, DayRange range, Collection<String> references) {
        List<AccountLine> heads = jdbc.sql("""
                select j.reference, regexp_replace(j.kind, '_[0-9a-f]{32}$', '') as kind, j.day, j.posted_at, j.id
                from (select distinct * from unnest(:references::text[])) wanted (reference)
                cross join lateral (
                    select * from (select * from ledger_journal where reference = wanted.reference offset 0) journal
                    where day between :from and :to and posted_at >= :since
                        and (select bool_or(party = :party and currency = :currency)
                        from ledger_entry where journal_id = journal.id)
                    order by day, posted_at, id
                    limit 1) j
                order by j.day desc, j.posted_at desc, j.id desc
                """)
                .params(scope(party, range))
                .param("references", references.toArray(String[]::new))
                .query(Row.to(Accounts::head))
                .list();
        return withTotals(party, range, heads);
    }

    private static AccountLine head(Row row) throws SQLException {
        return new AccountLine(
                row.text("reference"),
                row.text("kind"),
                LocalDate.parse(row.text("day")),
                row.instant("posted_at"),
                row.uuid("id"),
                AccountTotals.NONE);
    }

    private List<AccountLine> withTotals(String party, DayRange range, List<AccountLine> heads) {
        Map<String, AccountTotals> totals =
                totals(party, range, heads.stream().map(AccountLine::reference).toList());
        return heads.stream()
                .map(head -> new AccountLine(
                        head.reference(),
                        head.kind(),
                        head.day(),
                        head.postedAt(),
                        head.journalId(),
                        totals.getOrDefault(head.reference(), AccountTotals.NONE)))
                .toList();
    }

    /// Returns, by reference, the sub-account of the party that the latest of its journals names. Sub-accounts are
    /// named `PARTY/NAME`.
    public Map<String, String> subAccountsIn(String party, List<String> references) {
        return jdbc
                .sql("""
                select reference, party from ledger_journal join ledger_entry on journal_id = id
                where reference = any(:references) and starts_with(party, :prefix)
                order by posted_at
                """)
                .param("references", references.toArray(String[]::new))
                .param("prefix", party + "/")
                .query(Row.to(row -> Map.entry(row.text("reference"), row.text("party"))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (_, later) -> later));
    }

    /// The totals of an account for each of these references.
    public Map<String, AccountTotals> totals(String party, DayRange range, Collection<String> references) {
        // `offset 0` makes the planner look up by reference and journal. A plan by party or day would read a
        // whole year.
        return jdbc
                .sql("""
                select j.reference, e.code, e.amount
                from unnest(:references::text[]) wanted (reference)
                cross join lateral (select * from ledger_journal where reference = wanted.reference offset 0) j
                cross join lateral (select * from ledger_entry where journal_id = j.id offset 0) e
                where e.party = :party and e.currency = :currency and j.day between :from and :to
                    and j.posted_at >= :since
                """)
                .params(scope(party, range))
                .param("references", references.toArray(String[]::new))
                .query(Row.to(row -> Map.entry(row.text("reference"), amount(row))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, AccountTotals::plus));
    }

    private Map<String, Object> scope(String party, DayRange range) {
        return Map.of(
                "party",
                party,
                "currency",
                currency,
                "from",
                range.from(),
                "to",
                range.to(),
                "since",
                Row.utc(range.since()));
    }

    private static AccountTotals amount(Row row) throws SQLException {
        return new AccountTotals(Map.of(row.text("code"), row.number("amount")), Map.of());
    }
}
