package io.yike.order.ordering.domain;

import io.yike.order.quoting.domain.BasketLine;
import io.yike.order.quoting.domain.Substitution;
import io.yike.payments.Money;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Checks a store's acceptance against the changes that the buyer permitted, and prices it.
///
/// A line that allows no substitution must be supplied as ordered. Any other line may be substituted, reduced (with or
/// without a substitute for the rest) or dropped, but at least one piece of the order must remain.
///
/// A platform's buyer pays the platform's prices. Other buyers pay the store's prices, but never more than the ordered
/// total. A substitute costs the store's price, but at most as much as the pieces that it replaces. A weighed
/// line costs its packed weight, at most the ordered one.
final class PartialAccept {

    sealed interface Verdict {
        record Permitted(List<FilledLine> lines) implements Verdict {}

        record Forbidden(String why) implements Verdict {}

        /// The goods cost more than the buyer agreed to, or more than the store may charge.
        record TooExpensive() implements Verdict {}
    }

    /// The prices that the buyer pays.
    enum Prices {
        PLATFORMS,
        STORES,
        /// The prices that the store gave when it took the counter order. The store cannot raise them later.
        COUNTERS
    }

    private PartialAccept() {}

    /// Checks the store's answer and prices its lines.
    static Verdict check(List<Line> ordered, List<StoreAnswer.Line> answered, Prices prices, QuotedTerms quoted) {
        Map<Integer, List<StoreAnswer.Line>> byNumber = answered.stream()
                .collect(Collectors.groupingBy(StoreAnswer.Line::line, HashMap::new, Collectors.toList()));
        List<FilledLine> filled = new ArrayList<>();
        for (Line line : ordered) {
            List<StoreAnswer.Line> answers = byNumber.remove(line.number());
            if (answers == null) {
                return new Verdict.Forbidden("line " + line.number() + " not answered");
            }
            if (answers.size() > 1 && !isPartlySubstituted(answers)) {
                return new Verdict.Forbidden("line " + line.number() + " answered twice");
            }
            for (StoreAnswer.Line answer : answers) {
                if (!permits(line.item(), answer)) {
                    return new Verdict.Forbidden(
                            "line " + line.number() + " " + answer.outcome() + " is not permitted by the order");
                }
            }
            List<FilledLine> filledPieces = answers.stream()
                    .sorted(Comparator.comparing(answer -> answer.outcome() == FilledLine.LineOutcome.SUBSTITUTED))
                    .map(answer -> filled(line, answer, buyerPrice(line.item(), answer, answers, prices)))
                    .toList();
            BasketLine item = line.item();
            if (cappedCost(item, filledPieces).isGreaterThan(item.unitPrice().times(item.quantity()))) {
                return new Verdict.Forbidden("line " + line.number() + " costs more than was ordered");
            }
            filled.addAll(item.forAll() == null ? filledPieces : shareLineTotal(item, filledPieces));
        }
        if (!byNumber.isEmpty()) {
            return new Verdict.Forbidden("lines " + byNumber.keySet() + " were not ordered");
        }
        if (filled.stream().allMatch(line -> line.quantity() == 0)) {
            return new Verdict.Forbidden("no items remain");
        }
        if (exceedsOwnLimits(ordered, filled) || exceedsDefaultLimits(ordered, filled, quoted)) {
            return new Verdict.TooExpensive();
        }
        Money maximum = ordered.stream()
                .map(line -> line.item().total())
                .reduce(Money::plus)
                .orElseThrow();
        Money cost = filled.stream().map(FilledLine::total).reduce(Money::plus).orElseThrow();
        return cost.isGreaterThan(maximum) ? new Verdict.TooExpensive() : new Verdict.Permitted(filled);
    }

    /// Checks the store's answer, and prices its lines without their discount. No piece costs more than when it was
    /// ordered.
    static Verdict checkAtFullPrice(List<Line> ordered, List<StoreAnswer.Line> answered) {
        List<Line> atFullPrice = ordered.stream()
                .map(line -> new Line(line.number(), atFullPrice(line.item())))
                .toList();
        return check(atFullPrice, answered, Prices.COUNTERS, QuotedTerms.UNKNOWN);
    }

    private static BasketLine atFullPrice(BasketLine item) {
        return new BasketLine(
                item.sku(),
                item.name(),
                item.quantity(),
                item.unitPrice(),
                item.substitution(),
                null,
                null,
                item.weightGrams(),
                item.listing(),
                item.source());
    }

    /// Returns the cost of a line's supplied goods, with each piece capped at the ordered unit price.
    private static Money cappedCost(BasketLine item, List<FilledLine> filled) {
        return filled.stream()
                .map(piece -> piece.unitPrice().min(item.unitPrice()).times(piece.quantity()))
                .reduce(Money::plus)
                .orElseThrow();
    }

