package io.yike.city.sites;

import io.yike.city.demand.AnonymisedDemand;
import io.yike.city.demand.Cell;
import io.yike.city.demand.Cell.Square;
import io.yike.city.demand.Demands;
import io.yike.city.demand.Remedy;
import io.yike.city.homes.Gaps;
import io.yike.city.homes.MapName;
import io.yike.city.homes.MapPlaces;
import io.yike.city.reach.Catchments;
import io.yike.city.reach.Walk;
import io.yike.city.reach.Walk.Verdict;
import io.yike.city.rules.Rules.Category;
import io.yike.city.sites.Spaces.Space;
import io.yike.city.siting.Catchment;
import io.yike.city.siting.ShortestWalks;
import io.yike.city.siting.Site;
import io.yike.city.siting.SitePlan;
import io.yike.city.siting.Siting;
import io.yike.city.siting.WalkPlan;
import io.yike.city.siting.Weights;
import io.yike.city.walking.CityHomes;
import io.yike.city.walking.CityMap;
import io.yike.city.walking.CityMap.Layers;
import io.yike.city.walking.CityMap.Pace;
import io.yike.city.walking.HomeMap;
import io.yike.city.walking.HomeWalks;
import io.yike.city.walking.Population.PopulatedCell;
import io.yike.contracts.city.model.NamedGapJson;
import io.yike.memory.MemoryBudget;
import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/// Chooses the idle spaces or points on streets at which new outlets would serve the most unserved people. Existing
/// outlets stay.
@Service
class StudySites {

    /// A study counts the unmet demand of this many days.
    private static final int DEMAND_DAYS = 90;

    private static final double TARGET_COVERAGE = 0.95;

    /// People with no outlet within this walking time count as walking this long.
    private static final int LONGEST_WALK_MINUTES = 30;

    /// The maximum number of cells that a study lists as still unserved.
    private static final int MAX_UNSERVED_CELLS = 20;

    /// In a study for one gap, its people weigh this many times as much as others, who decide between equal sites.
    private static final int GAP_WEIGHT = 100;

    /// A point on a street is not offered this near an outlet, nor within half of the walk if that is less.
    private static final int NEXT_DOOR_METRES = 150;

    /// The memory of one pair of a candidate and a home in its reach, with its copies in the solvers.
    private static final int BYTES_PER_WALK = 32;

    private final CityMap cityMap;
    private final HomeMap homeMap;
    private final CityHomes cityHomes;
    private final Demands demands;

    StudySites(CityMap cityMap, HomeMap homeMap, CityHomes cityHomes, Demands demands) {
        this.cityMap = cityMap;
        this.homeMap = homeMap;
        this.cityHomes = cityHomes;
        this.demands = demands;
    }

    /// The places among which a study chooses.
    enum Candidates {
        SPACES,
        STREETS,
        /// Points on streets only if there is no space, or none that reaches the gap.
        SPACES_OR_STREETS
    }

    /// The parameters of a site study.
    ///
    /// @param minutes the walking time; null for the rulebook's
    /// @param planned the locations of projects that count as already opened
    /// @param ordersShare null for the rulebook's value
    /// @param isForShortWalks true to minimise the total walk; false to maximise the people within `minutes`
    /// @param isByHome true to measure the walk from each home; false to measure one for each cell
    /// @param gap the centre of the gap that the sites must reach; null for the whole city
    /// @param district null for the whole city
    record StudyRequest(
            Category category,
            int count,
            @Nullable Integer minutes,
            Pace pace,
            List<Space> spaces,
            List<Coordinate> planned,
            @Nullable Double ordersShare,
            boolean isForShortWalks,
            boolean isByHome,
            Candidates candidates,
            @Nullable Coordinate gap,
            @Nullable String district) {}

    /// A place at which an outlet could open.
    ///
    /// @param space null for a point on a street
    /// @param street the street of such a point, if the map names one
    /// @param unserved the homes in its reach that have no outlet yet
    record Candidate(
            Coordinate point,
            @Nullable Space space,
            @Nullable MapName street,
            Catchment unserved) {}

    /// A candidate that the study chose.
    ///
    /// @param people the number of people who gain an outlet or a shorter walk
    /// @param cases the cases of unmet demand that it would cover
    /// @param walkBefore these people's average walk today, in minutes; null if some of them have no outlet
    /// @param walkAfter their average walk to the site; null if there are no such people
    record Chosen(
            Candidate candidate,
            long people,
            long cases,
            @Nullable Double walkBefore,
            @Nullable Double walkAfter) {}

