package io.yike.order.ordering;

import io.yike.contracts.event.AlternativeStore;
import io.yike.contracts.event.Candidate;
import io.yike.contracts.event.StoreRoutingFailed;
import io.yike.order.ordering.domain.Line;
import io.yike.order.ordering.domain.NamedStore;
import io.yike.order.ordering.domain.NextStore;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.QuotedTerms;
import io.yike.order.payees.DirectPayments;
import io.yike.order.quoting.PriceDelivery;
import io.yike.order.quoting.domain.Basket;
import io.yike.order.quoting.domain.BasketLine;
import io.yike.order.quoting.domain.PricedBy;
import io.yike.order.quoting.domain.Window;
import io.yike.order.wire.EventValues;
import io.yike.payments.Money;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Chooses the store to suggest when routing has failed: among store-service's alternatives, the one with the lowest
/// total that the buyer can pay in the same way.
@Component
public class ChooseNextStore {

    /// The most stores that a quote can leave out.
    private static final int MOST_EXCEPTED = 20;

    private static final Set<String> REFUSALS = Set.of("declined", "offer_expired");

    private final PriceDelivery priceDelivery;
    private final DirectPayments directPayments;

    ChooseNextStore(PriceDelivery priceDelivery, DirectPayments directPayments) {
        this.priceDelivery = priceDelivery;
        this.directPayments = directPayments;
    }

    /// Returns null if there is no such store.
    public @Nullable NextStore choose(Order order, StoreRoutingFailed failure, Instant at) {
        List<AlternativeStore> alternatives = failure.alternatives();
        if (alternatives == null) {
            return null;
        }
        List<UUID> except = refusedBy(order, failure.candidates());
        boolean paysStore = order.agreement().payeeStoreId() != null;
        return alternatives.stream()
                .filter(store -> !except.contains(store.storeId()))
                .filter(store -> !paysStore
                        || !directPayments.paymentMethodsOf(store.storeId()).isEmpty())
                .map(store -> priced(order, store, except, at))
                .min(Comparator.comparingLong((NextStore store) -> store.total().amount())
                        .thenComparing(NextStore::promiseAt))
                .orElse(null);
    }

    /// Returns the stores that did not accept this order, or the orders that it replaces.
    private static List<UUID> refusedBy(Order order, List<Candidate> candidates) {
        Set<UUID> stores = new LinkedHashSet<>();
        NamedStore named = order.agreement().sourcing().namedStore();
        if (named != null) {
            stores.addAll(named.except());
            stores.add(named.id());
        }
        for (Candidate candidate : candidates) {
            if (candidate.reason() != null && REFUSALS.contains(candidate.reason())) {
                stores.add(candidate.storeId());
            }
        }
        return stores.stream().skip(Math.max(0, stores.size() - MOST_EXCEPTED)).toList();
    }

    private NextStore priced(Order order, AlternativeStore store, List<UUID> except, Instant at) {
        List<Money> prices = store.lines().stream()
                .map(line -> EventValues.money(line.unitPrice()))
                .toList();
        List<BasketLine> lines = new ArrayList<>();
        for (Line line : order.lines()) {
            BasketLine item = line.item();
            lines.add(new BasketLine(
                    item.sku(), item.name(), item.quantity(), prices.get(line.number() - 1), item.substitution()));
        }
        Basket atStore = basket(order, lines);
        // Free delivery depends on what the buyer pays, which a platform sets itself.
        Basket paid = order.buyer().pricedBy() == PricedBy.PLATFORM
                ? basket(order, order.lines().stream().map(Line::item).toList())
                : atStore;
        Long roadMetres = store.roadMetres();
        Money fee = priceDelivery.price(
                paid, order.buyer().platformId(), roadMetres == null ? store.distanceMetres() : roadMetres, at);
        Money total = atStore.goodsTotal().plus(fee);
        Money allowed = allowedForGoods(order).plus(order.deliveryFee());
        // Whether a coupon applies at the other store is known only when it has returned to the resident.
        boolean isDearer = order.agreement().reduction().coupon() == null && total.isGreaterThan(allowed);
        Window window = order.window();
        return new NextStore(
                store.storeId(),
                store.storeName(),
                store.storeSecondName(),
                prices,
                fee,
                total,
                isDearer ? total.minus(allowed) : null,
                window == null ? at.plusSeconds(store.promiseSeconds()) : window.end(),
                except);
    }

    private static Basket basket(Order order, List<BasketLine> lines) {
        return new Basket(
                order.placement().kind(),
                order.fulfilment(),
                null,
                lines,
                order.placement().destination(),
                order.window());
    }

    /// Returns the most that a store could charge for the order's goods.
    private static Money allowedForGoods(Order order) {
        QuotedTerms terms = order.agreement().quotedTerms();
        if (terms.storePriceLimit() == null) {
            return order.placement().goodsTotal();
        }
        return order.lines().stream()
                .map(Line::item)
                .map(item -> Objects.requireNonNull(
                                item.storePriceAtMost() == null ? terms.defaultLimit(item) : item.storePriceAtMost())
                        .times(item.quantity()))
                .reduce(Money::plus)
                .orElseThrow();
    }
}
