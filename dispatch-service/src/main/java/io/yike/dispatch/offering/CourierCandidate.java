package io.yike.dispatch.offering;

import io.yike.dispatch.couriers.domain.Courier;
import io.yike.dispatch.trips.Trip;
import io.yike.travel.Coordinate;
import java.time.Duration;
import java.util.UUID;

/// A courier whom the assignment can use.
///
/// @param offerable whether the courier can get an offer now
/// @param room how many more deliveries they can take now
/// @param trip their remaining steps, including those of an open offer
/// @param busy their hourly earnings in this shift, as a share of those of a fully busy hour
/// @param idle the time since their last work or offer in this shift; zero while they have a trip
record CourierCandidate(
        Courier courier, Coordinate place, boolean offerable, int room, Trip trip, double busy, Duration idle) {

    UUID id() {
        return courier.id();
    }
}
