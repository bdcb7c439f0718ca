package io.yike.city.gaps;

import static io.yike.kit.wire.WireValues.wireValue;

import io.yike.city.homes.Home;
import io.yike.city.homes.HomeCell;
import io.yike.city.homes.MapHomes;
import io.yike.city.reach.Catchments;
import io.yike.city.reach.WalkBand;
import io.yike.city.siting.Catchment;
import io.yike.city.walking.CityMap.Layers;
import io.yike.city.walking.HomeWalks;
import io.yike.city.walking.OutletLocation;
import io.yike.city.wire.Places;
import io.yike.contracts.city.model.HomeJson;
import io.yike.contracts.city.model.MapOutletJson;
import io.yike.contracts.city.model.MapStreetJson;
import io.yike.contracts.city.model.WalkBandJson;
import io.yike.osm.Box;
import io.yike.travel.Coordinate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The part of the gap map that a browser shows. Its size is limited, whatever the size of the city.
final class HomesInView {

    private static final int MAX_HOMES = 12_000;
    private static final int MAX_CELLS = 6_000;
    private static final int MAX_MARKS = 3_000;

    private final HomeWalks walks;
    private final Layers layers;
    private final int layer;
    private final Box box;
    private final List<Integer> shown;

    /// The walk in metres of each home that a new outlet shortens.
    private final Map<Integer, Integer> metresAfter = new HashMap<>();

    /// The rank of the site that gives a home its first outlet in reach.
    private final Map<Integer, Integer> siteByHome = new HashMap<>();

    HomesInView(HomeWalks walks, int layer, Box box, @Nullable String district) {
        this.walks = walks;
        this.layers = walks.layers();
        this.layer = layer;
        this.box = box;
        this.shown = inBox(walks.homes().homes(), box).stream()
                .filter(home -> layers.homes().get(home).isIn(district))
                .toList();
    }

    private static List<Integer> inBox(List<Home> homes, Box box) {
        return IntStream.range(0, homes.size())
                .filter(home -> homes.get(home).outline().overlaps(box))
                .boxed()
                .toList();
    }

    /// Returns the homes of a map without people or walks.
    static List<HomeJson> unpopulated(MapHomes map, Box box) {
        List<Home> homes = map.homes();
        List<Integer> shown = inBox(homes, box);
        if (shown.size() <= MAX_HOMES) {
            return shown.stream()
                    .map(homes::get)
                    .map(home -> shape(home).isCertain(home.isCertain()))
                    .toList();
        }
        return HomeCell.of(homes, shown, MAX_CELLS).stream()
                .map(cell -> {
                    long certain = cell.homes().stream()
                            .filter(home -> homes.get(home).isCertain())
                            .count();
                    return shape(cell).isCertain(2 * certain > cell.homes().size());
                })
                .toList();
    }

    static List<MapStreetJson> streetsWithoutBuildings(MapHomes map, Box box) {
        return map.usesStreets()
                ? List.of()
                : map.emptyStreets().stream()
                        .filter(street -> street.outline().overlaps(box))
                        .limit(MAX_MARKS)
                        .map(street -> new MapStreetJson(street.outline().differences()))
                        .toList();
    }

    /// Adds the walks to the outlets that a study assumes.
    ///
    /// @param planned the projects that count as existing outlets
    /// @param sites the chosen sites, by rank
    void open(List<Coordinate> planned, List<Coordinate> sites) {
        Catchments catchments = Catchments.of(
                layers.walkModel(),
                shown.stream().map(walks.homes().places()::get).toList());
        int limit = layers.map().limit(layer);
        planned.forEach(project -> open(catchments.around(project, limit), null));
        for (int site = 0; site < sites.size(); site++) {
            open(catchments.around(sites.get(site), limit), site + 1);
        }
    }

    private void open(Catchment outlet, @Nullable Integer rank) {
        for (int i = 0; i < outlet.points().length; i++) {
            int home = shown.get(outlet.points()[i]);
            int before = metresAfter.getOrDefault(home, layers.map().metres(home, layer));
            // A study does not count the people whose reach is unknown.
            if (layers.map().band(home, layer) != WalkBand.UNKNOWN && (before < 0 || outlet.metres()[i] < before)) {
                metresAfter.put(home, outlet.metres()[i]);
                if (rank != null && (before < 0 || before > layers.map().limit(layer))) {
                    siteByHome.put(home, rank);
                }
            }
        }
    }

    List<HomeJson> homes() {
        List<Home> homes = walks.homes().homes();
        if (shown.size() <= MAX_HOMES) {
            return shown.stream()
                    .map(home -> withWalk(shape(homes.get(home)), home, people(home)))
                    .toList();
        }
        return HomeCell.of(homes, shown, MAX_CELLS).stream()
                .map(cell -> {
                    long people = cell.homes().stream().mapToLong(this::people).sum();
                    return withWalk(shape(cell), median(cell.homes(), people), people);
                })
                .toList();
    }

    private long people(int home) {
        return layers.homes().get(home).people();
    }

    /// Returns the home of the resident with the median walk.
    private int median(List<Integer> homes, long people) {
        List<Integer> sorted = homes.stream()
                .sorted(Comparator.<Integer, WalkBand>comparing(
                                home -> layers.map().band(home, layer))
                        .thenComparing(home -> layers.map().metres(home, layer), Integer::compareUnsigned))
                .toList();
        int median = 0;
        for (long passed = people(sorted.getFirst()); 2 * passed < people; passed += people(sorted.get(median))) {
            median++;
        }
        return sorted.get(median);
    }

    private HomeJson withWalk(HomeJson json, int home, long people) {
        WalkBand band = layers.map().band(home, layer);
        int metres = layers.map().metres(home, layer);
        json.people(Math.toIntExact(people))
                .band(json(band))
                .minutes(band == WalkBand.UNKNOWN || metres < 0 ? null : minutes(metres));
        Integer after = metresAfter.get(home);
        return after == null
                ? json
                : json.minutesAfter(minutes(after))
                        .bandAfter(json(WalkBand.of(after, layers.map().limit(layer))))
                        .site(siteByHome.get(home));
    }

    /// Rounds up, except for the last metre of the limit, which is itself rounded.
    private int minutes(int metres) {
        int minutes = layers.pace().minutesFor(metres, layers.rulebook().rules());
        return metres <= layers.map().limit(layer)
                ? Math.min(minutes, layers.minutes().get(layer))
                : minutes;
    }

    List<MapOutletJson> outlets() {
        List<OutletLocation> inBox = layers.locations().get(layer).stream()
                .filter(at -> box.contains(at.place().latitude(), at.place().longitude()))
                .toList();
        int count = Math.min(inBox.size(), MAX_MARKS);
        return IntStream.range(0, count)
                .mapToObj(i -> inBox.get((int) ((long) i * inBox.size() / count)))
                .map(at -> new MapOutletJson(
                                at.outlet().id(), at.outlet().profile().name(), Places.point(at.place()))
                        .secondName(at.outlet().profile().secondName()))
                .toList();
    }

    private static WalkBandJson json(WalkBand band) {
        return WalkBandJson.fromValue(wireValue(band));
    }

    private static HomeJson shape(Home home) {
        return new HomeJson(
                HomeJson.ShapeEnum.fromValue(wireValue(home.shape())),
                home.outline().differences());
    }

    private static HomeJson shape(HomeCell cell) {
        return new HomeJson(HomeJson.ShapeEnum.CELL, cell.outline().differences());
    }
}
