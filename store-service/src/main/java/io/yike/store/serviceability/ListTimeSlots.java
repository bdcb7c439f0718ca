package io.yike.store.serviceability;

import io.yike.store.StoreSettings;
import io.yike.store.indexing.StoreIndex;
import io.yike.store.ranking.Outlet;
import io.yike.store.ranking.Ranking;
import io.yike.store.ranking.StoreMap;
import io.yike.store.ranking.Wanted;
import io.yike.store.ranking.Wanted.Fulfilment;
import io.yike.store.ranking.Wanted.Window;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/// Lists the time slots for which an order can be placed, by the rules that ranking applies to a time window.
@Service
class ListTimeSlots {

    private static final Duration LENGTH = Duration.ofMinutes(30);
    private static final Duration HORIZON = Duration.ofDays(7);

    /// Time for the buyer to finish the checkout and pay.
    private static final Duration CHECKOUT = Duration.ofMinutes(5);

    private static final int MOST_STORES = 20;
    private static final double FARTHEST_METRES = 10_000;

    private final StoreIndex index;
    private final Ranking ranking;
    private final StoreSettings settings;
    private final Clock clock;

    ListTimeSlots(StoreIndex index, Ranking ranking, StoreSettings settings, Clock clock) {
        this.index = index;
        this.ranking = ranking;
        this.settings = settings;
        this.clock = clock;
    }

    /// The times that are available.
    ///
    /// @param asSoonAsPossible whether a store takes an order without a slot now
    record TimeSlots(boolean asSoonAsPossible, List<Window> slots) {}

    /// A store, with the start of the first slot that it can keep.
    private record SlotStore(Outlet outlet, Instant earliest) {}

    TimeSlots list(Coordinate place, Fulfilment fulfilment, @Nullable UUID onlyStoreId) {
        Instant now = clock.instant();
        Function<@Nullable Window, Wanted> wanted = window ->
                new Wanted(fulfilment, new TreeMap<>(), place, window, now, settings.longestPromise(), Map.of());
        Wanted atOnce = wanted.apply(null);
        List<SlotStore> stores = reaching(place, fulfilment, onlyStoreId)
                .map(outlet -> new SlotStore(
                        outlet,
                        now.plus(CHECKOUT)
                                .plusSeconds(Objects.requireNonNull(
                                        ranking.estimate(atOnce, outlet).promiseSeconds()))))
                .toList();
        List<Window> slots = new ArrayList<>();
        Instant start =
                Instant.ofEpochSecond(Math.ceilDiv(now.getEpochSecond(), LENGTH.toSeconds()) * LENGTH.toSeconds());
        for (; !start.plus(LENGTH).isAfter(now.plus(HORIZON)); start = start.plus(LENGTH)) {
            Window slot = new Window(start, start.plus(LENGTH));
            Wanted inSlot = wanted.apply(slot);
            if (stores.stream().anyMatch(store -> serves(store, inSlot, slot))) {
                slots.add(slot);
            }
        }
        return new TimeSlots(stores.stream().anyMatch(store -> ranking.isAble(atOnce, store.outlet())), slots);
    }

    /// For a pickup, the store must stay open until the slot ends.
    private boolean serves(SlotStore store, Wanted wanted, Window slot) {
        return !slot.start().isBefore(store.earliest())
                && ranking.isAble(wanted, store.outlet())
                && (wanted.fulfilment() == Fulfilment.DELIVERY
                        || store.outlet().store().keepsHoursAt(slot.end().minusSeconds(1)));
    }

    private Stream<Outlet> reaching(Coordinate place, Fulfilment fulfilment, @Nullable UUID onlyStoreId) {
        Stream<Outlet> near = onlyStoreId == null
                ? index.map().near(place, FARTHEST_METRES).stream().map(StoreMap.Nearby::outlet)
                : index.map().find(onlyStoreId).stream();
        return near.filter(outlet -> {
                    var profile = outlet.store().profile();
                    return profile.reach().covers(profile.point(), place)
                            && (fulfilment == Fulfilment.PICKUP || !profile.unattended());
                })
                .limit(MOST_STORES);
    }
}
