package io.yike.store.assortment;

import io.yike.kit.time.Span;
import io.yike.store.StoreSettings;
import io.yike.store.indexing.StoreIndex;
import io.yike.store.ranking.Candidate;
import io.yike.store.ranking.Outlet;
import io.yike.store.ranking.Ranking;
import io.yike.store.ranking.StoreMap.Nearby;
import io.yike.store.ranking.TravelDetails;
import io.yike.store.ranking.Wanted;
import io.yike.store.ranking.Wanted.Fulfilment;
import io.yike.store.ranking.Wanted.Window;
import io.yike.store.registering.domain.Store;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/// Finds the stores that a buyer at a place can order from, now or for a time slot.
@Service
class StoresInReach {

    static final Duration HORIZON = Duration.ofDays(7);
    static final Duration SLOT = Duration.ofMinutes(30);
    private static final double FARTHEST_METRES = 10_000;
    private static final int MOST_CLOSED = 20;

    /// Travel times may come from a routing engine, so only this many stores get one.
    private static final int MOST_ROUTED = 12;

    private final StoreIndex index;
    private final Ranking ranking;
    private final StoreSettings settings;
    private final Clock clock;

    StoresInReach(StoreIndex index, Ranking ranking, StoreSettings settings, Clock clock) {
        this.index = index;
        this.ranking = ranking;
        this.settings = settings;
        this.clock = clock;
    }

    /// Returns the open stores by promised time, then the others by distance.
    ///
    /// @param onlyStoreId null for all stores
    List<StoreShelf> find(Coordinate place, Fulfilment fulfilment, @Nullable UUID onlyStoreId) {
        Instant now = clock.instant();
        List<StoreShelf> shelves = new ArrayList<>();
        Set<UUID> open = new HashSet<>();
        for (Nearby nearby : ranking.able(wanted(place, fulfilment, null, now), index.map())) {
            open.add(nearby.outlet().store().id());
            if (isWanted(nearby, onlyStoreId)) {
                shelves.add(StoreShelf.of(nearby, true, now));
            }
        }
        index.map().near(place, FARTHEST_METRES).stream()
                .filter(nearby -> isWanted(nearby, onlyStoreId)
                        && !open.contains(nearby.outlet().store().id())
                        && servesLater(nearby.outlet(), place, fulfilment, now))
                .limit(MOST_CLOSED)
                .forEach(nearby -> shelves.add(StoreShelf.of(nearby, false, now)));
        return shelves;
    }

    /// Returns the promised seconds by store id, as a quote would calculate them. It omits the open
    /// stores that a quote would not consider.
    Map<UUID, Integer> promises(Coordinate place, Fulfilment fulfilment) {
        Map<UUID, Integer> promises = new HashMap<>();
        for (Candidate candidate :
                ranking.rank(wanted(place, fulfilment, null, clock.instant()), index.map(), MOST_ROUTED)) {
            Integer seconds = candidate.promiseSeconds();
            if (candidate.isEligible() && seconds != null) {
                promises.put(candidate.storeId(), seconds);
            }
        }
        return promises;
    }

    /// Returns the distance that the delivery fee follows: on the street graph, or else the straight line.
    int metres(StoreShelf shelf, Coordinate place, Fulfilment fulfilment) {
        Candidate figures = ranking.estimate(wanted(place, fulfilment, null, clock.instant()), shelf.outlet());
        TravelDetails travel = figures.travel();
        Integer road = travel == null ? null : travel.roadMetres();
        return road == null ? figures.distanceMetres() : road;
    }

    /// Returns when a closed store opens, if that is within seven days.
    static Optional<Instant> opensAt(Store store, Instant now) {
        return store.isOpenAt(now)
                ? Optional.empty()
                : openings(store, now).stream().map(Span::start).findFirst();
    }

    private boolean servesLater(Outlet outlet, Coordinate place, Fulfilment fulfilment, Instant now) {
        var profile = outlet.store().profile();
        return profile.reach().covers(profile.point(), place)
                && openings(outlet.store(), now).stream().anyMatch(opening -> {
                    Instant middle = opening.start()
                            .plus(Duration.between(opening.start(), opening.end())
                                    .dividedBy(2));
                    return ranking.isAble(
                            wanted(place, fulfilment, new Window(middle, middle.plus(SLOT)), now), outlet);
                });
    }

    /// Returns the opening periods of the next seven days that follow a pause.
    private static List<Span> openings(Store store, Instant now) {
        Instant from = store.availability().stateAt(now).withdrawsOffers()
                ? store.availability().until()
                : now;
        if (from == null || !from.isBefore(now.plus(HORIZON))) {
            return List.of();
        }
        return store.profile()
                .hours()
                .openings(new Span(from, now.plus(HORIZON)), store.profile().zone());
    }

    private static boolean isWanted(Nearby nearby, @Nullable UUID onlyStoreId) {
        return onlyStoreId == null || onlyStoreId.equals(nearby.outlet().store().id());
    }

    private Wanted wanted(Coordinate place, Fulfilment fulfilment, @Nullable Window window, Instant now) {
        return new Wanted(fulfilment, new TreeMap<>(), place, window, now, settings.longestPromise(), Map.of());
    }
}
