package io.yike.store.ranking;

import io.yike.store.registering.domain.Capability;
import io.yike.store.registering.domain.Profile;
import io.yike.store.registering.domain.Restriction;
import io.yike.store.registering.domain.Store;
import io.yike.travel.Coordinate;
import io.yike.travel.Mode;
import io.yike.travel.StraightLineTravelTimes;
import io.yike.travel.TravelTime;
import io.yike.travel.TravelTimes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Ranks the stores that are able to serve an order by the earliest promise, and says of each other one why it is not.
/// Those that lack pieces which the buyer can do without come after those that have everything, and among them the one
/// that lacks the fewest first: a nearer store with half of the basket serves nobody better.
///
/// The straight line decides first which stores are worth asking the travel times for; those figures then
/// decide. Stores are looked at from near to far, and no longer than one yet to come could promise as early as
/// the last that is kept.
public final class Ranking {

    /// Most candidates that are kept with an order.
    public static final int MOST_CANDIDATES = 60;

    /// Formulas of distance on the globe agree to far less.
    static final double TOLERANCE_METRES = 0.01;

    /// Most stores that are named, where enough are able, since they are nearer than the best and cannot serve.
    private static final int MOST_NEARER = 5;

    /// An engine is asked about so many, the first by the straight line: hardly ever is another one the first by it.
    private static final int FEWEST_ASKED = 12;

    /// Where no store reaches the place, those this near are named as having been out of reach.
    private static final double NEIGHBOURHOOD_METRES = 5_000;

    private static final StraightLineTravelTimes STRAIGHT_LINE = StraightLineTravelTimes.DEFAULTS;

    private static final Comparator<Candidate> BEST_FIRST = Comparator.comparingInt(Candidate::missingPieces)
            .thenComparingInt(Ranking::promise)
            .thenComparingInt(Candidate::distanceMetres)
            .thenComparing(Candidate::storeId);

    private static final Comparator<Candidate> NEAREST_FIRST =
            Comparator.comparingInt(Candidate::distanceMetres).thenComparing(Candidate::storeId);

    /// Of those that are passed over.
    private static final Comparator<Candidate> CLOSEST_LAST = Comparator.comparing(
                    (Candidate candidate) -> Objects.requireNonNull(candidate.passedOver()))
            .thenComparing(NEAREST_FIRST.reversed());

    private final Couriers couriers;
    private final TravelTimes travelTimes;

    public Ranking(Couriers couriers, TravelTimes travelTimes) {
        this.couriers = couriers;
        this.travelTimes = travelTimes;
    }

    /// Eligible stores first, the best in front; then those passed over, nearest first, as far as there is room. Where
    /// nobody is eligible, the store that came closest to it is among them, however far it is.
    public List<Candidate> rank(Wanted wanted, StoreMap map) {
        return rank(wanted, map, MOST_CANDIDATES);
    }

    /// The same with no more eligible stores than are asked for, which is quicker the fewer they are. Beside them stand
    /// those that are nearer than the best and were passed over all the same.
    public List<Candidate> rank(Wanted wanted, StoreMap map, int eligible) {
        Search search = new Search(wanted, map, eligible);
        map.visit(wanted.destination(), search.glance, true, search);
        return search.decide();
    }

    /// All stores that could serve an order of something now, the earliest promise first, by the straight line.
    ///
    /// @param anything an order that needs nothing yet
    public List<StoreMap.Nearby> able(Wanted anything, StoreMap map) {
        Search search = new Search(anything, map, Integer.MAX_VALUE);
        map.visit(anything.destination(), search.glance, true, search);
        return search.hopeful.sorted().stream()
                .filter(sketch ->
                        sketch.promiseSeconds() <= anything.longestPromise().toSeconds())
                .map(sketch -> new StoreMap.Nearby(sketch.outlet(), sketch.metres()))
                .toList();
    }

    /// One look for the stores that serve an order best.
    private final class Search extends StoreTree.Seeker {

        private final Wanted wanted;
        private final StoreMap map;
        private final Prefilter glance;
        private final int eligible;
        private final int most;
        private final long soonestCourier;
        private final double secondsPerMetre;
        private final Foremost hopeful;
        /// A store that promises later is of no interest any more.
        private long latest = Long.MAX_VALUE;
        /// Of those who might have served it, the one that came closest to it.
        private @Nullable StraightLineEstimate miss;

