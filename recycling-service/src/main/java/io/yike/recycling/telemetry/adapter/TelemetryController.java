package io.yike.recycling.telemetry.adapter;

import io.yike.contracts.recycling.api.TelemetryApi;
import io.yike.contracts.recycling.model.AlarmJson;
import io.yike.contracts.recycling.model.AlarmPageJson;
import io.yike.contracts.recycling.model.ReadingBatchJson;
import io.yike.contracts.recycling.model.ReadingsReceiptJson;
import io.yike.contracts.recycling.model.RefusedReadingJson;
import io.yike.contracts.recycling.model.RefusedTelemetryJson;
import io.yike.contracts.recycling.model.RefusedTelemetryPageJson;
import io.yike.contracts.recycling.model.SigningKeyJson;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.points.Points;
import io.yike.recycling.points.domain.Bin;
import io.yike.recycling.points.domain.Device;
import io.yike.recycling.telemetry.Alarms;
import io.yike.recycling.telemetry.DeviceKeys;
import io.yike.recycling.telemetry.IngestReadings;
import io.yike.recycling.telemetry.IngestReadings.Answer;
import io.yike.recycling.telemetry.IngestReadings.BadReading;
import io.yike.recycling.telemetry.TelemetryRejections;
import io.yike.recycling.telemetry.domain.Alarm;
import io.yike.recycling.wire.Access;
import io.yike.recycling.wire.Wire;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.CacheControl;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class TelemetryController implements TelemetryApi {

    /// Limits the number of rejected readings that a response lists.
    private static final int MAX_LISTED_REJECTIONS = 50;

    private final IngestReadings ingestReadings;
    private final Alarms alarms;
    private final Points points;
    private final TelemetryRejections rejections;
    private final DeviceKeys keys;
    private final CurrentCaller currentCaller;

    TelemetryController(
            IngestReadings ingestReadings,
            Alarms alarms,
            Points points,
            TelemetryRejections rejections,
            DeviceKeys keys,
            CurrentCaller currentCaller) {
        this.ingestReadings = ingestReadings;
        this.alarms = alarms;
        this.points = points;
        this.rejections = rejections;
        this.keys = keys;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<ReadingsReceiptJson> reportReadings(UUID deviceId, ReadingBatchJson batch) {
        Access.requireDevice(currentCaller.get(), deviceId);
        return switch (ingestReadings.ingest(deviceId, batch.getSentAt().toInstant(), WireReadings.of(batch))) {
            case Answer.Unknown _ -> throw Access.notFound();
            case Answer.Retired _ -> throw Wire.conflict("device_retired", "The device is retired");
            case Answer.Taken(int kept, int repeated, var refused, var _)
            when kept + repeated == 0 ->
                throw new ProblemException(Problem.unprocessable(
                        "readings_refused",
                        "All readings were rejected",
                        refused.stream()
                                .limit(MAX_LISTED_REJECTIONS)
                                .map(one -> new FieldProblem(field(one), WireValues.wireValue(one.fault()), null))
                                .toArray(FieldProblem[]::new)));
            case Answer.Taken taken ->
                ResponseEntity.ok(new ReadingsReceiptJson(
                        taken.kept(),
                        taken.repeated(),
                        taken.refused().stream()
                                .limit(MAX_LISTED_REJECTIONS)
                                .map(one -> new RefusedReadingJson(field(one), WireValues.wireValue(one.fault())))
                                .toList(),
                        taken.clockOff().toSeconds()));
        };
    }

    private static String field(BadReading refused) {
        String reading = "readings[" + refused.index() + "]";
        String field = refused.fault().field();
        return field.isEmpty() ? reading : reading + "." + field;
    }

    @Override
    public ResponseEntity<SigningKeyJson> getSigningKey(UUID deviceId) {
        Caller caller = currentCaller.get();
        caller.require(Role.DEVICE, Role.OPERATOR);
        if (!caller.has(Role.OPERATOR) && !caller.is(Role.DEVICE, deviceId)) {
            throw Access.notFound();
        }
        Device device = points.findDevice(deviceId).orElseThrow(Access::notFound);
        if (device.isRetired()) {
            throw Wire.conflict("device_retired", "The device is retired");
        }
        return ResponseEntity.ok()
                .cacheControl(CacheControl.noStore())
                .body(new SigningKeyJson(
                        deviceId,
                        SigningKeyJson.AlgorithmEnum.HMAC_SHA256,
                        Base64.getUrlEncoder().withoutPadding().encodeToString(keys.of(deviceId))));
    }

    @Override
    public ResponseEntity<RefusedTelemetryPageJson> listRefusedTelemetry(
            @Nullable String cursor, @Nullable Integer limit) {
        currentCaller.get().require(Role.OPERATOR);
        var page = Page.of(
                limit,
                size -> rejections.list(Page.after(cursor), size),
                refused -> new Cursor(refused.lastAt(), refused.id()));
        return ResponseEntity.ok(new RefusedTelemetryPageJson(page.items().stream()
                        .map(refused -> new RefusedTelemetryJson(
                                        refused.code(), refused.count(), WireValues.time(refused.lastAt()))
                                .deviceId(refused.deviceId()))
                        .toList())
                .nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<AlarmPageJson> listAlarms(
            @Nullable Boolean open, @Nullable String cursor, @Nullable Integer limit) {
        currentCaller.get().require(Role.OPERATOR);
        var page = Page.of(
                limit,
                size -> alarms.list(open, Page.after(cursor), size),
                alarm -> new Cursor(alarm.raisedAt(), alarm.id()));
        Map<UUID, Bin> bins =
                points.findBins(page.items().stream().map(Alarm::binId).toList());
        return ResponseEntity.ok(new AlarmPageJson(
                        page.map(alarm -> json(alarm, Objects.requireNonNull(bins.get(alarm.binId())))))
                .nextCursor(page.nextCursor()));
    }

    private static AlarmJson json(Alarm alarm, Bin bin) {
        return new AlarmJson(
                        alarm.id(),
                        bin.pointId(),
                        Wire.material(bin.material()),
                        AlarmJson.KindEnum.fromValue(WireValues.wireValue(alarm.kind())),
                        WireValues.time(alarm.raisedAt()))
                .binId(bin.id())
                .materialCode(bin.cityMaterial().code())
                .materialName(bin.cityMaterial().name())
                .materialSecondName(bin.cityMaterial().secondName())
                .clearedAt(WireValues.timeOrNull(alarm.clearedAt()));
    }
}
