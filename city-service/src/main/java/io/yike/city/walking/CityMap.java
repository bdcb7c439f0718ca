package io.yike.city.walking;

import io.yike.city.CityChanges;
import io.yike.city.CitySettings;
import io.yike.city.outlets.Outlet;
import io.yike.city.outlets.Outlets;
import io.yike.city.reach.Catchments;
import io.yike.city.reach.CategoryOutlets;
import io.yike.city.reach.GapMap;
import io.yike.city.reach.Walk;
import io.yike.city.reach.WalkModel;
import io.yike.city.rules.Rulebooks;
import io.yike.city.rules.Rulebooks.Rulebook;
import io.yike.city.rules.Rules;
import io.yike.city.rules.Rules.Category;
import io.yike.city.walking.ActiveOutlets.Near;
import io.yike.city.walking.Population.PopulatedCell;
import io.yike.kit.compute.LongComputation;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// The city's walking coverage for each category. It is computed on demand and cached until its data changes.
@Component
public class CityMap {

    private static final LongComputation COVERAGE = new LongComputation("coverage-map");

    /// The number of maps with different paces and walking times that are cached.
    private static final int CACHE_SIZE = 12;

    /// An outlet beyond this walking time is not named as the nearest one.
    private static final int MAX_WALK_MINUTES = 60;

    private final CityStreets streets;
    private final Population population;
    private final Outlets outlets;
    private final Rulebooks rulebooks;
    private final CityChanges changes;
    private final CitySettings settings;
    private final Clock clock;
    private final Map<String, Layers> cache = new LinkedHashMap<>();

    /// The latest map, whose unchanged categories the next map reuses.
    private @Nullable GapMap lastMap;

    /// The outlets of the cached maps.
    private List<Outlet> activeOutlets = List.of();

    CityMap(
            CityStreets streets,
            Population population,
            Outlets outlets,
            Rulebooks rulebooks,
            CityChanges changes,
            CitySettings settings,
            Clock clock) {
        this.streets = streets;
        this.population = population;
        this.outlets = outlets;
        this.rulebooks = rulebooks;
        this.changes = changes;
        this.settings = settings;
        this.clock = clock;
    }

    /// A walking speed from the rulebook.
    public enum Pace {
        USUAL,
        ELDER;

        double metresPerSecond(Rules rules) {
            return switch (this) {
                case USUAL -> rules.walking().metresPerSecond();
                case ELDER -> rules.walking().elderMetresPerSecond();
            };
        }

        public int metresIn(int minutes, Rules rules) {
            return (int) Math.round(60 * minutes * metresPerSecond(rules));
        }

        public int minutesFor(int metres, Rules rules) {
            return (int) Math.ceil(metres / metresPerSecond(rules) / 60);
        }
    }

    /// The coverage map, with one layer for each category of the rulebook.
    ///
    /// @param cacheKey changes whenever the map's data does
    /// @param homes the populated cells
    /// @param minutes the walking time of each category
    /// @param locations the active outlets that serve each category
    /// @param activeOutlets the active outlets of all categories
    public record Layers(
            String cacheKey,
            Rulebook rulebook,
            WalkModel walkModel,
            @Nullable Instant streetsAsOf,
            Pace pace,
            List<PopulatedCell> homes,
            List<Integer> minutes,
            List<List<OutletLocation>> locations,
            ActiveOutlets activeOutlets,
            GapMap map) {

        public int layer(Category category) {
            return rulebook.rules().categories().indexOf(category);
        }

        public Walk walk(int home, int layer) {
            return map.walk(home, layer);
        }

        /// Counts the outlets that serve a category. A mobile outlet counts once.
        public int outlets(int layer) {
            return (int) locations.get(layer).stream()
                    .map(location -> location.outlet().id())
                    .distinct()
                    .count();
        }

        public long people() {
            return homes.stream().mapToLong(PopulatedCell::people).sum();
        }

        public boolean isPopulationEstimated() {
            return !homes.isEmpty() && homes.getFirst().isEstimated();
        }

        /// Returns the people of each cell who reach no outlet of a category.
        ///
        /// @param district null for the whole city
        public long[] outOfReach(int layer, @Nullable String district) {
            return IntStream.range(0, homes.size())
                    .mapToLong(home -> walk(home, layer).verdict() == Walk.Verdict.FAR
                                    && homes.get(home).isIn(district)
                            ? homes.get(home).people()
                            : 0)
                    .toArray();
        }

        /// Returns each cell's population for a category's coverage figure; 0 for cells whose coverage is
        /// unknown.
        public long[] countedPeople(int layer) {
            return IntStream.range(0, homes.size())
                    .mapToLong(home -> walk(home, layer).verdict() == Walk.Verdict.UNKNOWN
                            ? 0
                            : homes.get(home).people())
                    .toArray();
        }
    }

