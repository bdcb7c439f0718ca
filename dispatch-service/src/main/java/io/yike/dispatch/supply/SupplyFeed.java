package io.yike.dispatch.supply;

import io.yike.dispatch.DispatchSettings;
import io.yike.dispatch.couriers.Couriers;
import io.yike.dispatch.couriers.FreshPositions;
import io.yike.dispatch.couriers.NearbyCouriers;
import io.yike.dispatch.couriers.domain.Courier;
import io.yike.dispatch.couriers.domain.Position;
import io.yike.kit.loop.Activity;
import io.yike.travel.Mode;
import io.yike.travel.StraightLineTravelTimes;
import io.yike.travel.TravelTimes;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Computes the courier supply of every area that has couriers, and of the areas around them.
///
/// Where all couriers are busy, the expected arrival is `BUSY_FOR`. An area with no courier nearby is not listed, and
/// none is while the position index is unavailable. So a missing area does not mean that it has no supply.
@Component
public class SupplyFeed {

    private static final int NEAREST_COURIERS_CHECKED = 30;

    /// The assumed time for a busy courier to finish a delivery and reach the next pickup.
    private static final Duration BUSY_FOR = Duration.ofMinutes(10);

    /// The supply at one time.
    ///
    /// @param couriersOnShift the couriers on duty in the city; it is counted in PostgreSQL, so zero means none
    /// @param hasCouriers whether the city has any courier, on shift or not
    public record Snapshot(Instant at, List<AreaSupply> areas, int couriersOnShift, boolean hasCouriers) {}

    private final Couriers couriers;
    private final Supplier<List<Courier>> couriersOnShift;
    private final Supplier<Boolean> hasCouriers;
    private final FreshPositions positions;
    private final NearbyCouriers nearby;
    private final DispatchSettings settings;
    private final Clock clock;
    // Estimates travel times by straight line, because thousands of pairs are too many for a routing engine.
    private final TravelTimes travelTimes = StraightLineTravelTimes.DEFAULTS;
    private final AtomicReference<Snapshot> cached =
            new AtomicReference<>(new Snapshot(Instant.EPOCH, List.of(), 0, false));

    SupplyFeed(
            Couriers couriers,
            FreshPositions positions,
            NearbyCouriers nearby,
            DispatchSettings settings,
            Clock clock,
            Activity activity) {
        this.couriers = couriers;
        this.couriersOnShift = activity.cacheUntilChange(couriers::listOnShift);
        this.hasCouriers = activity.cacheUntilChange(couriers::hasAny);
        this.positions = positions;
        this.nearby = nearby;
        this.settings = settings;
        this.clock = clock;
    }

    public Snapshot snapshot() {
        Instant now = clock.instant();
        Snapshot last = cached.get();
        if (now.isBefore(last.at().plus(settings.supply().keptFor()))) {
            return last;
        }
        List<Courier> onShift = couriersOnShift.get();
        Snapshot next = onShift.isEmpty()
                ? new Snapshot(now, List.of(), 0, hasCouriers.get())
                : new Snapshot(now, count(onShift, now), couriers.countOnDuty(now), true);
        cached.set(next);
        return next;
    }

    private List<AreaSupply> count(List<Courier> onShift, Instant now) {
        List<UUID> ids = onShift.stream().map(Courier::id).toList();
        Map<UUID, Position> freshPositions = positions.of(ids);
        Set<UUID> freeCourierIds = freeCourierIds(onShift, freshPositions.keySet());
        Map<String, Integer> freeByArea = new TreeMap<>();
        Set<String> areas = new TreeSet<>();
        freshPositions.forEach((courierId, position) -> {
            Area area = Area.of(position.point());
            area.withNeighbours().forEach(near -> areas.add(near.geohash()));
            freeByArea.merge(area.geohash(), freeCourierIds.contains(courierId) ? 1 : 0, Integer::sum);
        });
        List<AreaSupply> supply = new ArrayList<>();
        for (String geohash : areas) {
            Area area = new Area(geohash);
            Optional<Duration> arrival = arrival(area, freshPositions, freeCourierIds);
            if (arrival.isEmpty()) {
                return List.of();
            }
            supply.add(new AreaSupply(area, freeByArea.getOrDefault(geohash, 0), arrival.get(), now));
        }
        return List.copyOf(supply);
    }

    private Set<UUID> freeCourierIds(List<Courier> onShift, Collection<UUID> withPosition) {
        Map<UUID, Integer> takenSlotsByCourier =
                couriers.takenSlots(onShift.stream().map(Courier::id).toList());
        return onShift.stream()
                .map(Courier::id)
                .filter(withPosition::contains)
                .filter(id -> takenSlotsByCourier.getOrDefault(id, 0) == 0)
                .collect(Collectors.toSet());
    }

    private Optional<Duration> arrival(Area area, Map<UUID, Position> freshPositions, Set<UUID> freeCourierIds) {
        return nearby.near(area.centre(), settings.supply().reachMetres(), NEAREST_COURIERS_CHECKED)
                .map(near -> near.stream()
                        .filter(freeCourierIds::contains)
                        .flatMap(id -> Optional.ofNullable(freshPositions.get(id)).stream())
                        .findFirst()
                        .map(position -> travelTimes
                                .between(position.point(), area.centre(), Mode.RIDING)
                                .duration())
                        .orElse(BUSY_FOR));
    }
}
