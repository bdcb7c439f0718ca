package io.yike.payments.ledger;

import io.yike.contracts.common.model.LedgerAccountJson;
import io.yike.contracts.common.model.LedgerDayJson;
import io.yike.contracts.common.model.LedgerLineJson;
import io.yike.contracts.common.model.LedgerStatementJson;
import io.yike.contracts.common.model.LedgerSumsJson;
import io.yike.contracts.common.model.LedgerTransferJson;
import io.yike.contracts.common.model.LedgerTransferKindJson;
import io.yike.contracts.common.model.MoneyJson;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import java.time.ZoneId;
import java.util.List;
import java.util.UUID;

/// Builds the API's views of the accounts, statements and transfers in [PartyAccounts].
final class AccountViews {

    private final PartyAccounts.ChartOfAccounts chart;
    private final String currency;

    AccountViews(PartyAccounts.ChartOfAccounts chart, String currency) {
        this.chart = chart;
        this.currency = currency;
    }

    LedgerAccountJson account(PartyAccounts.Balance balance) {
        return new LedgerAccountJson()
                .party(balance.party())
                .settlesWith("city")
                .balance(money(balance.net()))
                .cashHeld(money(balance.cashHeld()))
                .payable(money(balance.payable()));
    }

    LedgerStatementJson statement(String party, DayRange range, ZoneId zone, StatementPeriod period) {
        return new LedgerStatementJson()
                .party(party)
                .from(range.from())
                .to(range.to())
                .zone(zone.getId())
                .currency(currency)
                .opening(money(period.opening()))
                .closing(money(period.closing()))
                .totals(sums(period.totals()))
                .taxes(TaxLine.views(period.taxes()))
                .days(period.days().entrySet().stream()
                        .map(day -> new LedgerDayJson(day.getKey(), sums(day.getValue())))
                        .toList())
                .lines(period.lines().map(line -> line(line, period)))
                .nextCursor(period.lines().nextCursor());
    }

    static LedgerTransferJson transfer(Transfer transfer) {
        Transfer.Reversal reversal = transfer.reversal();
        return new LedgerTransferJson()
                .transferId(transfer.id())
                .party(transfer.party())
                .kind(LedgerTransferKindJson.fromValue(transfer.kind().code()))
                .amount(money(transfer.amount()))
                .reference(transfer.reference())
                .inCash(transfer.inCash() ? Boolean.TRUE : null)
                .day(transfer.day())
                .recordedAt(WireValues.time(transfer.recordedAt()))
                .reversedAt(reversal == null ? null : WireValues.time(reversal.at()))
                .reversalReason(reversal == null ? null : reversal.reason());
    }

    private LedgerSumsJson sums(AccountTotals totals) {
        return new LedgerSumsJson()
                .orders(totals.count(chart.sales()))
                .refunds(totals.count(chart.refunds()))
                .earned(money(totals.amount(chart.earnings()) + totals.amount(List.of(Adjustment.CODE))))
                .amounts(totals.amounts());
    }

    private LedgerLineJson line(AccountLine line, StatementPeriod period) {
        var view = new LedgerLineJson()
                .day(line.day())
                .at(WireValues.time(line.postedAt()))
                .kind(line.kind())
                .amounts(line.totals().amounts())
                .net(money(line.totals().net()))
                .adjustmentReasons(period.adjustmentReasons().getOrDefault(line.reference(), List.of()))
                .taxes(TaxLine.views(period.taxesOf(line)));
        BankReferences.Details bank = period.bankReferences().get(line.reference());
        if (bank != null) {
            String account = bank.account();
            view.transferParty(account == null ? null : PartyAccounts.party(account))
                    .transferReference(bank.reference())
                    .inCash(bank.inCash() ? Boolean.TRUE : null);
        }
        UUID id = UUID.fromString(line.reference());
        return PartyAccounts.isTransfer(line) ? view.transferId(id) : view.reference(id);
    }

    private MoneyJson money(long amount) {
        return new MoneyJson(amount, currency);
    }

    static MoneyJson money(Money money) {
        return new MoneyJson(money.amount(), money.currency());
    }
}
