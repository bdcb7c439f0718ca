package io.yike.recycling.today;

import io.yike.contracts.recycling.api.CollectionDayApi;
import io.yike.contracts.recycling.model.BinCauseJson;
import io.yike.contracts.recycling.model.BinProblemJson;
import io.yike.contracts.recycling.model.CollectionDayJson;
import io.yike.contracts.recycling.model.CollectionIssueJson;
import io.yike.contracts.recycling.model.CollectionIssueReasonJson;
import io.yike.contracts.recycling.model.CrewOffRoadJson;
import io.yike.contracts.recycling.model.DayPointJson;
import io.yike.contracts.recycling.model.DayPointListJson;
import io.yike.contracts.recycling.model.DueBinJson;
import io.yike.contracts.recycling.model.DueBinListJson;
import io.yike.contracts.recycling.model.DueBinStateJson;
import io.yike.contracts.recycling.model.MaterialDayJson;
import io.yike.contracts.recycling.model.NextCollectionDayJson;
import io.yike.contracts.recycling.model.ReportedProblemJson;
import io.yike.contracts.recycling.model.UnplannedPickupJson;
import io.yike.contracts.recycling.model.UnplannedWhyJson;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.collecting.BinProblems;
import io.yike.recycling.collecting.Stops;
import io.yike.recycling.collecting.domain.Unplanned;
import io.yike.recycling.points.Points;
import io.yike.recycling.today.DayBin.State;
import io.yike.recycling.today.DayRecords.StreetBin;
import io.yike.recycling.today.DescribeDay.Day;
import io.yike.recycling.wire.Access;
import io.yike.recycling.wire.Wire;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class CollectionDayController implements CollectionDayApi {

    private static final int MAX_PROBLEMS = 200;

    private final DescribeDay describeDay;
    private final BinProblems problems;
    private final Stops stops;
    private final Points points;
    private final RecyclingSettings settings;
    private final Clock clock;
    private final CurrentCaller currentCaller;

    CollectionDayController(
            DescribeDay describeDay,
            BinProblems problems,
            Stops stops,
            Points points,
            RecyclingSettings settings,
            Clock clock,
            CurrentCaller currentCaller) {
        this.problems = problems;
        this.stops = stops;
        this.points = points;
        this.settings = settings;
        this.clock = clock;
        this.describeDay = describeDay;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<CollectionDayJson> getCollectionDay() {
        currentCaller.get().require(Role.OPERATOR);
        Day day = describeDay.day();
        return ResponseEntity.ok(new CollectionDayJson(
                        day.date(),
                        (int) day.materials().stream()
                                .flatMap(material -> material.bins().stream())
                                .map(StreetBin::pointId)
                                .distinct()
                                .count(),
                        day.emptiedGrams(),
                        day.materials().stream()
                                .map(material -> json(material, day))
                                .toList(),
                        day.nextDays().stream()
                                .map(next -> new NextCollectionDayJson(
                                        next.date(),
                                        next.bins(),
                                        next.beyondCapacity(),
                                        day.holidays().contains(next.date())))
                                .toList(),
                        day.unplannedPickups().stream()
                                .map(pickup -> new UnplannedPickupJson(
                                        pickup.pickupId(), json(pickup.why()), WireValues.time(pickup.raisedAt())))
                                .toList())
                .problems(problems.listOpen(MAX_PROBLEMS).stream()
                        .map(CollectionDayController::json)
                        .toList())
                .crewsOffRoad(day.offRoad().stream()
                        .map(CollectionDayController::json)
                        .toList()));
    }

    private static ReportedProblemJson json(BinProblems.OpenProblem open) {
        return new ReportedProblemJson(
                        open.stopId(),
                        open.pointId(),
                        open.crewId(),
                        BinProblemJson.fromValue(WireValues.wireValue(open.problem())),
                        open.photoIds(),
                        WireValues.time(open.reportedAt()))
                .materialCode(open.materialCode())
                .reason(open.reason());
    }

    private static CrewOffRoadJson json(DescribeDay.OffRoad off) {
        return new CrewOffRoadJson(
                        off.crew().id(),
                        off.crew().name(),
                        off.suspension().reason(),
                        WireValues.time(off.suspension().at()),
                        off.load().grams())
                .secondName(off.crew().secondName());
    }

    @Override
    public ResponseEntity<Void> closeBinProblem(UUID stopId) {
        currentCaller.get().require(Role.OPERATOR);
        problems.close(stops.findStop(stopId).orElseThrow(Access::notFound).id(), clock.instant());
        return ResponseEntity.noContent().build();
    }

    @Override
    public ResponseEntity<DayPointListJson> listDayPoints() {
        currentCaller.get().require(Role.OPERATOR);
        Instant now = clock.instant();
        return ResponseEntity.ok(new DayPointListJson(points.listServed().stream()
                .map(point -> new DayPointJson(
                                point.id(),
                                point.name(),
                                Wire.point(point.place()),
                                point.bins().stream()
                                        .map(bin -> bin.cityMaterial().code())
                                        .distinct()
                                        .toList())
                        .secondName(point.secondName())
                        .closed(point.isOpenAt(now, settings.zone()) ? null : Boolean.TRUE))
                .toList()));
    }

    private static MaterialDayJson json(MaterialDay of, Day day) {
        return new MaterialDayJson(
                        of.material().code(),
                        Wire.material(of.material().family()),
                        of.bins().size(),
                        of.count(State.EMPTIED),
                        of.count(State.ON_ROUTE),
                        of.count(State.LATER_TODAY),
                        of.count(State.UNPLANNED),
                        (int) of.crews().stream()
                                .filter(crew -> crew.worksOn(day.date(), day.holidays())
                                        || day.crewsOnShift().contains(crew.id()))
                                .count(),
                        (int) of.crews().stream()
                                .filter(crew -> day.crewsOnShift().contains(crew.id()))
                                .count(),
                        of.issues().stream().map(issue -> json(issue, of)).toList())
                .materialName(of.material().name())
                .materialSecondName(of.material().secondName())
                .lastVisitAt(time(of.lastVisit().orElse(null)));
    }

    private static CollectionIssueJson json(MaterialDay.Issue issue, MaterialDay of) {
        var json = new CollectionIssueJson(
                CollectionIssueReasonJson.fromValue(WireValues.wireValue(issue.reason())),
                issue.bins(),
                WireValues.time(issue.since()));
        return switch (issue.reason()) {
            case WILL_NOT_FIT -> json.workMinutes((int) Math.ceil(issue.bins() * of.secondsPerBin() / 60));
            case CREWS_NOT_STARTED -> json.crews(of.absentCrews());
            case NO_CREW, URGENT_UNPLANNED, TOO_LARGE, OVERDUE, NO_SCHEDULE -> json;
        };
    }

    @Override
    public ResponseEntity<DueBinListJson> listDueBins() {
        currentCaller.get().require(Role.OPERATOR);
        return ResponseEntity.ok(new DueBinListJson(
                describeDay.bins().stream().map(CollectionDayController::json).toList()));
    }

    private static DueBinJson json(DayBin bin) {
        Unplanned unplanned = bin.unplanned();
        return new DueBinJson(
                        bin.binId(),
                        bin.pointId(),
                        bin.materialCode(),
                        DueBinStateJson.fromValue(WireValues.wireValue(bin.state())),
                        BinCauseJson.fromValue(WireValues.wireValue(bin.cause())),
                        WireValues.time(bin.raisedAt()))
                .lateSince(bin.lateSince())
                .fillPercent(bin.fillPercent())
                .crewId(bin.crewId())
                .visitAt(time(bin.visitAt()))
                .retryAt(time(bin.retryAt()))
                .failure(bin.failure())
                .unplanned(unplanned == null ? null : json(unplanned));
    }

    private static UnplannedWhyJson json(Unplanned why) {
        return UnplannedWhyJson.fromValue(WireValues.wireValue(why));
    }

    private static @Nullable OffsetDateTime time(@Nullable Instant at) {
        return at == null ? null : WireValues.time(at);
    }
}
