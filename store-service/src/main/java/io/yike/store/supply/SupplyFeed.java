package io.yike.store.supply;

import io.yike.osm.Earth;
import io.yike.store.StoreSettings;
import io.yike.store.ranking.CourierArrivals;
import io.yike.store.ranking.PassedOverReason;
import io.yike.store.ranking.RankingRequest.Window;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/// Holds dispatch-service's latest estimates of courier arrival times. A fixed time applies where there is no estimate
/// or it is too old. It also decides whether couriers can deliver an order.
@Service
public class SupplyFeed implements CourierArrivals {

    /// An area is about 1.2 km wide, so its estimate applies only within this distance of its centre.
    private static final double AREA_METRES = 1_000;

    private final StoreSettings settings;
    private final Clock clock;
    private volatile SupplyGrid grid = SupplyGrid.NOTHING;
    private volatile DeliveryHours deliveryHours = DeliveryHours.NONE;
    /// Until when the last report that no courier is on shift is valid.
    private volatile Instant noCourierUntil = Instant.MIN;

    private volatile boolean hasCouriers = true;

    SupplyFeed(StoreSettings settings, Clock clock) {
        this.settings = settings;
        this.clock = clock;
    }

    /// The expected time until a courier arrives in an area, and when it was estimated.
    public record Area(Coordinate centre, Duration expectedArrival, Instant at) {}

    public void update(List<Area> areas) {
        grid = SupplyGrid.of(areas);
    }

    /// Records how many couriers are on shift.
    ///
    /// @param count null if dispatch-service does not report it
    public void updateCouriersOnShift(@Nullable Integer count) {
        noCourierUntil = count != null && count == 0 ? clock.instant().plus(settings.supplyValidFor()) : Instant.MIN;
    }

    /// Records whether the city has any courier. It counts only while no courier is reported to be on shift.
    void updateHasCouriers(boolean hasAny) {
        hasCouriers = hasAny;
    }

    void update(DeliveryHours hours) {
        deliveryHours = hours;
    }

    /// A time slot inside the delivery hours needs no courier on shift yet. Without delivery hours, a slot needs one
    /// only if it starts within the longest promise. A city without any courier has no slots.
    @Override
    public @Nullable PassedOverReason reasonNotToDeliver(Instant orderedAt, @Nullable Window window) {
        DeliveryHours current = deliveryHours;
        Instant due = window != null && window.start().isAfter(orderedAt) ? window.start() : orderedAt;
        if (!current.include(due)) {
            return PassedOverReason.OUTSIDE_DELIVERY_HOURS;
        }
        if (!settings.needsCourier() || !clock.instant().isBefore(noCourierUntil)) {
            return null;
        }
        Instant planned = current.hours() == null ? orderedAt.plus(settings.longestPromise()) : orderedAt;
        return hasCouriers && due.isAfter(planned) ? null : PassedOverReason.NO_COURIER;
    }

    @Override
    public Duration expectedArrival(Coordinate at) {
        Instant oldest = clock.instant().minus(settings.supplyValidFor());
        Area nearest = null;
        double nearestMetres = AREA_METRES;
        for (Area area : grid.around(at)) {
            double metres = area.centre().metresTo(at);
            if (metres <= nearestMetres && !area.at().isBefore(oldest)) {
                nearest = area;
                nearestMetres = metres;
            }
        }
        return nearest == null ? settings.courierWhenSilent() : nearest.expectedArrival();
    }

    @Override
    public Duration soonestArrival() {
        Duration soonest = grid.soonest();
        return soonest.compareTo(settings.courierWhenSilent()) < 0 ? soonest : settings.courierWhenSilent();
    }

    /// A grid in which each cell lists the areas that may cover it. It makes lookups fast, because the ranking queries
    /// hundreds of stores at once.
    private record SupplyGrid(Map<Long, List<Area>> cells, Duration soonest) {

        static final SupplyGrid NOTHING = new SupplyGrid(Map.of(), Duration.ofDays(1));

        private static final double CELLS_PER_DEGREE = 100;

        static SupplyGrid of(List<Area> areas) {
            Map<Long, List<Area>> cells = new HashMap<>();
            Duration soonest = NOTHING.soonest;
            for (Area area : areas) {
                Coordinate centre = area.centre();
                double north = AREA_METRES / Earth.METRES_PER_DEGREE * 1.01;
                double east = north / Math.max(0.01, Math.cos(Math.toRadians(Math.abs(centre.latitude()) + north)));
                for (long row = row(centre.latitude() - north); row <= row(centre.latitude() + north); row++) {
                    for (long column = row(centre.longitude() - east);
                            column <= row(centre.longitude() + east);
                            column++) {
                        cells.computeIfAbsent(cell(row, column), _ -> new ArrayList<>())
                                .add(area);
                    }
                }
                soonest = area.expectedArrival().compareTo(soonest) < 0 ? area.expectedArrival() : soonest;
            }
            return new SupplyGrid(cells, soonest);
        }

        List<Area> around(Coordinate at) {
            return cells.getOrDefault(cell(row(at.latitude()), row(at.longitude())), List.of());
        }

        private static long row(double degrees) {
            return (long) Math.floor(degrees * CELLS_PER_DEGREE);
        }

        private static long cell(long row, long column) {
            return row * 1_000_000L + column;
        }
    }
}
