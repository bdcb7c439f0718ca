package io.yike.store.ranking;

import io.yike.store.ranking.Wanted.Fulfilment;
import io.yike.store.registering.domain.Profile;
import io.yike.store.registering.domain.Reach;
import io.yike.store.registering.domain.Store;
import io.yike.travel.StraightLineTravelTimes;
import io.yike.travel.TravelTime;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A store judged without an external routing engine.
///
/// @param metres the straight line
/// @param travelSeconds by the street graph if there is one, else by the straight line
record StraightLineEstimate(
        Outlet outlet, double metres, long courierSeconds, long travelSeconds, long promiseSeconds, Goods goods) {

    static final Comparator<StraightLineEstimate> BEST_FIRST = Comparator.comparingInt(
                    StraightLineEstimate::missingPieces)
            .thenComparingLong(StraightLineEstimate::promiseSeconds)
            .thenComparingDouble(StraightLineEstimate::metres)
            .thenComparing(sketch -> sketch.store().id());

    private static final Comparator<StraightLineEstimate> NEAREST_FIRST = Comparator.comparingDouble(
                    StraightLineEstimate::metres)
            .thenComparing(sketch -> sketch.store().id());

    /// With what the store has, or what speaks against it.
    StraightLineEstimate seen(Wanted wanted) {
        return new StraightLineEstimate(outlet, metres, courierSeconds, travelSeconds, promiseSeconds, look(wanted));
    }

    @Nullable PassedOver reason() {
        return goods.reason();
    }

    int missingPieces() {
        return Candidate.piecesOf(goods.missing());
    }

    Store store() {
        return outlet.store();
    }

    /// By its reason, and of the same reason the nearer one.
    boolean isNearerMissThan(StraightLineEstimate other) {
        int byReason = Objects.requireNonNull(reason()).compareTo(Objects.requireNonNull(other.reason()));
        return byReason != 0 ? byReason > 0 : NEAREST_FIRST.compare(this, other) < 0;
    }

    Candidate passedOver(PassedOver why) {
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
                why,
                goods.price(),
                goods.missing());
    }

    Candidate figures(Wanted wanted, TravelTime way) {
        Profile profile = store().profile();
        long travel = way.duration().toSeconds();
        long arrival = switch (wanted.fulfilment()) {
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
                new TravelDetails(way.isByRoad() ? (int) Math.round(way.metres()) : null, (int)
                        (StraightLineTravelTimes.DEFAULTS.millis(metres, wanted.mode()) / 1_000)),
                (int) promised(wanted, profile, arrival, travel),
                Candidate.Verdict.ELIGIBLE,
                null,
                goods.price(),
                goods.missing());
    }

    Candidate judged(Wanted wanted, TravelTime way) {
        Candidate candidate = figures(wanted, way);
        int promise = Objects.requireNonNull(candidate.promiseSeconds());
        if (wanted.window() != null
                && wanted.now().plusSeconds(promise).isAfter(wanted.window().end())) {
            return candidate.passedOver(PassedOver.WINDOW_UNREACHABLE);
        }
        return wanted.window() == null && promise > wanted.longestPromise().toSeconds()
                ? candidate.passedOver(PassedOver.PROMISE_UNREACHABLE)
                : candidate;
    }

    static long promised(Wanted wanted, Profile profile, long courierSeconds, long travelSeconds) {
        long ready = Math.max(profile.preparation().toSeconds(), courierSeconds);
        return switch (wanted.fulfilment()) {
            case PICKUP -> ready;
            case DELIVERY -> ready + travelSeconds;
        };
    }

    private Goods look(Wanted wanted) {
        long preparationSeconds = store().profile().preparation().toSeconds();
        long readySeconds = Math.max(preparationSeconds, courierSeconds);
        Store store = store();
        PassedOver asked = wanted.asked().get(store.id());
        if (asked != null) {
            return Goods.against(asked);
        }
        if (!isReached(wanted, store, metres)) {
            return Goods.against(PassedOver.OUT_OF_REACH);
        }
        Instant start = wanted.now();
        Instant handOver = start.plusSeconds(readySeconds);
        if (wanted.window() != null) {
            Instant latest = wanted.fulfilment() == Fulfilment.PICKUP
                    ? wanted.window().start()
                    : wanted.window().start().minusSeconds(travelSeconds);
            if (latest.isAfter(handOver)) {
                handOver = latest;
                start = latest.minusSeconds(preparationSeconds);
            }
        }
        switch (store.availability().stateAt(start)) {
            case OPEN -> {}
            case BUSY -> {
                return Goods.against(PassedOver.STORE_BUSY);
            }
            case PAUSED -> {
                return Goods.against(PassedOver.STORE_PAUSED);
            }
            case CLOSED -> {
                return Goods.against(PassedOver.STORE_CLOSED);
            }
        }
        if (!store.keepsHoursAt(start) || !store.keepsHoursAt(handOver)) {
            return Goods.against(PassedOver.STORE_CLOSED);
        }
        if (store.lacksHeartbeat(wanted.now())) {
            return Goods.against(PassedOver.STORE_PAUSED);
        }
        if (wanted.window() == null && outlet.openOrders() >= store.profile().loadCap()) {
            return Goods.against(PassedOver.LOAD_CAP);
        }
        Goods found = Goods.on(outlet, wanted, start);
        // Checked last, so that a machine without the goods does not hide why the other stores were skipped.
        return found.reason() == null && store.profile().unattended() && !wanted.suitsUnattended()
                ? Goods.against(PassedOver.CAPABILITY_MISSING)
                : found;
    }

    static boolean isReached(Wanted wanted, Store store, double metres) {
        if (store.profile().unattended() && wanted.fulfilment() == Fulfilment.DELIVERY) {
            return false;
        }
        return switch (store.profile().reach()) {
            case Reach.Radius(int reach) -> metres <= reach;
            case Reach.Polygon polygon -> polygon.covers(store.profile().point(), wanted.destination());
        };
    }
}
