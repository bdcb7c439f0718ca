package io.yike.store.ranking;

import io.yike.store.registering.domain.Capability;
import io.yike.store.registering.domain.OwnDelivery;
import io.yike.store.registering.domain.Profile;
import io.yike.store.registering.domain.Restriction;
import io.yike.store.registering.domain.Store;
import io.yike.travel.Coordinate;
import io.yike.travel.LocalTravelTimes;
import io.yike.travel.StraightLineTravelTimes;
import io.yike.travel.TravelTime;
import io.yike.travel.TravelTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Ranks the stores that can serve an order by earliest promised time, and gives a reason for each store
/// that cannot. Stores that lack optional units rank after stores that have everything, fewest missing
/// units first, because a nearer store with half of the basket does not serve the buyer better.
///
/// Stores are visited from near to far, until no remaining store could promise as early as the last candidate
/// kept. Each gets its travel time from the street graph, so the result equals a comparison of all stores. An
/// external routing engine is too slow for that: straight-line estimates then select the stores to ask it about.
public final class Ranking {

    /// Maximum number of candidates stored with an order.
    public static final int MOST_CANDIDATES = 60;

    /// The tolerance for comparing distances. The formulas for distance on the globe differ by far less.
    static final double TOLERANCE_METRES = 0.01;

    /// The maximum number of skipped stores that are listed because they are nearer than the best store, when
    /// enough stores are eligible.
    private static final int MAX_NEARER_SKIPPED = 5;

    /// The minimum number of stores for which the routing engine is queried: the best ones by straight line. The
    /// best store by road is almost always among them.
    private static final int MIN_ENGINE_CANDIDATES = 12;

    /// If no store serves the location, stores within this distance are listed as out of reach.
    private static final double NEIGHBOURHOOD_METRES = 5_000;

    private static final StraightLineTravelTimes STRAIGHT_LINE = StraightLineTravelTimes.DEFAULTS;

    private static final Comparator<Candidate> BEST_FIRST = Comparator.comparingInt(Candidate::missingPieces)
            .thenComparingInt(Ranking::promise)
            .thenComparingInt(Candidate::distanceMetres)
            .thenComparing(Candidate::storeId);

    private static final Comparator<Candidate> NEAREST_FIRST =
            Comparator.comparingInt(Candidate::distanceMetres).thenComparing(Candidate::storeId);

    /// Sorts the skipped stores so that the one that came closest to qualifying is last.
    private static final Comparator<Candidate> CLOSEST_LAST = Comparator.comparing(
                    (Candidate candidate) -> Objects.requireNonNull(candidate.passedOver()))
            .thenComparing(NEAREST_FIRST.reversed());

    private final CourierArrivals couriers;
    private final TravelTimes travelTimes;
    private final LocalTravelTimes localTravelTimes;

    /// It is the same for every store, so only the candidates include it, and the search does not.
    private final Duration handOverTime;

    /// Creates a ranking whose promises allow no time for handing over.
    public Ranking(CourierArrivals couriers, TravelTimes travelTimes) {
        this(couriers, travelTimes, Duration.ZERO);
    }

    public Ranking(CourierArrivals couriers, TravelTimes travelTimes, Duration handOverTime) {
        this.handOverTime = handOverTime;
        this.couriers = couriers;
        this.travelTimes = travelTimes;
        this.localTravelTimes = travelTimes instanceof LocalTravelTimes inProcess ? inProcess : STRAIGHT_LINE;
    }

    /// Returns the eligible stores, best first, followed by as many skipped stores as fit, nearest first.
    /// If no store is eligible, the result includes the store that came closest to qualifying, at any
    /// distance.
    public List<Candidate> rank(RankingRequest request, StoreMap map) {
        return rank(request, map, MOST_CANDIDATES);
    }

