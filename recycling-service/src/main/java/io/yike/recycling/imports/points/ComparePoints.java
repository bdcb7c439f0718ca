package io.yike.recycling.imports.points;

import io.yike.facts.CityFacts;
import io.yike.recycling.imports.points.ListedSite.ListedBin;
import io.yike.recycling.imports.points.PointChange.BinChange;
import io.yike.recycling.points.Points;
import io.yike.recycling.points.RegisterPoint;
import io.yike.recycling.points.domain.Bin;
import io.yike.recycling.points.domain.Device;
import io.yike.recycling.points.domain.RecyclingPoint;
import io.yike.recycling.points.domain.Sensor;
import io.yike.tables.Cells;
import io.yike.tables.lists.EarlierImports;
import io.yike.tables.lists.ImportQuestion.Example;
import io.yike.tables.lists.ImportQuestion.Option;
import io.yike.tables.lists.ListFile;
import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.springframework.stereotype.Component;

/// Matches the sites of a list with the stored points, and finds what the list would change.
@Component
class ComparePoints {

    private static final int LONGEST_NUMBERED_NAME = 73;
    private static final Map<String, String> UNNAMED = Map.of("zh", "回收点", "pt", "Ecoponto");

    private final Points points;
    private final SiteNumbers siteNumbers;
    private final CityFacts city;

    ComparePoints(Points points, SiteNumbers siteNumbers, CityFacts city) {
        this.points = points;
        this.siteNumbers = siteNumbers;
        this.city = city;
    }

    /// Compares the sites with the stored points, and reports their rows as used or skipped.
    List<PointChange> compare(ListFile file, EarlierImports earlier, List<ListedSite> sites) {
        Map<Integer, String> earlierIds = new HashMap<>();
        IntStream.range(0, sites.size())
                .forEach(i -> earlier.find(sites.get(i).key()).ifPresent(id -> earlierIds.put(i, id)));
        Map<Integer, SiteNumbers.Known> matches = siteNumbers.match(sites, earlierIds, site -> hasMoved(file, site));
        Map<UUID, RecyclingPoint> stored = points.find(
                matches.values().stream().map(SiteNumbers.Known::pointId).toList());
        Map<UUID, Device> devices = points
                .listDevices(stored.values().stream()
                        .flatMap(point -> point.bins().stream())
                        .map(Bin::id)
                        .toList())
                .stream()
                .filter(device -> !device.isRetired())
                .collect(Collectors.toMap(Device::binId, Function.identity()));
        Map<UUID, List<Bin>> removed =
                points.listRemovedBins(stored.keySet()).stream().collect(Collectors.groupingBy(Bin::pointId));
        Map<String, Long> namesakes =
                sites.stream().collect(Collectors.groupingBy(ListedSite::name, Collectors.counting()));
        Map<String, Integer> numbered = new HashMap<>();
        List<PointChange> changes = new ArrayList<>();
        for (int i = 0; i < sites.size(); i++) {
            ListedSite site = sites.get(i);
            SiteNumbers.Known known = matches.get(i);
            RecyclingPoint point = known == null ? null : stored.get(known.pointId());
            List<Bin> storedBins = point == null ? List.of() : point.bins();
            BiPredicate<String, String> wasSaid =
                    (field, value) -> point != null && earlier.said(point.id(), field, value);
            List<Bin> removedBins = point == null ? List.of() : removed.getOrDefault(point.id(), List.of());
            List<BinChange> listedBins = PointChange.pair(site, storedBins, removedBins, devices, wasSaid);
            // Residents and crews tell points apart by name, so namesakes are numbered once.
            int ordinal = numbered.getOrDefault(site.name(), 0) + 1;
            numbered.put(site.name(), ordinal);
            String listedName = !site.name().isEmpty() && namesakes.getOrDefault(site.name(), 0L) == 1
                    ? site.name()
                    : point != null ? point.name() : numberedName(site, ordinal);
            Map<String, String> values = site.values();
            Set<String> fields = point == null || (known != null && known.isRetired())
                    ? values.keySet()
                    : earlier.changes(point.id(), point.name(), values, field -> switch (field) {
                        case "name" -> !listedName.equals(point.name());
                        case ListedAccess.FIELD -> !Objects.equals(site.isResidentsOnly(), point.isResidentsOnly());
                        case "place" -> point.place().metresTo(site.place()) > PointChange.MOVED_METRES;
                        default ->
                            listedBins.stream()
                                    .anyMatch(bin -> bin.listed().field().equals(field)
                                            ? bin.changesAnything()
                                            : bin.stored() == null
                                                    && field.startsWith(
                                                            bin.listed().field() + " #"));
                    });
            String name = point == null || fields.contains("name") ? listedName : point.name();
            Coordinate place = point == null || fields.contains("place") ? site.place() : point.place();
            boolean isResidentsOnly = (point == null || fields.contains(ListedAccess.FIELD))
                    ? Boolean.TRUE.equals(site.isResidentsOnly())
                    : point.isResidentsOnly();
            List<BinChange> bins = PointChange.applied(site, listedBins, fields, wasSaid);
            String reason = known != null && known.isRetired() ? "retired" : refusalOf(storedBins, bins);
            for (ListedSite.Row row : site.rows()) {
                if (reason.isEmpty()) {
                    file.used(row.source(), () -> preview(name, site, row));
                } else {
                    file.skip(row.source(), reason);
                }
            }
            if (reason.isEmpty()) {
                changes.add(new PointChange(
                        site,
                        point,
                        name,
                        place,
                        isResidentsOnly,
                        site.number() != null
                                && (known == null || known.number() == null)
                                && !earlierIds.containsKey(i),
                        bins));
            }
        }
        return changes;
    }

