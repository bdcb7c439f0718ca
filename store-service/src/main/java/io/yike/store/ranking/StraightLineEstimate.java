package io.yike.store.ranking;

import io.yike.store.ranking.RankingRequest.Fulfilment;
import io.yike.store.registering.domain.OwnDelivery;
import io.yike.store.registering.domain.Profile;
import io.yike.store.registering.domain.Reach;
import io.yike.store.registering.domain.Store;
import io.yike.travel.StraightLineTravelTimes;
import io.yike.travel.TravelTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A store's evaluation for an order, computed without an external routing engine.
///
/// @param metres the straight-line distance
/// @param travelSeconds on the street graph if there is one, else along the straight line
record StraightLineEstimate(
        IndexedStore indexedStore,
        double metres,
        long courierSeconds,
        long travelSeconds,
        long promiseSeconds,
        StockCheck goods) {

    static final Comparator<StraightLineEstimate> BEST_FIRST = Comparator.comparingInt(
                    StraightLineEstimate::missingPieces)
            .thenComparingLong(StraightLineEstimate::promiseSeconds)
            .thenComparingDouble(StraightLineEstimate::metres)
            .thenComparing(estimate -> estimate.store().id());

    private static final Comparator<StraightLineEstimate> NEAREST_FIRST = Comparator.comparingDouble(
                    StraightLineEstimate::metres)
            .thenComparing(estimate -> estimate.store().id());

    /// Returns a copy with the result of the eligibility check: the store's goods, or the reason to skip it.
    StraightLineEstimate checked(RankingRequest request, CourierArrivals couriers) {
        StockCheck found = checkEligibility(request);
        // Delivery is checked last, so that its reason means that a pickup would work.
        PassedOverReason noDelivery = found.reason() == null ? reasonNotToDeliver(request, store(), couriers) : null;
        return new StraightLineEstimate(
                indexedStore,
                metres,
                courierSeconds,
                travelSeconds,
                promiseSeconds,
                noDelivery == null ? found : StockCheck.rejected(noDelivery));
    }

    static @Nullable PassedOverReason reasonNotToDeliver(
            RankingRequest request, Store store, CourierArrivals couriers) {
        PassedOverReason reason =
                request.fulfilment() == Fulfilment.DELIVERY && request.ownDeliveryOf(store) == OwnDelivery.NEVER
                        ? couriers.reasonNotToDeliver(request.orderedAt(), request.window())
                        : null;
        return reason == PassedOverReason.NO_COURIER && request.terms().waitsForCourier() ? null : reason;
    }

    @Nullable PassedOverReason reason() {
        return goods.reason();
    }

    int missingPieces() {
        return Candidate.totalPieces(goods.missing());
    }

    Store store() {
        return indexedStore.store();
    }

    /// Whether this store came closer to qualifying than the other: by skip reason, and then by distance.
    boolean isNearerMissThan(StraightLineEstimate other) {
        int byReason = Objects.requireNonNull(reason()).compareTo(Objects.requireNonNull(other.reason()));
        return byReason != 0 ? byReason > 0 : NEAREST_FIRST.compare(this, other) < 0;
    }

    Candidate passedOver(PassedOverReason reason) {
        return new Candidate(
                store().id(),
                store().profile().name(),
                (int) Math.round(metres),
                (int) store().profile().preparation().toSeconds(),
                null,
                null,
                null,
                null,
                Candidate.Verdict.PASSED_OVER,
                reason,
                goods.price(),
                goods.missing());
    }

    Candidate withTravelTime(RankingRequest request, TravelTime travelTime, Duration handOverTime) {
        Profile profile = store().profile();
        long travel = travelTime.duration().toSeconds();
        long arrival = switch (request.fulfilment()) {
            case PICKUP -> travel;
            case DELIVERY -> courierSeconds;
        };
        return new Candidate(
                store().id(),
                profile.name(),
                (int) Math.round(metres),
                (int) profile.preparation().toSeconds(),
                (int) arrival,
                (int) travel,
                new TravelDetails(travelTime.isByRoad() ? (int) Math.round(travelTime.metres()) : null, (int)
                        (StraightLineTravelTimes.DEFAULTS.millis(metres, request.mode()) / 1_000)),
                (int) promiseSecondsOf(request, profile, arrival, travel + handOverTime.toSeconds()),
                Candidate.Verdict.ELIGIBLE,
                null,
                goods.price(),
                goods.missing());
    }

    Candidate toCandidate(RankingRequest request, TravelTime travelTime, Duration handOverTime) {
        Candidate candidate = withTravelTime(request, travelTime, handOverTime);
        int promise = Objects.requireNonNull(candidate.promiseSeconds());
        if (request.window() != null
                && request.now().plusSeconds(promise).isAfter(request.window().end())) {
            return candidate.passedOver(PassedOverReason.WINDOW_UNREACHABLE);
        }
        return request.window() == null && promise > request.longestPromise().toSeconds()
                ? candidate.passedOver(PassedOverReason.PROMISE_UNREACHABLE)
                : candidate;
    }

    static long promiseSecondsOf(RankingRequest request, Profile profile, long courierSeconds, long travelSeconds) {
        long ready = Math.max(profile.preparation().toSeconds(), courierSeconds);
        return switch (request.fulfilment()) {
            case PICKUP -> ready;
            case DELIVERY -> ready + travelSeconds;
        };
    }

    private StockCheck checkEligibility(RankingRequest request) {
        long preparationSeconds = store().profile().preparation().toSeconds();
        long readySeconds = Math.max(preparationSeconds, courierSeconds);
        Store store = store();
        PassedOverReason previousOutcome = request.alreadyOffered().get(store.id());
        if (previousOutcome != null && previousOutcome != PassedOverReason.LOAD_CAP) {
            return StockCheck.rejected(previousOutcome);
        }
        if (!isReached(request, store, metres)) {
            return StockCheck.rejected(PassedOverReason.OUT_OF_REACH);
        }
        Instant start = request.now();
        Instant handOver = start.plusSeconds(readySeconds);
        if (request.window() != null) {
            Instant latest = request.fulfilment() == Fulfilment.PICKUP
                    ? request.window().start()
                    : request.window().start().minusSeconds(travelSeconds);
            if (latest.isAfter(handOver)) {
                handOver = latest;
                start = latest.minusSeconds(preparationSeconds);
            }
        }
        switch (store.availability().stateAt(start)) {
            case OPEN -> {}
            case BUSY -> {
                return StockCheck.rejected(PassedOverReason.STORE_BUSY);
            }
            case PAUSED -> {
                return StockCheck.rejected(PassedOverReason.STORE_PAUSED);
            }
            case CLOSED -> {
                return StockCheck.rejected(PassedOverReason.STORE_CLOSED);
            }
        }
        if (!store.isWithinHoursAt(start) || !store.isWithinHoursAt(handOver)) {
            return StockCheck.rejected(PassedOverReason.STORE_CLOSED);
        }
        if (store.lacksHeartbeat(request.now())) {
            return StockCheck.rejected(PassedOverReason.STORE_PAUSED);
        }
        if (request.window() == null
                && indexedStore.openOrders() >= store.profile().loadCap()) {
            return StockCheck.rejected(PassedOverReason.LOAD_CAP);
        }
        StockCheck found = StockCheck.of(indexedStore, request, start);
        // A full slot is the reason only if the store could otherwise serve the order.
        if (previousOutcome != null && found.reason() == null) {
            return StockCheck.rejected(previousOutcome);
        }
        // The limits of an unattended store are checked last, so that one without the goods does not hide why
        // the other stores were skipped.
        return found.reason() == null && store.profile().unattended() && !request.suitsUnattended()
                ? StockCheck.rejected(PassedOverReason.CAPABILITY_MISSING)
                : found;
    }

    static boolean isReached(RankingRequest request, Store store, double metres) {
        if (store.profile().unattended() && request.fulfilment() == Fulfilment.DELIVERY) {
            return false;
        }
        return switch (store.profile().reach()) {
            case Reach.Radius(int reach) -> metres <= reach;
            case Reach.Polygon polygon -> polygon.covers(store.profile().point(), request.destination());
        };
    }
}