    /// The result of a site study.
    ///
    /// @param people the population, counted as in the coverage figures
    /// @param curve the people covered with 0, 1, 2, … of the chosen sites
    /// @param sitesForNearlyAll the number of sites that cover 95 % of the people; empty if these spaces cannot
    /// @param belowBest no other choice is better by more than this share
    /// @param walks null unless the study minimises the total walk
    /// @param without the most populous cells that stay unserved, largest first
    /// @param remainingGap the largest gap that stays; null unless the study is by home
    record Study(
            Layers layers,
            int minutes,
            long people,
            long reachedBefore,
            List<Chosen> chosen,
            List<Long> curve,
            Optional<Integer> sitesForNearlyAll,
            double belowBest,
            @Nullable AverageWalks walks,
            List<Map.Entry<Cell, Long>> without,
            boolean isOnStreets,
            @Nullable NamedGapJson remainingGap) {}

    /// The average walk to the nearest outlet before and after the openings, in minutes.
    record AverageWalks(double before, double after) {}

    /// The candidates that the solver chose.
    ///
    /// @param nearer for each site, the homes whose walk it shortens; empty if the study maximises
    ///     coverage
    private record Choice(
            List<Site> sites, double belowBest, @Nullable AverageWalks walks, List<Catchment> nearer) {}

    /// Runs a study; empty if the city has no candidates of the requested kind.
    Optional<Study> study(StudyRequest request) {
        boolean mayUseSpaces =
                request.candidates() != Candidates.STREETS && !request.spaces().isEmpty();
        boolean mayUseStreets = request.candidates() != Candidates.SPACES
                && cityHomes.get().places().hasSites();
        if (!mayUseSpaces && !mayUseStreets) {
            return Optional.empty();
        }
        HomeWalks byHome = request.isByHome() ? homeMap.walks(request.pace(), request.minutes()) : null;
        Layers layers = byHome == null ? cityMap.layers(request.pace(), request.minutes()) : byHome.layers();
        StudyRun run = new StudyRun(request, layers, cases(request.category(), layers.homes()));
        List<Candidate> spaces = mayUseSpaces ? run.spaces() : List.of();
        boolean isOnStreets = spaces.isEmpty() && mayUseStreets;
        return Optional.of(
                run.choose(isOnStreets ? run.streets(cityHomes.get().places()) : spaces, isOnStreets, byHome));
    }

    /// The homes and their people in one running study.
    private static final class StudyRun {

        private final StudyRequest request;
        private final Layers layers;
        private final int layer;
        private final int metres;
        private final List<Coordinate> places;
        private final Catchments catchments;
        private final BitSet served = new BitSet();
        private final BitSet inGap = new BitSet();
        private final long[] people;
        private final long[] cases;

        StudyRun(StudyRequest request, Layers layers, long[] cases) {
            this.request = request;
            this.layers = layers;
            this.layer = layers.layer(request.category());
            this.metres = layers.map().limit(layer);
            this.places = layers.homes().stream().map(PopulatedCell::centroid).toList();
            this.catchments = Catchments.of(layers.walkModel(), places);
            this.people = layers.countedPeople(layer);
            this.cases = cases;
            for (int home = 0; home < people.length; home++) {
                served.set(home, layers.walk(home, layer).verdict() == Verdict.SERVED);
                if (!layers.homes().get(home).isIn(request.district())) {
                    people[home] = 0;
                    cases[home] = 0;
                }
            }
            request.planned()
                    .forEach(place -> IntStream.of(
                                    catchments.around(place, metres).points())
                            .forEach(served::set));
            Coordinate gap = request.gap();
            if (gap != null) {
                Gaps.find(places, layers.outOfReach(layer, request.district())).stream()
                        .min(Comparator.comparingDouble(one -> one.centre().metresTo(gap)))
                        .filter(nearest -> nearest.centre().metresTo(gap) <= Gaps.RADIUS_METRES)
                        .ifPresent(nearest -> nearest.homes().forEach(inGap::set));
            }
        }

        List<Candidate> spaces() {
            return request.spaces().stream()
                    .map(space -> new Candidate(space.point(), space, null, unservedAround(space.point())))
                    .filter(candidate -> helpsTheGap(candidate.unserved()))
                    .toList();
        }

        List<Candidate> streets(MapPlaces map) {
            long[] wanted = request.isForShortWalks() ? people.clone() : without(people, served);
            for (int home = 0; request.gap() != null && home < wanted.length; home++) {
                wanted[home] = inGap.get(home) ? wanted[home] : 0;
            }
            return map.sitesFor(places, wanted, metres).stream()
                    .filter(point -> !isNextToAnOutlet(point))
                    .map(point ->
                            new Candidate(point, null, map.nearestStreet(point).orElse(null), unservedAround(point)))
                    .filter(candidate -> helpsTheGap(candidate.unserved()))
                    .toList();
        }

