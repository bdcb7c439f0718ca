package io.yike.order.refunds;

import io.yike.order.ordering.domain.FilledLine;
import io.yike.order.settlement.Shares;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// Computes the tax that the goods of an order include. It starts from what the buyer was charged for each line, which
/// is already net of discounts and subsidies. Amounts are in minor units.
///
/// Prices include tax, so no amount and no ledger entry depends on a rate.
final class IncludedTaxes {

    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

    /// The tax at one rate.
    ///
    /// @param rate in percent
    /// @param gross what the buyer is charged for goods at this rate, including the tax
    record Tax(String rate, long gross, long tax) {}

    private final List<FilledLine> lines;
    private final long[] charged;

    IncludedTaxes(List<FilledLine> lines) {
        this.lines = lines;
        this.charged = lines.stream().mapToLong(line -> line.total().amount()).toArray();
    }

    /// Deducts a refund for goods: first from the lines that it is for, and the rest from all lines in proportion.
    ///
    /// @param byLine the parts of the amount that are for particular goods, by their position in the bag
    void refund(long amount, Map<Integer, Long> byLine) {
        long rest = amount;
        for (Map.Entry<Integer, Long> part : byLine.entrySet()) {
            int position = part.getKey();
            rest -= deduct(Math.min(rest, part.getValue()), index -> index == position);
        }
        deduct(rest, _ -> true);
    }

    /// Deducts at most what the selected lines are charged, and returns the deducted amount. Rounding the running total
    /// makes the shares add up exactly.
    private long deduct(long amount, IntPredicate selection) {
        int[] selected = IntStream.range(0, charged.length).filter(selection).toArray();
        long whole = IntStream.of(selected).mapToLong(index -> charged[index]).sum();
        long deducted = Math.min(amount, whole);
        long chargedSoFar = 0;
        long deductedSoFar = 0;
        for (int index : selected) {
            chargedSoFar += charged[index];
            long upToHere = Shares.proRata(deducted, chargedSoFar, whole);
            charged[index] -= upToHere - deductedSoFar;
            deductedSoFar = upToHere;
        }
        return deducted;
    }

    /// Returns what the buyer is still charged for the line at this position.
    long charged(int position) {
        return charged[position];
    }

    /// Returns the tax at each rate, lowest rate first. It is rounded once per rate, not per line.
    List<Tax> byRate() {
        Map<BigDecimal, Long> grossByRate = new TreeMap<>();
        for (int index = 0; index < charged.length; index++) {
            String rate = lines.get(index).taxRate();
            if (rate != null && charged[index] > 0) {
                grossByRate.merge(new BigDecimal(rate), charged[index], Long::sum);
            }
        }
        return grossByRate.entrySet().stream()
                .map(gross -> tax(gross.getKey(), gross.getValue()))
                .toList();
    }

    private static Tax tax(BigDecimal rate, long gross) {
        BigDecimal tax = BigDecimal.valueOf(gross).multiply(rate).divide(HUNDRED.add(rate), 0, RoundingMode.HALF_UP);
        return new Tax(rate.toPlainString(), gross, tax.longValueExact());
    }
}
