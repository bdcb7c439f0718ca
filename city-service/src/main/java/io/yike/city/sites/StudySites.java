package io.yike.city.sites;

import io.yike.city.demand.Cell;
import io.yike.city.demand.Cell.Square;
import io.yike.city.demand.Demands;
import io.yike.city.demand.Remedy;
import io.yike.city.demand.ShownDemand;
import io.yike.city.reach.Catchments;
import io.yike.city.reach.Walk;
import io.yike.city.reach.Walk.Verdict;
import io.yike.city.rules.Rules;
import io.yike.city.rules.Rules.Category;
import io.yike.city.sites.Spaces.Space;
import io.yike.city.siting.Catchment;
import io.yike.city.siting.ShortestWalks;
import io.yike.city.siting.Site;
import io.yike.city.siting.SitePlan;
import io.yike.city.siting.Siting;
import io.yike.city.siting.WalkPlan;
import io.yike.city.siting.Weights;
import io.yike.city.walking.CityMap;
import io.yike.city.walking.CityMap.Layers;
import io.yike.city.walking.CityMap.Pace;
import io.yike.city.walking.Population.Home;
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

/// Finds the idle spaces in which an outlet would serve most of those who have none. Outlets that are there stay.
@Service
class StudySites {

    /// Cases count for so many days.
    private static final int DAYS = 90;

    private static final double NEARLY_ALL = 0.95;

    /// In minutes: whoever has no outlet within it counts as walking so long.
    private static final int LONG_WALK = 30;

    /// Places that are named where people still have none.
    private static final int NAMED = 20;

    private final CityMap cityMap;
    private final Demands demands;

    StudySites(CityMap cityMap, Demands demands) {
        this.cityMap = cityMap;
        this.demands = demands;
    }

    /// What is asked.
    ///
    /// @param minutes null: as far as the rulebook says
    /// @param planned places of projects that count as if they had opened
    /// @param ordersShare null: that of the rulebook
    /// @param isForShortWalks whether all together shall walk least; else most shall have one within the minutes
    record Question(
            Category category,
            int count,
            @Nullable Integer minutes,
            Pace pace,
            List<Space> spaces,
            List<Coordinate> planned,
            @Nullable Double ordersShare,
            boolean isForShortWalks) {}

    /// A space that was chosen.
    ///
    /// @param people so many more reach one, or have a shorter way
    /// @param cases so many found none near there
    record Chosen(Space space, long people, long cases) {}

    /// The answer.
    ///
    /// @param people the population that the coverage counts too
    /// @param curve who reaches one with 0, 1, 2, … of them
    /// @param sitesForNearlyAll so many let 95 % of the people reach one; empty where these spaces do not
    /// @param belowBest no other choice is better by more than this share
    /// @param walks null where they were not asked for
    /// @param without where most still have none, first most
    record Study(
            Layers layers,
            int minutes,
            long people,
            long reachedBefore,
            List<Chosen> chosen,
            List<Long> curve,
            Optional<Integer> sitesForNearlyAll,
            double belowBest,
            @Nullable Walks walks,
            List<Home> without) {}

    /// How long people walk to the nearest on average, in minutes.
    record Walks(double before, double after) {}

    /// Which of the candidates to open.
    ///
    /// @param nearer for each of them whom it is nearer to than what they had; empty where that does not matter
    private record Choice(
            List<Site> sites, double belowBest, @Nullable Walks walks, List<Long> nearer) {}

    Study study(Question question) {
        Layers layers = cityMap.layers(question.pace(), question.minutes());
        Rules rules = layers.rulebook().rules();
        int layer = layers.layer(question.category());
        int minutes = layers.minutes().get(layer);
        int metres = question.pace().metresIn(minutes, rules);
        List<Home> homes = layers.homes();
        Catchments around =
                Catchments.of(layers.ground(), homes.stream().map(Home::middle).toList());
        BitSet served = new BitSet();
        IntStream.range(0, homes.size())
                .filter(home -> layers.walk(home, layer).verdict() == Verdict.SERVED)
                .forEach(served::set);
        question.planned()
                .forEach(place ->
                        IntStream.of(around.around(place, metres).points()).forEach(served::set));
        long[] people = layers.counted(layer);
        long[] cases = cases(question.category(), homes);
        long[] lacking = without(people, served);
        double share = question.ordersShare() == null ? rules.ordersShare() : question.ordersShare();
        List<Catchment> candidates = question.spaces().stream()
                .map(space -> around.around(space.point(), metres))
                .toList();
        Choice choice = question.isForShortWalks()
                ? shortestWalks(question, layers, around)
                : mostReached(candidates, Weights.of(lacking, without(cases, served), share), question.count());
        long before = sum(people) - sum(lacking);
        List<Chosen> chosen = new ArrayList<>();
        List<Long> curve = new ArrayList<>(List.of(before));
        BitSet reached = (BitSet) served.clone();
        long total = before;
        for (Site site : choice.sites()) {
            long adds = 0;
            long found = 0;
            for (int home : candidates.get(site.candidate()).points()) {
                if (!reached.get(home)) {
                    reached.set(home);
                    adds += people[home];
                    found += cases[home];
                }
            }
            total += adds;
            long shown = choice.nearer().isEmpty() ? adds : choice.nearer().get(chosen.size());
            chosen.add(new Chosen(question.spaces().get(site.candidate()), shown, found));
            curve.add(total);
        }
        return new Study(
                layers,
                minutes,
                sum(people),
                before,
                chosen,
                curve,
                nearlyAll(candidates, lacking, sum(people)),
                choice.belowBest(),
                choice.walks(),
                IntStream.range(0, homes.size())
                        .filter(home ->
                                !reached.get(home) && layers.walk(home, layer).verdict() == Verdict.FAR)
                        .mapToObj(homes::get)
                        .filter(home -> home.people() > 0)
                        .sorted(Comparator.comparingLong(Home::people).reversed())
                        .limit(NAMED)
                        .toList());
    }

