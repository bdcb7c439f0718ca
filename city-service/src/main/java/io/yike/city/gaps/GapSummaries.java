package io.yike.city.gaps;

import static io.yike.kit.wire.WireValues.wireValue;

import io.yike.city.homes.Home;
import io.yike.city.homes.MainArea;
import io.yike.city.reach.WalkBand;
import io.yike.city.rules.Rules;
import io.yike.city.rules.Rules.Category;
import io.yike.city.rules.Rules.Targets;
import io.yike.city.rules.Rules.Tier;
import io.yike.city.walking.CityMap.Layers;
import io.yike.city.walking.HomeWalks;
import io.yike.contracts.city.model.AreaJson;
import io.yike.contracts.city.model.CategoryGapJson;
import io.yike.contracts.city.model.GapSummaryJson;
import io.yike.contracts.city.model.PaceJson;
import io.yike.contracts.city.model.PeopleByWalkJson;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Summarises the walks of all homes: the categories by people out of reach, and the gaps of one category.
final class GapSummaries {

    private GapSummaries() {}

    private record Counted(Category category, int outlets, boolean isThin, PeopleByWalkJson people) {

        long outOfReach() {
            return people.getBeyond() + people.getFar();
        }
    }

    /// Builds the summary.
    ///
    /// @param requested null for the category that most needs attention
    /// @param district null for the whole city
    static GapSummaryJson of(HomeWalks walks, @Nullable Category requested, @Nullable String district) {
        Layers layers = walks.layers();
        Rules rules = layers.rulebook().rules();
        int[] homes = IntStream.range(0, layers.homes().size())
                .filter(home -> layers.homes().get(home).isIn(district))
                .toArray();
        long cityPeople = layers.people();
        // A category without any outlet usually only lacks data, so it must not hide the real gaps.
        List<Counted> ranked = rules.categories().stream()
                .map(category -> count(layers, category, homes, cityPeople))
                .sorted(Comparator.<Counted, Boolean>comparing(counted -> counted.outlets() == 0)
                        .thenComparing(Counted::outOfReach, Comparator.reverseOrder()))
                .toList();
        Counted chosen = ranked.stream()
                .filter(counted -> requested == null
                        ? counted.outlets() > 0
                                && counted.category().tier() == Tier.BASIC
                                && counted.category().countsTowardsGrades()
                        : counted.category().equals(requested))
                // The first with plausible data, or else the first.
                .min(Comparator.comparing(Counted::isThin))
                .orElse(ranked.getFirst());
        int layer = layers.layer(chosen.category());
        Targets targets = rules.targets();
        return new GapSummaryJson()
                .category(chosen.category().code())
                .minutes(layers.minutes().get(layer))
                .pace(PaceJson.fromValue(wireValue(layers.pace())))
                .isEstimated(layers.walkModel().isEstimate())
                .isPopulationEstimated(layers.isPopulationEstimated())
                .people(chosen.people())
                .targetPercent(targets == null ? null : targets.reachedPercent())
                .bounds(bounds(
                        IntStream.of(homes).mapToObj(walks.homes().homes()::get).toList()))
                .mainBounds(mainBounds(walks, homes))
                .alsoServedBy(chosen.category().alsoServedBy().stream()
                        .filter(code -> rules.find(code).isPresent())
                        .toList())
                .categories(ranked.stream()
                        .map(counted -> new CategoryGapJson()
                                .category(counted.category().code())
                                .minutes(layers.minutes().get(layers.layer(counted.category())))
                                .outlets(counted.outlets())
                                .isThin(counted.isThin())
                                .outOfReach(counted.outOfReach())
                                .unknown(counted.people().getUnknown()))
                        .toList())
                .gaps(walks.gaps(chosen.category(), layers.outOfReach(layer, district)));
    }

    private static Counted count(Layers layers, Category category, int[] homes, long cityPeople) {
        int layer = layers.layer(category);
        long near = 0;
        long within = 0;
        long beyond = 0;
        long far = 0;
        long unknown = 0;
        for (int home : homes) {
            long count = layers.homes().get(home).people();
            WalkBand band = layers.map().band(home, layer);
            switch (band) {
                case NEAR -> near += count;
                case WITHIN -> within += count;
                case BEYOND -> beyond += count;
                case FAR -> far += count;
                case UNKNOWN -> unknown += count;
            }
        }
        int outlets = layers.outlets(layer);
        return new Counted(
                category,
                outlets,
                ThinData.isThin(outlets, cityPeople, category.minutes()),
                new PeopleByWalkJson(near, within, beyond, far, unknown));
    }

    private static @Nullable AreaJson mainBounds(HomeWalks walks, int[] homes) {
        long[] people = new long[walks.layers().homes().size()];
        IntStream.of(homes)
                .forEach(home -> people[home] = walks.layers().homes().get(home).people());
        return bounds(MainArea.find(walks.homes().places(), people).stream()
                .map(walks.homes().homes()::get)
                .toList());
    }

    /// Returns the bounding box of the homes; null if there are none.
    static @Nullable AreaJson bounds(List<Home> homes) {
        DoubleSummaryStatistics rows = new DoubleSummaryStatistics();
        DoubleSummaryStatistics columns = new DoubleSummaryStatistics();
        for (Home home : homes) {
            (home.shape() == Home.Shape.CELL ? home.outline().points() : List.of(home.centre())).forEach(point -> {
                rows.accept(point.latitude());
                columns.accept(point.longitude());
            });
        }
        return homes.isEmpty() ? null : new AreaJson(rows.getMin(), columns.getMin(), rows.getMax(), columns.getMax());
    }
}
