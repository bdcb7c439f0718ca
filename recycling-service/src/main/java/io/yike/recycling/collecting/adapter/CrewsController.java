package io.yike.recycling.collecting.adapter;

import io.yike.contracts.recycling.api.CrewsApi;
import io.yike.contracts.recycling.model.CollectionJobPageJson;
import io.yike.contracts.recycling.model.CollectionJobStateJson;
import io.yike.contracts.recycling.model.CrewJson;
import io.yike.contracts.recycling.model.CrewListJson;
import io.yike.contracts.recycling.model.CrewLoadJson;
import io.yike.contracts.recycling.model.CrewRouteJson;
import io.yike.contracts.recycling.model.DeedJson;
import io.yike.contracts.recycling.model.NewCrewJson;
import io.yike.contracts.recycling.model.NewPlantJson;
import io.yike.contracts.recycling.model.PlantJson;
import io.yike.contracts.recycling.model.PlantListJson;
import io.yike.contracts.recycling.model.RoutePlanJson;
import io.yike.contracts.recycling.model.StopOutcomeReportJson;
import io.yike.contracts.recycling.model.StopReceiptJson;
import io.yike.contracts.recycling.model.UnloadReportJson;
import io.yike.contracts.recycling.model.UnloadingJson;
import io.yike.contracts.recycling.model.UnplannedJobJson;
import io.yike.contracts.recycling.model.UnplannedWhyJson;
import io.yike.kit.http.EntityTag;
import io.yike.kit.http.TakenAsSent;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Stripped;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.collecting.Crews;
import io.yike.recycling.collecting.DriveRoute;
import io.yike.recycling.collecting.Jobs;
import io.yike.recycling.collecting.PlanRoutes;
import io.yike.recycling.collecting.RegisterCrew;
import io.yike.recycling.collecting.RunShift;
import io.yike.recycling.collecting.StopAnswer;
import io.yike.recycling.collecting.StopReport;
import io.yike.recycling.collecting.Stops;
import io.yike.recycling.collecting.domain.BinProblem;
import io.yike.recycling.collecting.domain.Crew;
import io.yike.recycling.collecting.domain.CrewNotice;
import io.yike.recycling.collecting.domain.JobState;
import io.yike.recycling.collecting.domain.Loaded;
import io.yike.recycling.collecting.domain.Plant;
import io.yike.recycling.collecting.domain.Stop.StopOutcome;
import io.yike.recycling.custody.domain.WasteStream;
import io.yike.recycling.points.Materials;
import io.yike.recycling.wire.Access;
import io.yike.recycling.wire.Wire;
import io.yike.travel.Coordinate;
import io.yike.travel.Mode;
import io.yike.travel.TravelTime;
import io.yike.travel.TravelTimes;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class CrewsController implements CrewsApi {

    private final Materials materials;
    private final NoticeViews notices;
    private final NotifyCrew notifyCrew;
    private final Crews crews;
    private final Jobs jobs;
    private final Stops stops;
    private final RegisterCrew registerCrew;
    private final RunShift runShift;
    private final PlanRoutes planRoutes;
    private final DriveRoute driveRoute;
    private final TravelTimes travelTimes;
    private final CrewViews views;
    private final RecyclingSettings settings;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final Clock clock;

    CrewsController(
            Materials materials,
            NoticeViews notices,
            NotifyCrew notifyCrew,
            Crews crews,
            Jobs jobs,
            Stops stops,
            RegisterCrew registerCrew,
            RunShift runShift,
            PlanRoutes planRoutes,
            DriveRoute driveRoute,
            TravelTimes travelTimes,
            CrewViews views,
            RecyclingSettings settings,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            Clock clock) {
        this.materials = materials;
        this.notices = notices;
        this.notifyCrew = notifyCrew;
        this.crews = crews;
        this.jobs = jobs;
        this.stops = stops;
        this.registerCrew = registerCrew;
        this.runShift = runShift;
        this.planRoutes = planRoutes;
        this.driveRoute = driveRoute;
        this.travelTimes = travelTimes;
        this.views = views;
        this.settings = settings;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.clock = clock;
    }

    // ---- plants and crews

    @Override
    public ResponseEntity<PlantJson> registerPlant(String idempotencyKey, NewPlantJson request) {
        currentCaller.get().require(Role.OPERATOR);
        return idempotency.once("registerPlant", idempotencyKey, request, PlantJson.class, () -> {
            var plant = registerCrew.registerPlant(
                    Wire.names(request.getName(), request.getSecondName(), null), Wire.coordinate(request.getPlace()));
            return ResponseEntity.created(URI.create("/v1/plants")).body(CrewWire.json(plant));
        });
    }

    @Override
    public ResponseEntity<PlantListJson> listPlants() {
        currentCaller.get().require(Role.CREW, Role.PLANT, Role.OPERATOR);
        return ResponseEntity.ok(new PlantListJson(
                crews.listPlants().stream().map(CrewWire::json).toList()));
    }

    @Override
    public ResponseEntity<PlantJson> getPlant(UUID plantId) {
        currentCaller.get().require(Role.CREW, Role.PLANT, Role.OPERATOR);
        return respond(crews.findPlant(plantId).orElseThrow(Access::notFound));
    }

    private static ResponseEntity<PlantJson> respond(Plant plant) {
        return ResponseEntity.ok().eTag(EntityTag.of(plant.version())).body(CrewWire.json(plant));
    }

    @Override
    public ResponseEntity<PlantJson> editPlant(String ifMatch, UUID plantId, NewPlantJson request) {
        currentCaller.get().require(Role.OPERATOR);
        var before = crews.findPlant(plantId).orElseThrow(Access::notFound);
        Wire.requireVersion(ifMatch, before.version());
        return respond(registerCrew
                .editPlant(
                        before,
                        Wire.names(request.getName(), request.getSecondName(), before.secondName()),
                        Wire.coordinate(request.getPlace()))
                .orElseThrow(Wire::stale));
    }

    @Override
    public ResponseEntity<PlantJson> retirePlant(UUID plantId) {
        currentCaller.get().require(Role.OPERATOR);
        UUID existingId = crews.findPlant(plantId).orElseThrow(Access::notFound).id();
        return respond(registerCrew
                .retirePlant(existingId)
                .orElseThrow(() -> Wire.conflict("plant_in_use", "Crews still unload at the plant")));
    }

    @Override
    public ResponseEntity<CrewJson> registerCrew(String idempotencyKey, NewCrewJson request) {
        currentCaller.get().require(Role.OPERATOR);
        // Earlier releases hashed the request without these lists.
        if (List.of().equals(request.getMaterialCodes()) && List.of().equals(request.getWeekdays())) {
            request.materialCodes(null).weekdays(null);
        }
        return idempotency.once("registerCrew", idempotencyKey, request, CrewJson.class, () -> {
            var outcome = registerCrew.register(CrewWire.definition(request, null, materials.list()));
            return switch (outcome) {
                case RegisterCrew.Answer.Registered(var crew) ->
                    ResponseEntity.created(URI.create("/v1/crews/" + crew.id() + "/route"))
                            .body(views.json(crew));
                case RegisterCrew.Answer.Denied(RegisterCrew.CrewFault reason) -> throw CrewWire.refusal(reason);
            };
        });
    }

    @Override
    public ResponseEntity<CrewJson> getCrew(UUID crewId) {
        return respond(views.accessibleCrew(crewId));
    }

    private ResponseEntity<CrewJson> respond(Crew crew) {
        return ResponseEntity.ok().eTag(EntityTag.of(crew.version())).body(views.json(crew));
    }

    @Override
    @TakenAsSent("materialCodes")
    public ResponseEntity<CrewJson> editCrew(String ifMatch, UUID crewId, NewCrewJson request) {
        currentCaller.get().require(Role.OPERATOR);
        var before = crews.findCrew(crewId).orElseThrow(Access::notFound);
        Wire.requireVersion(ifMatch, before.version());
        return respondToChange(notifyCrew.ofEdit(
                crewId, () -> registerCrew.edit(before, CrewWire.definition(request, before, materials.list()))));
    }

    @Override
    public ResponseEntity<CrewJson> retireCrew(UUID crewId, Integer cancelsAtMost) {
        currentCaller.get().require(Role.OPERATOR);
        UUID existingId = crews.findCrew(crewId).orElseThrow(Access::notFound).id();
        return respondToChange(registerCrew.retire(existingId, cancelsAtMost, views.actor()));
    }

    private ResponseEntity<CrewJson> respondToChange(RegisterCrew.Answer outcome) {
        return switch (outcome) {
            case RegisterCrew.Answer.Registered(var crew) -> respond(crew);
            case RegisterCrew.Answer.Denied(RegisterCrew.CrewFault reason) -> throw CrewWire.refusal(reason);
        };
    }

    @Override
    public ResponseEntity<CrewListJson> listCrews() {
        currentCaller.get().require(Role.OPERATOR);
        return ResponseEntity.ok(new CrewListJson(views.crewsJson(crews.listCrews())));
    }

    // ---- shifts and unloading

    @Override
    public ResponseEntity<CrewJson> startCrewShift(UUID crewId, @Nullable DeedJson action) {
        return shift(notifyCrew.ofShift(
                views.accessibleCrew(crewId),
                CrewNotice.Kind.SHIFT_STARTED,
                null,
                () -> runShift.start(crewId, happenedAt(action))));
    }

    @Override
    public ResponseEntity<CrewJson> endCrewShift(UUID crewId, @Nullable DeedJson action) {
        return shift(notifyCrew.ofShift(
                views.accessibleCrew(crewId),
                CrewNotice.Kind.SHIFT_ENDED,
                null,
                () -> runShift.end(crewId, happenedAt(action))));
    }

    private Instant happenedAt(@Nullable DeedJson action) {
        return Wire.happenedAt(action == null ? null : action.getHappenedAt(), clock.instant());
    }

    private static ResponseEntity<CrewJson> shift(RunShift.Answer outcome) {
        return switch (outcome) {
            case RunShift.Answer.Done(var crew, var shift) -> ResponseEntity.ok(CrewWire.json(crew, shift));
            case RunShift.Answer.Denied(RunShift.ShiftRefusal reason) -> throw CrewWire.refusal(reason);
            case RunShift.Answer.Unloaded _, RunShift.Answer.MoreThanLoaded _ ->
                throw new IllegalStateException("A shift change returned an unloading result");
        };
    }

    @Override
    public ResponseEntity<UnloadingJson> unload(String idempotencyKey, UUID crewId, UnloadReportJson request) {
        views.accessibleCrew(crewId);
        record UnloadRequest(UUID crewId, UnloadReportJson report) {}
        return idempotency.once(
                "unload",
                idempotencyKey,
                new UnloadRequest(crewId, request),
                UnloadingJson.class,
                () -> switch (notifyCrew.ofUnloading(
                        crewId,
                        () -> runShift.unload(
                                crewId,
                                request.getPlantId(),
                                CrewWire.refused(request),
                                request.getProof(),
                                Wire.happenedAt(request.getHappenedAt(), clock.instant())))) {
                    case RunShift.Answer.Unloaded(Loaded loaded, UUID plantId, Instant at) ->
                        ResponseEntity.ok(new UnloadingJson(
                                crewId, plantId, loaded.grams() / 1000, loaded.litres(), WireValues.time(at)));
                    case RunShift.Answer.MoreThanLoaded(WasteStream stream) ->
                        throw Wire.unprocessable(
                                "more_than_loaded",
                                "The refused weight exceeds the load",
                                "refused[" + CrewWire.indexOf(request, stream) + "].weightGrams");
                    case RunShift.Answer.Denied(RunShift.ShiftRefusal reason) -> throw CrewWire.refusal(reason);
                    case RunShift.Answer.Done _ -> throw new IllegalStateException("Unloading returned a shift result");
                });
    }

    @Override
    public ResponseEntity<CrewRouteJson> getCrewRoute(UUID crewId) {
        return ResponseEntity.ok(route(views.accessibleCrew(crewId)));
    }

    private CrewRouteJson route(Crew crew) {
        LocalDate day = crew.day(clock.instant(), settings.zone());
        var activeStops = stops.listActive(crew.id(), day);
        Coordinate origin = crews.findLastPlace(crew.id(), day).orElse(crew.depot());
        List<Coordinate> path = new ArrayList<>(List.of(origin));
        activeStops.forEach(stop -> path.add(stop.place()));
        if (!activeStops.isEmpty()) {
            path.add(crews.findPlant(crew.plantId()).orElseThrow().place());
            path.add(crew.depot());
        }
        double metres =
                travelTimes.pairs(path.subList(0, path.size() - 1), path.subList(1, path.size()), Mode.DRIVING).stream()
                        .mapToDouble(TravelTime::metres)
                        .sum();
        Loaded loaded = crews.loaded(crew.id());
        var finished = stops.listFinished(crew.id(), day);
        return new CrewRouteJson(
                        crew.id(),
                        Math.round(metres),
                        new CrewLoadJson(loaded.grams() / 1000, loaded.litres()),
                        views.json(activeStops))
                .origin(Wire.point(origin))
                .finishedStops(finished.size())
                .laterStops(stops.countLater(crew.id()))
                .lastStop(finished.isEmpty() ? null : views.json(finished.getFirst()))
                .notices(notices.list(crew, day));
    }

    // ---- jobs and plans

    @Override
    public ResponseEntity<CollectionJobPageJson> listCollectionJobs(
            @Nullable CollectionJobStateJson state, @Nullable String cursor, @Nullable Integer limit) {
        currentCaller.get().require(Role.OPERATOR);
        JobState stateFilter = state == null ? null : WireValues.constant(JobState.class, state.getValue());
        var page = Page.of(
                limit,
                size -> jobs.list(stateFilter, Page.after(cursor), size),
                job -> new Cursor(job.raisedAt(), job.id()));
        return ResponseEntity.ok(new CollectionJobPageJson(
                        page.items().stream().map(CrewWire::json).toList())
                .nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<RoutePlanJson> planRoutes(String idempotencyKey) {
        currentCaller.get().require(Role.OPERATOR);
        return idempotency.once(
                "planRoutes",
                idempotencyKey,
                Map.of(),
                RoutePlanJson.class,
                () -> switch (planRoutes.planWithNewTimes()) {
                    case PlanRoutes.Answer.UnderWay _ ->
                        throw Wire.conflict("planning_under_way", "Route planning is already in progress");
                    case PlanRoutes.Answer.Planned(List<UUID> crewIds, var unplanned) ->
                        ResponseEntity.created(URI.create("/v1/collection-jobs"))
                                .body(new RoutePlanJson(
                                        crewIds.stream()
                                                .map(id ->
                                                        route(crews.findCrew(id).orElseThrow()))
                                                .toList(),
                                        unplanned.stream()
                                                .map(one -> new UnplannedJobJson(
                                                        one.jobId(),
                                                        UnplannedWhyJson.fromValue(
                                                                WireValues.wireValue(one.unplannedReason()))))
                                                .toList()));
                });
    }

    // ---- stops

    @Override
    public ResponseEntity<StopReceiptJson> arriveAtStop(UUID stopId, @Nullable DeedJson action) {
        return receipt(driveRoute.arrive(views.accessibleStop(stopId), happenedAt(action)));
    }

    @Override
    public ResponseEntity<StopReceiptJson> finishStop(UUID stopId, StopOutcomeReportJson report) {
        UUID accessibleId = views.accessibleStop(stopId);
        String reason = report.getReason();
        List<UUID> photoIds = report.getPhotoIds();
        var stopReport = new StopReport(
                WireValues.constant(StopOutcome.class, report.getOutcome().getValue()),
                report.getWeightGrams(),
                Boolean.TRUE.equals(report.getWeightEstimated()),
                CrewWire.items(
                        report.getOutcome(),
                        report.getRefusedLines(),
                        report.getCollectedQuantities(),
                        report.getExtraItems(),
                        report.getCashReceived()),
                report.getProblem() == null
                        ? null
                        : WireValues.constant(
                                BinProblem.class, report.getProblem().getValue()),
                reason == null ? null : Stripped.text(reason, "reason"),
                photoIds == null ? List.of() : photoIds);
        Instant at = Wire.happenedAt(report.getHappenedAt(), clock.instant());
        return receipt(notifyCrew.ofReport(
                accessibleId, CrewNotice.Kind.STOP_FINISHED, () -> driveRoute.finish(accessibleId, stopReport, at)));
    }

    private ResponseEntity<StopReceiptJson> receipt(StopAnswer answer) {
        StopAnswer.Done done = CrewWire.doneOrThrow(answer);
        return ResponseEntity.ok(new StopReceiptJson(views.json(done.stop()))
                .next(done.next().map(views::json).orElse(null)));
    }
}
