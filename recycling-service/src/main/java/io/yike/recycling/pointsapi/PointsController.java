package io.yike.recycling.pointsapi;

import io.yike.contracts.recycling.api.PointsApi;
import io.yike.contracts.recycling.model.BinSensorJson;
import io.yike.contracts.recycling.model.BinStreamJson;
import io.yike.contracts.recycling.model.BinVolumeJson;
import io.yike.contracts.recycling.model.FullAtJson;
import io.yike.contracts.recycling.model.MaterialJson;
import io.yike.contracts.recycling.model.NewDeviceJson;
import io.yike.contracts.recycling.model.NewPointJson;
import io.yike.contracts.recycling.model.PointEditJson;
import io.yike.contracts.recycling.model.PointHoursJson;
import io.yike.contracts.recycling.model.RecyclingDeviceJson;
import io.yike.contracts.recycling.model.RecyclingDeviceListJson;
import io.yike.contracts.recycling.model.RecyclingPointJson;
import io.yike.contracts.recycling.model.RecyclingPointPageJson;
import io.yike.kit.http.EntityTag;
import io.yike.kit.http.FixedFields;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Stripped;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.time.Opening;
import io.yike.kit.time.OpeningHours;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.credit.Prices;
import io.yike.recycling.forecast.Forecast;
import io.yike.recycling.points.Points;
import io.yike.recycling.points.RegisterDevice;
import io.yike.recycling.points.RegisterPoint;
import io.yike.recycling.points.domain.Bin;
import io.yike.recycling.points.domain.Device;
import io.yike.recycling.points.domain.Material;
import io.yike.recycling.points.domain.RecyclingPoint;
import io.yike.recycling.points.domain.Sensor;
import io.yike.recycling.sensors.ConnectSensor;
import io.yike.recycling.telemetry.ForecastFullness;
import io.yike.recycling.telemetry.Readings;
import io.yike.recycling.telemetry.domain.BinState;
import io.yike.recycling.wire.Access;
import io.yike.recycling.wire.Wire;
import java.net.URI;
import java.time.Clock;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class PointsController implements PointsApi {

    private final Points points;
    private final Prices prices;
    private final Readings states;
    private final ForecastFullness forecastFullness;
    private final RegisterPoint registerPoint;
    private final RegisterDevice registerDevice;
    private final ConnectSensor connectSensor;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final Clock clock;

    PointsController(
            Points points,
            Prices prices,
            Readings states,
            ForecastFullness forecastFullness,
            RegisterPoint registerPoint,
            RegisterDevice registerDevice,
            ConnectSensor connectSensor,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            Clock clock) {
        this.points = points;
        this.prices = prices;
        this.states = states;
        this.forecastFullness = forecastFullness;
        this.registerPoint = registerPoint;
        this.registerDevice = registerDevice;
        this.connectSensor = connectSensor;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<RecyclingPointJson> registerPoint(String idempotencyKey, NewPointJson request) {
        currentCaller.get().require(Role.OPERATOR);
        return idempotency.once("registerPoint", idempotencyKey, request, RecyclingPointJson.class, () -> {
            var outcome = registerPoint.register(
                    Stripped.text(request.getName(), "name"),
                    Wire.updatedText(request.getSecondName(), null),
                    Wire.coordinate(request.getPlace()),
                    request.getStreams().stream()
                            .map(stream -> new RegisterPoint.NewBin(
                                    Wire.material(stream.getMaterial()), stream.getVolumeLitres()))
                            .toList(),
                    hours(request.getHours()));
            return switch (outcome) {
                case RegisterPoint.Answer.Registered(var point) ->
                    ResponseEntity.created(URI.create("/v1/recycling-points/" + point.id()))
                            .eTag(EntityTag.of(point.version()))
                            .body(json(point, Map.of(), equipment(List.of(point)), _ -> Optional.empty()));
                case RegisterPoint.Answer.MaterialTwice(int index) ->
                    throw Wire.unprocessable(
                            "material_twice", "A material is listed twice", "streams[" + index + "].material");
            };
        });
    }

    private static OpeningHours hours(@Nullable List<PointHoursJson> given) {
        Map<DayOfWeek, List<Opening>> weekly = new EnumMap<>(DayOfWeek.class);
        for (int index = 0; given != null && index < given.size(); index++) {
            PointHoursJson openingJson = given.get(index);
            String field = "hours[" + index + "]";
            weekly.computeIfAbsent(Wire.day(openingJson.getDay()), _ -> new ArrayList<>())
                    .add(Wire.opening(field + ".opens", openingJson.getOpens(), openingJson.getCloses()));
            if (new OpeningHours(weekly, Map.of()).overlap()) {
                throw Wire.unprocessable("hours_overlap", "Opening hours overlap", field);
            }
        }
        return new OpeningHours(weekly, Map.of());
    }

    @Override
    public ResponseEntity<RecyclingPointJson> editPoint(String ifMatch, UUID pointId, PointEditJson request) {
        currentCaller.get().require(Role.OPERATOR);
        var before = points.find(pointId).orElseThrow(Access::notFound);
        var version = Wire.requireVersion(ifMatch, before.version());
        // A bin's fill level may have changed since the client read it.
        var bins = Objects.requireNonNull(respond(before).getBody()).getStreams().stream()
                .map(bin -> Map.of("material", bin.getMaterial(), "volumeLitres", bin.getVolumeLitres()))
                .toList();
        FixedFields.requireUnchanged(Map.of("streams", bins), "streams");
        return respond(registerPoint
                .edit(
                        pointId,
                        version,
                        Stripped.text(request.getName(), "name"),
                        Wire.updatedText(request.getSecondName(), before.secondName()),
                        Wire.coordinate(request.getPlace()),
                        hours(request.getHours()))
                .orElseThrow(Wire::stale));
    }

    @Override
    public ResponseEntity<RecyclingPointJson> putPointBin(UUID pointId, MaterialJson material, BinVolumeJson request) {
        return respond(registerPoint.putBin(
                activePointId(pointId), new RegisterPoint.NewBin(Wire.material(material), request.getVolumeLitres())));
    }

    @Override
    public ResponseEntity<RecyclingPointJson> removePointBin(UUID pointId, MaterialJson material) {
        return respond(registerPoint
                .removeBin(activePointId(pointId), Wire.material(material))
                .orElseThrow(() -> Wire.conflict("last_bin", "A point needs at least one bin")));
    }

    private UUID activePointId(UUID pointId) {
        currentCaller.get().require(Role.OPERATOR);
        return points.find(pointId)
                .filter(point -> point.retiredAt() == null)
                .orElseThrow(Access::notFound)
                .id();
    }

    @Override
    public ResponseEntity<RecyclingPointJson> retirePoint(UUID pointId) {
        currentCaller.get().require(Role.OPERATOR);
        UUID existingId = points.find(pointId).orElseThrow(Access::notFound).id();
        return respond(registerPoint.retire(existingId));
    }

    @Override
    public ResponseEntity<RecyclingPointPageJson> listPoints(
            @Nullable MaterialJson material, @Nullable String cursor, @Nullable Integer limit) {
        var page = Page.of(
                limit,
                size -> points.list(material == null ? null : Wire.material(material), Page.after(cursor), size),
                point -> new Cursor(point.registeredAt(), point.id()));
        var binStates = states.of(page.items().stream()
                .flatMap(point -> point.bins().stream())
                .map(Bin::id)
                .toList());
        var equipment = equipment(page.items());
        return ResponseEntity.ok(new RecyclingPointPageJson(page.items().stream()
                        .map(point -> json(point, binStates, equipment, _ -> Optional.empty()))
                        .toList())
                .nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<RecyclingPointJson> getPoint(UUID pointId) {
        return respond(points.find(pointId).orElseThrow(Access::notFound));
    }

    private ResponseEntity<RecyclingPointJson> respond(RecyclingPoint point) {
        var binStates = states.of(point.bins().stream().map(Bin::id).toList());
        return ResponseEntity.ok()
                .eTag(EntityTag.of(point.version()))
                .body(json(point, binStates, equipment(List.of(point)), forecastFullness::of));
    }

    @Override
    public ResponseEntity<RecyclingDeviceJson> registerDevice(
            String idempotencyKey, UUID pointId, NewDeviceJson request) {
        currentCaller.get().require(Role.OPERATOR);
        var point = points.find(pointId).filter(it -> it.retiredAt() == null).orElseThrow(Access::notFound);
        return idempotency.once(
                "registerDevice",
                idempotencyKey,
                Map.of("pointId", pointId, "request", request),
                RecyclingDeviceJson.class,
                () -> {
                    Material material = Wire.material(request.getMaterial());
                    BinSensorJson sensor = request.getSensor();
                    Optional<Device> registered = sensor == null
                            ? registerDevice.register(point, material)
                            : point.find(material).map(bin -> connect(bin, sensor));
                    var device = registered.orElseThrow(() -> Wire.unprocessable(
                            "material_unknown", "The point does not accept this material", "material"));
                    return ResponseEntity.created(URI.create("/v1/devices/" + device.id()))
                            .body(json(device));
                });
    }

    private Device connect(Bin bin, BinSensorJson given) {
        Sensor sensor = new Sensor(
                given.getNetworkId(), given.getExternalId(), given.getEmptyMillimetres(), given.getFullMillimetres());
        return switch (connectSensor.connect(bin, sensor)) {
            case ConnectSensor.Answer.Connected(Device device) -> device;
            case ConnectSensor.Answer.DistancesInvalid _ ->
                throw Wire.unprocessable(
                        "sensor_distances_invalid",
                        "Both distances are needed, and the empty one must be greater",
                        "sensor.emptyMillimetres");
            case ConnectSensor.Answer.NetworkUnknown _ ->
                throw Wire.unprocessable(
                        "sensor_network_unknown", "The sensor network does not exist", "sensor.networkId");
            case ConnectSensor.Answer.InAnotherBin _ ->
                throw Wire.unprocessable(
                        "sensor_in_use", "The sensor is connected to another bin", "sensor.externalId");
        };
    }

    @Override
    public ResponseEntity<RecyclingDeviceListJson> listPointDevices(UUID pointId) {
        currentCaller.get().require(Role.OPERATOR);
        var point = points.find(pointId).orElseThrow(Access::notFound);
        return ResponseEntity.ok(new RecyclingDeviceListJson(
                devices(List.of(point)).stream().map(this::json).toList()));
    }

    @Override
    public ResponseEntity<RecyclingDeviceJson> retireBinDevice(UUID deviceId) {
        currentCaller.get().require(Role.OPERATOR);
        return ResponseEntity.ok(
                json(points.retireDevice(deviceId, clock.instant()).orElseThrow(Access::notFound)));
    }

    private RecyclingDeviceJson json(Device device) {
        Bin bin = points.getBin(device.binId());
        Sensor sensor = device.sensor();
        return new RecyclingDeviceJson(
                        device.id(),
                        bin.pointId(),
                        Wire.material(bin.material()),
                        WireValues.time(device.registeredAt()))
                .retiredAt(WireValues.timeOrNull(device.retiredAt()))
                .sensor(
                        sensor == null
                                ? null
                                : new BinSensorJson(sensor.networkId(), sensor.externalId())
                                        .emptyMillimetres(sensor.emptyMillimetres())
                                        .fullMillimetres(sensor.fullMillimetres()));
    }

    private List<Device> devices(List<RecyclingPoint> listedPoints) {
        return points.listDevices(listedPoints.stream()
                .flatMap(point -> point.bins().stream())
                .map(Bin::id)
                .toList());
    }

    /// The bins' devices and the materials that have a price. A code opens a bin only if it has both.
    private record Equipment(Map<UUID, Device> devicesByBin, Set<Material> pricedMaterials) {

        boolean hasDevice(Bin bin) {
            return devicesByBin.containsKey(bin.id());
        }

        boolean opensByCode(Bin bin) {
            Device device = devicesByBin.get(bin.id());
            return device != null && device.sensor() == null && pricedMaterials.contains(bin.material());
        }
    }

    private Equipment equipment(List<RecyclingPoint> listedPoints) {
        return new Equipment(
                devices(listedPoints).stream().collect(Collectors.toMap(Device::binId, Function.identity())),
                prices.listPricedMaterials(clock.instant()));
    }

    private RecyclingPointJson json(
            RecyclingPoint point,
            Map<UUID, BinState> binStates,
            Equipment equipment,
            Function<BinState, Optional<Forecast>> forecast) {
        Instant now = clock.instant();
        return new RecyclingPointJson(
                        point.id(),
                        point.name(),
                        Wire.point(point.place()),
                        point.bins().stream()
                                .map(bin -> stream(bin, Optional.ofNullable(binStates.get(bin.id())), forecast, now)
                                        .hasDevice(equipment.hasDevice(bin))
                                        .opensByCode(equipment.opensByCode(bin)))
                                .toList(),
                        hours(point.hours()),
                        WireValues.time(point.registeredAt()))
                .secondName(point.secondName())
                .retiredAt(WireValues.timeOrNull(point.retiredAt()));
    }

    /// Maps a bin to its API type. Stale readings are omitted, because clients would mistake them for current
    /// ones.
    private BinStreamJson stream(
            Bin bin, Optional<BinState> state, Function<BinState, Optional<Forecast>> forecast, Instant now) {
        BinStreamJson stream =
                new BinStreamJson(Wire.material(bin.material()), bin.volumeLitres(), BinStreamJson.StateEnum.UNKNOWN);
        state.ifPresent(it -> {
            stream.lastReportedAt(WireValues.time(it.lastMeasuredAt()));
            stream.ageSeconds(
                    Math.max(0, Duration.between(it.lastMeasuredAt(), now).toSeconds()));
        });
        state.flatMap(it -> it.fillAt(now))
                .ifPresent(fill -> stream.state(BinStreamJson.StateEnum.KNOWN).fillPercent(fill));
        state.flatMap(it -> it.weightAt(now)).ifPresent(stream::weightGrams);
        state.flatMap(forecast)
                .ifPresent(it -> stream.fullAt(new FullAtJson(
                        WireValues.time(it.fullAt()),
                        WireValues.time(it.earliest()),
                        WireValues.time(it.latest()),
                        it.errorPercent(),
                        it.hoursKnown())));
        return stream;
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
