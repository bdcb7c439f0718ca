package io.yike.demo.city.tours;

import io.yike.contracts.dispatch.model.DeliveryJson;
import io.yike.contracts.dispatch.model.DeliveryPageJson;
import io.yike.contracts.order.model.FulfilmentJson;
import io.yike.contracts.order.model.OrderJson;
import io.yike.contracts.order.model.OrderStateJson;
import io.yike.contracts.store.model.OfferJson;
import io.yike.contracts.store.model.OfferPageJson;
import io.yike.contracts.store.model.OfferStateJson;
import io.yike.demo.Tour.Step;
import io.yike.demo.Tour.View;
import io.yike.demo.city.Players;
import io.yike.demo.city.Town;
import io.yike.demo.city.Workforce;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.district.Shop;
import io.yike.demo.city.tours.GuidedTour.Task;
import io.yike.demo.city.tours.TourCandidates.Candidate;
import io.yike.travel.Coordinate;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// The tour of one order, through the resident's, the store's and the courier's app.
public final class GuidedOrder implements GuidedTour.Script {

    /// If the courier has no offer after this time, the visitor packs first: the offer comes when the bag is ready.
    private static final Duration COURIER_FOUND_WITHIN = Duration.ofSeconds(30);

    /// Once the courier has the bag, the preparation of the next run delivers it.
    private static final Set<Step> NOT_CANCELLED =
            EnumSet.of(Step.RIDING, Step.HAND_OVER, Step.DELIVERED, Step.CANCELLED, Step.OTHER_KIND);

    /// @param collects whether the courier collects the payment at the door
    /// @param offerId the order's offer at the visitor's store
    record Facts(boolean collects, @Nullable UUID offerId, Coordinate courier, List<Candidate> candidates) {}

    private final Town town;
    private final Workforce workforce;
    private final TourResident resident;
    private final TourCourier courier;
    private final Shop shop;
    private final ApiClient store;

    private String language = "en";
    private @Nullable UUID earlierOrderId;
    private @Nullable UUID orderId;
    private boolean isPlacedByTour;
    private boolean collects;
    private @Nullable UUID offerId;
    private List<Candidate> candidates;
    private @Nullable UUID explainedStoreId;

    public GuidedOrder(Town town, Workforce workforce, TourResident resident, TourCourier courier) {
        this.town = town;
        this.workforce = workforce;
        this.resident = resident;
        this.courier = courier;
        this.shop = Players.shop(town.district());
        this.store = town.storeClientOf(shop);
        this.candidates = TourCandidates.near(town, resident.home().point());
    }

    @Override
    public void reset(Step reached, String visitorsLanguage) {
        workforce.handOver(Players.COURIER);
        var unfinished = orderId;
        language = visitorsLanguage;
        orderId = null;
        isPlacedByTour = false;
        collects = false;
        explainedStoreId = null;
        candidates = TourCandidates.near(town, resident.home().point());
        if (unfinished != null && !NOT_CANCELLED.contains(reached)) {
            resident.cancel(unfinished);
        }
    }

    @Override
    public boolean prepare() {
        if (!courier.getReady()) {
            return false;
        }
        TourCandidates.sellOutAtRivals(
                town, resident.home().point(), resident.breakfast().getLast());
        earlierOrderId = resident.newestOrder().map(OrderJson::getOrderId).orElse(null);
        return true;
    }

    @Override
    public Task nextTask(boolean isWatched) {
        courier.stayInContact();
        if (orderId == null) {
            orderId = resident.newestOrder()
                    .map(OrderJson::getOrderId)
                    .filter(id -> !id.equals(earlierOrderId))
                    .orElse(null);
        }
        var id = orderId;
        if (id == null) {
            courier.offerFor(null, isWatched);
            return Task.of(Step.ORDER, () -> {
                orderId = resident.order(language);
                isPlacedByTour = true;
            });
        }
        workforce.priority().visitorsOrders().add(id);
        return taskOf(town.operator().get("/v1/orders/" + id, OrderJson.class).get(), isWatched);
    }

    @Override
    public View view() {
        // The earlier order makes the URL of each run different, so that the frame loads it.
        var residentPage = orderId == null
                ? "/resident/shop/?after=%s&tour=%s#/basket"
                        .formatted(earlierOrderId, Players.encoded(resident.cart(language)))
                : "/resident/order/?id=" + orderId;
        return new View(
                orderId,
                isPlacedByTour,
                Map.of(
                        Players.RESIDENT_LOGIN,
                        residentPage,
                        Players.CLERK,
                        "/store/",
                        Players.COURIER,
                        "/courier/?at=server"),
                orderId == null ? List.of() : List.of(orderId.toString()),
                new Facts(collects, offerId, courier.place(), candidates));
    }