    private static Choice mostReached(List<Catchment> candidates, long[] weights, int count) {
        SitePlan plan = Siting.solve(candidates, weights, count);
        return new Choice(plan.sites(), plan.atMostBelowBest(), null, List.of());
    }

    /// Also those count who have an outlet: the next may be nearer.
    private static Choice shortestWalks(Question question, Layers layers, Catchments around) {
        int layer = layers.layer(question.category());
        int farthest = question.pace().metresIn(LONG_WALK, layers.rulebook().rules());
        List<Home> homes = layers.homes();
        int[] today = new int[homes.size()];
        long[] people = layers.counted(layer);
        for (int home = 0; home < today.length; home++) {
            Walk walk = layers.walk(home, layer);
            today[home] = walk.metres() < 0 ? farthest : Math.min(walk.metres(), farthest);
        }
        question.planned().forEach(place -> shorten(around.around(place, farthest), today, people));
        List<Catchment> candidates = question.spaces().stream()
                .map(space -> around.around(space.point(), farthest))
                .toList();
        double before = mean(today, people);
        WalkPlan plan = ShortestWalks.solve(candidates, people, question.count(), today);
        List<Long> nearer = plan.sites().stream()
                .map(site -> shorten(candidates.get(site.candidate()), today, people))
                .toList();
        double perMinute = question.pace().metresIn(1, layers.rulebook().rules());
        return new Choice(
                plan.sites(),
                plan.atMostAboveBest(),
                new Walks(before / perMinute, mean(today, people) / perMinute),
                nearer);
    }

    /// One more outlet; returns how many it is nearer to.
    private static long shorten(Catchment outlet, int[] walks, long[] people) {
        long nearer = 0;
        for (int i = 0; i < outlet.points().length; i++) {
            int home = outlet.points()[i];
            if (outlet.metres()[i] < walks[home]) {
                walks[home] = outlet.metres()[i];
                nearer += people[home];
            }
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

    /// The fewest that let nearly all have one; empty where all candidates together do not.
    static Optional<Integer> nearlyAll(List<Catchment> candidates, long[] lacking, long people) {
        long wanted = (long) Math.ceil(NEARLY_ALL * people) - (people - sum(lacking));
        if (wanted <= 0) {
            return Optional.of(0);
        }
        BitSet reachable = new BitSet();
        candidates.forEach(candidate -> IntStream.of(candidate.points()).forEach(reachable::set));
        long most = reachable.stream().mapToLong(home -> lacking[home]).sum();
        return most < wanted
                ? Optional.empty()
                : Optional.of(Siting.fewest(candidates, lacking, (double) wanted / most)
                        .sites()
                        .size());
    }

    /// Cases for which an outlet was missing, as they may be told: what only a square tells is spread over its homes.
    private long[] cases(Category category, List<Home> homes) {
        ShownDemand shown = demands.shown(DAYS).get(category.code());
        long[] cases = new long[homes.size()];
        if (shown == null) {
            return cases;
        }
        Map<Square, List<Integer>> homesOf = new TreeMap<>();
        for (int home = 0; home < homes.size(); home++) {
            Cell cell = homes.get(home).cell();
            cases[home] = shown.cells().getOrDefault(cell, Map.of()).getOrDefault(Remedy.OPEN_OUTLET, 0);
            homesOf.computeIfAbsent(cell.square(), _ -> new ArrayList<>()).add(home);
        }
        shown.squares().forEach((square, told) -> {
            int rest = told.getOrDefault(Remedy.OPEN_OUTLET, 0);
            List<Integer> there = homesOf.getOrDefault(square, List.of());
            for (int i = 0; i < there.size(); i++) {
                cases[there.get(i)] += (long) rest * (i + 1) / there.size() - (long) rest * i / there.size();
            }
        });
        return cases;
    }
}
