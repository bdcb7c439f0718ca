package io.yike.payments.ledger;

import io.yike.kit.page.Page;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/// An account's sums for a range of days, with one page of its lines. The last three maps are by a line's reference.
///
/// @param opening the balance before the first day, in minor units
/// @param taxes of all days; empty except on the first page
public record StatementPeriod(
        long opening,
        SortedMap<LocalDate, AccountTotals> days,
        List<TaxLine> taxes,
        Page<AccountLine> lines,
        Map<String, List<TaxLine>> lineTaxes,
        Map<String, BankReferences.Details> bankReferences,
        Map<String, List<String>> adjustmentReasons) {

    public AccountTotals totals() {
        return days.values().stream().reduce(AccountTotals.NONE, AccountTotals::plus);
    }

    /// The balance after the last day, in minor units.
    public long closing() {
        return opening + totals().net();
    }

    public List<TaxLine> taxesOf(AccountLine line) {
        return lineTaxes.getOrDefault(line.reference(), List.of());
    }
}
