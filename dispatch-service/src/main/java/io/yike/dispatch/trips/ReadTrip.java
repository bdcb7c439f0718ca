package io.yike.dispatch.trips;

import io.yike.dispatch.DispatchSettings;
import io.yike.dispatch.couriers.FreshPositions;
import io.yike.dispatch.couriers.domain.Position;
import io.yike.dispatch.delivering.Deliveries;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.travel.Coordinate;
import io.yike.travel.Mode;
import io.yike.travel.TravelTime;
import io.yike.travel.TravelTimes;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Computes a courier's remaining stops, with arrival times from their current position.
@Component
public class ReadTrip {

    private final Deliveries deliveries;
    private final FreshPositions positions;
    private final TravelTimes travelTimes;
    private final DispatchSettings settings;
    private final Clock clock;

    ReadTrip(
            Deliveries deliveries,
            FreshPositions positions,
            TravelTimes travelTimes,
            DispatchSettings settings,
            Clock clock) {
        this.deliveries = deliveries;
        this.positions = positions;
        this.travelTimes = travelTimes;
        this.settings = settings;
        this.clock = clock;
    }

    /// A stop with the courier's expected arrival time.
    public record TimedStop(TripStop stop, Instant arrival) {}

    /// Returns the trip's steps in order. It computes no times, so it needs no routing engine.
    ///
    /// @param carried one courier's deliveries in progress
    public Trip steps(List<Delivery> carried) {
        return Trip.of(carried, clock.instant(), settings.bundling().waitsForBag());
    }

    /// Returns the stops with arrival times. A courier without a fresh position is assumed to be at the first stop.
    public List<TimedStop> stops(UUID courierId) {
        List<TripStop> stops = steps(deliveries.listOpenOf(courierId)).stops();
        if (stops.isEmpty()) {
            return List.of();
        }
        return timed(
                stops,
                Optional.ofNullable(positions.of(List.of(courierId)).get(courierId))
                        .map(Position::point)
                        .orElse(stops.getFirst().place()),
                clock.instant());
    }

    /// Returns the arrival times of a carrier who leaves `start` at that time.
    List<TimedStop> timed(List<TripStop> stops, Coordinate start, Instant leavesAt) {
        List<Coordinate> from = new ArrayList<>();
        from.add(start);
        stops.stream().limit(stops.size() - 1L).map(TripStop::place).forEach(from::add);
        List<TravelTime> times =
                travelTimes.pairs(from, stops.stream().map(TripStop::place).toList(), Mode.RIDING);
        List<TimedStop> timed = new ArrayList<>();
        Instant departedAt = leavesAt;
        for (int i = 0; i < stops.size(); i++) {
            Instant arrival = departedAt.plus(times.get(i).duration());
            timed.add(new TimedStop(stops.get(i), arrival));
            departedAt = departureFrom(stops.get(i), arrival);
        }
        return timed;
    }

    private Instant departureFrom(TripStop stop, Instant arrival) {
        Duration pickup = settings.assignment().pickupHandling();
        if (stop.kind() != TripStep.Kind.PICKUP) {
            return arrival.plus(settings.assignment()
                    .dropoffHandling()
                    .multipliedBy(stop.deliveries().size()));
        }
        Instant pickedUpAt = arrival.plus(pickup.dividedBy(2));
        for (Delivery delivery : stop.deliveries()) {
            Instant ready = delivery.bag().readyAt();
            pickedUpAt = ready.isAfter(pickedUpAt) ? ready : pickedUpAt;
        }
        return pickedUpAt.plus(pickup.dividedBy(2));
    }
}
