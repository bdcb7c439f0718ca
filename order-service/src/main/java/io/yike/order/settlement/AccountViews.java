package io.yike.order.settlement;

import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.order.model.AccountDayJson;
import io.yike.contracts.order.model.AccountStatementJson;
import io.yike.contracts.order.model.AccountStatementLineJson;
import io.yike.contracts.order.model.AccountSumsJson;
import io.yike.contracts.order.model.PartyAccountJson;
import io.yike.contracts.order.model.PartyAccountPageJson;
import io.yike.kit.page.Page;
import io.yike.kit.wire.WireValues;
import io.yike.order.OrderSettings;
import io.yike.payments.ledger.AccountCursor;
import io.yike.payments.ledger.AccountLine;
import io.yike.payments.ledger.AccountTotals;
import io.yike.payments.ledger.Accounts;
import io.yike.payments.ledger.BankReferences;
import io.yike.payments.ledger.DayRange;
import io.yike.payments.ledger.OrderLabels;
import io.yike.payments.ledger.StatementPeriod;
import io.yike.payments.ledger.Statements;
import io.yike.payments.ledger.TaxLine;
import io.yike.payments.ledger.Transfer;
import io.yike.payments.paidfirst.CheckoutJournals;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;

/// Builds balances and statements as the API returns them.
@Component
class AccountViews {

    private static final List<String> ENDINGS = List.of("completion", "cancellation", "return");
    private static final int ACCOUNTS_AT_ONCE = 1_000;

    private final Accounts accounts;
    private final Statements statements;
    private final OrderLabels orderLabels;
    private final Debts debts;
    private final OrderSettings settings;

    AccountViews(
            Accounts accounts, Statements statements, OrderLabels orderLabels, Debts debts, OrderSettings settings) {
        this.debts = debts;
        this.accounts = accounts;
        this.statements = statements;
        this.orderLabels = orderLabels;
        this.settings = settings;
    }

    PartyAccountJson account(String account) {
        return view(account, balance(account));
    }

    Balance balance(String account) {
        return Balance.of(account, accounts.balance(account), debts.awaitedBy(List.of(account)));
    }

    /// Lists the unsettled accounts that match one of these `LIKE` patterns or have one of these names.
    ///
    /// @param kind only the accounts of this kind of party; null for all
    PartyAccountPageJson unsettled(
            List<String> patterns, Set<String> names, @Nullable String kind, @Nullable String cursor, int limit) {
        String start = cursor == null ? "" : AccountCursor.decode(cursor);
        accounts.sumUp();
        SortedMap<String, Balance> found = new TreeMap<>();
        patterns.forEach(pattern -> found.putAll(unsettledAfter(pattern, kind, start, limit + 1)));
        found.putAll(unsettledAmong(
                names.stream().filter(name -> name.compareTo(start) > 0).toList(), kind));
        List<Map.Entry<String, Balance>> shown =
                found.entrySet().stream().limit(limit).toList();
        return new PartyAccountPageJson(shown.stream()
                        .map(entry -> view(entry.getKey(), entry.getValue()))
                        .toList())
                .nextCursor(
                        found.size() > limit
                                ? AccountCursor.encode(shown.getLast().getKey())
                                : null);
    }

    private SortedMap<String, Balance> unsettledAfter(
            String pattern, @Nullable String kind, String start, int minCount) {
        SortedMap<String, Balance> found = new TreeMap<>();
        List<String> names = accounts.parties(pattern, start, ACCOUNTS_AT_ONCE);
        while (!names.isEmpty()) {
            found.putAll(unsettledAmong(names, kind));
            names = found.size() >= minCount || names.size() < ACCOUNTS_AT_ONCE
                    ? List.of()
                    : accounts.parties(pattern, names.getLast(), ACCOUNTS_AT_ONCE);
        }
        return found;
    }

    private Map<String, Balance> unsettledAmong(List<String> names, @Nullable String kind) {
        Map<String, Balance> found = new HashMap<>();
        if (!names.isEmpty()) {
            Map<String, Long> awaited = debts.awaitedBy(names);
            accounts.balances(names).forEach((account, totals) -> {
                Balance balance = Balance.of(account, totals, awaited);
                if (!balance.isSettled()
                        && !account.startsWith(Parties.PAYROLL)
                        && (kind == null || Parties.owner(account).startsWith(kind + ":"))) {
                    found.put(account, balance);
                }
            });
        }
        return found;
    }