    /// Asks the question `knownNumber`, because each district may number its points from 1.
    private static boolean hasMoved(ListFile file, ListedSite site) {
        List<Example> example = List.of(new Example(site.name(), String.valueOf(site.number())));
        return file.ask(
                        "knownNumber",
                        "The number " + site.number() + " belongs to a point at another place",
                        List.of(new Option("other", "", example), new Option("moved", "", List.of())))
                .equals("moved");
    }

    private String numberedName(ListedSite site, int ordinal) {
        String base = site.name().isEmpty()
                ? UNNAMED.getOrDefault(city.languages().getFirst(), "Recycling point")
                : site.name();
        String number = site.number();
        return Cells.cut(base, LONGEST_NUMBERED_NAME).strip() + " "
                + (number != null && number.length() <= 6 ? number : String.valueOf(ordinal));
    }

    /// Returns why a point cannot have these bins, or an empty text.
    private String refusalOf(List<Bin> stored, List<BinChange> bins) {
        long added = bins.stream().filter(bin -> bin.stored() == null).count();
        if (stored.size() + added > RegisterPoint.MAX_BINS) {
            return "too_many_bins";
        }
        return bins.stream().anyMatch(this::isSensorElsewhere) ? "sensor_elsewhere" : "";
    }

    private boolean isSensorElsewhere(BinChange bin) {
        Sensor sensor = bin.sensor();
        Bin stored = bin.stored();
        return sensor != null
                && points.findSensor(sensor.networkId(), sensor.externalId())
                        .filter(device -> stored == null || !device.binId().equals(stored.id()))
                        .isPresent();
    }

    /// The material is given as `code:count`, separated by spaces, because the web apps know the materials' names.
    private static Map<String, String> preview(String name, ListedSite site, ListedSite.Row row) {
        Map<String, String> values = new HashMap<>(Map.of(
                "name", name,
                "latitude", String.format(Locale.ROOT, "%.5f", site.place().latitude()),
                "longitude", String.format(Locale.ROOT, "%.5f", site.place().longitude())));
        Map<String, Integer> counts = new LinkedHashMap<>();
        for (ListedBin bin : row.bins()) {
            counts.merge(bin.material().code(), 1, Integer::sum);
            Optional.ofNullable(bin.litres()).ifPresent(litres -> values.put("litres", litres.toString()));
            Optional.ofNullable(bin.schedule()).ifPresent(each -> values.put("schedule", ListedSchedules.code(each)));
            Optional.ofNullable(bin.sensor()).ifPresent(sensor -> values.put("sensor", sensor.externalId()));
        }
        values.put(
                "material",
                counts.entrySet().stream()
                        .map(each -> each.getKey() + ":" + each.getValue())
                        .collect(Collectors.joining(" ")));
        Optional.ofNullable(site.isResidentsOnly())
                .ifPresent(isSet -> values.put(ListedAccess.FIELD, isSet.toString()));
        Optional.ofNullable(site.number()).ifPresent(number -> values.put("siteNumber", number));
        return values;
    }
}