    /// Ranks with a limit on the number of eligible stores; a lower limit is faster. The result also lists
    /// skipped stores that are nearer than the best.
    public List<Candidate> rank(RankingRequest request, StoreMap map, int eligibleLimit) {
        Search search = new Search(request, map, eligibleLimit);
        map.visit(request, search.prefilter, true, search);
        return search.decide();
    }

    /// Returns all stores that could serve some order now, by earliest promise.
    ///
    /// @param emptyBasketRequest an order without requirements
    public List<StoreMap.Nearby> availableStores(RankingRequest emptyBasketRequest, StoreMap map) {
        Search search = new Search(emptyBasketRequest, map, Integer.MAX_VALUE);
        map.visit(emptyBasketRequest, search.prefilter, true, search);
        return search.qualifying.sorted().stream()
                .filter(estimate -> estimate.promiseSeconds()
                        <= emptyBasketRequest.longestPromise().toSeconds())
                .map(estimate -> new StoreMap.Nearby(estimate.indexedStore(), estimate.metres()))
                .toList();
    }

    /// One search for the stores that serve an order best.
    private final class Search extends StoreTree.Visitor {

        private final RankingRequest request;
        private final StoreMap map;
        private final Prefilter prefilter;
        private final int eligibleLimit;
        private final int maxCount;
        private final long soonestCourier;
        private final double secondsPerMetre;
        private final BestEstimates qualifying;
        /// Stores that promise later than this can be pruned.
        private long latestPromiseSeconds = Long.MAX_VALUE;
        /// The ineligible store that came closest to qualifying.
        private @Nullable StraightLineEstimate miss;

        Search(RankingRequest request, StoreMap map, int eligibleLimit) {
            this.request = request;
            this.map = map;
            this.prefilter = map.prefilter(request);
            this.maxCount = Math.min(MOST_CANDIDATES, Math.max(eligibleLimit, eligibleLimit + MAX_NEARER_SKIPPED));
            this.soonestCourier = couriers.soonestArrival().toSeconds();
            this.secondsPerMetre = localTravelTimes.leastSecondsPerMetre(request.mode());
            this.eligibleLimit = eligibleLimit;
            this.qualifying = new BestEstimates(
                    travelTimes instanceof LocalTravelTimes
                            ? eligibleLimit
                            : Math.max(eligibleLimit, MIN_ENGINE_CANDIDATES));
        }

        @Override
        boolean prunes(double metres, double reachMetres, int preparationSeconds) {
            return metres > reachMetres + TOLERANCE_METRES
                    || soonestPromiseSeconds(metres, preparationSeconds) > latestPromiseSeconds;
        }

        /// A lower bound on the promise of any store that is at least this far away and prepares no faster.
        private long soonestPromiseSeconds(double metres, int preparationSeconds) {
            long travelTime = (long) (Math.max(0, metres - TOLERANCE_METRES) * secondsPerMetre);
            return switch (request.fulfilment()) {
                case DELIVERY -> Math.max(preparationSeconds, soonestCourier) + travelTime;
                case PICKUP -> Math.max(preparationSeconds, travelTime);
            };
        }

        /// Returns the search radius in metres: beyond it no store can promise early enough, however fast it
        /// prepares.
        private double searchRadiusMetres() {
            return latestPromiseSeconds == Long.MAX_VALUE
                    ? Double.POSITIVE_INFINITY
                    : switch (request.fulfilment()) {
                        case DELIVERY ->
                            (latestPromiseSeconds + 1 - soonestCourier) / secondsPerMetre + TOLERANCE_METRES;
                        case PICKUP -> (latestPromiseSeconds + 1) / secondsPerMetre + TOLERANCE_METRES;
                    };
        }

