package io.yike.city.walking;

import io.yike.city.CityChanges;
import io.yike.city.CitySettings;
import io.yike.city.outlets.Outlet;
import io.yike.city.outlets.Outlets;
import io.yike.city.reach.Catchments;
import io.yike.city.reach.GapMap;
import io.yike.city.reach.Ground;
import io.yike.city.reach.Supply;
import io.yike.city.reach.Walk;
import io.yike.city.rules.Rulebooks;
import io.yike.city.rules.Rulebooks.Rulebook;
import io.yike.city.rules.Rules;
import io.yike.city.rules.Rules.Category;
import io.yike.city.walking.LivingOutlets.Near;
import io.yike.city.walking.Population.Home;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// The map of the city: who reaches what on foot. Made when it is asked for, and kept until something changes.
@Component
public class CityMap {

    /// Maps for other paces and minutes that are kept side by side.
    private static final int KEPT = 12;

    /// In minutes: farther than that nobody walks for an outlet.
    private static final int AN_HOUR = 60;

    private final CityStreets streets;
    private final Population population;
    private final Outlets outlets;
    private final Rulebooks rulebooks;
    private final CityChanges changes;
    private final CitySettings settings;
    private final Clock clock;
    private final Map<String, Layers> kept = new LinkedHashMap<>();

    /// The map that was made last.
    private @Nullable GapMap last;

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

    /// How people walk.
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

    /// All layers of the map, one for each category of the rulebook.
    ///
    /// @param mark another one for another map
    /// @param homes the places of the map
    /// @param minutes how far people walk to an outlet of a category
    /// @param spots living outlets of each category
    /// @param living all of them
    public record Layers(
            String mark,
            Rulebook rulebook,
            Ground ground,
            @Nullable Instant streetsAsOf,
            Pace pace,
            List<Home> homes,
            List<Integer> minutes,
            List<List<Spot>> spots,
            LivingOutlets living,
            GapMap map) {

        public int layer(Category category) {
            return rulebook.rules().categories().indexOf(category);
        }

        public Walk walk(int home, int layer) {
            return map.walk(home, layer);
        }

        public long people() {
            return homes.stream().mapToLong(Home::people).sum();
        }

        /// The people of each home who count towards a category's share: none where their reach is unknown.
        public long[] counted(int layer) {
            return IntStream.range(0, homes.size())
                    .mapToLong(home -> walk(home, layer).verdict() == Walk.Verdict.UNKNOWN
                            ? 0
                            : homes.get(home).people())
                    .toArray();
        }
    }

    /// The map as it is now.
    ///
    /// @param minutes for all categories; null: each has its own
    public Layers layers(Pace pace, @Nullable Integer minutes) {
        Rulebook rulebook = rulebooks.get();
        CityStreets.Loaded loaded = streets.get();
        Instant now = clock.instant();
        // What is alive changes with the day, too.
        String mark = String.join(
                " ",
                changes.mark(),
                loaded.mark(),
                Integer.toString(rulebook.version()),
                now.atZone(settings.zone()).toLocalDate().toString());
        synchronized (kept) {
            String key = pace + " " + minutes + " " + mark;
            Layers known = kept.get(key);
            if (known == null) {
                // Nobody asks again for how it was.
                kept.values().removeIf(one -> !one.mark().equals(mark));
                known = make(mark, rulebook, loaded, pace, minutes, now);
                last = known.map();
                kept.put(key, known);
                if (kept.size() > KEPT) {
                    kept.remove(kept.keySet().iterator().next());
                }
            }
            return known;
        }
    }

    private Layers make(
            String mark,
            Rulebook rulebook,
            CityStreets.Loaded loaded,
            Pace pace,
            @Nullable Integer minutes,
            Instant now) {
        Rules rules = rulebook.rules();
        List<Home> homes = population.list();
        List<Outlet> living = living(rules, now);
        List<Integer> limits = new ArrayList<>();
        List<List<Spot>> spots = new ArrayList<>();
        List<Supply> supplies = new ArrayList<>();
        for (Category category : rules.categories()) {
            List<Spot> of = spotsOf(category, living, rules);
            int limit = minutes == null ? category.minutes() : minutes;
            limits.add(limit);
            spots.add(of);
            supplies.add(new Supply(
                    pace.metresIn(limit, rules), of.stream().map(Spot::place).toList()));
        }
        return new Layers(
                mark,
                rulebook,
                loaded.ground(),
                loaded.asOf(),
                pace,
                homes,
                limits,
                spots,
                new LivingOutlets(
                        loaded.ground(),
                        living.stream()
                                .flatMap(outlet -> spotsOf(outlet, rules))
                                .toList()),
                GapMap.of(loaded.ground(), homes.stream().map(Home::middle).toList(), supplies, last));
    }

    private List<Outlet> living(Rules rules, Instant now) {
        return outlets.listOpen().stream()
                .filter(outlet -> switch (outlet.stateAt(now, settings.zone(), rules.liveness())) {
                    case ALIVE, TO_CHECK -> true;
                    case DOUBTFUL, CLOSED -> false;
                })
                .toList();
    }

    private static List<Spot> spotsOf(Category category, List<Outlet> living, Rules rules) {
        return living.stream()
                .filter(outlet -> outlet.profile().categories().contains(category.code()))
                .flatMap(outlet -> spotsOf(outlet, rules))
                .toList();
    }

    private static Stream<Spot> spotsOf(Outlet outlet, Rules rules) {
        return outlet.places(rules.liveness()).stream().map(place -> new Spot(outlet, place));
    }

    /// What somebody reaches from a place.
    ///
    /// @param walk to the nearest outlet of the category
    /// @param nearest empty where none is within an hour
    public record Reached(Category category, Walk walk, Optional<Spot> nearest) {}

    public List<Reached> from(Coordinate place, Layers layers) {
        Rules rules = layers.rulebook().rules();
        Map<String, Near> nearest = new HashMap<>();
        for (Near near : layers.living().around(place, Catchments.FARTHEST_METRES)) {
            for (String category : near.spot().outlet().profile().categories()) {
                nearest.merge(category, near, (one, other) -> other.metres() < one.metres() ? other : one);
            }
        }
        int edge = layers.living().toEdge(place);
        int anHour = layers.pace().metresIn(AN_HOUR, rules);
        return rules.gradedCategories().stream()
                .map(category -> {
                    Optional<Near> one = Optional.ofNullable(nearest.get(category.code()));
                    int limit = layers.pace().metresIn(layers.minutes().get(layers.layer(category)), rules);
                    return new Reached(
                            category,
                            Walk.of(one.map(Near::metres).orElse(-1), edge, limit),
                            one.filter(near -> near.metres() <= anHour).map(Near::spot));
                })
                .toList();
    }
}
