package io.yike.store.routing;

import io.yike.kit.id.Ids;
import io.yike.kit.retention.DetailRetention;
import io.yike.store.StoreSettings;
import io.yike.store.inventory.Barcodes;
import io.yike.store.inventory.CategoryTaxRates;
import io.yike.store.inventory.Items;
import io.yike.store.inventory.ReserveStock;
import io.yike.store.inventory.RestrictedNames;
import io.yike.store.inventory.domain.Item;
import io.yike.store.ranking.Candidate;
import io.yike.store.ranking.IndexedStore;
import io.yike.store.ranking.Ranking;
import io.yike.store.ranking.RankingRequest;
import io.yike.store.ranking.UnmetReason;
import io.yike.store.registering.Stores;
import io.yike.store.registering.domain.Store;
import io.yike.store.restrictions.RestrictedCategories;
import io.yike.store.routing.domain.CategoryDefaults;
import io.yike.store.routing.domain.Offer;
import io.yike.store.routing.domain.OfferTerms;
import io.yike.store.routing.domain.Picks;
import io.yike.store.routing.domain.RoutedOrder;
import io.yike.store.routing.domain.Routing;
import io.yike.store.routing.domain.RoutingState.Accepted;
import io.yike.store.routing.domain.RoutingState.AwaitingPayment;
import io.yike.store.routing.domain.RoutingState.Seeking;
import io.yike.store.routing.domain.Unlisted;
import io.yike.store.supply.SupplyFeed;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Starts routing an order: the order is stored when it is placed, and routed when its payment is
/// authorised. A counter order already has its store. Its goods are taken from that store's stock, and
/// missing units are recorded instead of rejected. Only a missing licence, a wrong unit, a kept item, or a store
/// that is unattended, suspended or retired rejects it.
@Service
@Transactional
public class StartRouting {

    private final Routings routings;
    private final OrderNumbers numbers;
    private final Stores stores;
    private final Items items;
    private final CategoryTaxRates taxRates;
    private final Barcodes barcodes;
    private final RestrictedCategories restricted;
    private final ReserveStock stock;
    private final EndRouting endRouting;
    private final StoreSearch search;
    private final Ranking ranking;
    private final Ids ids;
    private final StoreSettings settings;
    private final DetailRetention retention;
    private final Clock clock;
    private final SupplyFeed supply;

    StartRouting(
            Routings routings,
            OrderNumbers numbers,
            Stores stores,
            Items items,
            CategoryTaxRates taxRates,
            Barcodes barcodes,
            RestrictedCategories restricted,
            ReserveStock stock,
            EndRouting endRouting,
            StoreSearch search,
            Ranking ranking,
            Ids ids,
            StoreSettings settings,
            DetailRetention retention,
            Clock clock,
            SupplyFeed supply) {
        this.supply = supply;
        this.routings = routings;
        this.numbers = numbers;
        this.stores = stores;
        this.items = items;
        this.taxRates = taxRates;
        this.barcodes = barcodes;
        this.restricted = restricted;
        this.stock = stock;
        this.endRouting = endRouting;
        this.search = search;
        this.ranking = ranking;
        this.ids = ids;
        this.settings = settings;
        this.retention = retention;
        this.clock = clock;
    }

    /// Stores a placed order. Returns false if it is already stored, or was stored and has been purged.
    public boolean placed(RoutedOrder order) {
        return !retention.covers(order.id()) && routings.add(order, clock.instant());
    }

    /// The outcome of processing a payment authorisation.
    public enum Started {
        STARTED,
        /// The order has not been stored yet.
        TOO_EARLY,
        /// The routing has already started or ended.
        REPEATED
    }

    public Started authorised(UUID orderId, Instant routeUntil) {
        Routing routing = routings.lock(orderId).orElse(null);
        if (routing == null) {
            return retention.covers(orderId) ? Started.REPEATED : Started.TOO_EARLY;
        }
        if (!(routing.state() instanceof AwaitingPayment)) {
            return Started.REPEATED;
        }
        Instant now = clock.instant();
        if (routing.order().counterStoreId() != null) {
            reserveAtCounter(routing, routing.order().counterStoreId(), now);
            return Started.STARTED;
        }
        // A round may have been postponed since the authorisation.
        RankingRequest.Window window =
                routing.order().roundId() == null ? null : routing.order().window();
        Routing seeking =
                routing.to(new Seeking(window != null && window.end().isAfter(routeUntil) ? window.end() : routeUntil));
        routings.save(seeking, now);
        search.startAfterCommit(seeking, now);
        return Started.STARTED;
    }