        @Override
        void visit(IndexedStore indexedStore, double metres, boolean mayServe) {
            double exactMetres = indexedStore.store().profile().point().metresTo(request.destination());
            if (!StraightLineEstimate.isReached(request, indexedStore.store(), exactMetres)) {
                return;
            }
            StraightLineEstimate timeEstimate = estimateTimes(request, indexedStore, exactMetres);
            if (timeEstimate.promiseSeconds() > latestPromiseSeconds) {
                return;
            }
            StraightLineEstimate estimate = timeEstimate.checked(request, couriers);
            if (estimate.reason() == null) {
                qualifying.add(estimate);
                latestPromiseSeconds = qualifying.latestPromiseSeconds();
                radiusMetres = searchRadiusMetres();
            } else if (miss == null || estimate.isNearerMissThan(miss)) {
                miss = estimate;
            }
        }

        List<Candidate> decide() {
            List<StraightLineEstimate> best = qualifying.sorted();
            if (qualifying.isFull()) {
                List<StraightLineEstimate> nearer =
                        nearestIneligible(MAX_NEARER_SKIPPED, best.getFirst().metres());
                return Ranking.this.decide(
                        request, best, nearer, null, Math.min(eligibleLimit, maxCount - nearer.size()), maxCount);
            }
            List<StraightLineEstimate> ineligible = nearestIneligible(maxCount, Double.POSITIVE_INFINITY);
            if (best.isEmpty() && ineligible.isEmpty()) {
                ineligible = map
                        .near(
                                request.destination(),
                                NEIGHBOURHOOD_METRES,
                                request.terms().scope())
                        .stream()
                        .limit(maxCount)
                        .map(nearby -> estimateTimes(request, nearby.indexedStore(), nearby.metres())
                                .checked(request, couriers))
                        .toList();
                return Ranking.this.decide(request, best, ineligible, null, eligibleLimit, maxCount);
            }
            return Ranking.this.decide(request, best, ineligible, this::nearestMiss, eligibleLimit, maxCount);
        }

        private List<StraightLineEstimate> nearestIneligible(int limit, double closerThan) {
            NearestIneligible misses = new NearestIneligible(request, limit, closerThan);
            map.visit(request, prefilter, false, misses);
            return misses.sorted();
        }

        /// Returns the skipped store that came closest to qualifying, among all stores that reach the
        /// location. It explains why no store serves the order.
        private @Nullable StraightLineEstimate nearestMiss() {
            NearestMiss nearest = new NearestMiss(request, miss);
            map.visit(request, prefilter, false, nearest);
            return nearest.closestMiss;
        }
    }

    /// Collects the nearest stores within reach that cannot serve the order.
    private final class NearestIneligible extends StoreTree.Visitor {

        private final RankingRequest request;
        private final int maxCount;
        private final List<Miss> nearestFirst = new ArrayList<>();

        NearestIneligible(RankingRequest request, int maxCount, double closerThan) {
            this.request = request;
            this.maxCount = maxCount;
            this.radiusMetres = closerThan;
        }

        /// A store that cannot serve the order.
        ///
        /// @param estimate null if the prefilter already excluded the store
        private record Miss(
                IndexedStore indexedStore,
                double metres,
                @Nullable StraightLineEstimate estimate) implements Comparable<Miss> {

            @Override
            public int compareTo(Miss other) {
                int nearer = Double.compare(metres, other.metres);
                return nearer != 0
                        ? nearer
                        : indexedStore
                                .store()
                                .id()
                                .compareTo(other.indexedStore.store().id());
            }
        }

        @Override
        boolean prunes(double metres, double reachMetres, int preparationSeconds) {
            return metres > reachMetres + TOLERANCE_METRES;
        }

