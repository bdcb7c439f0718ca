package io.yike.recycling.adapter;

import io.yike.contracts.recycling.api.PointsApi;
import io.yike.contracts.recycling.model.BinSensorJson;
import io.yike.contracts.recycling.model.MaterialJson;
import io.yike.contracts.recycling.model.NewBinJson;
import io.yike.contracts.recycling.model.NewDeviceJson;
import io.yike.contracts.recycling.model.NewPointJson;
import io.yike.contracts.recycling.model.NewStreamJson;
import io.yike.contracts.recycling.model.PointEditJson;
import io.yike.contracts.recycling.model.PointHoursJson;
import io.yike.contracts.recycling.model.PointLevelJson;
import io.yike.contracts.recycling.model.PointOrderJson;
import io.yike.contracts.recycling.model.RecyclingDeviceJson;
import io.yike.contracts.recycling.model.RecyclingDeviceListJson;
import io.yike.contracts.recycling.model.RecyclingPointJson;
import io.yike.contracts.recycling.model.RecyclingPointPageJson;
import io.yike.kit.http.EntityTag;
import io.yike.kit.http.FixedFields;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.time.Opening;
import io.yike.kit.time.OpeningHours;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.points.Materials;
import io.yike.recycling.points.Points;
import io.yike.recycling.points.RegisterDevice;
import io.yike.recycling.points.RegisterPoint;
import io.yike.recycling.points.domain.Bin;
import io.yike.recycling.points.domain.Device;
import io.yike.recycling.points.domain.Material;
import io.yike.recycling.points.domain.RecyclingPoint;
import io.yike.recycling.points.domain.Sensor;
import io.yike.recycling.sensors.ConnectSensor;
import io.yike.recycling.wire.Access;
import io.yike.recycling.wire.Wire;
import jakarta.servlet.http.HttpServletRequest;
import java.net.URI;
import java.time.Clock;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class PointsController implements PointsApi {

    private final Points points;
    private final PointSearch search;
    private final Materials materials;
    private final PointViews views;
    private final RegisterPoint registerPoint;
    private final RegisterDevice registerDevice;
    private final ConnectSensor connectSensor;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final HttpServletRequest http;
    private final Clock clock;

    PointsController(
            Points points,
            PointSearch search,
            Materials materials,
            PointViews views,
            RegisterPoint registerPoint,
            RegisterDevice registerDevice,
            ConnectSensor connectSensor,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            HttpServletRequest http,
            Clock clock) {
        this.http = http;
        this.points = points;
        this.search = search;
        this.materials = materials;
        this.views = views;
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
        // Earlier releases hashed the request without this list.
        if (List.of().equals(request.getBins())) {
            request.setBins(null);
        }
        if (request.getStreams().isEmpty() && request.getBins() == null) {
            throw new ProblemException(Problem.malformed("streams", "too_short", "A point needs at least one bin"));
        }
        return idempotency.once("registerPoint", idempotencyKey, request, RecyclingPointJson.class, () -> {
            var point = registerPoint.register(
                    Wire.names(request.getName(), request.getSecondName(), null),
                    Wire.coordinate(request.getPlace()),
                    newBins(request),
                    hours(request.getHours()),
                    Boolean.TRUE.equals(request.getResidentsOnly()));
            return ResponseEntity.created(URI.create("/v1/recycling-points/" + point.id()))
                    .eTag(EntityTag.of(point.version()))
                    .body(views.json(List.of(point)).getFirst());
        });
    }

    private List<RegisterPoint.NewBin> newBins(NewPointJson request) {
        List<RegisterPoint.NewBin> bins = new ArrayList<>();
        Set<Material> seen = EnumSet.noneOf(Material.class);
        for (NewStreamJson stream : request.getStreams()) {
            Material family = Wire.material(stream.getMaterial());
            if (!seen.add(family)) {
                throw Wire.unprocessable(
                        "material_twice", "A material is listed twice", "streams[" + bins.size() + "].material");
            }
            bins.add(new RegisterPoint.NewBin(materials.standard(family), stream.getVolumeLitres(), null));
        }
        List<NewBinJson> given = Objects.requireNonNullElse(request.getBins(), List.of());
        for (int index = 0; index < given.size(); index++) {
            bins.add(views.newBin(given.get(index), "bins[" + index + "]."));
        }
        if (bins.size() > RegisterPoint.MAX_BINS) {
            throw PointViews.tooManyBins();
        }
        return bins;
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
        var bins = before.bins().stream()
                .map(bin -> Map.of(
                        "material", Wire.material(bin.material()),
                        "materialCode", bin.cityMaterial().code(),
                        "volumeLitres", bin.volumeLitres()))
                .toList();
        FixedFields.requireUnchanged(Map.of("streams", bins, "bins", bins), "streams", "bins");
        return views.respond(registerPoint
                .edit(
                        new Points.Edit(
                                pointId,
                                version,
                                Wire.names(request.getName(), request.getSecondName(), before.secondName()),
                                Wire.coordinate(request.getPlace()),
                                Objects.requireNonNullElse(request.getResidentsOnly(), before.isResidentsOnly())),
                        hours(request.getHours()))
                .orElseThrow(Wire::stale));
    }

    @Override
    public ResponseEntity<RecyclingPointJson> retirePoint(UUID pointId) {
        currentCaller.get().require(Role.OPERATOR);
        UUID existingId = points.find(pointId).orElseThrow(Access::notFound).id();
        return views.respond(registerPoint.retire(existingId));
    }

    @Override
    public ResponseEntity<RecyclingPointPageJson> listPoints(
            @Nullable MaterialJson material,
            @Nullable String cursor,
            @Nullable Integer limit,
            @Nullable String q,
            @Nullable PointLevelJson level,
            @Nullable PointOrderJson order,
            @Nullable Boolean reversed) {
        var filter = new PointSearch.Filter(
                material == null ? null : Wire.material(material),
                Objects.requireNonNullElse(q, ""),
                level,
                http.getUserPrincipal() != null && currentCaller.get().has(Role.OPERATOR));
        PointOrderJson sorted = Objects.requireNonNullElse(order, PointOrderJson.NEWEST);
        boolean isReversed = Boolean.TRUE.equals(reversed);
        Page<PointSearch.Found> page = sorted == PointOrderJson.NEWEST && !isReversed
                ? Page.of(
                        limit,
                        size -> search.list(filter, sorted, false, Page.after(cursor), size),
                        found -> new Cursor(found.registeredAt(), found.pointId()))
                : Page.ofRanking(
                        cursor,
                        Objects.requireNonNull(limit),
                        size -> search.list(filter, sorted, isReversed, null, size));
        Map<UUID, RecyclingPoint> byId = points.find(page.map(PointSearch.Found::pointId));
        return ResponseEntity.ok(new RecyclingPointPageJson(
                        views.json(page.map(found -> Objects.requireNonNull(byId.get(found.pointId())))))
                .nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<RecyclingPointJson> getPoint(UUID pointId) {
        return views.respond(points.find(pointId).orElseThrow(Access::notFound));
    }

    @Override
    public ResponseEntity<RecyclingDeviceJson> registerDevice(
            String idempotencyKey, UUID pointId, NewDeviceJson request, Boolean replace) {
        currentCaller.get().require(Role.OPERATOR);
        var point = points.find(pointId).filter(it -> it.retiredAt() == null).orElseThrow(Access::notFound);
        return idempotency.once(
                "registerDevice",
                idempotencyKey,
                Map.of("pointId", pointId, "request", request),
                RecyclingDeviceJson.class,
                () -> {
                    List<Bin> bins = point.bins(Wire.material(request.getMaterial()), request.getBinId());
                    if (bins.isEmpty()) {
                        throw Wire.unprocessable(
                                "material_unknown", "The point does not accept this material", "material");
                    }
                    if (bins.size() > 1) {
                        throw new ProblemException(Problem.malformed(
                                "binId",
                                "required",
                                "must be one of " + bins.stream().map(Bin::id).toList()));
                    }
                    Bin bin = bins.getFirst();
                    BinSensorJson sensor = request.getSensor();
                    if (!replace && hasOtherDevice(bin, sensor)) {
                        throw new ProblemException(
                                Problem.malformed("replace", "required", "must be true to retire the bin's device"));
                    }
                    Device device = sensor == null ? registerDevice.register(bin) : connect(bin, sensor);
                    return ResponseEntity.created(URI.create("/v1/devices/" + device.id()))
                            .body(json(device));
                });
    }

    /// A sensor is registered again to change its distances, which retires no other device.
    private boolean hasOtherDevice(Bin bin, @Nullable BinSensorJson given) {
        return points.listDevices(List.of(bin.id())).stream()
                .map(Device::sensor)
                .anyMatch(sensor -> sensor == null
                        || given == null
                        || !sensor.networkId().equals(given.getNetworkId())
                        || !sensor.externalId().equalsIgnoreCase(given.getExternalId()));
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
        Map<UUID, Bin> bins = point.bins().stream().collect(Collectors.toMap(Bin::id, bin -> bin));
        return ResponseEntity.ok(new RecyclingDeviceListJson(points.listDevices(List.copyOf(bins.keySet())).stream()
                .map(device -> json(device, Objects.requireNonNull(bins.get(device.binId()))))
                .toList()));
    }

    @Override
    public ResponseEntity<RecyclingDeviceJson> retireBinDevice(UUID deviceId) {
        currentCaller.get().require(Role.OPERATOR);
        return ResponseEntity.ok(
                json(points.retireDevice(deviceId, clock.instant()).orElseThrow(Access::notFound)));
    }

    private RecyclingDeviceJson json(Device device) {
        return json(device, points.getBin(device.binId()));
    }

    private static RecyclingDeviceJson json(Device device, Bin bin) {
        Sensor sensor = device.sensor();
        return new RecyclingDeviceJson(
                        device.id(),
                        bin.pointId(),
                        Wire.material(bin.material()),
                        WireValues.time(device.registeredAt()))
                .binId(bin.id())
                .materialCode(bin.cityMaterial().code())
                .retiredAt(WireValues.timeOrNull(device.retiredAt()))
                .sensor(
                        sensor == null
                                ? null
                                : new BinSensorJson(sensor.networkId(), sensor.externalId())
                                        .emptyMillimetres(sensor.emptyMillimetres())
                                        .fullMillimetres(sensor.fullMillimetres()));
    }
}
