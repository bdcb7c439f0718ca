package io.yike.city.walking;

import io.yike.city.homes.Gaps;
import io.yike.city.homes.HomeGroup;
import io.yike.city.homes.MapHomes;
import io.yike.city.homes.MapName;
import io.yike.city.homes.Outline;
import io.yike.city.reach.Walk.Verdict;
import io.yike.city.rules.Rules;
import io.yike.city.rules.Rules.Category;
import io.yike.city.rules.Rules.Tier;
import io.yike.city.walking.CityMap.Layers;
import io.yike.city.wire.Places;
import io.yike.contracts.city.model.NamedGapJson;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The walks from each home to each category.
///
/// @param layers the coverage map, with an entry for each home instead of each cell
public record HomeWalks(Layers layers, PopulatedHomes homes, MapHomes map) {

    /// Returns a category's largest gaps with their names, most people first.
    ///
    /// @param outOfReach the people of each home who reach no outlet
    public List<NamedGapJson> gaps(Category category, long[] outOfReach) {
        List<NamedGapJson> gaps = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (HomeGroup gap : Gaps.find(homes.places(), outOfReach)) {
            Optional<MapName> name = map.places().nameOfGap(gap.centre(), names);
            name.ifPresent(taken -> names.add(taken.local()));
            gaps.add(new NamedGapJson()
                    .rank(gaps.size() + 1)
                    .name(name.map(MapName::local).orElse(null))
                    .secondName(name.map(MapName::english).orElse(null))
                    .point(Places.point(gap.centre()))
                    .people(gap.people())
                    .minutes(averageMinutes(gap, layers.layer(category), outOfReach))
                    .alsoMissing(alsoMissing(gap, category, outOfReach))
                    .outline(Outline.around(gap.homes().stream()
                                    .map(home -> homes.homes().get(home).outline())
                                    .toList())
                            .differences()));
        }
        return gaps;
    }

    private @Nullable Integer averageMinutes(HomeGroup gap, int layer, long[] people) {
        long metres = 0;
        for (int home : gap.homes()) {
            int walk = layers.map().metres(home, layer);
            if (walk < 0) {
                return null;
            }
            metres += walk * people[home];
        }
        return layers.pace()
                .minutesFor((int) (metres / gap.people()), layers.rulebook().rules());
    }

    /// Leaves out the categories without any outlet, because they usually only lack data.
    private List<String> alsoMissing(HomeGroup gap, Category category, long[] people) {
        Rules rules = layers.rulebook().rules();
        return rules.gradedCategories().stream()
                .filter(other -> other.tier() == Tier.BASIC && !other.equals(category))
                .filter(other -> {
                    int layer = layers.layer(other);
                    long without = gap.homes().stream()
                            .filter(home -> layers.walk(home, layer).verdict() == Verdict.FAR)
                            .mapToLong(home -> people[home])
                            .sum();
                    return !layers.locations().get(layer).isEmpty() && 2 * without > gap.people();
                })
                .map(Category::code)
                .toList();
    }
}
