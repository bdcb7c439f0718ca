package io.yike.recycling.figures;

import io.yike.contracts.recycling.api.FiguresApi;
import io.yike.contracts.recycling.model.CityFiguresJson;
import io.yike.contracts.recycling.model.CollectedStreamJson;
import io.yike.contracts.recycling.model.WasteStreamJson;
import io.yike.csv.Csv;
import io.yike.kit.compute.LongComputation;
import io.yike.memory.MemoryBudget;
import io.yike.recycling.figures.Figures.MapRow;
import io.yike.recycling.telemetry.Readings;
import io.yike.recycling.telemetry.domain.BinState;
import io.yike.recycling.wire.Wire;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

@RestController
class FiguresController implements FiguresApi {

    private static final LongComputation EXPORTS = new LongComputation("open-data");

    private static final int BYTES_PER_BIN = 1_000;

    private final ComputeFigures computeFigures;
    private final Figures records;
    private final Readings states;
    private final JsonMapper json;
    private final Clock clock;

    FiguresController(ComputeFigures computeFigures, Figures records, Readings states, JsonMapper json, Clock clock) {
        this.computeFigures = computeFigures;
        this.records = records;
        this.json = json;
        this.states = states;
        this.clock = clock;
    }

    private CityFigures computeOrThrow(LocalDate from, LocalDate to) {
        return computeFigures
                .compute(from, to)
                .orElseThrow(() -> Wire.unprocessable(
                        "period_refused", "The period ends before it begins, or is longer than 366 days", "to"));
    }

    @Override
    public ResponseEntity<CityFiguresJson> getCityFigures(LocalDate from, LocalDate to) {
        var figures = computeOrThrow(from, to);
        CityFiguresJson response = new CityFiguresJson(
                from,
                to,
                figures.grams().entrySet().stream()
                        .map(one -> new CollectedStreamJson(
                                WasteStreamJson.fromValue(one.getKey()), one.getValue() / 1000.0))
                        .toList(),
                figures.overflow().toSeconds() / 3600.0,
                figures.kilometres(),
                figures.residents());
        figures.kilometresPerTonne().ifPresent(response::kilometresPerTonne);
        figures.firstTimeRate().ifPresent(response::firstTimeRate);
        figures.participationRate().ifPresent(response::participationRate);
        return ResponseEntity.ok(response);
    }

    @Override
    public ResponseEntity<String> getFiguresCsv(LocalDate from, LocalDate to) {
        var figures = computeOrThrow(from, to);
        StringBuilder lines = new StringBuilder(Csv.row("from", "to", "figure", "stream", "unit", "value"));
        figures.grams().forEach((stream, grams) -> line(lines, from, to, "collected", stream, "kg", grams / 1000.0));
        line(lines, from, to, "overflow", "", "h", figures.overflow().toSeconds() / 3600.0);
        line(lines, from, to, "driven", "", "km", figures.kilometres());
        figures.kilometresPerTonne().ifPresent(it -> line(lines, from, to, "driven_per_tonne", "", "km/t", it));
        figures.firstTimeRate().ifPresent(it -> line(lines, from, to, "first_time_rate", "", "1", it));
        line(lines, from, to, "residents", "", "1", (double) figures.residents());
        figures.participationRate().ifPresent(it -> line(lines, from, to, "participation_rate", "", "1", it));
        return ResponseEntity.ok(lines.toString());
    }

    private static void line(
            StringBuilder lines,
            LocalDate from,
            LocalDate to,
            String figure,
            String stream,
            String unit,
            double value) {
        lines.append(Csv.row(from, to, figure, stream, unit, value));
    }

    @Override
    public ResponseEntity<Object> getPointsGeoJson() {
        // Anybody can send this request, so only the finished bytes may wait for a slow client.
        return ResponseEntity.ok().body(new ByteArrayResource(EXPORTS.run(this::pointsGeoJson)));
    }

    private byte[] pointsGeoJson() {
        Instant now = clock.instant();
        List<MapRow> rows = records.listMapRows();
        MemoryBudget.hold((long) BYTES_PER_BIN * rows.size());
        Map<UUID, BinState> binStates = states.of(
                rows.stream().flatMap(row -> Stream.ofNullable(row.binId())).toList());
        List<Map<String, Object>> features = rows.stream()
                .collect(Collectors.groupingBy(MapRow::pointId, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(bins -> feature(bins, binStates, now))
                .toList();
        Map<String, Object> collection = new LinkedHashMap<>();
        collection.put("type", "FeatureCollection");
        collection.put("features", features);
        return json.writeValueAsBytes(collection);
    }

    private static Map<String, Object> feature(List<MapRow> bins, Map<UUID, BinState> binStates, Instant now) {
        MapRow point = bins.getFirst();
        Map<String, Object> properties = new LinkedHashMap<>();
        properties.put("name", point.name());
        if (point.secondName() != null) {
            properties.put("secondName", point.secondName());
        }
        for (MapRow bin : bins) {
            Optional<Double> fill =
                    Optional.ofNullable(binStates.get(bin.binId())).flatMap(state -> state.fillAt(now));
            // A family shows its oldest bin.
            if (bin.family() != null) {
                properties.putIfAbsent(bin.family(), fill.<Object>map(it -> it).orElse("unknown"));
            }
        }
        Map<String, Object> feature = new LinkedHashMap<>();
        feature.put("type", "Feature");
        feature.put("id", point.pointId().toString());
        feature.put(
                "geometry",
                Map.of(
                        "type",
                        "Point",
                        "coordinates",
                        List.of(point.place().longitude(), point.place().latitude())));
        feature.put("properties", properties);
        return feature;
    }
}
