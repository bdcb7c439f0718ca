package io.yike.store.routing.domain;

import io.yike.payments.Money;
import io.yike.store.inventory.domain.Description;
import io.yike.store.inventory.domain.Item;
import io.yike.store.inventory.domain.Load;
import io.yike.store.ranking.Weight;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Maps an order's lines to a store's items, with the quantities that the store is to reserve.
public final class Picks {

    private final RoutedOrder order;
    private final List<Pick> picks = new ArrayList<>();

    private record Pick(RoutedOrder.Line line, String sku, int pieces) {

        int stock() {
            return line.grams() == null ? pieces : pieces * line.grams();
        }

        /// Returns the store's item for this line; null if the store lacks it, sells it in another unit, or
        /// now has other goods under its code.
        @Nullable Item item(Map<String, Item> shelf) {
            Item item = shelf.get(sku);
            return item != null && item.isWeighed() == (line.grams() != null) && line.means(item) ? item : null;
        }
    }

    /// Matches the lines with the store's items.
    ///
    /// @param missing the pieces that the store lacks, by ordered code; deducted from lines that may be changed
    /// @param skuOf returns the store's SKU for a line, or null if the store lacks its goods
    public Picks(RoutedOrder order, Map<String, Integer> missing, Function<RoutedOrder.Line, @Nullable String> skuOf) {
        this.order = order;
        Map<String, Integer> left = new HashMap<>(missing);
        for (RoutedOrder.Line line : order.lines()) {
            int missingQuantity = line.changeable() ? Math.min(left.getOrDefault(line.sku(), 0), line.quantity()) : 0;
            left.merge(line.sku(), -missingQuantity, Integer::sum);
            String sku = line.unlisted() == null ? skuOf.apply(line) : null;
            picks.add(new Pick(line, sku == null ? OfferedLine.NO_ITEM : sku, line.quantity() - missingQuantity));
        }
    }

    /// Returns the pieces or grams to reserve by SKU, with 0 for items that the store lacks.
    public SortedMap<String, Integer> stock() {
        SortedMap<String, Integer> stock = new TreeMap<>();
        picks.stream()
                .filter(pick -> pick.line().unlisted() == null)
                .forEach(pick -> stock.merge(pick.sku(), pick.stock(), Integer::sum));
        return stock;
    }

    /// Returns the SKUs that are reserved in grams.
    public Set<String> weighed() {
        return picks.stream()
                .filter(pick -> pick.pieces() > 0 && pick.line().grams() != null)
                .map(Pick::sku)
                .collect(Collectors.toSet());
    }

    /// Whether every existing item that is to be reserved still has the unit and the code that its order line
    /// requests.
    public boolean match(Map<String, Item> shelf) {
        return picks.stream()
                .allMatch(pick -> pick.pieces() == 0 || !shelf.containsKey(pick.sku()) || pick.item(shelf) != null);
    }

    /// Returns what a counter order calls the items that the store has not described, so that no rule covers them.
    public List<String> namesOfUnknownItems(Map<String, Item> shelf) {
        List<String> names = new ArrayList<>();
        for (Pick pick : picks) {
            String name = pick.line().counterName();
            Item item = shelf.get(pick.sku());
            boolean isUnknown = item == null || item.description().name().equals(pick.sku());
            if (name != null && pick.line().unlisted() == null && isUnknown) {
                names.add(name);
            }
        }
        return names;
    }

    /// Describes the items that are not on the shelf, at the prices that the buyer pays.
    public Map<String, Description> describeUnknownItems(Map<String, Item> shelf) {
        Map<String, Description> descriptionsBySku = new HashMap<>();
        for (Pick pick : picks) {
            Integer grams = pick.line().grams();
            Money price = pick.line().unitPrice();
            if (pick.line().unlisted() == null && !shelf.containsKey(pick.sku())) {
                descriptionsBySku.put(
                        pick.sku(),
                        grams == null
                                ? new Description(pick.sku(), price)
                                : new Description(
                                        pick.sku(),
                                        Weight.ofTotalPrice(grams, price).pricePerKg(),
                                        Weight.GRAMS_PER_KG));
            }
        }
        return descriptionsBySku;
    }

