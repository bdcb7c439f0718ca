package io.yike.order.refunds;

import io.yike.order.ordering.domain.Charge;
import io.yike.order.ordering.domain.FilledLine;
import io.yike.order.ordering.domain.Listings;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.RefundReason;
import io.yike.order.ordering.domain.Subsidies;
import io.yike.order.quoting.domain.Listing;
import io.yike.order.quoting.domain.PricedBy;
import io.yike.order.settlement.Reversal;
import io.yike.order.settlement.Shares;
import io.yike.payments.Money;
import io.yike.payments.refund.RefundChoice;
import io.yike.payments.refund.RefundChoice.Ticked;
import io.yike.payments.refund.RefundableItem;
import io.yike.payments.refund.RefundedItem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// What the buyer of an order is still charged for, by item, after the refunds that are deducted from it. Amounts are
/// in minor units.
final class RemainingCharges {

    /// The id of the item that stands for the delivery.
    static final String DELIVERY_FEE = "delivery_fee";

    private final Order order;
    private final List<FilledLine> bag;
    /// The item of each line in the bag, at the same position.
    private final List<RefundableItem> goodsItems = new ArrayList<>();

    private final IncludedTaxes taxes;
    private long goods;
    private long fee;

    /// Starts with the order's whole charge. A cancellation fee has no items.
    RemainingCharges(Order order) {
        Charge charge = Charge.of(order);
        this.order = order;
        this.bag = order.state().findAcceptance().filter(_ -> charge.inFull()).stream()
                .flatMap(acceptance -> acceptance.lines().stream())
                .filter(line -> line.quantity() > 0)
                .toList();
        this.taxes = new IncludedTaxes(bag);
        this.goods = charge.goods().amount();
        this.fee = charge.deliveryFee().amount();
        Set<Integer> seen = new HashSet<>();
        for (FilledLine line : bag) {
            Listing listing = Listings.ofPacked(order, line);
            goodsItems.add(new RefundableItem(
                    line.line() + (seen.add(line.line()) ? "" : "-substitute"),
                    Objects.requireNonNullElse(listing.name(), line.sku()),
                    listing.secondName(),
                    line.quantity(),
                    line.total().amount()));
        }
    }

    /// For the goods, or as a cancellation fee.
    long goods() {
        return goods;
    }

    long fee() {
        return fee;
    }

    Money total() {
        return money(goods + fee);
    }

    List<IncludedTaxes.Tax> taxes() {
        return taxes.byRate();
    }

    /// Splits an amount of the store's among the tax rates, by the store's price of the goods that are left. At store
    /// prices, these are the amounts of the receipt. Goods without a rate are under the empty text.
    Map<String, Long> splitByRate(long amount) {
        Map<String, Long> weights = new TreeMap<>();
        for (int index = 0; index < bag.size(); index++) {
            RefundableItem item = goodsItems.get(index);
            long storePrice = storePriceOf(order, bag.get(index));
            weights.merge(
                    Objects.requireNonNullElse(bag.get(index).taxRate(), ""),
                    item.price() == 0
                            ? Shares.proRata(storePrice, item.quantityLeft(), item.quantity())
                            : Shares.proRata(storePrice, taxes.charged(index), item.price()),
                    Long::sum);
        }
        long whole = weights.values().stream().mapToLong(Long::longValue).sum();
        if (whole == 0) {
            return new TreeMap<>(Map.of("", amount));
        }
        // Rounding the running total makes the parts add up exactly.
        Map<String, Long> parts = new TreeMap<>();
        long weightSoFar = 0;
        for (Map.Entry<String, Long> weight : weights.entrySet()) {
            long before = Shares.proRata(amount, weightSoFar, whole);
            weightSoFar += weight.getValue();
            parts.put(weight.getKey(), Shares.proRata(amount, weightSoFar, whole) - before);
        }
        return parts;
    }

    /// Returns all items, with the delivery fee last.
    ///
    /// @param hasSubsidyLeft whether a subsidy can still be reversed; otherwise free goods are not left
    List<RefundableItem> items(boolean hasSubsidyLeft) {
        List<RefundableItem> items = new ArrayList<>();
        for (RefundableItem item : goodsItems) {
            boolean hasMoneyLeft = item.price() == 0 ? hasSubsidyLeft : goods > 0;
            items.add(hasMoneyLeft ? item : item.after(List.of(new RefundedItem(item.id(), item.quantity(), 0))));
        }
        long feePaid = Charge.of(order).deliveryFee().amount();
        if (feePaid > 0) {
            items.add(new RefundableItem(DELIVERY_FEE, null, null, 1, feePaid, 1, fee));
        }
        return items;
    }

    /// Returns the items of these lines that can still be refunded.
    List<Ticked> itemsOf(List<Integer> lines, boolean hasSubsidyLeft) {
        List<RefundableItem> items = items(hasSubsidyLeft);
        return IntStream.range(0, bag.size())
                .filter(index -> lines.contains(bag.get(index).line())
                        && items.get(index).isLeft())
                .mapToObj(index -> new Ticked(items.get(index).id(), null))
                .toList();
    }

