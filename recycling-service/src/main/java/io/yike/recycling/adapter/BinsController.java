package io.yike.recycling.adapter;

import io.yike.contracts.recycling.api.BinsApi;
import io.yike.contracts.recycling.model.NewBinJson;
import io.yike.contracts.recycling.model.RecyclingPointJson;
import io.yike.kit.http.OmittedFields;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.recycling.collecting.CreateCollectionJobs;
import io.yike.recycling.points.Points;
import io.yike.recycling.points.RegisterPoint;
import io.yike.recycling.points.domain.Bin;
import io.yike.recycling.points.domain.RecyclingPoint;
import io.yike.recycling.telemetry.StuckSensors;
import io.yike.recycling.wire.Access;
import io.yike.recycling.wire.Wire;
import java.time.Clock;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class BinsController implements BinsApi {

    private final Points points;
    private final PointViews views;
    private final RegisterPoint registerPoint;
    private final CreateCollectionJobs jobs;
    private final StuckSensors stuckSensors;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final Clock clock;

    BinsController(
            Points points,
            PointViews views,
            RegisterPoint registerPoint,
            CreateCollectionJobs jobs,
            StuckSensors stuckSensors,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            Clock clock) {
        this.points = points;
        this.views = views;
        this.registerPoint = registerPoint;
        this.jobs = jobs;
        this.stuckSensors = stuckSensors;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<RecyclingPointJson> addBin(String idempotencyKey, UUID pointId, NewBinJson request) {
        currentCaller.get().require(Role.OPERATOR);
        activePoint(pointId);
        record AddBinRequest(UUID pointId, NewBinJson bin) {}
        return idempotency.once(
                "addBin", idempotencyKey, new AddBinRequest(pointId, request), RecyclingPointJson.class, () -> {
                    if (!registerPoint.addBin(pointId, views.newBin(request, ""))) {
                        throw PointViews.tooManyBins();
                    }
                    return views.respond(activePoint(pointId));
                });
    }

    @Override
    public ResponseEntity<RecyclingPointJson> editBin(UUID binId, NewBinJson request) {
        Bin bin = activeBin(binId);
        if (OmittedFields.omits("schedule")) {
            request.setSchedule(Wire.schedule(bin.ownSchedule()));
        }
        if (!registerPoint.editBin(bin, views.newBin(request, ""))) {
            throw Access.notFound();
        }
        return respondWithJobs(bin);
    }

    @Override
    public ResponseEntity<RecyclingPointJson> removeBin(UUID binId) {
        UUID pointId = activePoint(bin(binId).pointId()).id();
        return views.respond(registerPoint.removeBin(pointId, binId).orElseThrow(PointViews::lastBin));
    }

    @Override
    public ResponseEntity<RecyclingPointJson> requestBinCollection(UUID binId) {
        Bin bin = activeBin(binId);
        jobs.setRequested(binId, true);
        return respond(bin);
    }

    @Override
    public ResponseEntity<RecyclingPointJson> withdrawBinCollection(UUID binId) {
        Bin bin = bin(binId);
        jobs.setRequested(binId, false);
        return respond(bin);
    }

    @Override
    public ResponseEntity<RecyclingPointJson> trustBinSensor(UUID binId) {
        Bin bin = bin(binId);
        stuckSensors.trust(binId, clock.instant());
        return respondWithJobs(bin);
    }

    /// Shows the next visit and the causes at once, which the background job would update a moment later.
    private ResponseEntity<RecyclingPointJson> respondWithJobs(Bin bin) {
        jobs.run();
        return respond(bin);
    }

    private ResponseEntity<RecyclingPointJson> respond(Bin bin) {
        return views.respond(points.find(bin.pointId()).orElseThrow());
    }

    private Bin bin(UUID binId) {
        currentCaller.get().require(Role.OPERATOR);
        return points.findBin(binId).orElseThrow(Access::notFound);
    }

    private Bin activeBin(UUID binId) {
        return activePoint(bin(binId).pointId()).bins().stream()
                .filter(bin -> bin.id().equals(binId))
                .findAny()
                .orElseThrow(Access::notFound);
    }

    private RecyclingPoint activePoint(UUID pointId) {
        return points.find(pointId).filter(point -> point.retiredAt() == null).orElseThrow(Access::notFound);
    }
}
