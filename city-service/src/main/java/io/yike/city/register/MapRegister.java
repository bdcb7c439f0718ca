package io.yike.city.register;

import io.yike.csv.Csv;
import io.yike.facts.CityFacts;
import io.yike.osm.Feature;
import io.yike.osm.Features;
import io.yike.travel.Coordinate;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Writes the places of an OpenStreetMap extract as a file that [Register] reads. Places without a category in
/// the rulebook are left out, so that banks and churches do not wait for a review.
public final class MapRegister {

    public static final String HEADER =
            Csv.row("kind", "name", "addr:street", "addr:housenumber", "opening_hours", "phone", "lat", "lng", "datum");

    private static final List<String> KIND_KEYS =
            List.of("shop", "amenity", "craft", "leisure", "healthcare", "highway", "railway");
    private static final List<String> COPIED_KEYS =
            List.of("addr:street", "addr:housenumber", "opening_hours", "phone");

    /// Limits the points of the places' outlines to a small part of the heap.
    private static final long HEAP_BYTES_PER_POINT = 900;

    /// Residents at the city's edge can walk to places this far outside it.
    private static final double MARGIN_METRES = 1_200;

    private MapRegister() {}

    /// Writes the file. An extract can have single points far outside its area, such as the stops of a bus line.
    ///
    /// @param nameOfCategory names a shop that has no name. Other places without a name are left out
    /// @param bounds the city's bounds; null if it has none
    public static String write(
            Path extract,
            CategoryMatcher kinds,
            UnaryOperator<String> nameOfCategory,
            CityFacts.@Nullable Bounds bounds)
            throws IOException {
        List<Feature<List<String>>> places = Features.read(
                extract,
                Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_POINT,
                (_, tags) -> cells(tags, kinds, nameOfCategory));
        return places.stream()
                .filter(place -> bounds == null || isInReach(place, bounds))
                .map(place -> Csv.row(Stream.concat(
                                place.value().stream(),
                                Stream.of(degrees(place.latitude()), degrees(place.longitude()), "wgs84"))
                        .toArray()))
                .collect(Collectors.joining("", HEADER, ""));
    }

    private static BigDecimal degrees(double exact) {
        return BigDecimal.valueOf(exact).setScale(6, RoundingMode.HALF_UP);
    }

    private static boolean isInReach(Feature<List<String>> place, CityFacts.Bounds bounds) {
        Coordinate nearest = new Coordinate(
                Math.clamp(place.latitude(), bounds.south(), bounds.north()),
                Math.clamp(place.longitude(), bounds.west(), bounds.east()));
        return nearest.metresTo(new Coordinate(place.latitude(), place.longitude())) <= MARGIN_METRES;
    }

    private static @Nullable List<String> cells(
            Map<String, String> tags, CategoryMatcher kinds, UnaryOperator<String> nameOfCategory) {
        String name = tags.getOrDefault("name", tags.containsKey("shop") ? tags.getOrDefault("brand", "") : "");
        // The US gazetteer, which OpenStreetMap imported, marks places that no longer exist in their names.
        if ((name.isBlank() && !tags.containsKey("shop"))
                || name.endsWith("(historical)")
                || "yes".equals(tags.get("disused"))) {
            return null;
        }
        Optional<String> category = KIND_KEYS.stream()
                .flatMap(key -> Stream.ofNullable(tags.get(key)))
                .flatMap(value -> kinds.matchWhole(value).stream())
                .findFirst();
        return category.map(code -> Stream.concat(
                                Stream.of(code, name.isBlank() ? nameOfCategory.apply(code) : name),
                                COPIED_KEYS.stream().map(key -> tags.getOrDefault(key, "")))
                        .toList())
                .orElse(null);
    }
}