    /// Prices a line that has a total of its own. The ordered pieces cost their share of it, and a substitute costs at
    /// most the remainder.
    private static List<FilledLine> shareLineTotal(BasketLine item, List<FilledLine> filled) {
        Money rest = item.total();
        List<FilledLine> pricedLines = new ArrayList<>();
        for (FilledLine piece : filled) {
            Money cost = piece.outcome() == FilledLine.LineOutcome.SUBSTITUTED
                    ? piece.total().min(rest)
                    : item.forWeight(item.partOf(piece.quantity()), piece.weightGrams());
            pricedLines.add(piece.costing(cost));
            rest = rest.minus(cost);
        }
        return pricedLines;
    }

    /// Whether the store's total for the lines that have a price limit exceeds the sum of their limits.
    private static boolean exceedsOwnLimits(List<Line> ordered, List<FilledLine> filled) {
        long excess = 0;
        for (FilledLine piece : filled) {
            Money maximum = ordered.get(piece.line() - 1).item().storePriceAtMost();
            if (maximum != null) {
                excess += piece.storeTotal()
                        .minus(maximum.times(piece.quantity()))
                        .amount();
            }
        }
        return excess > 0;
    }

    /// Whether the store's total for the other lines exceeds their limits for the ordered quantities. A substitute or a
    /// missing piece thus never ends an order whose offer was within the limits.
    private static boolean exceedsDefaultLimits(List<Line> ordered, List<FilledLine> filled, QuotedTerms quoted) {
        long excess = 0;
        for (Line line : ordered) {
            Money maximum = quoted.defaultLimit(line.item());
            if (maximum != null) {
                long charged = filled.stream()
                        .filter(piece -> piece.line() == line.number())
                        .mapToLong(piece -> piece.storeTotal().amount())
                        .sum();
                excess += charged - maximum.times(line.item().quantity()).amount();
            }
        }
        return excess > 0;
    }

    /// Whether the store supplies fewer pieces than ordered, plus a substitute for the rest.
    private static boolean isPartlySubstituted(List<StoreAnswer.Line> answers) {
        return answers.size() == 2
                && answers.stream()
                        .map(StoreAnswer.Line::outcome)
                        .collect(Collectors.toSet())
                        .equals(Set.of(FilledLine.LineOutcome.REDUCED, FilledLine.LineOutcome.SUBSTITUTED));
    }

    private static FilledLine filled(Line line, StoreAnswer.Line answer, Money buyerPrice) {
        return new FilledLine(
                line.number(),
                answer.outcome(),
                answer.sku(),
                answer.quantity(),
                buyerPrice,
                answer.storeUnitPrice(),
                answer.outcome() == FilledLine.LineOutcome.SUBSTITUTED
                        ? answer.listing().name()
                        : null,
                null,
                answer.quantity() == 0 ? null : answer.weightGrams(),
                answer.listing().name() == null ? null : answer.listing(),
                answer.taxRate(),
                answer.pricePerKg());
    }

    private static boolean permits(BasketLine item, StoreAnswer.Line answer) {
        boolean sameItem = answer.sku().equals(item.sku());
        boolean fewer = answer.quantity() > 0 && answer.quantity() < item.quantity();
        boolean mayChange = item.substitution() == Substitution.ALLOWED;
        return switch (answer.outcome()) {
            case AS_ORDERED -> sameItem && answer.quantity() == item.quantity();
            // The number of another store's item may be that of a substitute here.
            case SUBSTITUTED -> mayChange && (!sameItem || item.mayHaveForeignSku()) && answer.quantity() > 0;
            case REDUCED -> mayChange && sameItem && fewer;
            case DROPPED -> mayChange && answer.quantity() == 0;
        };
    }

    private static Money buyerPrice(
            BasketLine item, StoreAnswer.Line answer, List<StoreAnswer.Line> ofLine, Prices prices) {
        if (answer.outcome() == FilledLine.LineOutcome.SUBSTITUTED) {
            int supplied = ofLine.stream().mapToInt(StoreAnswer.Line::quantity).sum() - answer.quantity();
            Money replaced = item.unitPrice().times(item.quantity() - supplied);
            Money share = new Money(replaced.amount() / answer.quantity(), replaced.currency());
            return answer.storeUnitPrice().min(share.max(item.unitPrice()));
        }
        return switch (prices) {
            case PLATFORMS -> item.forWeight(item.unitPrice(), answer.weightGrams());
            case STORES -> answer.storeUnitPrice();
            case COUNTERS -> item.unitPrice().min(answer.storeUnitPrice());
        };
    }
}
