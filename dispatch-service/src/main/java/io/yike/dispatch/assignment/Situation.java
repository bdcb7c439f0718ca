package io.yike.dispatch.assignment;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The facts of one batch.
///
/// @param stores where the orders of the last while came from, one entry for each: the next ones are expected there;
///     empty: not known
/// @param earlier what the last batch had in mind; the plan begins with it
public record Situation(
        Instant now,
        List<WaitingDelivery> deliveries,
        List<AvailableCourier> couriers,
        TravelTimeMatrix ways,
        List<Integer> stores,
        List<Plan.Route> earlier) {

    public Situation {
        deliveries = List.copyOf(deliveries);
        couriers = List.copyOf(couriers);
        stores = List.copyOf(stores);
        earlier = List.copyOf(earlier);
    }

    public Situation(
            Instant now, List<WaitingDelivery> deliveries, List<AvailableCourier> couriers, TravelTimeMatrix ways) {
        this(now, deliveries, couriers, ways, List.of(), List.of());
    }

    /// A delivery that nobody brings yet.
    ///
    /// @param pickup the store's place
    /// @param dropoff the door's place
    /// @param readyAt when the bag is expected to be ready, or was
    /// @param promiseAt when it was promised at the door; later is late
    /// @param refusedBy couriers it must not be offered to now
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
    /// @param place where they can go on from
    /// @param freeAt when they can go on from there, not before now
    /// @param askable whether they can be offered something now; if not, the plan only counts on them for later
    /// @param room how many more they can take now; without any they take one once another is handed over
    /// @param trip what they still do, in this order
    /// @param vehicle what they carry all of it in
    /// @param endsAt they fetch nothing after it; null: their shift has no end that is known
    /// @param busy how much of their shift they had something to do, from 0 to 1
    public record AvailableCourier(
            UUID id,
            int place,
            Instant freeAt,
            boolean askable,
            int room,
            List<Stop> trip,
            Vehicle vehicle,
            @Nullable Instant endsAt,
            double busy) {

        public AvailableCourier {
            trip = List.copyOf(trip);
        }

        public AvailableCourier(UUID id, int place, Instant freeAt, boolean askable, int room, List<Stop> trip) {
            this(id, place, freeAt, askable, room, trip, Vehicle.ANY, null, 0);
        }
    }

    /// What a courier does at a place. A pickup stands before the drop-off of the same delivery; a bag that they have
    /// already has its drop-off only.
    public sealed interface Stop {

        UUID deliveryId();

        int place();

        /// Fetches a bag.
        ///
        /// @param readyAt the bag is not there before
        record Pickup(UUID deliveryId, int place, Instant readyAt) implements Stop {}

        /// Hands a bag over.
        ///
        /// @param promiseAt later is late
        record Dropoff(UUID deliveryId, int place, Instant promiseAt, Goods goods) implements Stop {

            public Dropoff(UUID deliveryId, int place, Instant promiseAt) {
                this(deliveryId, place, promiseAt, Goods.PLAIN);
            }
        }
    }
}