        Search(Wanted wanted, StoreMap map, int eligible) {
            this.wanted = wanted;
            this.map = map;
            this.glance = map.glance(wanted);
            this.most = Math.min(MOST_CANDIDATES, Math.max(eligible, eligible + MOST_NEARER));
            this.soonestCourier = couriers.soonestArrival().toSeconds();
            this.secondsPerMetre = STRAIGHT_LINE.detour()
                    / switch (wanted.fulfilment()) {
                        case DELIVERY -> STRAIGHT_LINE.ridingMetresPerSecond();
                        case PICKUP -> STRAIGHT_LINE.walkingMetresPerSecond();
                    };
            this.eligible = eligible;
            this.hopeful = new Foremost(
                    travelTimes instanceof StraightLineTravelTimes ? eligible : Math.max(eligible, FEWEST_ASKED));
        }

        @Override
        boolean passesBy(double metres, double reachMetres, int preparationSeconds) {
            return metres > reachMetres + TOLERANCE_METRES || soonest(metres, preparationSeconds) > latest;
        }

        /// No store at that distance or farther, and no quicker, promises sooner.
        private long soonest(double metres, int preparationSeconds) {
            long way = (long) (Math.max(0, metres - TOLERANCE_METRES) * secondsPerMetre);
            return switch (wanted.fulfilment()) {
                case DELIVERY -> Math.max(preparationSeconds, soonestCourier) + way;
                case PICKUP -> Math.max(preparationSeconds, way);
            };
        }

        /// No store beyond promises soon enough, however quick it is.
        private double farthest() {
            return latest == Long.MAX_VALUE
                    ? Double.POSITIVE_INFINITY
                    : switch (wanted.fulfilment()) {
                        case DELIVERY -> (latest + 1 - soonestCourier) / secondsPerMetre + TOLERANCE_METRES;
                        case PICKUP -> (latest + 1) / secondsPerMetre + TOLERANCE_METRES;
                    };
        }

        @Override
        void meet(Outlet outlet, double metres, boolean mayServe) {
            double exact = outlet.store().profile().point().metresTo(wanted.destination());
            if (!StraightLineEstimate.isReached(wanted, outlet.store(), exact)) {
                return;
            }
            StraightLineEstimate figures = figure(wanted, outlet, exact);
            if (figures.promiseSeconds() > latest) {
                return;
            }
            StraightLineEstimate sketch = figures.seen(wanted);
            if (sketch.reason() == null) {
                hopeful.add(sketch);
                latest = hopeful.latest();
                within = farthest();
            } else if (miss == null || sketch.isNearerMissThan(miss)) {
                miss = sketch;
            }
        }

        List<Candidate> decide() {
            List<StraightLineEstimate> best = hopeful.sorted();
            if (hopeful.isFull()) {
                List<StraightLineEstimate> nearer =
                        missed(MOST_NEARER, best.getFirst().metres());
                return Ranking.this.decide(wanted, best, nearer, null, Math.min(eligible, most - nearer.size()), most);
            }
            List<StraightLineEstimate> unable = missed(most, Double.POSITIVE_INFINITY);
            if (best.isEmpty() && unable.isEmpty()) {
                unable = map.near(wanted.destination(), NEIGHBOURHOOD_METRES).stream()
                        .limit(most)
                        .map(nearby ->
                                figure(wanted, nearby.outlet(), nearby.metres()).seen(wanted))
                        .toList();
                return Ranking.this.decide(wanted, best, unable, null, eligible, most);
            }
            return Ranking.this.decide(wanted, best, unable, this::nearestMiss, eligible, most);
        }

        private List<StraightLineEstimate> missed(int some, double closerThan) {
            Misses misses = new Misses(wanted, some, closerThan);
            map.visit(wanted.destination(), glance, false, misses);
            return misses.sorted();
        }

        /// Of all that reach the place, not only of the nearest: nobody serves the order, and somebody will ask why.
        private @Nullable StraightLineEstimate nearestMiss() {
            NearestMiss nearest = new NearestMiss(wanted, miss);
            map.visit(wanted.destination(), glance, false, nearest);
            return nearest.found;
        }
    }

    /// The nearest stores within reach that do not serve the order.
    private final class Misses extends StoreTree.Seeker {

        private final Wanted wanted;
        private final int most;
        private final List<Miss> nearestFirst = new ArrayList<>();

        Misses(Wanted wanted, int most, double closerThan) {
            this.wanted = wanted;
            this.most = most;
            this.within = closerThan;
        }

        /// One of them.
        ///
        /// @param sketch null if a glance was enough to see that
        private record Miss(
                Outlet outlet, double metres, @Nullable StraightLineEstimate sketch) implements Comparable<Miss> {

            @Override
            public int compareTo(Miss other) {
                int nearer = Double.compare(metres, other.metres);
                return nearer != 0
                        ? nearer
                        : outlet.store().id().compareTo(other.outlet.store().id());
            }
        }

        @Override
        boolean passesBy(double metres, double reachMetres, int preparationSeconds) {
            return metres > reachMetres + TOLERANCE_METRES;
        }

