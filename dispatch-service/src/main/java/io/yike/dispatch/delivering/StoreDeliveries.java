package io.yike.dispatch.delivering;

import io.yike.dispatch.DispatchSettings;
import io.yike.dispatch.couriers.Placeholders;
import io.yike.dispatch.delivering.domain.Decision;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryState;
import java.time.Duration;
import java.time.Instant;
import org.springframework.stereotype.Component;

/// Makes a store the carrier of its own delivery. A placeholder courier holds the delivery's slot, so the constraint
/// that forbids two couriers also forbids a courier beside the store.
@Component
public class StoreDeliveries {

    /// Bags that a store picks up within this time count as one trip.
    public static final Duration SAME_TRIP = Duration.ofMinutes(2);

    private final Deliveries deliveries;
    private final ChangeDelivery changeDelivery;
    private final DeliveryOffers offers;
    private final Placeholders placeholders;
    private final DirectTrips trips;
    private final DispatchSettings settings;

    StoreDeliveries(
            Deliveries deliveries,
            ChangeDelivery changeDelivery,
            DeliveryOffers offers,
            Placeholders placeholders,
            DirectTrips trips,
            DispatchSettings settings) {
        this.deliveries = deliveries;
        this.changeDelivery = changeDelivery;
        this.offers = offers;
        this.placeholders = placeholders;
        this.trips = trips;
        this.settings = settings;
    }

    /// Assigns the delivery to its store, in the caller's transaction. A courier who is overdue is unassigned.
    ///
    /// @param locked the delivery as it was read under its lock
    public Decision takeOver(Delivery locked, String actor, Instant now) {
        return takeOver(locked, false, actor, now);
    }

    /// Assigns the delivery to a store that may have turned on its own delivery since it accepted the order.
    public Decision takeOver(Delivery locked, boolean deliversNow, String actor, Instant now) {
        boolean isCourierOverdue = locked.order().cell() == null
                && locked.findCourierOverdueAt(settings.waits().courierWanted())
                        .filter(at -> !now.isBefore(at))
                        .isPresent();
        return isCourierOverdue
                        && changeDelivery.change(locked, actor, now, delivery -> delivery.pickupOverdue(now))
                                instanceof Decision.Changed unassigned
                ? assign(unassigned.delivery(), true, actor, now)
                : assign(
                        locked,
                        isCourierOverdue || (deliversNow && locked.order().cell() == null),
                        actor,
                        now);
    }

    private Decision assign(Delivery locked, boolean isPermitted, String actor, Instant now) {
        DirectTrips.Times times = trips.estimate(locked, locked.order().pickup(), now);
        Decision decision = locked.takeOver(times.pickupEta(), times.dropoffEta(), isPermitted, now);
        if (decision instanceof Decision.Changed) {
            offers.withdrawFor(locked.id(), now);
            placeholders.claimSlot(locked.placeholderId(), locked.order().storeId(), locked.id(), now);
        }
        return changeDelivery.change(locked, actor, now, _ -> decision);
    }

    /// Returns the delivery with the arrival time of a store that leaves now. Bags that leave together are delivered
    /// in the order of their pickups. A courier's delivery is returned unchanged.
    public Delivery leaving(Delivery delivery, Instant now) {
        if (!delivery.isHandledByStore() || !(delivery.state() instanceof DeliveryState.Fetching)) {
            return delivery;
        }
        Instant dropoffEta = deliveries
                .findLastOfStoreTrip(delivery.order().storeId(), now.minus(SAME_TRIP))
                .map(before -> trips.handOverAt(delivery, before.order().dropoff(), leavesDoorOf(before)))
                .orElseGet(() -> trips.handOverAt(delivery, delivery.order().pickup(), now));
        return delivery.retimed(delivery.placeholderId(), now, dropoffEta);
    }

    private Instant leavesDoorOf(Delivery delivery) {
        return delivery.state()
                .findAssignment()
                .orElseThrow()
                .dropoffEta()
                .plus(settings.assignment().dropoffHandling().dividedBy(2));
    }
}
