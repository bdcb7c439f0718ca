package io.yike.store.routing.domain;

import io.yike.payments.Money;
import io.yike.store.inventory.domain.Load;
import io.yike.store.ranking.Weight;
import io.yike.store.routing.domain.PackedLine.LineOutcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The result of applying a store's changes to the lines of an offer.
public sealed interface Packing {

    /// How much lighter than ordered a weighed line may be if the buyer allows no changes.
    int UNDERWEIGHT_PERCENT = 10;

    /// A weight of this share of the order or less is a typing error, such as kilograms for grams.
    int IMPLAUSIBLE_PERCENT = 10;

    /// The packed lines, which are within what the buyer permitted.
    record Packed(List<PackedLine> lines) implements Packing {

        /// Returns the SKUs that are taken from the stock in grams.
        public Set<String> weighed() {
            return lines.stream()
                    .filter(line -> line.weight() != null)
                    .map(PackedLine::sku)
                    .collect(Collectors.toSet());
        }

        /// Returns the SKUs of which a line has fewer pieces than before. Underweight does not count.
        ///
        /// @param substitutes whether to look at substitutes, or at the ordered items
        public Set<String> fewerThan(List<PackedLine> before, boolean substitutes) {
            return before.stream()
                    .filter(previous ->
                            previous.quantity() > 0 && (previous.outcome() == LineOutcome.SUBSTITUTED) == substitutes)
                    .filter(previous -> lines.stream()
                            .noneMatch(current -> current.line() == previous.line()
                                    && current.sku().equals(previous.sku())
                                    && current.quantity() >= previous.quantity()))
                    .map(PackedLine::sku)
                    .collect(Collectors.toSet());
        }

        /// Returns the pieces or grams by SKU.
        public SortedMap<String, Integer> pieces() {
            SortedMap<String, Integer> pieces = new TreeMap<>();
            lines.stream()
                    .filter(line -> line.quantity() > 0 && !line.sku().equals(OfferedLine.NO_ITEM))
                    .forEach(line -> pieces.merge(line.sku(), line.stock(), Integer::sum));
            return pieces;
        }
    }

    /// A change breaks a rule or is not permitted by the buyer.
    ///
    /// @param change the index of that change
    record Invalid(AnswerRefusal refusal, int change) implements Packing {}

    /// An item that the store can pack as a substitute.
    ///
    /// @param price the store's own, per piece or per kilogram
    /// @param load of one piece
    record Replacement(String name, Money price, Load load, boolean weighed, ItemSnapshot item) {

        public Replacement(String name, Money price, Load load) {
            this(name, price, load, false, ItemSnapshot.NONE);
        }

        /// Whether the substitute is stated in this item's unit. A weighed item replaces only a weighed line,
        /// because the buyer's app may support only pieces.
        private boolean fits(LineChange.Substitute substitute, OfferedLine line) {
            return weighed
                    ? substitute.grams() != null && substitute.quantity() == 1 && line.weight() != null
                    : substitute.grams() == null;
        }
    }

    /// Applies the changes. Other lines are packed as offered or, after an acceptance, as they were packed before. A
    /// substitute must not make a line more expensive for the buyer, and removed goods cannot be added back.
    ///
    /// @param before the lines that the store accepted; null if it has not accepted yet
    /// @param replacements the sellable substitutes by SKU; an item cannot replace itself
    /// @param atStorePrices whether the buyer pays the store's prices
    static Packing of(
            List<OfferedLine> lines,
            @Nullable List<PackedLine> before,
            List<LineChange> changes,
            Map<String, Replacement> replacements,
            boolean atStorePrices) {
        Map<Integer, Integer> positions = new HashMap<>();
        for (int i = 0; i < changes.size(); i++) {
            int line = changes.get(i).line();
            if (lines.stream().noneMatch(offered -> offered.line() == line) || positions.put(line, i) != null) {
                return new Invalid(AnswerRefusal.LINE_UNKNOWN, i);
            }
        }
        List<PackedLine> packed = new ArrayList<>();
        for (OfferedLine line : lines) {
            List<PackedLine> previousLines = before == null
                    ? List.of(PackedLine.of(line, line.reserved()))
                    : before.stream()
                            .filter(packedLine -> packedLine.line() == line.line())
                            .toList();
            Integer position = positions.get(line.line());
            if (position == null) {
                packed.addAll(previousLines);
                continue;
            }
            LineChange change = changes.get(position);
            Money price = line.price(atStorePrices);
            // A weight can be corrected upwards, so a weighed line keeps its ordered price limit until it
            // is dropped.
            boolean keepsLimit = before == null
                    || (line.weight() != null && previousLines.getFirst().quantity() > 0);
            Money maxCost = keepsLimit ? price.times(line.quantity()) : cost(previousLines, price);
            AnswerRefusal refusal = validate(change, line, before == null ? null : previousLines);
            if (refusal != null) {
                return new Invalid(refusal, position);
            }
            LineChange.Substitute substitute = change.substitute();
            Weight ordered = line.weight();
            Integer grams = change.grams();
            if (ordered != null && change.quantity() > 0 && grams != null) {
                packed.add(PackedLine.weighed(line, ordered, grams));
            } else if (ordered != null && change.quantity() > 0 && before != null) {
                packed.addAll(previousLines);
            } else if (change.quantity() > 0 || substitute == null) {
                packed.add(PackedLine.of(line, change.quantity()));
            }
            if (substitute == null) {
                continue;
            }
            Replacement other = replacements.get(substitute.sku());
            if (other == null || substitute.sku().equals(line.sku()) || !other.fits(substitute, line)) {
                return new Invalid(AnswerRefusal.SUBSTITUTE_NOT_SELLABLE, position);
            }
            Weight weight = substitute.grams() == null ? null : new Weight(substitute.grams(), other.price());
            PackedLine substituteLine = new PackedLine(
                    line.line(),
                    substitute.sku(),
                    other.name(),
                    substitute.quantity(),
                    LineOutcome.SUBSTITUTED,
                    line.sku(),
                    weight == null ? other.price() : weight.price(),
                    other.load(),
                    weight,
                    weight != null,
                    other.item());
            if (price.times(change.quantity()).plus(substituteLine.total()).isGreaterThan(maxCost)) {
                return new Invalid(AnswerRefusal.SUBSTITUTE_TOO_EXPENSIVE, position);
            }
            packed.add(substituteLine);
        }
        if (packed.stream().allMatch(line -> line.quantity() == 0)) {
            return new Invalid(AnswerRefusal.NOTHING_ACCEPTED, 0);
        }
        return new Packed(atStorePrices ? cappedAtQuotedPrices(lines, packed) : List.copyOf(packed));
    }

