package io.yike.store.routing.domain;

import io.yike.payments.Money;
import io.yike.store.inventory.domain.Item;
import io.yike.store.ranking.CourierArrivals;
import io.yike.store.ranking.Goods;
import io.yike.store.ranking.Need;
import io.yike.store.ranking.RankingRequest.Fulfilment;
import io.yike.store.ranking.RankingRequest.Terms;
import io.yike.store.ranking.RankingRequest.Window;
import io.yike.store.ranking.SaleConditions;
import io.yike.store.ranking.SeenItem;
import io.yike.store.ranking.StoreScope;
import io.yike.store.registering.domain.Store;
import io.yike.travel.Coordinate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An order as order-service published it when it was placed.
///
/// @param counterStoreId the store of a counter order; null for a routed one
/// @param destination null only for a counter pickup
/// @param atStorePrices whether the buyer pays the store's prices, with each line's price as the limit; otherwise a
///     platform has set the prices
/// @param window null for as soon as possible
/// @param quotedStoreId the store whose prices the buyer was quoted; null if not known
/// @param onlyStoreId the only candidate of a routed order; null if any store may fulfil it
/// @param chainId the chain whose stores are the only candidates; null for all public stores
/// @param roundId the group-buying round of the order; null for none
/// @param programmeId the programme under which the order was placed; null for none
/// @param paidAtHandOver whether the buyer pays in cash or by card on receiving the order
/// @param toLocker whether it is delivered to a locker, which only couriers serve
/// @param substituteSkus the SKUs or barcodes of the only permitted substitutes; null for any item
public record RoutedOrder(
        UUID id,
        Fulfilment fulfilment,
        @Nullable UUID counterStoreId,
        List<Line> lines,
        boolean atStorePrices,
        @Nullable Coordinate destination,
        @Nullable Window window,
        Instant placedAt,
        @Nullable UUID quotedStoreId,
        @Nullable UUID onlyStoreId,
        @Nullable UUID chainId,
        @Nullable UUID roundId,
        @Nullable UUID programmeId,
        boolean paidAtHandOver,
        boolean toLocker,
        @Nullable List<String> substituteSkus) {

    public RoutedOrder {
        lines = List.copyOf(lines);
        if (lines.isEmpty()) {
            throw new IllegalArgumentException("An order must have at least one line");
        }
        if (counterStoreId == null && destination == null) {
            throw new IllegalArgumentException("A routed order must have a destination");
        }
    }

    /// One line as ordered.
    ///
    /// @param unitPrice the buyer's price per piece, or its upper limit
    /// @param changeable whether the buyer permits fewer pieces or a substitute
    /// @param storePriceAtMost the most that a store may charge a platform per piece; null for no limit
    /// @param grams the ordered weight; the quantity is then 1. Null for an item that is sold by the piece
    /// @param limitByDefault whether `storePriceAtMost` is a default limit, which counts towards a separate total
    /// @param seen null until a store has priced the line, and in an order that cannot change its store
    /// @param unlisted null for an item of a store
    /// @param counterName what a counter order calls the goods, if it names them
    public record Line(
            int line,
            String sku,
            int quantity,
            Money unitPrice,
            boolean changeable,
            @Nullable Money storePriceAtMost,
            @Nullable Integer grams,
            boolean limitByDefault,
            @Nullable SeenItem seen,
            @Nullable Unlisted unlisted,
            @Nullable String counterName) {

        /// Returns the goods that the line stands for; null if `sku` alone decides.
        public @Nullable Goods goods() {
            return SeenItem.chosenGoods(seen);
        }

        /// Returns the conditions that this line adds to the item's own.
        public SaleConditions conditionsFor(Item item) {
            return seen != null && means(item) ? seen.conditions() : SaleConditions.NONE;
        }

        /// Whether the item is what the buyer ordered.
        public boolean means(Item item) {
            Goods goods = goods();
            if (goods == null) {
                return item.hasCode(sku);
            }
            return goods.isSameAs(item.goods()) || (goods.codeInChain() != null && item.hasCode(sku));
        }

        /// Returns the line as one that a store has priced. A default limit falls to that price, or to the buyer's
        /// if that is higher.
        private Line pricedWith(SeenItem item, Money price) {
            Money limit = limitByDefault && storePriceAtMost != null
                    ? storePriceAtMost.min(price.max(unitPrice))
                    : storePriceAtMost;
            return new Line(
                    line,
                    sku,
                    quantity,
                    unitPrice,
                    changeable,
                    limit,
                    grams,
                    limitByDefault,
                    item,
                    unlisted,
                    counterName);
        }
    }

    /// Returns the order after a store has reserved for it. That store prices the lines that no store has priced, for
    /// example because this service was down when the order was placed.
    ///
    /// @param itemOf returns the store's item for a code, or null
    public RoutedOrder pricedBy(List<OfferedLine> offered, Function<String, @Nullable SeenItem> itemOf) {
        List<Line> priced = new ArrayList<>(lines);
        for (int i = 0; i < lines.size(); i++) {
            Line line = lines.get(i);
            SeenItem item = onlyStoreId == null && line.seen() == null ? itemOf.apply(line.sku()) : null;
            if (item != null) {
                priced.set(i, line.pricedWith(item, offered.get(i).storeUnitPrice()));
            }
        }
        return new RoutedOrder(
                id,
                fulfilment,
                counterStoreId,
                priced,
                atStorePrices,
                destination,
                window,
                placedAt,
                quotedStoreId,
                onlyStoreId,
                chainId,
                roundId,
                programmeId,
                paidAtHandOver,
                toLocker,
                substituteSkus);
    }

    public List<Unlisted> unlistedGoods() {
        return lines.stream()
                .flatMap(line -> Stream.ofNullable(line.unlisted()))
                .toList();
    }

    public Terms terms() {
        return new Terms(roundId != null || programmeId != null, paidAtHandOver, toLocker, placedAt)
                .within(StoreScope.of(chainId));
    }

    /// Whether the order may buy every item of which it takes pieces. See [Terms#includeKept].
    public boolean mayBuy(Map<String, Item> items, Map<String, Integer> pieces) {
        return terms().includeKept()
                || items.values().stream()
                        .noneMatch(item -> item.sale().kept() && pieces.getOrDefault(item.sku(), 0) > 0);
    }

    /// Whether the store is the carrier from the start: it always delivers, or it may and no courier can now.
    public boolean isDeliveredBy(Store store, CourierArrivals couriers, Instant now) {
        return fulfilment == Fulfilment.DELIVERY
                && !toLocker
                && switch (store.profile().ownDelivery()) {
                    case NEVER -> false;
                    case OPTIONAL -> couriers.reasonNotToDeliver(now, window) != null;
                    case ALWAYS -> true;
                };
    }

    public boolean permitsAsSubstitute(Item item) {
        return substituteSkus == null || substituteSkus.stream().anyMatch(item::hasCode);
    }

    /// Returns the most that a store may ask for a piece of the line, or null for no limit.
    public @Nullable Money limit(Line line) {
        return atStorePrices ? line.unitPrice() : line.storePriceAtMost();
    }

    /// Returns the quantities and price limits that a store must meet, by SKU.
    public SortedMap<String, Need> needs() {
        SortedMap<String, Need> needs = new TreeMap<>();
        for (Line line : lines) {
            // A round holds a line in full or not at all, so that its packing sheet equals the reserved stock.
            boolean mayLack = line.changeable() && roundId == null;
            Need need = Need.ofLine(
                    line.quantity(), line.grams(), mayLack, limit(line), line.limitByDefault(), line.seen());
            needs.merge(line.sku(), need, Need::plus);
        }
        return needs;
    }

    public SortedMap<String, Integer> pieces() {
        SortedMap<String, Integer> pieces = new TreeMap<>();
        lines.forEach(line -> pieces.merge(line.sku(), line.quantity(), Integer::sum));
        return pieces;
    }
}
