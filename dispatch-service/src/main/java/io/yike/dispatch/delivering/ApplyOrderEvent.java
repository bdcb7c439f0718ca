package io.yike.dispatch.delivering;

import io.yike.dispatch.delivering.domain.CancelReason;
import io.yike.dispatch.delivering.domain.Decision;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryOrder;
import io.yike.dispatch.delivering.domain.DeliveryState;
import io.yike.dispatch.delivering.domain.Fault;
import io.yike.dispatch.delivering.domain.LockerCell;
import io.yike.dispatch.delivering.domain.OwnDelivery;
import io.yike.kit.event.EventOutcome;
import io.yike.kit.id.Ids;
import io.yike.kit.retention.DetailRetention;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Applies order events to deliveries. Runs in the transaction of the consumed message.
@Component
public class ApplyOrderEvent {

    private static final String ACTOR = "order-service";
    private static final String PURGED = "the order is older than the retention period";

    private final StoreDeliveries storeDeliveries;
    private final Deliveries deliveries;
    private final ChangeDelivery changeDelivery;
    private final FollowUp followUp;
    private final DeliveryOffers offers;
    private final Repackings repackings;
    private final Codes codes;
    private final Ids ids;
    private final DetailRetention retention;
    private final Clock clock;

    ApplyOrderEvent(
            StoreDeliveries storeDeliveries,
            Deliveries deliveries,
            ChangeDelivery changeDelivery,
            FollowUp followUp,
            DeliveryOffers offers,
            Repackings repackings,
            Codes codes,
            Ids ids,
            DetailRetention retention,
            Clock clock) {
        this.storeDeliveries = storeDeliveries;
        this.deliveries = deliveries;
        this.changeDelivery = changeDelivery;
        this.followUp = followUp;
        this.offers = offers;
        this.repackings = repackings;
        this.codes = codes;
        this.ids = ids;
        this.retention = retention;
        this.clock = clock;
    }

    /// Creates a delivery when a store accepts the order. The event is published again if the store removes
    /// or weighs goods, and by the next store if the first has passed the order on.
    ///
    /// @param changedAt when the store changed the bag; null for the acceptance itself
    public EventOutcome accepted(DeliveryOrder order, Instant readyAt, @Nullable Instant changedAt) {
        boolean mayBePurged = retention.covers(order.orderId());
        if (mayBePurged && !deliveries.existsForOrder(order.orderId())) {
            return EventOutcome.ignored(PURGED);
        }
        Instant now = clock.instant();
        Decision.Changed created = Delivery.created(ids.next(), order, readyAt, codes.next(), codes.next(), now);
        if (!mayBePurged && deliveries.add(created.delivery(), created.events(), ACTOR, now)) {
            return start(created, changedAt, now);
        }
        Delivery current = deliveries.findLockedByOrder(order.orderId()).orElseThrow();
        if (!current.order().storeId().equals(order.storeId())) {
            if (!current.isPassedOn() || deliveries.wasReplacedAt(order.orderId(), order.storeId())) {
                return EventOutcome.ignored("the store no longer has the order");
            }
            Decision.Changed next =
                    Delivery.created(ids.next(), order.replacing(current), readyAt, codes.next(), codes.next(), now);
            deliveries.replace(current, next.delivery(), next.events(), ACTOR, now);
            return start(next, changedAt, now);
        }
        return recordChange(order, changedAt)
                ? change(order.orderId(), (delivery, _) -> delivery.changeAmountDue(order.collect()))
                : EventOutcome.ignored("the amount due is unchanged");
    }

    private EventOutcome start(Decision.Changed created, @Nullable Instant changedAt, Instant now) {
        DeliveryOrder order = created.delivery().order();
        followUp.afterChange(created.delivery(), created.events(), now);
        recordChange(order, changedAt);
        if (order.ownDelivery() == OwnDelivery.ALWAYS) {
            storeDeliveries.takeOver(created.delivery(), "store:" + order.storeId(), now);
        }
        return EventOutcome.applied();
    }