        @Override
        void meet(Outlet outlet, double metres, boolean mayServe) {
            StraightLineEstimate sketch = mayServe ? sketch(wanted, outlet, metres) : null;
            if ((sketch != null && sketch.reason() == null)
                    || !StraightLineEstimate.isReached(wanted, outlet.store(), metres)) {
                return;
            }
            // Near ones are met first, so this is close to the end.
            Miss miss = new Miss(outlet, metres, sketch);
            int place = nearestFirst.size();
            while (place > 0 && miss.compareTo(nearestFirst.get(place - 1)) < 0) {
                place--;
            }
            nearestFirst.add(place, miss);
            if (nearestFirst.size() > most) {
                nearestFirst.removeLast();
            }
            if (nearestFirst.size() == most) {
                within = nearestFirst.getLast().metres();
            }
        }

        /// The nearest first. One that has become able meanwhile is not told of.
        List<StraightLineEstimate> sorted() {
            List<StraightLineEstimate> sketches = new ArrayList<>(nearestFirst.size());
            for (Miss miss : nearestFirst) {
                StraightLineEstimate sketch =
                        miss.sketch() == null ? sketch(wanted, miss.outlet(), miss.metres()) : miss.sketch();
                if (sketch.reason() != null) {
                    sketches.add(sketch);
                }
            }
            return sketches;
        }
    }

    /// The store that came closest to serving the order, of those of which a glance says that they do not.
    private final class NearestMiss extends StoreTree.Seeker {

        private final Wanted wanted;
        private @Nullable StraightLineEstimate found;

        /// @param found the one of all others
        NearestMiss(Wanted wanted, @Nullable StraightLineEstimate found) {
            this.wanted = wanted;
            this.found = found;
            this.within = farthest();
        }

        /// Of those that a glance rules out none comes closer than one that is too busy, unless it had the order
        /// before.
        private double farthest() {
            PassedOver reason = found == null || !wanted.asked().isEmpty() ? null : found.reason();
            if (found == null || reason == null || reason.compareTo(PassedOver.LOAD_CAP) < 0) {
                return Double.POSITIVE_INFINITY;
            }
            return reason == PassedOver.LOAD_CAP ? found.metres() + TOLERANCE_METRES : 0;
        }

        @Override
        boolean passesBy(double metres, double reachMetres, int preparationSeconds) {
            return metres > reachMetres + TOLERANCE_METRES;
        }

        @Override
        void meet(Outlet outlet, double metres, boolean mayServe) {
            if (mayServe) {
                return;
            }
            StraightLineEstimate sketch = sketch(wanted, outlet);
            if (sketch.reason() != null
                    && StraightLineEstimate.isReached(wanted, sketch.store(), sketch.metres())
                    && (found == null || sketch.isNearerMissThan(found))) {
                found = sketch;
                within = farthest();
            }
        }
    }

    /// The one store alone, however far it is.
    public Candidate judge(Wanted wanted, Outlet outlet) {
        StraightLineEstimate sketch = sketch(wanted, outlet);
        return sketch.reason() == null
                ? decide(wanted, List.of(sketch), List.of(), null, 1, 1).getFirst()
                : sketch.passedOver(sketch.reason());
    }

    /// The figures of the one store, able or not.
    public Candidate figures(Wanted wanted, Outlet outlet) {
        StraightLineEstimate sketch = sketch(wanted, outlet);
        return sketch.figures(wanted, waysOf(wanted, List.of(sketch)).getFirst());
    }

    /// The same by the straight line: a transaction has no time to ask an engine.
    public Candidate estimate(Wanted wanted, Outlet outlet) {
        StraightLineEstimate sketch = sketch(wanted, outlet);
        return sketch.figures(wanted, STRAIGHT_LINE.over(sketch.metres(), mode(wanted)));
    }

