package io.yike.city.walking;

import io.yike.city.homes.MapHomes;
import io.yike.city.reach.CategoryOutlets;
import io.yike.city.reach.GapMap;
import io.yike.city.walking.CityMap.Layers;
import io.yike.city.walking.CityMap.Pace;
import io.yike.city.walking.Population.PopulatedCell;
import io.yike.kit.compute.LongComputation;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// The walking coverage by home, where [CityMap] has one walk for each cell. It keeps the latest walks in metres, which
/// serve every pace and limit until the homes or a category's outlets change.
@Component
public class HomeMap {

    private static final LongComputation WALKS = new LongComputation("home-walks");

    private final CityMap cityMap;
    private final CityHomes cityHomes;
    private List<PopulatedCell> lastCells = List.of();
    private @Nullable HomeWalks last;

    HomeMap(CityMap cityMap, CityHomes cityHomes) {
        this.cityMap = cityMap;
        this.cityHomes = cityHomes;
    }

    /// Returns the current walks.
    ///
    /// @param minutes the walking time for all categories; null to use each category's own
    @SuppressWarnings("ReferenceEquality") // A map is read once, and comparing all its homes would be slow.
    public synchronized HomeWalks walks(Pace pace, @Nullable Integer minutes) {
        Layers cells = cityMap.layers(pace, minutes);
        MapHomes map = cityHomes.get();
        HomeWalks previous = last;
        boolean hasSameHomes = previous != null && previous.map() == map && lastCells.equals(cells.homes());
        HomeWalks walks = WALKS.run(() -> of(
                cells,
                map,
                previous != null && hasSameHomes ? previous.homes() : PopulatedHomes.of(cells.homes(), map.homes()),
                previous == null ? null : previous.layers().map()));
        lastCells = cells.homes();
        last = walks;
        return walks;
    }

    private static HomeWalks of(Layers cells, MapHomes map, PopulatedHomes homes, @Nullable GapMap previous) {
        List<CategoryOutlets> supplies = IntStream.range(0, cells.minutes().size())
                .mapToObj(layer -> new CategoryOutlets(
                        cells.map().limit(layer),
                        cells.locations().get(layer).stream()
                                .map(OutletLocation::place)
                                .toList()))
                .toList();
        return new HomeWalks(
                new Layers(
                        cells.cacheKey(),
                        cells.rulebook(),
                        cells.walkModel(),
                        cells.streetsAsOf(),
                        cells.pace(),
                        homes.people(),
                        cells.minutes(),
                        cells.locations(),
                        cells.activeOutlets(),
                        GapMap.of(cells.walkModel(), homes.places(), supplies, previous)),
                homes,
                map);
    }
}