        @Override
        void visit(IndexedStore indexedStore, double metres, boolean mayServe) {
            StraightLineEstimate estimate = mayServe ? evaluate(request, indexedStore, metres) : null;
            if ((estimate != null && estimate.reason() == null)
                    || !StraightLineEstimate.isReached(request, indexedStore.store(), metres)) {
                return;
            }
            // Near stores are visited first, so the insertion point is close to the end.
            Miss miss = new Miss(indexedStore, metres, estimate);
            int place = nearestFirst.size();
            while (place > 0 && miss.compareTo(nearestFirst.get(place - 1)) < 0) {
                place--;
            }
            nearestFirst.add(place, miss);
            if (nearestFirst.size() > maxCount) {
                nearestFirst.removeLast();
            }
            if (nearestFirst.size() == maxCount) {
                radiusMetres = nearestFirst.getLast().metres();
            }
        }

        /// Returns the collected stores, nearest first, without any that has become eligible in the meantime.
        List<StraightLineEstimate> sorted() {
            List<StraightLineEstimate> estimates = new ArrayList<>(nearestFirst.size());
            for (Miss miss : nearestFirst) {
                StraightLineEstimate estimate = miss.estimate() == null
                        ? evaluate(request, miss.indexedStore(), miss.metres())
                        : miss.estimate();
                if (estimate.reason() != null) {
                    estimates.add(estimate);
                }
            }
            return estimates;
        }
    }

    /// Finds the store that came closest to serving the order among those that the prefilter excludes.
    private final class NearestMiss extends StoreTree.Visitor {

        private final RankingRequest request;
        private @Nullable StraightLineEstimate closestMiss;

        /// Creates a search for a store that came closer to qualifying than `closestMiss`.
        ///
        /// @param closestMiss the closest miss among the stores that passed the prefilter
        NearestMiss(RankingRequest request, @Nullable StraightLineEstimate closestMiss) {
            this.request = request;
            this.closestMiss = closestMiss;
            this.radiusMetres = searchRadiusMetres();
        }

        /// Returns the search radius in metres. A store that the prefilter excludes can at best be at its load
        /// cap, unless it was already offered the order. So a miss of that rank or better limits the search.
        private double searchRadiusMetres() {
            PassedOverReason reason =
                    closestMiss == null || !request.alreadyOffered().isEmpty() ? null : closestMiss.reason();
            if (closestMiss == null || reason == null || reason.compareTo(PassedOverReason.LOAD_CAP) < 0) {
                return Double.POSITIVE_INFINITY;
            }
            return reason == PassedOverReason.LOAD_CAP ? closestMiss.metres() + TOLERANCE_METRES : 0;
        }

        @Override
        boolean prunes(double metres, double reachMetres, int preparationSeconds) {
            return metres > reachMetres + TOLERANCE_METRES;
        }

        @Override
        void visit(IndexedStore indexedStore, double metres, boolean mayServe) {
            if (mayServe) {
                return;
            }
            StraightLineEstimate estimate = evaluate(request, indexedStore);
            if (estimate.reason() != null
                    && StraightLineEstimate.isReached(request, estimate.store(), estimate.metres())
                    && (closestMiss == null || estimate.isNearerMissThan(closestMiss))) {
                closestMiss = estimate;
                radiusMetres = searchRadiusMetres();
            }
        }
    }

    /// Evaluates a single store, at any distance.
    public Candidate rankOne(RankingRequest request, IndexedStore indexedStore) {
        StraightLineEstimate estimate = evaluate(request, indexedStore);
        return estimate.reason() == null
                ? decide(request, List.of(estimate), List.of(), null, 1, 1).getFirst()
                : estimate.passedOver(estimate.reason());
    }

    /// Whether a single store reaches the location and is open for the order, without calling the routing engine.
    public boolean isAvailable(RankingRequest request, IndexedStore indexedStore) {
        return reasonToSkip(request, indexedStore) == null;
    }

    /// Returns why a single store is not available, or null if it is.
    public @Nullable PassedOverReason reasonToSkip(RankingRequest request, IndexedStore indexedStore) {
        return evaluate(request, indexedStore).reason();
    }

    /// Returns why neither the store nor a courier can deliver the order, or null if one can.
    public @Nullable PassedOverReason reasonNotToDeliver(RankingRequest request, Store store) {
        return StraightLineEstimate.reasonNotToDeliver(request, store, couriers);
    }