    private Task taskOf(OrderJson order, boolean isWatched) {
        if (order.getEndedAt() != null) {
            return Task.waiting(order.getState() == OrderStateJson.COMPLETED ? Step.DELIVERED : Step.CANCELLED);
        }
        if (order.getFulfilment() != FulfilmentJson.DELIVERY
                || order.getWindow() != null
                || order.getLocker() != null) {
            return Task.waiting(Step.OTHER_KIND);
        }
        var id = order.getOrderId();
        explain(order);
        var courierOffer = courier.offerFor(id, isWatched);
        if (courierOffer.isPresent()) {
            var offer = courierOffer.get();
            return new Task(Step.ACCEPT_DELIVERY, () -> courier.accept(offer), offer.getExpiresAt(), null);
        }
        var offer = store
                .get("/v1/stores/%s/offers?orderId=%s".formatted(town.storeId(shop), id), OfferPageJson.class)
                .get()
                .getItems()
                .stream()
                .findFirst();
        offerId = offer.map(OfferJson::getId).orElse(null);
        if (offer.isPresent() && offer.get().getState() == OfferStateJson.OPEN) {
            return new Task(
                    Step.ACCEPT_ORDER,
                    () -> answer(offer.get(), "accept"),
                    offer.get().getExpiresAt(),
                    null);
        }
        var unpacked = offer.filter(each -> each.getState() == OfferStateJson.ACCEPTED);
        var delivery = town.operator()
                .get("/v1/deliveries?orderId=" + id, DeliveryPageJson.class)
                .get()
                .getItems();
        if (delivery.isEmpty()) {
            return Task.waiting(unpacked.isPresent() ? Step.FINDING_COURIER : Step.ROUTING);
        }
        return taskOf(delivery.getFirst(), unpacked);
    }

    /// @param unpacked the order at the visitor's store, if it is not ready yet
    private Task taskOf(DeliveryJson delivery, Optional<OfferJson> unpacked) {
        collects = delivery.getCollect() != null;
        var pack = unpacked.map(offer -> Task.of(Step.PACK, () -> answer(offer, "ready")));
        if (delivery.getCourierId() == null) {
            var searchedUntil = delivery.getCreatedAt().toInstant().plus(COURIER_FOUND_WITHIN);
            return pack.filter(_ -> searchedUntil.isBefore(town.clock().instant()))
                    .orElse(Task.waiting(Step.FINDING_COURIER));
        }
        if (!courier.has(delivery)) {
            return pack.orElse(Task.waiting(Step.OTHER_COURIER));
        }
        return switch (delivery.getState()) {
            case ASSIGNED, AT_PICKUP -> pack.orElseGet(() -> atStore(delivery));
            case PICKED_UP -> {
                courier.ride(delivery);
                yield Task.waiting(Step.RIDING);
            }
            case AT_DROPOFF ->
                new Task(Step.HAND_OVER, () -> courier.handOver(delivery), null, courier.recipientCode(delivery));
            case DELIVERED -> Task.waiting(Step.DELIVERED);
            default -> Task.waiting(Step.CANCELLED);
        };
    }

    private Task atStore(DeliveryJson delivery) {
        if (!Boolean.TRUE.equals(delivery.getReady())) {
            // At the visitor's store, the bag is packed and its event is still on the way.
            return Task.waiting(delivery.getStoreId().equals(town.storeId(shop)) ? Step.PACK : Step.OTHER_STORE);
        }
        courier.arriveAtStore(delivery);
        return new Task(Step.PICK_UP, () -> courier.pickUp(delivery), null, courier.bagCode(delivery));
    }

    /// Reads the routing whenever the order has moved to another store.
    private void explain(OrderJson order) {
        var storeId = order.getStoreId();
        if (order.getState() != OrderStateJson.PLACED && (storeId == null || !storeId.equals(explainedStoreId))) {
            var compared =
                    TourCandidates.of(town, order.getOrderId(), resident.home().point());
            if (!compared.isEmpty()) {
                candidates = compared;
                explainedStoreId = storeId;
            }
        }
    }

    private void answer(OfferJson offer, String action) {
        store.post("/v1/offers/" + offer.getId() + "/" + action, Map.of(), JsonNode.class)
                .get();
    }
}
