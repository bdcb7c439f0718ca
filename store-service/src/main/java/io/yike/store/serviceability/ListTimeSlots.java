package io.yike.store.serviceability;

import io.yike.store.StoreSettings;
import io.yike.store.indexing.StoreIndex;
import io.yike.store.ranking.Candidate;
import io.yike.store.ranking.IndexedStore;
import io.yike.store.ranking.PassedOverReason;
import io.yike.store.ranking.Ranking;
import io.yike.store.ranking.RankingRequest;
import io.yike.store.ranking.RankingRequest.Fulfilment;
import io.yike.store.ranking.RankingRequest.Window;
import io.yike.store.ranking.StoreMap;
import io.yike.store.ranking.StoreScope;
import io.yike.store.slots.BookedSlots;
import io.yike.store.slots.BookedSlots.Slot;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/// Lists the time slots for which an order can be placed, by the rules that ranking applies to a time window.
@Service
class ListTimeSlots {

    private static final Duration LENGTH = BookedSlots.LENGTH;
    private static final Duration HORIZON = Duration.ofDays(7);

    /// Time for the buyer to finish the checkout and pay.
    private static final Duration CHECKOUT = Duration.ofMinutes(5);

    private static final double FARTHEST_METRES = 10_000;

    private final StoreIndex index;
    private final Ranking ranking;
    private final StoreSettings settings;
    private final BookedSlots booked;
    private final Clock clock;

    ListTimeSlots(StoreIndex index, Ranking ranking, StoreSettings settings, BookedSlots booked, Clock clock) {
        this.index = index;
        this.ranking = ranking;
        this.settings = settings;
        this.booked = booked;
        this.clock = clock;
    }

    /// The times that are available.
    ///
    /// @param asSoonAsPossible whether a store takes an order without a slot now
    /// @param noDelivery why no store does although one is open; otherwise null
    record TimeSlots(boolean asSoonAsPossible, @Nullable PassedOverReason noDelivery, List<Window> slots) {}

    /// Lists the times.
    ///
    /// @param packedFrom when the goods are on sale again; null if they are now
    TimeSlots list(
            Coordinate place,
            Fulfilment fulfilment,
            StoreScope scope,
            @Nullable UUID onlyStoreId,
            @Nullable Instant packedFrom) {
        Instant now = clock.instant();
        Function<@Nullable Window, RankingRequest> requestFor = window -> new RankingRequest(
                fulfilment, new TreeMap<>(), place, window, now, settings.longestPromise(), Map.of());
        RankingRequest immediateRequest = requestFor.apply(null);
        List<IndexedStore> stores = storesReaching(place, fulfilment, scope, onlyStoreId);
        // An estimate may search the street graph, so it is made only for a store that could serve a slot.
        Map<UUID, Instant> earliest = new HashMap<>();
        Function<IndexedStore, Instant> earliestAt = store -> earliest.computeIfAbsent(
                store.store().id(), _ -> earliestStart(ranking.estimate(immediateRequest, store), now, packedFrom));
        List<Window> slots = new ArrayList<>();
        Instant start =
                Instant.ofEpochSecond(Math.ceilDiv(now.getEpochSecond(), LENGTH.toSeconds()) * LENGTH.toSeconds());
        Set<Slot> full = booked.full(start, now.plus(HORIZON), onlyStoreId != null, null);
        for (; !start.plus(LENGTH).isAfter(now.plus(HORIZON)); start = start.plus(LENGTH)) {
            Window slot = new Window(start, start.plus(LENGTH));
            RankingRequest inSlot = requestFor.apply(slot);
            if (!start.isBefore(now.plus(CHECKOUT))
                    && stores.stream()
                            .anyMatch(store ->
                                    !full.contains(new Slot(store.store().id(), slot.start()))
                                            && serves(store, inSlot, slot)
                                            && !slot.start().isBefore(earliestAt.apply(store)))) {
                slots.add(slot);
            }
        }
        PassedOverReason noDelivery = null;
        for (IndexedStore store : stores) {
            PassedOverReason reason = ranking.reasonToSkip(immediateRequest, store);
            if (reason == null) {
                return new TimeSlots(true, null, slots);
            }
            noDelivery = reason.isNoDelivery() ? reason : noDelivery;
        }
        return new TimeSlots(false, noDelivery, slots);
    }

    private static Instant earliestStart(Candidate estimate, Instant now, @Nullable Instant packedFrom) {
        Instant soonest = now.plus(CHECKOUT).plusSeconds(Objects.requireNonNull(estimate.promiseSeconds()));
        return packedFrom == null
                ? soonest
                : Collections.max(List.of(
                        soonest,
                        packedFrom.plusSeconds((long) estimate.preparationSeconds() + estimate.deliverySeconds())));
    }

    /// Whether the store can serve an order in the slot. For a pickup, it must stay open until the slot ends.
    private boolean serves(IndexedStore store, RankingRequest request, Window slot) {
        return ranking.isAvailable(request, store)
                && (request.fulfilment() == Fulfilment.DELIVERY
                        || store.store().isWithinHoursAt(slot.end().minusSeconds(1)));
    }

    private List<IndexedStore> storesReaching(
            Coordinate place, Fulfilment fulfilment, StoreScope scope, @Nullable UUID onlyStoreId) {
        Stream<IndexedStore> near = onlyStoreId == null
                ? index.map().near(place, FARTHEST_METRES, scope).stream().map(StoreMap.Nearby::indexedStore)
                : index.map().find(onlyStoreId).filter(named -> scope.includes(named.store())).stream();
        return near.filter(indexedStore -> {
                    var profile = indexedStore.store().profile();
                    return profile.reach().covers(profile.point(), place)
                            && (fulfilment == Fulfilment.PICKUP || !profile.unattended());
                })
                .toList();
    }
}
