package io.yike.order.erasing;

import io.yike.contracts.order.api.PrivacyApi;
import io.yike.contracts.order.model.ErasureAtServiceJson;
import io.yike.contracts.order.model.ErasureJson;
import io.yike.contracts.order.model.ErasureRequestJson;
import io.yike.contracts.order.model.ErasureWaitJson;
import io.yike.contracts.order.model.RecipientReadingJson;
import io.yike.contracts.order.model.RecipientReadingPageJson;
import io.yike.contracts.order.model.ResidentExportJson;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.order.erasing.Erasure.State;
import io.yike.order.wire.Wire;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class PrivacyController implements PrivacyApi {

    private final EraseResident eraseResident;
    private final CallErasureOff callErasureOff;
    private final ExportResident exportResident;
    private final Erasures erasures;
    private final RecipientReadings readings;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final Clock clock;

    PrivacyController(
            EraseResident eraseResident,
            CallErasureOff callErasureOff,
            ExportResident exportResident,
            Erasures erasures,
            RecipientReadings readings,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            Clock clock) {
        this.eraseResident = eraseResident;
        this.callErasureOff = callErasureOff;
        this.exportResident = exportResident;
        this.erasures = erasures;
        this.readings = readings;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<ErasureJson> eraseResident(String idempotencyKey, ErasureRequestJson request) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.OPERATOR);
        UUID residentId = request.getResidentId();
        if (!concerns(residentId, caller)) {
            throw Wire.refused("resident_unknown", "No such resident", "residentId");
        }
        List<UnderWay> elsewhere = eraseResident.underWayElsewhere(residentId);
        return idempotency.once("eraseResident", idempotencyKey, request, ErasureJson.class, () -> {
            var erasure = eraseResident.erase(residentId, elsewhere);
            return ResponseEntity.created(URI.create("/v1/erasures/" + erasure.id()))
                    .body(view(erasure));
        });
    }

    /// Called off again, it is as before.
    @Override
    public ResponseEntity<ErasureJson> callErasureOff(UUID erasureId) {
        var seen = concerning(erasureId);
        var after = callErasureOff.callOff(erasureId, seen.residentId());
        if (after.state() instanceof State.Begun) {
            throw new ProblemException(
                    Problem.conflict("erasure_begun", "The erasure has started and cannot be cancelled"));
        }
        return ResponseEntity.ok(view(after));
    }

    @Override
    public ResponseEntity<ResidentExportJson> exportResident(UUID residentId) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.OPERATOR);
        if (!concerns(residentId, caller)) {
            throw new ProblemException(Problem.notFound());
        }
        Map<String, Object> records = exportResident.export(residentId);
        return ResponseEntity.ok()
                .header(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"yike-" + residentId + ".json\"")
                .body(new ResidentExportJson(residentId, WireValues.time(clock.instant()), records));
    }

    @Override
    public ResponseEntity<ErasureJson> getErasure(UUID erasureId) {
        return ResponseEntity.ok(view(concerning(erasureId)));
    }

    private Erasure concerning(UUID erasureId) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.OPERATOR);
        return erasures.find(erasureId)
                .filter(erasure -> concerns(erasure.residentId(), caller))
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
    }

    @Override
    public ResponseEntity<RecipientReadingPageJson> listRecipientReadings(
            @Nullable UUID orderId, @Nullable UUID residentId, @Nullable String cursor, Integer limit) {
        currentCaller.get().require(Role.OPERATOR);
        Page<RecipientReadings.Reading> page = Page.of(
                limit,
                most -> readings.list(orderId, residentId, Page.after(cursor), most),
                reading -> new Cursor(reading.readAt(), reading.id()));
        return ResponseEntity.ok(new RecipientReadingPageJson(page.map(reading -> new RecipientReadingJson(
                        reading.orderId(), reading.reader(), WireValues.time(reading.readAt()))))
                .nextCursor(page.nextCursor()));
    }

    private static boolean concerns(UUID residentId, Caller caller) {
        return caller.has(Role.OPERATOR) || caller.is(Role.RESIDENT, residentId);
    }

    private static ErasureJson view(Erasure erasure) {
        Map<String, Instant> forgottenAt =
                erasure.state() instanceof State.Begun begun ? begun.forgottenAt() : Map.of();
        List<ErasureAtServiceJson> services = Erasure.SERVICES.stream()
                .map(service -> at(service, forgottenAt.get(service)))
                .toList();
        ErasureJson view = new ErasureJson(
                erasure.id(),
                erasure.residentId(),
                switch (erasure.state()) {
                    case State.Waiting _ -> ErasureJson.StateEnum.WAITING;
                    case State.Begun begun ->
                        begun.isDone() ? ErasureJson.StateEnum.DONE : ErasureJson.StateEnum.UNDER_WAY;
                    case State.CalledOff _ -> ErasureJson.StateEnum.CALLED_OFF;
                },
                WireValues.time(erasure.requestedAt()),
                services);
        return erasure.state() instanceof State.Waiting(List<UnderWay> waitsFor)
                ? view.waitsFor(
                        waitsFor.stream().map(PrivacyController::hindrance).toList())
                : view;
    }

    private static ErasureWaitJson hindrance(UnderWay underWay) {
        Instant until = underWay.until();
        return new ErasureWaitJson(underWay.service(), underWay.what())
                .id(underWay.id())
                .until(until == null ? null : WireValues.time(until));
    }

    private static ErasureAtServiceJson at(String service, @Nullable Instant forgottenAt) {
        return forgottenAt == null
                ? new ErasureAtServiceJson(service, ErasureAtServiceJson.StateEnum.PENDING)
                : new ErasureAtServiceJson(service, ErasureAtServiceJson.StateEnum.FORGOTTEN)
                        .forgottenAt(WireValues.time(forgottenAt));
    }
}