    /// @param nearestMiss asked for if nobody is eligible; null if that one is not to be named
    /// @param mostEligible of so many candidates
    private List<Candidate> decide(
            Wanted wanted,
            List<StraightLineEstimate> hopeful,
            List<StraightLineEstimate> unable,
            @Nullable Supplier<@Nullable StraightLineEstimate> nearestMiss,
            int mostEligible,
            int most) {
        List<Candidate> eligible = new ArrayList<>(hopeful.size());
        List<Candidate> tooLate = new ArrayList<>();
        List<TravelTime> ways = waysOf(wanted, hopeful);
        for (int i = 0; i < hopeful.size(); i++) {
            Candidate candidate = hopeful.get(i).judged(wanted, ways.get(i));
            (candidate.isEligible() ? eligible : tooLate).add(candidate);
        }
        List<Candidate> passedOver = new ArrayList<>(tooLate);
        for (StraightLineEstimate sketch : unable) {
            passedOver.add(sketch.passedOver(Objects.requireNonNull(sketch.reason())));
        }
        eligible.sort(BEST_FIRST);
        passedOver.sort(NEAREST_FIRST);
        Map<UUID, Candidate> kept = new LinkedHashMap<>();
        // A store that is just being moved may have been met twice.
        for (Candidate candidate : eligible.subList(0, Math.min(mostEligible, eligible.size()))) {
            kept.putIfAbsent(candidate.storeId(), candidate);
        }
        for (Candidate candidate : passedOver) {
            kept.putIfAbsent(candidate.storeId(), candidate);
        }
        List<Candidate> candidates = new ArrayList<>(kept.values());
        if (candidates.size() > most) {
            candidates.subList(most, candidates.size()).clear();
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
                    .ifPresent(closest -> candidates.set(most - 1, closest));
        }
        return List.copyOf(candidates);
    }

    private List<TravelTime> waysOf(Wanted wanted, List<StraightLineEstimate> sketches) {
        if (sketches.isEmpty()) {
            return List.of();
        }
        if (sketches.size() == 1) {
            Coordinate start = sketches.getFirst().store().profile().point();
            return List.of(travelTimes.between(start, wanted.destination(), mode(wanted)));
        }
        List<Coordinate> starts = new ArrayList<>(sketches.size());
        for (StraightLineEstimate sketch : sketches) {
            starts.add(sketch.store().profile().point());
        }
        List<TravelTime> ways = new ArrayList<>(sketches.size());
        for (List<TravelTime> way : travelTimes.table(starts, List.of(wanted.destination()), mode(wanted))) {
            ways.add(way.getFirst());
        }
        return ways;
    }

    private StraightLineEstimate sketch(Wanted wanted, Outlet outlet) {
        return sketch(wanted, outlet, outlet.store().profile().point().metresTo(wanted.destination()));
    }

    private StraightLineEstimate sketch(Wanted wanted, Outlet outlet, double metres) {
        return figure(wanted, outlet, metres).seen(wanted);
    }

    /// The figures alone; whether the store is able costs more to find out.
    private StraightLineEstimate figure(Wanted wanted, Outlet outlet, double metres) {
        Profile profile = outlet.store().profile();
        long travel = STRAIGHT_LINE.over(metres, mode(wanted)).duration().toSeconds();
        long courier = switch (wanted.fulfilment()) {
            case PICKUP -> travel;
            case DELIVERY -> couriers.expectedArrival(profile.point()).toSeconds();
        };
        return new StraightLineEstimate(
                outlet,
                metres,
                courier,
                travel,
                StraightLineEstimate.promised(wanted, profile, courier, travel),
                Goods.UNSEEN);
    }

    /// Whether the store may sell an item with these needs at that time.
    public static @Nullable PassedOver reasonAgainstSelling(
            @Nullable Capability capability, Restriction restriction, Store store, Instant at) {
        if (capability != null && !store.offersAt(capability, at)) {
            return PassedOver.CAPABILITY_MISSING;
        }
        return restriction.allowsOnline(store, at) ? null : PassedOver.LICENCE_MISSING;
    }

    private static Mode mode(Wanted wanted) {
        return switch (wanted.fulfilment()) {
            case DELIVERY -> Mode.RIDING;
            case PICKUP -> Mode.WALKING;
        };
    }

    private static int promise(Candidate candidate) {
        return Objects.requireNonNull(candidate.promiseSeconds());
    }

    /// The best sketches, as many as are kept.
    private static final class Foremost {

        private final int most;
        private final PriorityQueue<StraightLineEstimate> lastOnTop =
                new PriorityQueue<>(StraightLineEstimate.BEST_FIRST.reversed());

        Foremost(int most) {
            this.most = most;
        }

        void add(StraightLineEstimate sketch) {
            if (!isFull()) {
                lastOnTop.add(sketch);
            } else if (StraightLineEstimate.BEST_FIRST.compare(sketch, last()) < 0) {
                lastOnTop.poll();
                lastOnTop.add(sketch);
            }
        }

        boolean isFull() {
            return lastOnTop.size() == most;
        }

        /// The latest promise that can still be in front of the last one: any, unless that one has everything.
        long latest() {
            return isFull() && last().missingPieces() == 0 ? last().promiseSeconds() : Long.MAX_VALUE;
        }

        StraightLineEstimate last() {
            return Objects.requireNonNull(lastOnTop.peek());
        }

        List<StraightLineEstimate> sorted() {
            List<StraightLineEstimate> sorted = new ArrayList<>(lastOnTop);
            sorted.sort(StraightLineEstimate.BEST_FIRST);
            return sorted;
        }
    }
}