    /// Prices what is left of these lines, up to what is left of all goods.
    RefundChoice.Chosen restOf(List<Integer> lines) {
        List<Ticked> ticked = itemsOf(lines, true);
        return !ticked.isEmpty()
                        && RefundChoice.of(items(true), money(goods), ticked, null) instanceof RefundChoice.Chosen rest
                ? rest
                : new RefundChoice.Chosen(money(0), List.of());
    }

    /// Returns the numbers of the lines that these items belong to.
    List<Integer> linesOf(List<RefundedItem> items) {
        return amountsByPosition(items).keySet().stream()
                .map(index -> bag.get(index).line())
                .distinct()
                .toList();
    }

    /// Returns the part of a refund that is for the delivery. An amount beyond the ticked items is for the goods
    /// first, except that a refund for a delay without items uses up the fee first.
    long feePart(long amount, List<RefundedItem> items, RefundReason reason) {
        long ticked = items.stream()
                .filter(item -> item.id().equals(DELIVERY_FEE))
                .mapToLong(RefundedItem::amount)
                .sum();
        boolean ofDelivery = items.isEmpty() && reason == RefundReason.LATE;
        return Math.max(ticked, Reversal.feePart(amount, ofDelivery, goods, fee));
    }

    /// Returns the store's price of the goods in a refund of ticked items. It includes their subsidy.
    ///
    /// @param refunded the part of the refund that is for goods
    /// @param storeLeft the store's price of all goods that it has not given back
    long storePrice(List<RefundedItem> items, long refunded, long storeLeft) {
        long price = 0;
        long storePrice = 0;
        boolean leavesFreeGoods = false;
        for (int index = 0; index < bag.size(); index++) {
            RefundableItem before = goodsItems.get(index);
            RefundableItem after = before.after(items);
            long part = before.priceLeft() - after.priceLeft();
            long lineStorePrice = storePriceOf(order, bag.get(index));
            price += part;
            storePrice += before.price() == 0
                    ? Shares.proRata(lineStorePrice, before.quantityLeft() - after.quantityLeft(), before.quantity())
                    : Shares.proRata(lineStorePrice, part, before.price());
            leavesFreeGoods |= before.price() == 0
                    && after.isLeft()
                    && order.agreement().reduction().programme() != null;
        }
        if (refunded == goods && !leavesFreeGoods && (refunded > 0 || storePrice > 0)) {
            return storeLeft;
        }
        long withRest = refunded >= price
                ? storePrice + Shares.proRata(Math.max(0, storeLeft - storePrice), refunded - price, goods - price)
                : Shares.proRata(storePrice, refunded, price);
        // At store prices, the store's share is the buyer's money plus the subsidy, so no difference falls to the city.
        long most = order.buyer().pricedBy() == PricedBy.STORE ? storeLeft - goods + refunded : storeLeft;
        return Math.clamp(most, 0, withRest);
    }

    /// Returns the part of a refund's compensation that was for these lines, by the store's price of its goods.
    ///
    /// @param items the refund's ticked items; empty for a refund of an amount, which is for all goods
    long compensationFor(List<Integer> lines, List<RefundedItem> items, long compensation) {
        Map<Integer, Long> amounts = amountsByPosition(items);
        long ofLines = 0;
        long ofAll = 0;
        for (int index = 0; index < bag.size(); index++) {
            long price = storePriceOf(order, bag.get(index));
            if (!amounts.isEmpty()) {
                long paid = goodsItems.get(index).price();
                Long refunded = amounts.get(index);
                price = refunded == null ? 0 : paid == 0 ? price : Shares.proRata(price, refunded, paid);
            }
            ofAll += price;
            ofLines += lines.contains(bag.get(index).line()) ? price : 0;
        }
        return Shares.proRata(compensation, ofLines, ofAll);
    }

    /// What the store gets for a line of the bag if it is sold.
    static long storePriceOf(Order order, FilledLine line) {
        if (order.buyer().pricedBy() == PricedBy.PLATFORM) {
            return line.storeTotal().amount();
        }
        return line.total().plus(Subsidies.of(order, line)).amount();
    }

    /// Deducts a refund.
    ///
    /// @param feePart the part of `amount` that is for the delivery
    void deduct(long amount, long feePart, List<RefundedItem> items) {
        taxes.refund(amount - feePart, amountsByPosition(items));
        goodsItems.replaceAll(item -> item.after(items));
        goods -= amount - feePart;
        fee -= feePart;
    }

    /// Deducts a resale, or a refund of an earlier release, which name whole lines or none.
    void deduct(long amount, RefundReason reason, List<Integer> lines) {
        long feePart = feePart(amount, List.of(), reason);
        Money forGoods = money(amount - feePart);
        RefundChoice choice = RefundChoice.of(items(true), total().max(forGoods), itemsOf(lines, true), forGoods);
        deduct(amount, feePart, choice instanceof RefundChoice.Chosen chosen ? chosen.items() : List.of());
    }

    private Map<Integer, Long> amountsByPosition(List<RefundedItem> items) {
        Map<Integer, Long> amounts = new TreeMap<>();
        for (int index = 0; index < bag.size(); index++) {
            for (RefundedItem item : items) {
                if (item.id().equals(goodsItems.get(index).id())) {
                    amounts.put(index, item.amount());
                }
            }
        }
        return amounts;
    }

    private Money money(long amount) {
        return new Money(amount, order.total().currency());
    }
}
