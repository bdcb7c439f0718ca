package io.yike.recycling.adapter;

import io.yike.contracts.recycling.model.BinCauseJson;
import io.yike.contracts.recycling.model.BinStreamJson;
import io.yike.contracts.recycling.model.FullAtJson;
import io.yike.contracts.recycling.model.NewBinJson;
import io.yike.contracts.recycling.model.PointHoursJson;
import io.yike.contracts.recycling.model.RecyclingPointJson;
import io.yike.kit.http.EntityTag;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.time.OpeningHours;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.collecting.JobBins;
import io.yike.recycling.collecting.domain.BinCalendar;
import io.yike.recycling.credit.Prices;
import io.yike.recycling.forecast.Forecast;
import io.yike.recycling.points.Materials;
import io.yike.recycling.points.Points;
import io.yike.recycling.points.RegisterPoint;
import io.yike.recycling.points.domain.Bin;
import io.yike.recycling.points.domain.Device;
import io.yike.recycling.points.domain.Material;
import io.yike.recycling.points.domain.RecyclingPoint;
import io.yike.recycling.telemetry.ForecastFullness;
import io.yike.recycling.telemetry.Readings;
import io.yike.recycling.telemetry.StuckSensors;
import io.yike.recycling.telemetry.domain.BinState;
import io.yike.recycling.wire.Wire;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/// Maps points and their bins to and from their API types.
@Component
class PointViews {

    private final Points points;
    private final Materials materials;
    private final Prices prices;
    private final Readings states;
    private final StuckSensors stuckSensors;
    private final JobBins jobBins;
    private final ForecastFullness forecastFullness;
    private final Clock clock;

    PointViews(
            Points points,
            Materials materials,
            Prices prices,
            Readings states,
            StuckSensors stuckSensors,
            JobBins jobBins,
            ForecastFullness forecastFullness,
            Clock clock) {
        this.points = points;
        this.materials = materials;
        this.prices = prices;
        this.states = states;
        this.stuckSensors = stuckSensors;
        this.jobBins = jobBins;
        this.forecastFullness = forecastFullness;
        this.clock = clock;
    }

    /// @param prefix what precedes the bin's fields in the request, for the problem response
    RegisterPoint.NewBin newBin(NewBinJson json, String prefix) {
        return new RegisterPoint.NewBin(
                materials
                        .find(json.getMaterialCode())
                        .orElseThrow(() -> Wire.materialCodeUnknown(prefix + "materialCode")),
                json.getVolumeLitres(),
                Wire.schedule(json.getSchedule(), prefix + "schedule"));
    }

    static ProblemException tooManyBins() {
        return Wire.unprocessable("too_many_bins", "A point has at most " + RegisterPoint.MAX_BINS + " bins", "bins");
    }

    static ProblemException lastBin() {
        return Wire.conflict("last_bin", "A point needs at least one bin");
    }

    /// Returns one point with its forecasts.
    ResponseEntity<RecyclingPointJson> respond(RecyclingPoint point) {
        return ResponseEntity.ok()
                .eTag(EntityTag.of(point.version()))
                .body(json(List.of(point), forecastFullness::of).getFirst());
    }

    List<RecyclingPointJson> json(List<RecyclingPoint> listed) {
        return json(listed, _ -> Optional.empty());
    }

