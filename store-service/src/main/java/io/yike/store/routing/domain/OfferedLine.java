package io.yike.store.routing.domain;

import io.yike.payments.Money;
import io.yike.store.inventory.domain.Load;
import io.yike.store.ranking.Pounds;
import io.yike.store.ranking.Weight;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A line of the order as it is offered to a store.
///
/// @param reserved the pieces that are reserved; fewer than `quantity` if no store had everything
/// @param buyerUnitPrice the buyer's price per piece, or its upper limit
/// @param storeUnitPrice the store's own price, at which it is settled; the buyer's for an item that it does not carry
/// @param changeable whether the buyer permits fewer pieces or a substitute
/// @param load of one piece
/// @param orderedAs the SKU or barcode by which the order names the item
/// @param weight the ordered weight, which counts as one piece; null for an item that is sold by the piece
public record OfferedLine(
        int line,
        String sku,
        String name,
        int quantity,
        int reserved,
        Money buyerUnitPrice,
        Money storeUnitPrice,
        boolean changeable,
        Load load,
        String orderedAs,
        @Nullable Weight weight,
        ItemSnapshot item) {

    /// The SKU of a line for which the store has no item. The ordered code could be that of other goods there.
    public static final String NO_ITEM = "yike:unlisted";

    /// Creates a line of pieces that were ordered by their SKU.
    public OfferedLine(
            int line,
            String sku,
            String name,
            int quantity,
            int reserved,
            Money buyerUnitPrice,
            Money storeUnitPrice,
            boolean changeable,
            Load load) {
        this(
                line,
                sku,
                name,
                quantity,
                reserved,
                buyerUnitPrice,
                storeUnitPrice,
                changeable,
                load,
                sku,
                null,
                ItemSnapshot.NONE);
    }

    /// Returns the pieces or grams that the lines reserve, by SKU.
    public static SortedMap<String, Integer> stockOf(List<OfferedLine> lines) {
        SortedMap<String, Integer> stock = new TreeMap<>();
        lines.forEach(line -> stock.merge(line.sku, line.reserved * line.stockPerPiece(), Integer::sum));
        return stock;
    }

    /// Reduces the lines to the stock that is left of short items.
    ///
    /// @param left the pieces or grams by SKU; an item without an entry is not short
    /// @return null if a short line may not be changed, or if nothing remains
    public static @Nullable List<OfferedLine> reducedTo(List<OfferedLine> lines, Map<String, Integer> left) {
        Map<String, Integer> rest = new HashMap<>(left);
        // Lines that may not be changed take their stock first.
        lines.stream()
                .filter(line -> !line.changeable)
                .forEach(line ->
                        rest.computeIfPresent(line.sku, (_, stock) -> stock - line.reserved * line.stockPerPiece()));
        if (rest.values().stream().anyMatch(stock -> stock < 0)) {
            return null;
        }
        List<OfferedLine> reduced = new ArrayList<>();
        for (OfferedLine line : lines) {
            Integer stock = rest.get(line.sku);
            if (stock == null || !line.changeable) {
                reduced.add(line);
            } else {
                int pieces = Math.min(line.reserved, stock / line.stockPerPiece());
                rest.put(line.sku, stock - pieces * line.stockPerPiece());
                reduced.add(line.withReserved(pieces));
            }
        }
        return reduced.stream().allMatch(line -> line.reserved == 0) ? null : reduced;
    }

    private int stockPerPiece() {
        return weight == null ? 1 : weight.grams();
    }

    private OfferedLine withReserved(int pieces) {
        return new OfferedLine(
                line,
                sku,
                name,
                quantity,
                pieces,
                buyerUnitPrice,
                storeUnitPrice,
                changeable,
                load,
                orderedAs,
                weight,
                item);
    }

    /// Returns the most that the buyer agreed to pay for a piece as it is packed.
    Money agreedFor(PackedLine packed) {
        Weight packedWeight = packed.weight();
        if (weight == null || packedWeight == null || packedWeight.grams() >= weight.grams()) {
            return buyerUnitPrice;
        }
        if (Pounds.isPoundPrice(weight.pricePerKg()) && weight.price().equals(buyerUnitPrice)) {
            // The ratio of two weights in whole grams can be a cent below the scale's price.
            return weight.with(packedWeight.grams()).price();
        }
        return new Money(
                Math.ceilDiv(buyerUnitPrice.amount() * packedWeight.grams(), weight.grams()),
                buyerUnitPrice.currency());
    }

    /// Returns the price that the buyer pays for one piece.
    Money price(boolean atStorePrices) {
        return atStorePrices ? storeUnitPrice.min(buyerUnitPrice) : buyerUnitPrice;
    }
}
