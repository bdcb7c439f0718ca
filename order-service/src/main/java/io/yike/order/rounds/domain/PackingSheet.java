package io.yike.order.rounds.domain;

import io.yike.order.ordering.domain.Acceptance;
import io.yike.order.ordering.domain.FilledLine;
import io.yike.order.ordering.domain.Line;
import io.yike.order.ordering.domain.Listings;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.quoting.domain.BasketLine;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.quoting.domain.Listing;
import io.yike.payments.Money;
import java.text.Collator;
import java.text.Normalizer;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The goods of several orders of one store: the totals by SKU, and a bag for each order.
///
/// @param dropped the entered orders that have no bag, because their buyers get no message
public record PackingSheet(List<Goods> totals, List<Bag> bags, List<Bag> dropped) {

    private static final Pattern NUMBER = Pattern.compile("[0-9]+");
    private static final int LONGEST_NUMBER = 11;

    public PackingSheet {
        totals = List.copyOf(totals);
        bags = List.copyOf(bags);
        dropped = List.copyOf(dropped);
    }

    /// Units of one item.
    ///
    /// @param substitute the store's listing of a substitute; empty for an item that was ordered
    /// @param grams 0 for an item that is sold by the piece
    public record Goods(String sku, Listing substitute, int quantity, long grams) {

        Goods plus(Goods other) {
            return new Goods(sku, substitute, quantity + other.quantity, grams + other.grams);
        }
    }

    /// The goods of one order.
    ///
    /// @param name null unless the bag is handed over by name
    /// @param number null until the store has accepted the order
    /// @param missing the ordered goods that the store does not supply
    /// @param due what is collected at the pickup; null for nothing
    public record Bag(
            Order order,
            @Nullable String name,
            @Nullable Integer number,
            List<Goods> goods,
            List<Goods> missing,
            @Nullable Money due) {

        public Bag {
            goods = List.copyOf(goods);
            missing = List.copyOf(missing);
        }
    }

    /// Builds the sheet from the orders, without those for which the store has nothing to pack.
    ///
    /// @param names the names on the bags, by order
    public static PackingSheet of(Collection<Order> orders, Map<UUID, String> names) {
        Collator alphabet = Collator.getInstance(Locale.CHINESE);
        List<Bag> all = orders.stream()
                .map(order -> bag(order, names.get(order.id())))
                .sorted(Comparator.comparing(PackingSheet::sortKey, Comparator.nullsLast(alphabet))
                        .thenComparingInt(bag -> Objects.requireNonNullElse(bag.number(), Integer.MAX_VALUE))
                        .thenComparing(bag -> bag.order().placement().placedAt())
                        .thenComparing(bag -> bag.order().id()))
                .toList();
        List<Bag> bags = all.stream()
                .filter(bag -> !isDropped(bag.order()) && !(bag.order().state() instanceof OrderState.Placed))
                .toList();
        Map<String, Goods> totals = new TreeMap<>();
        bags.forEach(bag -> bag.goods().forEach(goods -> totals.merge(goods.sku(), goods, Goods::plus)));
        return new PackingSheet(
                List.copyOf(totals.values()),
                bags,
                all.stream()
                        .filter(bag -> bag.order().isEntered() && isDropped(bag.order()))
                        .toList());
    }

    /// Pads the numbers in a name, so that building 2 comes before building 12.
    private static @Nullable String sortKey(Bag bag) {
        String name = bag.name();
        return name == null
                ? null
                : NUMBER.matcher(Normalizer.normalize(name, Normalizer.Form.NFKC))
                        .replaceAll(number -> "0"
                                        .repeat(Math.max(
                                                0,
                                                LONGEST_NUMBER - number.group().length()))
                                + number.group());
    }

    private static boolean isDropped(Order order) {
        return order.state() instanceof OrderState.Cancelled || order.state() instanceof OrderState.Unfulfilled;
    }

    private static Bag bag(Order order, @Nullable String name) {
        Acceptance acceptance = order.state().findAcceptance().orElse(null);
        boolean paysAtPickup = order.fulfilment() == Fulfilment.PICKUP
                && order.payBy().isAtTheDoor()
                && !(order.state() instanceof OrderState.Ended);
        return new Bag(
                order,
                name,
                acceptance == null ? null : acceptance.number(),
                acceptance == null ? ordered(order) : supplied(acceptance),
                acceptance == null ? List.of() : missing(order, acceptance),
                paysAtPickup ? order.total() : null);
    }

    private static List<Goods> missing(Order order, Acceptance acceptance) {
        return acceptance.lines().stream()
                .filter(line -> line.outcome() == FilledLine.LineOutcome.REDUCED
                        || line.outcome() == FilledLine.LineOutcome.DROPPED)
                .map(line -> {
                    BasketLine item = order.item(line.line());
                    return goods(item.sku(), Listing.NONE, item.quantity() - line.quantity(), item.weightGrams());
                })
                .filter(goods -> goods.quantity() > 0)
                .toList();
    }

    private static List<Goods> ordered(Order order) {
        return order.lines().stream()
                .map(Line::item)
                .map(item -> goods(item.sku(), Listing.NONE, item.quantity(), item.weightGrams()))
                .toList();
    }

    private static List<Goods> supplied(Acceptance acceptance) {
        return acceptance.lines().stream()
                .filter(line -> line.quantity() > 0)
                .map(line -> goods(line.sku(), Listings.ofSubstitute(line), line.quantity(), line.weightGrams()))
                .toList();
    }

    private static Goods goods(String sku, Listing substitute, int quantity, @Nullable Integer grams) {
        return new Goods(sku, substitute, quantity, grams == null ? 0 : grams);
    }
}