    private List<RecyclingPointJson> json(
            List<RecyclingPoint> listed, Function<BinState, Optional<Forecast>> forecast) {
        Instant now = clock.instant();
        List<UUID> binIds = listed.stream()
                .flatMap(point -> point.bins().stream())
                .map(Bin::id)
                .toList();
        Map<UUID, BinState> binStates = states.of(binIds);
        Map<UUID, Forecast> forecasts = new HashMap<>();
        binStates.forEach((binId, state) -> forecast.apply(state).ifPresent(it -> forecasts.put(binId, it)));
        Map<UUID, Device> devices =
                points.listDevices(binIds).stream().collect(Collectors.toMap(Device::binId, Function.identity()));
        Set<Material> priced = prices.listPricedMaterials(now);
        Map<UUID, JobBins.BinVisits> visits = jobBins.findVisits(binIds, now);
        Map<UUID, Instant> ignoredUntil = stuckSensors.ignoredUntil();
        Function<Bin, BinStreamJson> binJson = bin -> {
            Device device = devices.get(bin.id());
            BinStreamJson level =
                    level(bin, Optional.ofNullable(binStates.get(bin.id())), forecasts.get(bin.id()), now);
            return withVisits(level, bin, visits.get(bin.id()))
                    .hasDevice(device != null)
                    .opensByCode(device != null && device.sensor() == null && priced.contains(bin.material()))
                    .sensorIgnoredUntil(WireValues.timeOrNull(ignoredUntil.get(bin.id())));
        };
        return listed.stream()
                .map(point -> {
                    List<BinStreamJson> bins =
                            point.bins().stream().map(binJson).toList();
                    return new RecyclingPointJson(
                                    point.id(),
                                    point.name(),
                                    Wire.point(point.place()),
                                    bins,
                                    bins,
                                    hours(point.hours()),
                                    WireValues.time(point.registeredAt()))
                            .secondName(point.secondName())
                            .residentsOnly(point.isResidentsOnly())
                            .retiredAt(WireValues.timeOrNull(point.retiredAt()));
                })
                .toList();
    }

    /// Maps a bin to its API type. Stale readings are omitted, because clients would mistake them for current
    /// ones.
    private static BinStreamJson level(Bin bin, Optional<BinState> state, @Nullable Forecast forecast, Instant now) {
        BinStreamJson stream = new BinStreamJson(
                        Wire.material(bin.material()), bin.volumeLitres(), BinStreamJson.StateEnum.UNKNOWN)
                .binId(bin.id())
                .materialCode(bin.cityMaterial().code())
                .materialName(bin.cityMaterial().name())
                .materialSecondName(bin.cityMaterial().secondName())
                .visitWeekdays(null)
                .causes(null);
        state.ifPresent(it -> {
            stream.lastReportedAt(WireValues.time(it.lastMeasuredAt()));
            stream.ageSeconds(
                    Math.max(0, Duration.between(it.lastMeasuredAt(), now).toSeconds()));
        });
        state.flatMap(it -> it.fillAt(now))
                .ifPresent(fill -> stream.state(BinStreamJson.StateEnum.KNOWN).fillPercent(fill));
        state.flatMap(it -> it.weightAt(now)).ifPresent(stream::weightGrams);
        Optional.ofNullable(forecast)
                .ifPresent(it -> stream.fullAt(new FullAtJson(
                        WireValues.time(it.fullAt()),
                        WireValues.time(it.earliest()),
                        WireValues.time(it.latest()),
                        it.errorPercent(),
                        it.hoursKnown())));
        return stream;
    }

    private static BinStreamJson withVisits(BinStreamJson json, Bin bin, JobBins.@Nullable BinVisits visits) {
        json.schedule(Wire.schedule(bin.ownSchedule()));
        if (visits == null) {
            return json;
        }
        BinCalendar calendar = visits.calendar();
        if (calendar != null) {
            json.nextVisit(calendar.nextVisit())
                    .visitWeekdays(Wire.days(calendar.days().weekdays()))
                    .visitEveryWeeks(calendar.days().everyWeeks());
        }
        return json.lastEmptiedAt(WireValues.timeOrNull(visits.emptiedAt()))
                .crewOnTheWay(visits.isUnderWay())
                .causes(visits.causes().stream()
                        .map(cause -> BinCauseJson.fromValue(WireValues.wireValue(cause)))
                        .toList());
    }

    private static List<PointHoursJson> hours(OpeningHours hours) {
        return hours.weekly().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .flatMap(day -> day.getValue().stream()
                        .map(opening -> new PointHoursJson(
                                Wire.day(day.getKey()),
                                WireValues.clock(opening.opensMinute()),
                                WireValues.clock(opening.closesMinute()))))
                .toList();
    }
}