    /// Returns the current map.
    ///
    /// @param minutes the walking time for all categories; null to use each category's own
    public Layers layers(Pace pace, @Nullable Integer minutes) {
        Rulebook rulebook = rulebooks.get();
        CityStreets.Loaded loaded = streets.get();
        Instant now = clock.instant();
        // The key includes the date, because an outlet's evidence decays over time.
        String cacheKey = String.join(
                " ",
                changes.cacheKey(),
                loaded.cacheKey(),
                Integer.toString(rulebook.version()),
                now.atZone(settings.zone()).toLocalDate().toString());
        synchronized (cache) {
            String key = pace + " " + minutes + " " + cacheKey;
            Layers cached = cache.get(key);
            if (cached == null) {
                // Evicts the maps of outdated data.
                cache.values().removeIf(one -> !one.cacheKey().equals(cacheKey));
                cached = make(cacheKey, rulebook, loaded, pace, minutes, now);
                lastMap = cached.map();
                cache.put(key, cached);
                if (cache.size() > CACHE_SIZE) {
                    cache.remove(cache.keySet().iterator().next());
                }
            }
            return cached;
        }
    }

    private Layers make(
            String cacheKey,
            Rulebook rulebook,
            CityStreets.Loaded loaded,
            Pace pace,
            @Nullable Integer minutes,
            Instant now) {
        Rules rules = rulebook.rules();
        // The cached maps are of the same data, and share one copy of it.
        Optional<Layers> sibling = cache.values().stream().findAny();
        List<PopulatedCell> homes = sibling.map(Layers::homes).orElseGet(population::list);
        if (sibling.isEmpty()) {
            activeOutlets = activeOutlets(rules, now);
        }
        List<Integer> limits = new ArrayList<>();
        List<List<OutletLocation>> locations = new ArrayList<>();
        List<CategoryOutlets> supplies = new ArrayList<>();
        for (Category category : rules.categories()) {
            List<OutletLocation> categoryLocations = locationsOf(category, activeOutlets, rules);
            int limit = minutes == null ? category.minutes() : minutes;
            limits.add(limit);
            locations.add(categoryLocations);
            supplies.add(new CategoryOutlets(
                    pace.metresIn(limit, rules),
                    categoryLocations.stream().map(OutletLocation::place).toList()));
        }
        GapMap previousMap = lastMap;
        return new Layers(
                cacheKey,
                rulebook,
                loaded.walkModel(),
                loaded.asOf(),
                pace,
                homes,
                limits,
                locations,
                new ActiveOutlets(
                        loaded.walkModel(),
                        activeOutlets.stream()
                                .flatMap(outlet -> locationsOf(outlet, rules))
                                .toList()),
                COVERAGE.run(() -> GapMap.of(
                        loaded.walkModel(),
                        homes.stream().map(PopulatedCell::centroid).toList(),
                        supplies,
                        previousMap)));
    }

    private List<Outlet> activeOutlets(Rules rules, Instant now) {
        return outlets.listOpen().stream()
                .filter(outlet -> switch (outlet.stateAt(now, settings.zone(), rules.liveness())) {
                    case ALIVE, TO_CHECK -> true;
                    case DOUBTFUL, CLOSED -> false;
                })
                .toList();
    }

    private static List<OutletLocation> locationsOf(Category category, List<Outlet> activeOutlets, Rules rules) {
        return activeOutlets.stream()
                .filter(outlet -> category.servedByAnyOf(outlet.profile().categories()))
                .flatMap(outlet -> locationsOf(outlet, rules))
                .toList();
    }

    private static Stream<OutletLocation> locationsOf(Outlet outlet, Rules rules) {
        return outlet.places(rules.liveness()).stream().map(place -> new OutletLocation(outlet, place));
    }

    /// The coverage of one category at a place.
    ///
    /// @param walk the walk to the nearest outlet of the category
    /// @param nearest empty if no outlet is within an hour's walk
    public record CategoryReach(Category category, Walk walk, Optional<OutletLocation> nearest) {}

    public List<CategoryReach> reachFrom(Coordinate place, Layers layers) {
        Rules rules = layers.rulebook().rules();
        Map<String, Near> nearest = new HashMap<>();
        for (Near near : layers.activeOutlets().around(place, Catchments.FARTHEST_METRES)) {
            for (String category : near.location().outlet().profile().categories()) {
                nearest.merge(category, near, (one, other) -> other.metres() < one.metres() ? other : one);
            }
        }
        int edge = layers.activeOutlets().toEdge(place);
        int maxWalkMetres = layers.pace().metresIn(MAX_WALK_MINUTES, rules);
        return rules.gradedCategories().stream()
                .map(category -> {
                    Optional<Near> one = Stream.concat(Stream.of(category.code()), category.alsoServedBy().stream())
                            .flatMap(code -> Stream.ofNullable(nearest.get(code)))
                            .min(Comparator.comparingInt(Near::metres));
                    int limit = layers.pace().metresIn(layers.minutes().get(layers.layer(category)), rules);
                    return new CategoryReach(
                            category,
                            Walk.of(one.map(Near::metres).orElse(-1), edge, limit),
                            one.filter(near -> near.metres() <= maxWalkMetres).map(Near::location));
                })
                .toList();
    }
}