    private void reserveAtCounter(Routing routing, UUID storeId, Instant now) {
        RoutedOrder order = routing.order();
        Optional<Store> found = stores.lock(storeId);
        if (found.isEmpty()) {
            endRouting.refuse(routing, UnmetReason.STORE_UNKNOWN, now);
            return;
        }
        Store store = found.get();
        if (!store.isActive()) {
            endRouting.refuse(routing, UnmetReason.STORE_CLOSED, now);
            return;
        }
        if (store.profile().unattended()) {
            endRouting.refuse(routing, UnmetReason.CAPABILITY_MISSING, now);
            return;
        }
        Picks picks = new Picks(order, Map.of(), RoutedOrder.Line::sku);
        Map<String, Item> carriedItems = items.read(storeId, picks.stock().keySet());
        if (carriedItems.size() < picks.stock().size()) {
            picks = new Picks(order, Map.of(), line -> barcodes.skuOf(storeId, line.sku()));
            carriedItems = items.read(storeId, picks.stock().keySet());
        }
        LicenceCheck licences = new LicenceCheck(restricted.rulesOf(store.id()), order, store, now);
        if (!licences.allowsAll(carriedItems, picks.stock())
                || picks.namesOfUnknownItems(carriedItems).stream().anyMatch(RestrictedNames::looksRestricted)
                || order.unlistedGoods().stream()
                        .anyMatch(goods -> !goods.needsNoLicence() && RestrictedNames.looksRestricted(goods.name()))) {
            endRouting.refuse(routing, UnmetReason.LICENCE_MISSING, now);
            return;
        }
        if (!picks.match(carriedItems) || !order.mayBuy(carriedItems, picks.stock())) {
            endRouting.refuse(routing, UnmetReason.ITEM_NOT_CARRIED, now);
            return;
        }
        Map<String, Item> shelf = stock.reserveRegardless(
                order.id(), storeId, picks.stock(), picks.describeUnknownItems(carriedItems), now);
        boolean storeDelivers = order.isDeliveredBy(store, supply, now);
        int courierSeconds = 0;
        int travelSeconds = 0;
        if (order.destination() != null && order.fulfilment() == RankingRequest.Fulfilment.DELIVERY) {
            Candidate estimate = ranking.estimate(
                    new RankingRequest(
                            order.fulfilment(),
                            new TreeMap<>(),
                            order.destination(),
                            order.window(),
                            now,
                            settings.longestPromise(),
                            Map.of()),
                    IndexedStore.empty(store));
            courierSeconds = storeDelivers ? 0 : Objects.requireNonNull(estimate.courierSeconds());
            travelSeconds = estimate.deliverySeconds();
        }
        Offer offer = new Offer(
                ids.next(),
                order.id(),
                storeId,
                new OfferTerms(
                        1,
                        picks.withinLimits(
                                shelf,
                                new CategoryDefaults(
                                        taxRates.of(storeId), licences.rules().pictures())),
                        courierSeconds,
                        travelSeconds,
                        now,
                        licences.anyAgeRestricted(carriedItems, picks.stock())
                                || order.unlistedGoods().stream().anyMatch(Unlisted::ageCheck),
                        false,
                        storeDelivers),
                Offer.State.OPEN,
                true,
                null,
                null,
                null,
                null,
                null,
                now,
                null);
        Offer accepted = offer.accepted(
                offer.asOffered(), store.profile().preparation(), true, order.window(), numbers.next(store, now), now);
        routings.offer(
                routing.offering(new Accepted(storeId, accepted.id())),
                accepted,
                List.of(),
                List.of(RoutingEvents.counterReserved(accepted, order, store)),
                now);
    }
}