        private boolean isNextToAnOutlet(Coordinate point) {
            return layers.locations().get(layer).stream()
                    .anyMatch(outlet -> outlet.place().metresTo(point) < Math.min(NEXT_DOOR_METRES, metres / 2));
        }

        private Catchment unservedAround(Coordinate site) {
            return held(catchments.around(site, metres).only((home, _) -> !served.get(home)));
        }

        private static Catchment held(Catchment homes) {
            MemoryBudget.hold((long) BYTES_PER_WALK * homes.points().length);
            return homes;
        }

        private boolean helpsTheGap(Catchment homes) {
            return request.gap() == null || IntStream.of(homes.points()).anyMatch(inGap::get);
        }

        private long[] gapFirst(long[] weights) {
            long[] raised = weights.clone();
            inGap.stream().forEach(home -> raised[home] *= GAP_WEIGHT);
            return raised;
        }

        Study choose(List<Candidate> candidates, boolean isOnStreets, @Nullable HomeWalks byHome) {
            List<Catchment> reaches =
                    candidates.stream().map(Candidate::unserved).toList();
            long[] unserved = without(people, served);
            double share =
                    request.ordersShare() == null ? layers.rulebook().rules().ordersShare() : request.ordersShare();
            Choice choice = request.isForShortWalks()
                    ? shortestWalks(candidates)
                    : mostReached(
                            reaches, gapFirst(Weights.of(unserved, without(cases, served), share)), request.count());

            List<Chosen> chosen = new ArrayList<>();
            List<Long> curve = new ArrayList<>(List.of(sum(people) - sum(unserved)));
            BitSet reached = (BitSet) served.clone();
            for (Site site : choice.sites()) {
                Catchment added = reaches.get(site.candidate()).only((home, _) -> !reached.get(home));
                if (!request.isForShortWalks() && !helpsTheGap(added)) {
                    continue;
                }
                IntStream.of(added.points()).forEach(reached::set);
                Catchment helped =
                        choice.nearer().isEmpty() ? added : choice.nearer().get(chosen.size());
                chosen.add(chosen(candidates.get(site.candidate()), helped, sum(cases, added)));
                curve.add(curve.getLast() + sum(people, added));
            }
            long[] left = without(people, reached);
            return new Study(
                    layers,
                    layers.minutes().get(layer),
                    sum(people),
                    curve.getFirst(),
                    chosen,
                    curve,
                    sitesForNearlyAll(reaches, unserved, sum(people)),
                    choice.belowBest(),
                    choice.walks(),
                    largestCells(left),
                    isOnStreets,
                    byHome == null
                            ? null
                            : byHome.gaps(request.category(), left).stream()
                                    .findFirst()
                                    .orElse(null));
        }

        private Chosen chosen(Candidate candidate, Catchment helped, long coveredCases) {
            double before = 0;
            double after = 0;
            boolean haveOutlets = true;
            for (int i = 0; i < helped.points().length; i++) {
                int home = helped.points()[i];
                int today = layers.map().metres(home, layer);
                haveOutlets &= today >= 0 || people[home] == 0;
                before += (double) today * people[home];
                after += (double) helped.metres()[i] * people[home];
            }
            long count = sum(people, helped);
            double perMinute = count * metresPerMinute();
            return new Chosen(
                    candidate,
                    count,
                    coveredCases,
                    count == 0 || !haveOutlets ? null : before / perMinute,
                    count == 0 ? null : after / perMinute);
        }

        private double metresPerMinute() {
            return request.pace().metresIn(1, layers.rulebook().rules());
        }

        private List<Map.Entry<Cell, Long>> largestCells(long[] left) {
            Map<Cell, Long> cells = new TreeMap<>();
            IntStream.range(0, left.length)
                    .filter(home -> left[home] > 0)
                    .forEach(home -> cells.merge(layers.homes().get(home).cell(), left[home], Long::sum));
            return cells.entrySet().stream()
                    .sorted(Map.Entry.<Cell, Long>comparingByValue().reversed())
                    .limit(MAX_UNSERVED_CELLS)
                    .toList();
        }