    /// Returns one page of a statement. The payroll and the vouchers are read from the same snapshot.
    ///
    /// @param orderIds empty for the lines of all orders and transfers
    @Transactional(readOnly = true, isolation = Isolation.REPEATABLE_READ)
    AccountStatementJson statement(
            String account, DayRange range, List<UUID> orderIds, @Nullable String cursor, int limit) {
        StatementPeriod period = statements.read(
                account, range, orderIds.stream().map(UUID::toString).toList(), cursor, limit);
        Page<AccountLine> page = period.lines();
        Map<String, AccountTotals> payrollLines = payroll(account, range, page.items());
        Map<LocalDate, AccountTotals> payrollDays =
                Parties.isFleet(account) ? accounts.days(Parties.payroll(account), range) : Map.of();
        Map<String, OrderLabels.Label> orders = orderLabels.of(page.map(AccountLine::reference));
        Map<String, MoneyJson> vouchers = account.startsWith("store:") ? voucherAmounts(orders, range) : Map.of();
        Map<String, String> couriers = new HashMap<>();
        if (Parties.isFleet(account)) {
            accounts.subAccountsIn(account, page.map(AccountLine::reference))
                    .forEach((reference, courier) -> couriers.put(reference, Parties.owner(courier)));
        }
        return new AccountStatementJson(
                        Parties.owner(account),
                        range.from(),
                        range.to(),
                        settings.zone().getId(),
                        settings.currency(),
                        money(period.opening()),
                        money(period.closing()),
                        sums(account, period.totals(), sum(payrollDays)),
                        period.days().entrySet().stream()
                                .map(day -> new AccountDayJson(
                                        day.getKey(), sums(account, day.getValue(), payrollDays.get(day.getKey()))))
                                .toList(),
                        page.map(line -> labelled(
                                line(account, line, payrollLines.get(line.reference()))
                                        .courier(couriers.get(line.reference()))
                                        .voucherAmount(vouchers.get(line.reference()))
                                        .adjustmentReasons(
                                                period.adjustmentReasons().get(line.reference()))
                                        .taxes(TaxLine.views(period.taxesOf(line))),
                                account,
                                orders.get(line.reference()),
                                period.bankReferences().get(line.reference()))))
                .taxes(TaxLine.views(period.taxes()))
                .nextCursor(page.nextCursor());
    }

    /// Returns what each order's voucher cost its payer within the range, by reference.
    private Map<String, MoneyJson> voucherAmounts(Map<String, OrderLabels.Label> orders, DayRange range) {
        Map<String, List<String>> byPayer = new HashMap<>();
        orders.forEach((reference, order) -> {
            OrderLabels.Voucher voucher = order.voucher();
            if (voucher != null) {
                byPayer.computeIfAbsent(voucher.payer(), _ -> new ArrayList<>()).add(reference);
            }
        });
        List<String> codes = List.of(Codes.COUPON, Codes.COUPON_REFUND);
        Map<String, MoneyJson> amounts = new HashMap<>();
        byPayer.forEach((payer, references) -> accounts.totals(payer, range, references)
                .forEach((reference, totals) -> amounts.put(reference, money(-totals.amount(codes)))));
        return amounts;
    }

    /// The payroll entries of a fleet's lines, by reference. Empty for other accounts.
    Map<String, AccountTotals> payroll(String account, DayRange range, List<AccountLine> lines) {
        return Parties.isFleet(account)
                ? accounts.totals(
                        Parties.payroll(account),
                        range,
                        lines.stream().map(AccountLine::reference).toList())
                : Map.of();
    }

    static long courierPay(@Nullable AccountTotals payroll) {
        return payroll == null ? 0 : -payroll.amount(List.of(Codes.COURIER_PAY));
    }

    private PartyAccountJson view(String account, Balance balance) {
        return new PartyAccountJson(
                        Parties.owner(account),
                        Objects.requireNonNullElse(Parties.fleetOf(account), Parties.CITY),
                        money(balance.net()),
                        money(balance.cashHeld()),
                        money(balance.payable()))
                .withheld(balance.withheld() == 0 ? null : money(balance.withheld()));
    }

    private AccountSumsJson sums(String account, AccountTotals totals, @Nullable AccountTotals payroll) {
        long trips = Parties.isCarrier(account) ? totals.count(List.of(SettleOrder.TRIP)) : 0;
        return new AccountSumsJson(
                        totals.count(ENDINGS) + trips,
                        totals.count(List.of(SettleOrder.REFUND)),
                        money(totals.amount(Codes.EARNED)),
                        totals.amounts())
                .courierPay(Parties.isFleet(account) ? money(courierPay(payroll)) : null);
    }

    private AccountStatementLineJson line(String account, AccountLine line, @Nullable AccountTotals payroll) {
        UUID id = UUID.fromString(line.reference());
        var view = new AccountStatementLineJson(
                        line.day(),
                        WireValues.time(line.postedAt()),
                        line.kind(),
                        line.totals().amounts(),
                        money(line.totals().net()))
                .earned(money(line.totals().amount(Codes.EARNED)));
        if (Transfer.isJournal(line.kind())) {
            return view.transferId(id);
        }
        if (CheckoutJournals.isOwn(line.kind())) {
            return view;
        }
        return view.orderId(id).courierPay(Parties.isFleet(account) ? money(courierPay(payroll)) : null);
    }

    /// Adds what identifies a line's order or transfer. Only the buyer and the operator see the buyer's reference.
    private static AccountStatementLineJson labelled(
            AccountStatementLineJson line,
            String account,
            OrderLabels.@Nullable Label order,
            BankReferences.@Nullable Details bank) {
        if (order != null) {
            line.orderNumber(order.number())
                    .orderPlacedAt(WireValues.time(order.placedAt()))
                    .storeName(order.storeName())
                    .storeSecondName(order.storeSecondName())
                    .orderReference(account.equals(order.buyer()) || !account.contains(":") ? order.reference() : null);
            OrderLabels.Voucher voucher = order.voucher();
            if (voucher != null && (account.startsWith("store:") || account.equals(voucher.payer()))) {
                line.voucherTitle(voucher.title());
            }
        }
        if (bank != null) {
            String party = bank.account();
            line.transferParty(party == null ? null : Parties.owner(party))
                    .transferReference(bank.reference())
                    .inCash(bank.inCash() ? Boolean.TRUE : null);
        }
        return line;
    }

    private MoneyJson money(long amount) {
        return new MoneyJson(amount, settings.currency());
    }

    private static AccountTotals sum(Map<LocalDate, AccountTotals> days) {
        return days.values().stream().reduce(AccountTotals.NONE, AccountTotals::plus);
    }
}
