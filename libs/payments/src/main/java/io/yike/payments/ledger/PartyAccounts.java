package io.yike.payments.ledger;

import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import java.io.IOException;
import java.io.Writer;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;

/// Balances, statements and transfers of a service whose parties all settle with the city. Parties are named as
/// in the API, and refusals are thrown as the API's problems. The caller checks access.
public final class PartyAccounts {

    private static final String TREASURY = "treasury";

    private final Accounts accounts;
    private final Transfers transfers;
    private final Statements statements;
    private final ChartOfAccounts chart;
    private final String currency;

    public PartyAccounts(
            JdbcClient jdbc, PlatformTransactionManager transactions, ChartOfAccounts chart, String currency) {
        this.accounts = new Accounts(jdbc, currency);
        this.transfers = new Transfers(jdbc, new Ledger(jdbc));
        this.statements = new Statements(jdbc, transactions, currency, chart.references());
        this.chart = chart;
        this.currency = currency;
    }

    /// A service's chart of accounts.
    ///
    /// @param partyKind the kind of the parties, such as `facility`
    /// @param earnings the codes of earnings and costs
    /// @param takings the codes of money that a party has received from residents
    /// @param handedIn the codes among `takings` that a party must hand in; the others are set off
    /// @param sales the journal kinds that count as one booking or pickup
    /// @param refunds the journal kinds that count as one refund
    /// @param references replaces the references of stored lines with those to show
    public record ChartOfAccounts(
            String partyKind,
            List<String> earnings,
            List<String> takings,
            List<String> handedIn,
            List<String> sales,
            List<String> refunds,
            UnaryOperator<List<AccountLine>> references) {}

    /// A party's balance in minor units.
    ///
    /// @param net the balance; positive if it is owed to the party
    /// @param cashHeld the cash that the party has collected and not yet handed in
    public record Balance(String party, long net, long cashHeld) {

        /// The next payout, or the party's debt if negative.
        public long payable() {
            return net + cashHeld;
        }

        long due(Transfer.Kind kind) {
            return switch (kind) {
                case PAYOUT -> payable();
                case CASH_HAND_IN -> cashHeld;
                case PAYMENT_RECEIVED -> -payable();
            };
        }
    }

    public ChartOfAccounts chart() {
        return chart;
    }

    public String currency() {
        return currency;
    }

    /// Adds new journals to the ledger's sums. Reads do that too; calling this regularly keeps the first read after a
    /// quiet period fast.
    public void sumUp() {
        accounts.sumUp();
    }

    public Balance balance(String party) {
        accounts.sumUp();
        return balance(party, accounts.balance(account(party)));
    }

    private Balance balance(String party, AccountTotals totals) {
        long cash = totals.amount(chart.handedIn()) + totals.amount(List.of(Transfer.Kind.CASH_HAND_IN.code()));
        return new Balance(party, totals.net(), party.startsWith(chart.partyKind() + ":") ? -cash : 0);
    }

    /// Lists the accounts that have a balance or hold cash, by name.
    public Page<Balance> unsettled(@Nullable String cursor, int limit) {
        String after = cursor == null ? "" : AccountCursor.decode(cursor);
        accounts.sumUp();
        List<String> names = new ArrayList<>(List.of(account("city"), account("provider"), TREASURY));
        names.addAll(accounts.parties(chart.partyKind() + ":%", "", Integer.MAX_VALUE));
        List<Balance> found = accounts.balances(names).entrySet().stream()
                .map(entry -> balance(party(entry.getKey()), entry.getValue()))
                .filter(it ->
                        (it.net() != 0 || it.cashHeld() != 0) && it.party().compareTo(after) > 0)
                .sorted(Comparator.comparing(Balance::party))
                .toList();
        return found.size() > limit
                ? new Page<>(
                        found.subList(0, limit),
                        AccountCursor.encode(found.get(limit - 1).party()))
                : new Page<>(found, null);
    }

    /// Returns one page of a statement.
    public StatementPeriod statement(String party, DayRange range, @Nullable String cursor, int limit) {
        accounts.sumUp();
        return statements.read(account(party), range, List.of(), cursor, limit);
    }

    /// Writes all lines of a statement as CSV.
    public void export(String party, DayRange range, ZoneId zone, Writer file) throws IOException {
        List<String> codes = Stream.of(
                        chart.earnings().stream(),
                        chart.takings().stream(),
                        Stream.of(Transfer.Kind.values()).map(Transfer.Kind::code))
                .flatMap(part -> part)
                .toList();
        StatementCsv csv = new StatementCsv(codes, List.of(), currency, zone);
        accounts.sumUp();
        file.write(csv.header());
        statements.export(account(party), range, lines -> {
            for (AccountLine line : lines) {
                file.write(csv.line(line, List.of()));
            }
        });
    }

    /// Lists transfers, newest first.
    ///
    /// @param party null for all parties
    /// @param kind null for all kinds
    public Page<Transfer> transfers(
            @Nullable String party, Transfer.@Nullable Kind kind, @Nullable String cursor, int limit) {
        return Page.of(
                limit,
                fetchLimit ->
                        transfers
                                .list(party == null ? null : account(party), kind, Page.after(cursor), fetchLimit)
                                .stream()
                                .map(stored -> withParty(stored, party(stored.party())))
                                .toList(),
                transfer -> new Cursor(transfer.recordedAt(), transfer.id()));
    }

    /// Records a transfer in the caller's transaction, which then blocks all other transfers until it ends.
    public void record(Transfer transfer) {
        long due = balance(transfer.party()).due(transfer.kind());
        transfers.record(withParty(transfer, account(transfer.party())), currency, due, TREASURY);
    }

    /// Returns a recorded transfer; refuses an unknown id.
    public Transfer transfer(UUID id) {
        return transfers
                .find(id)
                .map(stored -> withParty(stored, party(stored.party())))
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
    }

    /// Reverses a transfer in the caller's transaction, which then blocks all other transfers until it ends.
    ///
    /// @param zone the time zone of the party's days
    public Transfer reverse(Transfer transfer, Transfer.Reversal reversal, UUID journalId, ZoneId zone) {
        accounts.sumUp();
        LocalDate day = LocalDate.ofInstant(reversal.at(), zone);
        return withParty(transfers.reverse(transfer, reversal, journalId, day), transfer.party());
    }

    /// Whether the line is a transfer's.
    public static boolean isTransfer(AccountLine line) {
        return Transfer.isJournal(line.kind());
    }

    /// Maps a party's name in the API to its ledger account. Two names differ, because stored journals never
    /// change.
    private static String account(String party) {
        return switch (party) {
            case "city" -> "yike";
            case "provider" -> "payment-provider";
            default -> party;
        };
    }

    /// Maps a ledger account to its name in the API.
    public static String party(String account) {
        return switch (account) {
            case "yike" -> "city";
            case "payment-provider" -> "provider";
            default -> account;
        };
    }

    private static Transfer withParty(Transfer it, String party) {
        return new Transfer(
                it.id(),
                party,
                it.kind(),
                it.amount(),
                it.reference(),
                it.inCash(),
                it.recordedBy(),
                it.day(),
                it.recordedAt(),
                it.reversal());
    }
}