    /// Whether the changes only repeat what the store has already packed.
    static boolean repeats(List<PackedLine> before, List<LineChange> changes) {
        return changes.stream().allMatch(change -> {
            LineChange.Substitute substitute = change.substitute();
            int packedQuantity = -1;
            int substituteQuantity = 0;
            boolean same = true;
            for (PackedLine line : before) {
                if (line.line() == change.line() && line.outcome() != LineOutcome.SUBSTITUTED) {
                    packedQuantity = line.quantity();
                    same &= packedQuantity == 0 || line.weighs(change.grams());
                } else if (line.line() == change.line()) {
                    packedQuantity = Math.max(packedQuantity, 0);
                    substituteQuantity = line.quantity();
                    same &= substitute != null
                            && substitute.sku().equals(line.sku())
                            && line.weighs(substitute.grams());
                }
            }
            return same
                    && packedQuantity == change.quantity()
                    && substituteQuantity == (substitute == null ? 0 : substitute.quantity());
        });
    }

    private static @Nullable AnswerRefusal validate(
            LineChange change, OfferedLine line, @Nullable List<PackedLine> before) {
        boolean nothingIsMissing = change.quantity() == line.quantity();
        if (change.quantity() > line.quantity() || (nothingIsMissing && change.substitute() != null)) {
            return AnswerRefusal.MORE_THAN_ORDERED;
        }
        if (before != null
                && before.stream()
                        .noneMatch(packed -> packed.sku().equals(line.sku()) && packed.quantity() >= change.quantity())
                && change.quantity() > 0) {
            return AnswerRefusal.MORE_THAN_ACCEPTED;
        }
        if (line.sku().equals(OfferedLine.NO_ITEM) && change.quantity() > line.reserved()) {
            return AnswerRefusal.ITEM_SOLD_OUT;
        }
        Integer grams = change.grams();
        Weight ordered = line.weight();
        if (grams != null && ordered == null) {
            return AnswerRefusal.NOT_SOLD_BY_WEIGHT;
        }
        LineChange.Substitute substitute = change.substitute();
        Integer packedGrams = nothingIsMissing ? grams : substitute == null ? null : substitute.grams();
        if (packedGrams != null && ordered != null && packedGrams * 100 <= ordered.grams() * IMPLAUSIBLE_PERCENT) {
            return AnswerRefusal.WEIGHT_TOO_LOW;
        }
        if (grams != null && ordered != null && nothingIsMissing) {
            if (grams > 2 * ordered.grams()) {
                return AnswerRefusal.WEIGHT_TOO_HIGH;
            }
            if (!line.changeable() && grams * 100 < ordered.grams() * (100 - UNDERWEIGHT_PERCENT)) {
                return AnswerRefusal.WEIGHT_TOO_LOW;
            }
        }
        return nothingIsMissing || line.changeable() ? null : AnswerRefusal.CHANGE_NOT_PERMITTED;
    }

    /// Returns what the buyer pays for one order line as it was packed.
    private static Money cost(List<PackedLine> packed, Money price) {
        return packed.stream()
                .map(line -> line.outcome() == LineOutcome.SUBSTITUTED ? line.total() : price.times(line.quantity()))
                .reduce(Money.zero(price.currency()), Money::plus);
    }

    /// Caps the prices at those that the buyer saw, if the packed goods cost more in total. That happens when a store
    /// is more expensive for some lines and drops the cheaper ones.
    private static List<PackedLine> cappedAtQuotedPrices(List<OfferedLine> lines, List<PackedLine> packed) {
        Map<Integer, OfferedLine> byNumber = new HashMap<>();
        lines.forEach(line -> byNumber.put(line.line(), line));
        long excessCost = 0;
        for (PackedLine line : packed) {
            OfferedLine offered = Objects.requireNonNull(byNumber.get(line.line()));
            if (line.outcome() != LineOutcome.SUBSTITUTED) {
                excessCost += line.total().amount()
                        - offered.agreedFor(line).times(line.quantity()).amount();
            }
        }
        return excessCost <= 0
                ? List.copyOf(packed)
                : packed.stream()
                        .map(line -> line.outcome() == LineOutcome.SUBSTITUTED
                                ? line
                                : line.withUnitPrice(line.storeUnitPrice()
                                        .min(Objects.requireNonNull(byNumber.get(line.line()))
                                                .agreedFor(line))))
                        .toList();
    }
}
