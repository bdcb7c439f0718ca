package io.yike.demo.city;

import io.yike.contracts.dispatch.model.CourierJson;
import io.yike.contracts.dispatch.model.CourierOfferJson;
import io.yike.contracts.dispatch.model.CourierOfferPageJson;
import io.yike.contracts.dispatch.model.DeliveryJson;
import io.yike.contracts.order.model.OrderJson;
import io.yike.travel.Coordinate;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Makes the simulated couriers leave deliveries to a visitor who tries the web apps. It sends no request until there
/// is such a visitor.
public final class VisitorPriority {

    private static final Duration BREAK = Duration.ofMinutes(10);

    /// The greatest age of the last position at which the courier's web app counts as open. An open app reports
    /// more often.
    private static final long PAGE_OPEN_SECONDS = 45;

    private static final double NEAR_METRES = 1_000;

    /// After this many offers of one delivery, simulated couriers stop declining it: dispatch-service evidently
    /// cannot offer it to the visitor.
    private static final int MAX_OFFERS_BEFORE_ACCEPTING = 12;

    private final Town town;
    private final Set<UUID> sampleOrders = ConcurrentHashMap.newKeySet();
    private final Set<UUID> visitorsOrders = ConcurrentHashMap.newKeySet();
    private volatile Instant breakUntil = Instant.EPOCH;
    private volatile @Nullable UUID visitor;
    private volatile boolean slowsDown;

    VisitorPriority(Town town) {
        this.town = town;
    }

    /// Records that a visitor now plays this courier.
    void courierIsVisitor(UUID courierId) {
        visitor = courierId;
    }

    /// The ids of the sample orders in progress. The simulated couriers never leave them to a visitor, and take no
    /// break while there are any.
    public Set<UUID> sampleOrders() {
        return sampleOrders;
    }

    /// The ids of the orders that a tour or the courier's link placed for the visitor to deliver.
    public Set<UUID> visitorsOrders() {
        return visitorsOrders;
    }

    /// The simulated couriers go off shift for some minutes.
    void beginBreak() {
        breakUntil = town.clock().instant().plus(BREAK);
    }

    boolean isBreak() {
        return town.clock().instant().isBefore(breakUntil) && sampleOrders.isEmpty();
    }

    /// From now on, the orders that residents place themselves are delivered slowly enough to watch.
    public void slowDownForResidents() {
        slowsDown = true;
    }

    /// Whether a person is likely to follow this delivery on the map.
    boolean isWatched(DeliveryJson delivery) {
        return slowsDown
                && town.operator()
                                .get("/v1/orders/" + delivery.getOrderId(), OrderJson.class)
                                .get()
                                .getResidentId()
                        != null;
    }

    /// Whether to decline the offer because the visitor waits near the store and has not been offered it yet.
    boolean isForVisitor(CourierOfferJson offer) {
        var courierId = visitor;
        if (courierId == null || sampleOrders.contains(offer.getOrderId()) || !isWaitingNear(courierId, offer)) {
            return false;
        }
        var earlier = town.operator()
                .get("/v1/courier-offers?limit=50&deliveryId=" + offer.getDeliveryId(), CourierOfferPageJson.class)
                .get()
                .getItems();
        return earlier.size() < MAX_OFFERS_BEFORE_ACCEPTING
                && earlier.stream().noneMatch(each -> each.getCourierId().equals(courierId));
    }

    private boolean isWaitingNear(UUID courierId, CourierOfferJson offer) {
        var courier = town.operator()
                .get("/v1/couriers/" + courierId, CourierJson.class)
                .get();
        var position = courier.getPosition();
        // The count includes an offer of another order, which the tour is about to decline.
        boolean isBusy = courier.getOpenDeliveries() > 0 && !visitorsOrders.contains(offer.getOrderId());
        if (!courier.getOnShift() || isBusy || position == null) {
            return false;
        }
        var store = new Coordinate(offer.getPickup().getLat(), offer.getPickup().getLng());
        return position.getAgeSeconds() <= PAGE_OPEN_SECONDS
                && store.metresTo(new Coordinate(
                                position.getPoint().getLat(),
                                position.getPoint().getLng()))
                        <= NEAR_METRES;
    }
}
