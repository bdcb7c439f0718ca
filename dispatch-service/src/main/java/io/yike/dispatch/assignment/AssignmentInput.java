package io.yike.dispatch.assignment;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The input of one assignment batch.
///
/// @param stores the store of each recent order, where the next orders are expected; empty if not known
/// @param earlier the previous batch's routes, from which planning starts
public record AssignmentInput(
        Instant now,
        List<WaitingDelivery> deliveries,
        List<AvailableCourier> couriers,
        TravelTimeMatrix times,
        List<Integer> stores,
        List<Plan.Route> earlier) {

    public AssignmentInput {
        deliveries = List.copyOf(deliveries);
        couriers = List.copyOf(couriers);
        stores = List.copyOf(stores);
        earlier = List.copyOf(earlier);
    }

    public AssignmentInput(
            Instant now, List<WaitingDelivery> deliveries, List<AvailableCourier> couriers, TravelTimeMatrix times) {
        this(now, deliveries, couriers, times, List.of(), List.of());
    }

    /// A delivery that has no courier yet.
    ///
    /// @param pickup the store's place number
    /// @param dropoff the destination's place number
    /// @param readyAt the expected or actual ready time of the bag
    /// @param promiseAt the promised arrival time
    /// @param refusedBy the couriers to whom it must not be offered now
    public record WaitingDelivery(
            UUID id, int pickup, int dropoff, Instant readyAt, Instant promiseAt, Set<UUID> refusedBy, Goods goods) {

        public WaitingDelivery {
            refusedBy = Set.copyOf(refusedBy);
        }

        public WaitingDelivery(
                UUID id, int pickup, int dropoff, Instant readyAt, Instant promiseAt, Set<UUID> refusedBy) {
            this(id, pickup, dropoff, readyAt, promiseAt, refusedBy, Goods.PLAIN);
        }
    }

    /// A courier who can take one more delivery, now or soon.
    ///
    /// @param place where the courier's route starts
    /// @param freeAt when the route can start; not before now
    /// @param offerable whether the courier can get an offer now; if not, the plan uses them only for later
    /// @param room how many more deliveries they can take now; with 0 they can take one after the next hand-over
    /// @param trip their remaining committed stops, in order
    /// @param vehicle their capacity and speed
    /// @param endsAt the end of the shift, after which they pick up nothing; null if not known
    /// @param busy the share of the shift in which they had work, from 0 to 1
    /// @param idle how long they have had neither work nor an offer
    public record AvailableCourier(
            UUID id,
            int place,
            Instant freeAt,
            boolean offerable,
            int room,
            List<Stop> trip,
            Vehicle vehicle,
            @Nullable Instant endsAt,
            double busy,
            Duration idle) {

        public AvailableCourier {
            trip = List.copyOf(trip);
        }

        public AvailableCourier(UUID id, int place, Instant freeAt, boolean offerable, int room, List<Stop> trip) {
            this(id, place, freeAt, offerable, room, trip, Vehicle.ANY, null, 0, Duration.ZERO);
        }

        /// Whether the courier has no delivery, and can get an offer now.
        boolean isFree() {
            return offerable && room > 0 && trip.isEmpty();
        }
    }

    /// A pickup or a drop-off. A delivery's pickup precedes its drop-off, and a bag that the courier already has has
    /// only a drop-off.
    public sealed interface Stop {

        UUID deliveryId();

        int place();

        /// The pickup of a bag at its store.
        ///
        /// @param readyAt the earliest time at which the bag can be picked up
        record Pickup(UUID deliveryId, int place, Instant readyAt) implements Stop {}

        /// The hand-over of a bag.
        ///
        /// @param promiseAt the promised arrival time
        record Dropoff(UUID deliveryId, int place, Instant promiseAt, Goods goods) implements Stop {

            public Dropoff(UUID deliveryId, int place, Instant promiseAt) {
                this(deliveryId, place, promiseAt, Goods.PLAIN);
            }
        }
    }
}
