package io.yike.dispatch.delivering;

import io.yike.dispatch.delivering.domain.DeliveryOrder;
import io.yike.travel.Coordinate;
import io.yike.travel.LocalTravelTimes;
import io.yike.travel.Mode;
import io.yike.travel.TravelTime;
import io.yike.travel.TravelTimes;
import org.springframework.stereotype.Component;

/// Measures the distance for which a courier is paid, and which the courier's app shows.
@Component
public class RideDistances {

    private final TravelTimes travelTimes;

    RideDistances(TravelTimes travelTimes) {
        this.travelTimes = travelTimes;
    }

    /// Returns the distance from the store to the destination: by bicycle on the street graph, or else in a
    /// straight line. This runs in a transaction, which cannot wait for an external routing engine.
    public double metres(DeliveryOrder order) {
        return between(order.pickup(), order.dropoff());
    }

    double between(Coordinate store, Coordinate destination) {
        if (travelTimes instanceof LocalTravelTimes local) {
            TravelTime ride = local.between(store, destination, Mode.RIDING);
            if (ride.isByRoad()) {
                return ride.metres();
            }
        }
        return store.metresTo(destination);
    }

    public int wholeMetres(DeliveryOrder order) {
        return (int) Math.round(metres(order));
    }
}