    /// Returns the estimates for a single store, whether or not it is eligible.
    public Candidate estimateCandidate(RankingRequest request, IndexedStore indexedStore) {
        StraightLineEstimate estimate = evaluate(request, indexedStore);
        return estimate.withTravelTime(
                request, travelTimesOf(request, List.of(estimate)).getFirst(), handOverTime);
    }

    /// Returns the figures of a single store without the external routing engine, which a transaction cannot
    /// wait for.
    public Candidate estimate(RankingRequest request, IndexedStore indexedStore) {
        StraightLineEstimate estimate = evaluate(request, indexedStore);
        return estimate.withTravelTime(
                request, localTravelTime(request, indexedStore, estimate.metres()), handOverTime);
    }

    /// Builds the final list of candidates.
    ///
    /// @param nearestMiss called if no store is eligible; null if the nearest miss is not to be listed
    /// @param maxEligible the maximum number of eligible candidates
    private List<Candidate> decide(
            RankingRequest request,
            List<StraightLineEstimate> qualifying,
            List<StraightLineEstimate> ineligible,
            @Nullable Supplier<@Nullable StraightLineEstimate> nearestMiss,
            int maxEligible,
            int maxCount) {
        List<Candidate> eligible = new ArrayList<>(qualifying.size());
        List<Candidate> tooLate = new ArrayList<>();
        List<TravelTime> times = travelTimesOf(request, qualifying);
        for (int i = 0; i < qualifying.size(); i++) {
            Candidate candidate = qualifying.get(i).toCandidate(request, times.get(i), handOverTime);
            (candidate.isEligible() ? eligible : tooLate).add(candidate);
        }
        List<Candidate> passedOver = new ArrayList<>(tooLate);
        for (StraightLineEstimate estimate : ineligible) {
            passedOver.add(estimate.passedOver(Objects.requireNonNull(estimate.reason())));
        }
        eligible.sort(BEST_FIRST);
        passedOver.sort(NEAREST_FIRST);
        Map<UUID, Candidate> candidatesByStore = new LinkedHashMap<>();
        // A store that is being moved may have been visited twice.
        for (Candidate candidate : eligible.subList(0, Math.min(maxEligible, eligible.size()))) {
            candidatesByStore.putIfAbsent(candidate.storeId(), candidate);
        }
        for (Candidate candidate : passedOver) {
            candidatesByStore.putIfAbsent(candidate.storeId(), candidate);
        }
        List<Candidate> candidates = new ArrayList<>(candidatesByStore.values());
        if (candidates.size() > maxCount) {
            candidates.subList(maxCount, candidates.size()).clear();
        }
        if (eligible.isEmpty() && nearestMiss != null) {
            StraightLineEstimate miss = nearestMiss.get();
            if (miss != null) {
                tooLate.add(miss.passedOver(Objects.requireNonNull(miss.reason())));
            }
            tooLate.stream()
                    .max(CLOSEST_LAST)
                    .filter(closest -> candidates.stream()
                            .noneMatch(candidate -> candidate.storeId().equals(closest.storeId())))
                    .ifPresent(closest -> candidates.set(maxCount - 1, closest));
        }
        return List.copyOf(candidates);
    }

    private List<TravelTime> travelTimesOf(RankingRequest request, List<StraightLineEstimate> estimates) {
        if (estimates.isEmpty()) {
            return List.of();
        }
        if (estimates.size() == 1) {
            Coordinate start = estimates.getFirst().store().profile().point();
            return List.of(travelTimes.between(start, request.destination(), request.mode()));
        }
        List<Coordinate> starts = new ArrayList<>(estimates.size());
        for (StraightLineEstimate estimate : estimates) {
            starts.add(estimate.store().profile().point());
        }
        List<TravelTime> times = new ArrayList<>(estimates.size());
        for (List<TravelTime> travelTime : travelTimes.table(starts, List.of(request.destination()), request.mode())) {
            times.add(travelTime.getFirst());
        }
        return Collections.unmodifiableList(times);
    }

