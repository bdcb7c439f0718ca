package io.yike.recycling.imports.points;

import io.yike.recycling.points.domain.CityMaterial;
import io.yike.recycling.points.domain.Sensor;
import io.yike.recycling.schedules.domain.Schedule;
import io.yike.tables.TableRow;
import io.yike.travel.Coordinate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The rows of a file that form one point.
///
/// @param number the operator's own number of the point
/// @param name empty if the file has none
/// @param isResidentsOnly null if the file does not say
/// @param rows grows while the file is read
record ListedSite(
        @Nullable String number,
        String name,
        Coordinate place,
        @Nullable Boolean isResidentsOnly,
        List<Row> rows) {

    private static final String EXISTS = "+1";

    /// A usable row.
    ///
    /// @param isAssumed whether the row names no material, so that its bins are the operator's answer
    record Row(TableRow source, List<ListedBin> bins, boolean isAssumed) {}

    /// A bin, with null for what the file does not say.
    record ListedBin(
            CityMaterial material,
            @Nullable Integer litres,
            @Nullable Schedule schedule,
            @Nullable Sensor sensor) {

        static final String LITRES = "litres of ";
        static final String SCHEDULE = "schedule of ";
        static final String SENSOR = "sensor of ";

        String field() {
            return fieldOf(material);
        }

        static String fieldOf(CityMaterial material) {
            return "bins of " + material.code();
        }

        /// Returns what the file says about this bin alone, as fields of the stored bin with this id.
        Map<String, String> valuesOf(UUID binId) {
            Map<String, String> values = new HashMap<>();
            values.compute(LITRES + binId, (_, _) -> Objects.toString(litres, null));
            values.compute(SCHEDULE + binId, (_, _) -> schedule == null ? null : ListedSchedules.code(schedule));
            values.compute(
                    SENSOR + binId,
                    (_, _) -> sensor == null ? null : new ListedBin(material, null, null, sensor).text());
            return values;
        }

        private String text() {
            return Stream.of(
                            material.code(),
                            litres,
                            schedule == null ? null : ListedSchedules.code(schedule),
                            sensor == null ? null : sensor.externalId(),
                            sensor == null ? null : sensor.emptyMillimetres(),
                            sensor == null ? null : sensor.fullMillimetres())
                    .filter(Objects::nonNull)
                    .map(String::valueOf)
                    .collect(Collectors.joining(" "));
        }
    }

    /// Returns the text by which the next file's site is recognised as this one.
    String key() {
        return number + " " + spot(place);
    }

    /// Rounds a place to about 10 cm. Rows without a number are one point if they have the same spot.
    static List<Long> spot(Coordinate place) {
        return List.of(Math.round(place.latitude() * 1e6), Math.round(place.longitude() * 1e6));
    }

    /// Returns the site's values by field. The bins of each material are one value, and each bin also has a
    /// field that says only that it exists.
    Map<String, String> values() {
        Map<String, String> values = new HashMap<>(bins().stream()
                .sorted(Comparator.comparing(ListedBin::text))
                .collect(Collectors.groupingBy(
                        ListedBin::field, Collectors.mapping(ListedBin::text, Collectors.joining(", ")))));
        existenceFields().forEach((field, bin) -> values.put(field, EXISTS));
        values.put("place", String.format(Locale.ROOT, "%.5f, %.5f", place.latitude(), place.longitude()));
        values.put("name", name);
        if (isResidentsOnly != null) {
            values.put(ListedAccess.FIELD, isResidentsOnly.toString());
        }
        return values;
    }

    /// Numbers the bins of each material, so that a file with one more has one more field.
    Map<String, ListedBin> existenceFields() {
        Map<String, Integer> counts = new HashMap<>();
        Map<String, ListedBin> fields = new HashMap<>();
        bins().forEach(bin -> fields.put(bin.field() + " #" + counts.merge(bin.field(), 1, Integer::sum), bin));
        return fields;
    }

    /// Counts the bins of each material that the file has not gained, by [ListedBin#field].
    ///
    /// @param wasSaid whether the last import gave a field this value
    Map<String, Integer> countEarlierBins(BiPredicate<String, String> wasSaid) {
        Map<String, Integer> counts = new HashMap<>();
        existenceFields()
                .forEach((field, bin) -> counts.merge(bin.field(), wasSaid.test(field, EXISTS) ? 1 : 0, Integer::sum));
        return counts;
    }

    List<ListedBin> bins() {
        return rows.stream().flatMap(row -> row.bins().stream()).toList();
    }
}