    /// Returns the lines of an offer at the store's current prices, or null if they exceed the order's limits.
    public @Nullable List<OfferedLine> atCurrentPrices(Map<String, Item> shelf, CategoryDefaults defaults) {
        return exceedsLimits(shelf, false) || exceedsLimits(shelf, true) ? null : lines(shelf, defaults, false, false);
    }

    /// Returns the lines of an offer from a store that has to honour an earlier price. If its current prices exceed
    /// the order's limits in total, each line is lowered to its limit.
    public List<OfferedLine> withinLimits(Map<String, Item> shelf, CategoryDefaults defaults) {
        return lines(shelf, defaults, exceedsLimits(shelf, false), exceedsLimits(shelf, true));
    }

    /// Whether the store would have to give away goods that the quote listed as missing, at a price of zero.
    public boolean includesUnpriced(Map<String, Item> shelf) {
        return order.atStorePrices()
                && picks.stream()
                        .anyMatch(pick -> pick.pieces() > 0
                                && pick.line().unitPrice().amount() == 0
                                && price(pick, shelf).amount() > 0);
    }

    /// Whether the store's prices exceed the order's price limits in total. Lines with a default limit and lines
    /// with an explicit one are summed separately; `byDefault` selects which.
    private boolean exceedsLimits(Map<String, Item> shelf, boolean byDefault) {
        long excess = 0;
        for (Pick pick : picks) {
            Money limit = order.limit(pick.line());
            if (limit != null && pick.line().limitByDefault() == byDefault) {
                excess += (price(pick, shelf).amount() - limit.amount()) * pick.pieces();
            }
        }
        return excess > 0;
    }

    private Money price(Pick pick, Map<String, Item> shelf) {
        Item item = pick.item(shelf);
        if (item == null) {
            return pick.line().unitPrice();
        }
        Integer grams = pick.line().grams();
        return grams == null ? itemPrice(pick, item) : new Weight(grams, itemPrice(pick, item)).price();
    }

    /// Returns the item's price per piece or kilogram for this order.
    private Money itemPrice(Pick pick, Item item) {
        return order.counterStoreId() == null || order.paidAtHandOver()
                ? item.price()
                : item.priceIfPaid(pick.line().unitPrice(), pick.line().grams());
    }

    private static String nameWithoutItem(RoutedOrder.Line line) {
        if (line.unlisted() != null) {
            return line.unlisted().name();
        }
        return line.goods() == null || line.goods().name().isEmpty()
                ? line.sku()
                : line.goods().name();
    }

    private List<OfferedLine> lines(
            Map<String, Item> shelf, CategoryDefaults defaults, boolean capsExplicitLimits, boolean capsDefaultLimits) {
        List<OfferedLine> lines = new ArrayList<>();
        for (Pick pick : picks) {
            RoutedOrder.Line line = pick.line();
            Item item = pick.item(shelf);
            Money current = price(pick, shelf);
            Money limit = order.limit(line);
            boolean capped = line.limitByDefault() ? capsDefaultLimits : capsExplicitLimits;
            Money price = capped && limit != null ? current.min(limit) : current;
            Integer grams = line.grams();
            Weight weight = null;
            if (grams != null) {
                weight = item != null && price.equals(current)
                        ? new Weight(grams, itemPrice(pick, item))
                        : Weight.ofTotalPrice(grams, price);
            }
            lines.add(new OfferedLine(
                    line.line(),
                    pick.sku(),
                    item == null ? nameWithoutItem(line) : item.name(),
                    line.quantity(),
                    pick.pieces(),
                    line.unitPrice(),
                    price,
                    line.changeable(),
                    item == null ? Load.UNKNOWN : item.description().load(),
                    line.sku(),
                    weight,
                    item == null ? ItemSnapshot.NONE : ItemSnapshot.of(item, defaults)));
        }
        return lines;
    }
}