    private StraightLineEstimate evaluate(RankingRequest request, IndexedStore indexedStore) {
        return evaluate(
                request, indexedStore, indexedStore.store().profile().point().metresTo(request.destination()));
    }

    private StraightLineEstimate evaluate(RankingRequest request, IndexedStore indexedStore, double metres) {
        return estimateTimes(request, indexedStore, metres).checked(request, couriers);
    }

    /// Estimates the store's courier, travel and promised times, without the more expensive eligibility check.
    private StraightLineEstimate estimateTimes(RankingRequest request, IndexedStore indexedStore, double metres) {
        Profile profile = indexedStore.store().profile();
        long travel = localTravelTime(request, indexedStore, metres).duration().toSeconds();
        long courier = switch (request.fulfilment()) {
            case PICKUP -> travel;
            // A store that delivers waits for no courier, but a time below the soonest arrival would break the pruning.
            case DELIVERY ->
                request.ownDeliveryOf(indexedStore.store()) == OwnDelivery.ALWAYS
                        ? couriers.soonestArrival().toSeconds()
                        : couriers.expectedArrival(profile.point()).toSeconds();
        };
        return new StraightLineEstimate(
                indexedStore,
                metres,
                courier,
                travel,
                StraightLineEstimate.promiseSecondsOf(request, profile, courier, travel),
                StockCheck.UNCHECKED);
    }

    private TravelTime localTravelTime(RankingRequest request, IndexedStore indexedStore, double metres) {
        return localTravelTimes instanceof StraightLineTravelTimes straightLine
                ? straightLine.over(metres, request.mode())
                : localTravelTimes.between(
                        indexedStore.store().profile().point(), request.destination(), request.mode());
    }

    /// Returns why the store may not sell an item with these requirements at that time, or null if it may.
    public static @Nullable PassedOverReason reasonNotToSell(
            @Nullable Capability capability, Restriction restriction, Store store, Instant at) {
        if (capability != null && !store.offersAt(capability, at)) {
            return PassedOverReason.CAPABILITY_MISSING;
        }
        return restriction.allowsOnline(store, at) ? null : PassedOverReason.LICENCE_MISSING;
    }

    private static int promise(Candidate candidate) {
        return Objects.requireNonNull(candidate.promiseSeconds());
    }

    /// Keeps a bounded number of the best estimates.
    private static final class BestEstimates {

        private final int maxCount;
        private final PriorityQueue<StraightLineEstimate> worstFirst =
                new PriorityQueue<>(StraightLineEstimate.BEST_FIRST.reversed());

        BestEstimates(int maxCount) {
            this.maxCount = maxCount;
        }

        void add(StraightLineEstimate estimate) {
            if (!isFull()) {
                worstFirst.add(estimate);
            } else if (StraightLineEstimate.BEST_FIRST.compare(estimate, last()) < 0) {
                worstFirst.poll();
                worstFirst.add(estimate);
            }
        }

        boolean isFull() {
            return worstFirst.size() == maxCount;
        }

        /// Returns the latest promise, in seconds, that can still be kept in this list. It is unbounded unless
        /// the list is full and its worst store has every item.
        long latestPromiseSeconds() {
            return isFull() && last().missingPieces() == 0 ? last().promiseSeconds() : Long.MAX_VALUE;
        }

        StraightLineEstimate last() {
            return Objects.requireNonNull(worstFirst.peek());
        }

        List<StraightLineEstimate> sorted() {
            List<StraightLineEstimate> sorted = new ArrayList<>(worstFirst);
            sorted.sort(StraightLineEstimate.BEST_FIRST);
            return sorted;
        }
    }
}