    /// Stores the changed items, and returns whether the event has the latest amount that is due at the door.
    private boolean recordChange(DeliveryOrder order, @Nullable Instant changedAt) {
        return changedAt != null && repackings.recordIfLatest(order, changedAt) && order.collect() != null;
    }

    /// Handles the acceptance of an order that the resident picks up.
    public EventOutcome acceptedForPickup(UUID orderId, Instant acceptedAt) {
        deliveries.addPickupOrder(orderId, acceptedAt);
        return EventOutcome.applied();
    }

    public EventOutcome ready(UUID orderId, Instant readyAt) {
        Optional<Delivery> delivery = deliveries.findLockedByOrder(orderId);
        return delivery.filter(Delivery::isPassedOn).isPresent()
                ? EventOutcome.early("the next store's acceptance has not come yet")
                : change(orderId, delivery, (locked, _) -> locked.bagReady(readyAt));
    }

    /// Handles a cancelled or returned order, which no longer needs a delivery. order-service has
    /// normally stopped the delivery already, through [StopDelivery].
    ///
    /// @param wasAccepted whether a store had accepted the order; if not, no delivery exists or will be
    ///     created
    /// @param fault the party at fault for the end of the order
    public EventOutcome ended(UUID orderId, CancelReason reason, boolean wasAccepted, Fault fault) {
        EventOutcome outcome =
                change(orderId, (delivery, now) -> delivery.returnTrip().recall(fault, reason, codes.next(), now));
        return outcome instanceof EventOutcome.Early && !wasAccepted
                ? EventOutcome.ignored("no store had accepted it")
                : outcome;
    }

    /// Handles a change of the order's destination.
    public EventOutcome redirected(UUID orderId, long sequence, Coordinate place, @Nullable LockerCell cell) {
        return change(orderId, (delivery, now) -> {
            Decision decision = delivery.redirect(sequence, place, cell);
            return decision instanceof Decision.Changed redirected
                            && redirected.delivery().releaseIfForLocker(now) instanceof Decision.Changed released
                    ? released
                    : decision;
        });
    }

    /// Handles a later window. An open offer is withdrawn, and the wait for a courier counts from the new time.
    public EventOutcome postponed(UUID orderId, Instant windowStart, Instant readyAt, Instant promiseAt) {
        return change(orderId, (delivery, now) -> {
            Decision decision = delivery.postpone(windowStart, readyAt, promiseAt, now);
            if (decision instanceof Decision.Changed moved && delivery.state() instanceof DeliveryState.Pending) {
                offers.withdrawFor(delivery.id(), now);
                followUp.waitForCourier(moved.delivery(), now);
            }
            return decision;
        });
    }

    /// Handles the locker's report that the cell was opened to deposit the bag.
    public EventOutcome cellOpened(UUID orderId, UUID holdId, Instant at) {
        return change(orderId, (delivery, _) -> delivery.atTheDoor().cellOpened(holdId, at));
    }

    private EventOutcome change(UUID orderId, BiFunction<Delivery, Instant, Decision> command) {
        return change(orderId, deliveries.findLockedByOrder(orderId), command);
    }

    private EventOutcome change(
            UUID orderId, Optional<Delivery> delivery, BiFunction<Delivery, Instant, Decision> command) {
        if (delivery.isEmpty() && retention.covers(orderId)) {
            return EventOutcome.ignored(PURGED);
        }
        if (delivery.isEmpty()) {
            return deliveries.isPickupOrder(orderId)
                    ? EventOutcome.ignored("the resident fetches it")
                    : EventOutcome.early("the acceptance has not come yet");
        }
        Instant now = clock.instant();
        return outcome(changeDelivery.change(delivery.get(), ACTOR, now, locked -> command.apply(locked, now)));
    }

    private static EventOutcome outcome(Decision decision) {
        return switch (decision) {
            case Decision.Changed _ -> EventOutcome.applied();
            case Decision.Ignored(String why) -> EventOutcome.ignored(why);
            case Decision.NotPossible refused ->
                EventOutcome.ignored(refused.refusal().name());
        };
    }
}
