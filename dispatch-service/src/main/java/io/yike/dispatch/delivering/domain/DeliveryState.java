package io.yike.dispatch.delivering.domain;

import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The state of a delivery. Each state carries the data that exists only in it.
public sealed interface DeliveryState {

    /// Returns when the delivery entered this state.
    Instant at();

    /// A courier is assigned, and the delivery has not ended.
    sealed interface UnderWay extends DeliveryState {

        CourierAssignment assignment();
    }

    /// The courier has not picked up the bag yet.
    sealed interface Fetching extends UnderWay {}

    /// The courier has the bag and is taking it to the recipient.
    sealed interface Bringing extends UnderWay {}

    /// The delivery is in a final state.
    sealed interface Ended extends DeliveryState {}

    /// The delivery has no courier, and is offered to couriers.
    ///
    /// @param leftBy the courier who was unassigned last
    record Pending(Instant at, @Nullable UUID leftBy) implements DeliveryState {}

    /// The courier is on the way to the store.
    record Assigned(CourierAssignment assignment, Instant at) implements Fetching {}

    /// The courier is at the store.
    record AtPickup(CourierAssignment assignment, Instant at) implements Fetching {}

    record PickedUp(CourierAssignment assignment, Instant at) implements Bringing {}

    /// The courier has reported arriving at the door.
    ///
    /// @param unreachableFrom when the recipient starts to count as unreachable; null until a position shows the
    ///     courier there
    record AtDropoff(
            CourierAssignment assignment,
            Instant at,
            @Nullable Instant unreachableFrom) implements Bringing {}

    /// The courier takes the bag back to the store.
    ///
    /// @param resumable whether the order is still open, so that the bag may reach its recipient after all
    record Returning(CourierAssignment assignment, Instant at, DeliveryFailure failure, boolean resumable)
            implements UnderWay {}

    /// The bag was handed over.
    record Delivered(
            CourierAssignment assignment,
            Instant at,
            Proof proof,
            @Nullable UUID photoId,
            @Nullable Collection collected)
            implements Ended {}

    /// The bag is back at the store, or was declared lost.
    ///
    /// @param nextDeliveryId the delivery with which the bag goes out again; null if the return ends the order
    record Returned(
            CourierAssignment assignment,
            Instant at,
            DeliveryFailure failure,
            @Nullable UUID nextDeliveryId) implements Ended {}

    /// The delivery ended before a courier had the bag.
    record Cancelled(Instant at, CancelReason reason) implements Ended {}

    default DeliveryStatus status() {
        return switch (this) {
            case Pending _ -> DeliveryStatus.PENDING;
            case Assigned _ -> DeliveryStatus.ASSIGNED;
            case AtPickup _ -> DeliveryStatus.AT_PICKUP;
            case PickedUp _ -> DeliveryStatus.PICKED_UP;
            case AtDropoff _ -> DeliveryStatus.AT_DROPOFF;
            case Delivered _ -> DeliveryStatus.DELIVERED;
            case Returning _ -> DeliveryStatus.RETURNING;
            case Returned _ -> DeliveryStatus.RETURNED;
            case Cancelled _ -> DeliveryStatus.CANCELLED;
        };
    }

    default boolean isFinal() {
        return this instanceof Ended;
    }

    /// Returns the courier assignment, also of a delivery that was delivered or returned.
    default Optional<CourierAssignment> findAssignment() {
        return switch (this) {
            case UnderWay underWay -> Optional.of(underWay.assignment());
            case Delivered delivered -> Optional.of(delivered.assignment());
            case Returned returned -> Optional.of(returned.assignment());
            case Pending _, Cancelled _ -> Optional.empty();
        };
    }

    /// Returns the courier assignment of a delivery in progress.
    default Optional<CourierAssignment> findActiveAssignment() {
        return this instanceof UnderWay underWay ? Optional.of(underWay.assignment()) : Optional.empty();
    }

    /// Whether the courier has the bag.
    default boolean hasBag() {
        return this instanceof Bringing || this instanceof Returning;
    }
}
