package io.yike.order.ordering.domain;

import io.yike.payments.Money;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The rules that differ for an order under a programme.
public final class ProgrammeOrders {

    private ProgrammeOrders() {}

    /// Whether a programme has granted the order a subsidy.
    static boolean isSubsidised(Order order) {
        Money granted = order.agreement().reduction().discount();
        return order.agreement().reduction().programme() != null && granted != null && granted.isPositive();
    }

    /// Returns the only items that may replace those of the order; null if any may.
    public static @Nullable List<String> substituteSkus(Order order) {
        ProgrammeTerms programme = order.agreement().reduction().programme();
        return programme != null && isSubsidised(order) ? programme.skus() : null;
    }

    /// Checks and prices the bag of a subsidised order. The subsidy is the smaller of the granted amount and the price
    /// of the programme's goods in the bag. No piece costs more than when it was ordered.
    static PartialAccept.Verdict check(Order order, List<StoreAnswer.Line> answered) {
        PartialAccept.Verdict verdict = PartialAccept.checkAtFullPrice(order.lines(), answered);
        return verdict instanceof PartialAccept.Verdict.Permitted(List<FilledLine> bag)
                ? new PartialAccept.Verdict.Permitted(lessSubsidy(order, bag))
                : verdict;
    }

    /// Spreads the subsidy over the programme's goods. store-service refuses other substitutes. If it forwards one,
    /// the office does not pay for it, and the member still pays no more than agreed.
    private static List<FilledLine> lessSubsidy(Order order, List<FilledLine> bag) {
        String currency = order.placement().goodsTotal().currency();
        long covered = bag.stream()
                .filter(line -> isCovered(order, line))
                .mapToLong(line -> line.total().amount())
                .sum();
        long subsidy = Math.min(
                covered,
                Objects.requireNonNull(order.agreement().reduction().discount()).amount());
        long leftForOthers = order.placement().goodsTotal().amount() - (covered - subsidy);
        long coveredSoFar = 0;
        List<FilledLine> priced = new ArrayList<>();
        for (FilledLine line : bag) {
            long cost = line.total().amount();
            if (!isCovered(order, line)) {
                cost = Math.min(cost, leftForOthers);
                leftForOthers -= cost;
            } else if (cost > 0) {
                long before = subsidy * coveredSoFar / covered;
                coveredSoFar += cost;
                cost -= subsidy * coveredSoFar / covered - before;
            }
            priced.add(line.costing(new Money(cost, currency)));
        }
        return priced;
    }

    private static boolean isCovered(Order order, FilledLine line) {
        ProgrammeTerms programme = order.agreement().reduction().programme();
        return programme != null && programme.covers(line.sku());
    }

    /// Returns what the buyer would pay for the goods according to a report that arrives after the hand-over; empty
    /// if the report is outdated or not permitted. The difference is a refund, which the ledger shares between the
    /// member and the office in proportion. The member's part therefore follows the price of the bag.
    public static Optional<Money> goodsAfterHandOver(Order order, StoreAnswer report) {
        if (!isSubsidised(order)) {
            return order.goodsAfter(report);
        }
        return order.state()
                .findAcceptance()
                .flatMap(before -> StoreAnswers.repack(order, before, report).map(after -> {
                    long whole = Math.max(1, fullPrice(before));
                    long left = Math.min(whole, fullPrice(after));
                    return new Money(
                            order.goods().amount() * left / whole, order.goods().currency());
                }));
    }

    private static long fullPrice(Acceptance bag) {
        return bag.lines().stream().mapToLong(line -> line.fullPrice().amount()).sum();
    }
}
