package io.yike.order.ordering.domain;

import io.yike.order.quoting.domain.Window;
import io.yike.payments.Money;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A domain event of an order. Each one is added to the timeline, and those that other services need are published.
public sealed interface OrderEvent {

    Instant at();

    Actor actor();

    /// Whether this event puts the order in a final state.
    default boolean endsOrder() {
        return this instanceof Completed
                || this instanceof Cancelled
                || this instanceof Returned
                || this instanceof Unfulfilled;
    }

    /// Whether this event changes terms that the order was placed with.
    default boolean amendsTerms() {
        return this instanceof ChangedToPickup
                || this instanceof Postponed
                || this instanceof PassedOn
                || this instanceof PickupMoved
                || this instanceof PaidOtherwise;
    }

    record Placed(Instant at, Actor actor) implements OrderEvent {}

    /// The payment is authorised, or is due at the door.
    ///
    /// @param routeUntil the deadline for finding a store
    record Authorised(Instant at, Actor actor, Instant routeUntil) implements OrderEvent {}

    record Offered(Instant at, Actor actor, Offer offer) implements OrderEvent {}

    /// A store has declined its offer or let it expire.
    sealed interface OfferNotAccepted extends OrderEvent {

        UUID offerId();

        UUID storeId();
    }

    record OfferDeclined(Instant at, Actor actor, UUID offerId, UUID storeId, String reason, Fault fault)
            implements OfferNotAccepted {}

    record OfferExpired(Instant at, Actor actor, UUID offerId, UUID storeId) implements OfferNotAccepted {}

    record Accepted(Instant at, Actor actor, Acceptance acceptance) implements OrderEvent {}

    /// The store has removed or replaced goods after accepting the order.
    record Repacked(Instant at, Actor actor, Acceptance acceptance) implements OrderEvent {}

    record Ready(Instant at, Actor actor, UUID storeId, Instant readyAt) implements OrderEvent {}

    /// The recipient has the goods.
    ///
    /// @param collected what was paid at the handover; null if nothing was due there
    record Completed(
            Instant at,
            Actor actor,
            UUID storeId,
            Money total,
            @Nullable Money collected) implements OrderEvent {}

    /// The order was cancelled.
    ///
    /// @param soldOutLines empty if no line was named
    record Cancelled(
            Instant at,
            Actor actor,
            OrderStatus from,
            @Nullable UUID storeId,
            Ending ending,
            List<Integer> soldOutLines)
            implements OrderEvent {}

    record Unfulfilled(Instant at, Actor actor, Ending ending) implements OrderEvent {}

    record Returned(Instant at, Actor actor, UUID storeId, Ending ending) implements OrderEvent {}

    /// The pickup deadline is near.
    ///
    /// @param remaining the time until the store puts the goods back
    record PickupReminded(Instant at, Actor actor, Duration remaining) implements OrderEvent {}

    record PickupCodeReissued(Instant at, Actor actor) implements OrderEvent {}

    /// A refund has reached the buyer.
    record Refunded(Instant at, Actor actor, Refund refund) implements OrderEvent {}

    /// The bag's destination has changed.
    ///
    /// @param cell the new locker cell; null for the recipient's door
    /// @param reason why the bag goes to the door
    record Redirected(
            Instant at,
            Actor actor,
            @Nullable LockerCell cell,
            @Nullable String reason) implements OrderEvent {}

    /// The buyer collects an order that was placed as a delivery.
    record ChangedToPickup(Instant at, Actor actor, UUID storeId) implements OrderEvent {}

    /// The buyer must collect the order at another place.
    ///
    /// @param store the other store; null if the same store has a new address
    record PickupMoved(Instant at, Actor actor, @Nullable PickupPlace store) implements OrderEvent {}

    /// The store has moved the order to a later window.
    record Postponed(Instant at, Actor actor, Window window) implements OrderEvent {}

    /// The store has given up an order that it accepted automatically, and the next store is sought.
    ///
    /// @param soldOutLines empty if no line was named
    record PassedOn(
            Instant at, Actor actor, UUID storeId, CancelReason reason, Instant routeUntil, List<Integer> soldOutLines)
            implements OrderEvent {}

    /// The buyer paid at the door in another way than the order said. The order now has that way.
    ///
    /// @param step the hand-over, or its later correction
    record PaidOtherwise(Instant at, Actor actor, DeliveryStep step) implements OrderEvent {}

    /// The store has changed its hours while the bag waits there.
    record HoursChanged(Instant at, Actor actor) implements OrderEvent {}

    /// The locker is full, and the buyer is asked to choose another.
    ///
    /// @param facilityId the full locker
    record LockerChoiceWanted(
            Instant at, Actor actor, UUID facilityId, List<LockerAlternative> alternatives, Instant until)
            implements OrderEvent {}

    record Delivering(Instant at, Actor actor, DeliveryStep step) implements OrderEvent {}
}