        /// Chooses the sites that minimise the total walk. People who already have an outlet count too, because a new
        /// one may be nearer.
        private Choice shortestWalks(List<Candidate> sites) {
            int farthest = request.pace()
                    .metresIn(LONGEST_WALK_MINUTES, layers.rulebook().rules());
            int[] currentWalks = new int[people.length];
            for (int home = 0; home < currentWalks.length; home++) {
                Walk walk = layers.walk(home, layer);
                currentWalks[home] = walk.metres() < 0 ? farthest : Math.min(walk.metres(), farthest);
            }
            request.planned().forEach(place -> shorten(catchments.around(place, farthest), currentWalks));
            List<Catchment> candidates = sites.stream()
                    .map(site -> held(
                            catchments.around(site.point(), farthest).only((home, walk) -> walk < currentWalks[home])))
                    .toList();
            double before = mean(currentWalks, people);
            WalkPlan plan = ShortestWalks.solve(candidates, gapFirst(people), request.count(), currentWalks);
            List<Catchment> nearer = plan.sites().stream()
                    .map(site -> shorten(candidates.get(site.candidate()), currentWalks))
                    .toList();
            return new Choice(
                    plan.sites(),
                    plan.atMostAboveBest(),
                    new AverageWalks(before / metresPerMinute(), mean(currentWalks, people) / metresPerMinute()),
                    nearer);
        }
    }

    private static Choice mostReached(List<Catchment> candidates, long[] weights, int count) {
        SitePlan plan = Siting.solve(candidates, weights, count);
        return new Choice(plan.sites(), plan.atMostBelowBest(), null, List.of());
    }

    /// Updates the walks for one new outlet, and returns the homes whose walk it shortens.
    private static Catchment shorten(Catchment outlet, int[] walks) {
        Catchment nearer = outlet.only((home, walk) -> walk < walks[home]);
        for (int i = 0; i < nearer.points().length; i++) {
            walks[nearer.points()[i]] = nearer.metres()[i];
        }
        return nearer;
    }

    private static double mean(int[] walks, long[] people) {
        double sum = 0;
        for (int home = 0; home < walks.length; home++) {
            sum += (double) walks[home] * people[home];
        }
        return sum / Math.max(1, sum(people));
    }

    private static long[] without(long[] all, BitSet served) {
        long[] rest = all.clone();
        served.stream().forEach(home -> rest[home] = 0);
        return rest;
    }

    private static long sum(long[] all) {
        return IntStream.range(0, all.length).mapToLong(i -> all[i]).sum();
    }

    private static long sum(long[] all, Catchment homes) {
        return IntStream.of(homes.points()).mapToLong(home -> all[home]).sum();
    }

    /// Returns the fewest sites that bring the coverage to 95 %; empty if all candidates together do not.
    static Optional<Integer> sitesForNearlyAll(List<Catchment> candidates, long[] unserved, long people) {
        long required = (long) Math.ceil(TARGET_COVERAGE * people) - (people - sum(unserved));
        if (required <= 0) {
            return Optional.of(0);
        }
        BitSet reachable = new BitSet();
        candidates.forEach(candidate -> IntStream.of(candidate.points()).forEach(reachable::set));
        long reachableWeight =
                reachable.stream().mapToLong(home -> unserved[home]).sum();
        return reachableWeight < required
                ? Optional.empty()
                : Optional.of(Siting.fewest(candidates, unserved, (double) required / reachableWeight)
                        .sites()
                        .size());
    }

    /// Returns each home's anonymised cases of a missing outlet. The cases of a cell or square are spread over its
    /// homes.
    private long[] cases(Category category, List<PopulatedCell> homes) {
        AnonymisedDemand demand = demands.anonymised(DEMAND_DAYS).get(category.code());
        long[] cases = new long[homes.size()];
        if (demand == null) {
            return cases;
        }
        Map<Cell, List<Integer>> inCell = new TreeMap<>();
        Map<Square, List<Integer>> inSquare = new TreeMap<>();
        for (int home = 0; home < homes.size(); home++) {
            Cell cell = homes.get(home).cell();
            inCell.computeIfAbsent(cell, _ -> new ArrayList<>()).add(home);
            inSquare.computeIfAbsent(cell.square(), _ -> new ArrayList<>()).add(home);
        }
        demand.cells().forEach((cell, remedies) -> spread(remedies, inCell.getOrDefault(cell, List.of()), cases));
        demand.squares()
                .forEach((square, remedies) -> spread(remedies, inSquare.getOrDefault(square, List.of()), cases));
        return cases;
    }

    private static void spread(Map<Remedy, Integer> remedies, List<Integer> homes, long[] cases) {
        long count = remedies.getOrDefault(Remedy.OPEN_OUTLET, 0);
        for (int i = 0; i < homes.size(); i++) {
            cases[homes.get(i)] += count * (i + 1) / homes.size() - count * i / homes.size();
        }
    }
}
