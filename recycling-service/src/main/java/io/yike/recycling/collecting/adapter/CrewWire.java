package io.yike.recycling.collecting.adapter;

import io.yike.contracts.recycling.model.CollectionCauseJson;
import io.yike.contracts.recycling.model.CollectionJobJson;
import io.yike.contracts.recycling.model.CollectionJobStateJson;
import io.yike.contracts.recycling.model.CrewJson;
import io.yike.contracts.recycling.model.CrewSkillJson;
import io.yike.contracts.recycling.model.NewCrewJson;
import io.yike.contracts.recycling.model.PlantJson;
import io.yike.contracts.recycling.model.RefusedLoadJson;
import io.yike.contracts.recycling.model.StandingJson;
import io.yike.contracts.recycling.model.StopItemJson;
import io.yike.contracts.recycling.model.StopJson;
import io.yike.contracts.recycling.model.StopOutcomeJson;
import io.yike.contracts.recycling.model.UnloadReportJson;
import io.yike.contracts.recycling.model.UnplannedWhyJson;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.problem.Stripped;
import io.yike.kit.time.Opening;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.collecting.DriveRoute;
import io.yike.recycling.collecting.KeepShift;
import io.yike.recycling.collecting.RegisterCrew;
import io.yike.recycling.collecting.domain.CollectionJob;
import io.yike.recycling.collecting.domain.Crew;
import io.yike.recycling.collecting.domain.Crew.Shift;
import io.yike.recycling.collecting.domain.JobState;
import io.yike.recycling.collecting.domain.Plant;
import io.yike.recycling.collecting.domain.Skill;
import io.yike.recycling.collecting.domain.Stop;
import io.yike.recycling.custody.RecordCustody;
import io.yike.recycling.custody.domain.WasteStream;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.points.domain.RecyclingPoint;
import io.yike.recycling.wire.Wire;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Crews, their work and their loads between the contract and the domain, and how each refusal is told.
final class CrewWire {

    private CrewWire() {}

    static PlantJson answer(Plant plant) {
        return new PlantJson(plant.id(), plant.name(), Wire.point(plant.place()))
                .retiredAt(WireValues.timeOrNull(plant.retiredAt()));
    }

    static RegisterCrew.Wanted wanted(NewCrewJson request) {
        String breakStart = request.getBreakStart();
        Integer breakMinutes = request.getBreakMinutes();
        if ((breakStart == null) != (breakMinutes == null)) {
            throw Wire.rule("break_incomplete", "A break needs both a start and a length", "breakMinutes");
        }
        return new RegisterCrew.Wanted(
                Stripped.text(request.getName(), "name"),
                Wire.coordinate(request.getDepot()),
                request.getPlantId(),
                Wire.opening("shiftStart", request.getShiftStart(), request.getShiftEnd()),
                breakStart == null ? 0 : WireValues.minute(breakStart),
                breakMinutes == null ? 0 : breakMinutes,
                request.getMaxKilograms(),
                request.getMaxLitres(),
                request.getMaterials().stream().map(Wire::material).collect(Collectors.toUnmodifiableSet()),
                request.getSkills().stream()
                        .map(skill -> WireValues.constant(Skill.class, skill.getValue()))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    static ProblemException refusal(RegisterCrew.CrewFault reason) {
        return switch (reason) {
            case SHIFT_ENDS_FIRST -> Wire.rule(WireValues.word(reason), "The shift ends before it begins", "shiftEnd");
            case STALE -> Wire.stale();
            case SHIFT_UNDER_WAY -> Wire.conflict(WireValues.word(reason), "The crew's shift is in progress");
            case CREW_LOADED -> Wire.conflict(WireValues.word(reason), "The vehicle is loaded");
            case BREAK_OUTSIDE_SHIFT ->
                Wire.rule(WireValues.word(reason), "The break is outside the shift", "breakStart");
            case PLANT_UNKNOWN -> Wire.rule(WireValues.word(reason), "No such plant", "plantId");
            case NOTHING_LOADED ->
                Wire.rule(WireValues.word(reason), "The crew needs a material or a pickup skill", "materials");
        };
    }

    static CrewJson answer(Crew crew, Shift shift) {
        CrewJson answer = new CrewJson(
                        crew.id(),
                        crew.name(),
                        Wire.point(crew.depot()),
                        crew.plantId(),
                        WireValues.clock(crew.shift().opensMinute()),
                        WireValues.clock(crew.shift().closesMinute()),
                        crew.maxKilograms(),
                        crew.maxLitres(),
                        crew.materials().stream().sorted().map(Wire::material).toList(),
                        crew.skills().stream()
                                .sorted()
                                .map(skill -> CrewSkillJson.fromValue(WireValues.word(skill)))
                                .toList(),
                        CrewJson.ShiftEnum.fromValue(WireValues.word(shift)))
                .retiredAt(WireValues.timeOrNull(crew.retiredAt()));
        return crew.breakMinutes() == 0
                ? answer
                : answer.breakStart(WireValues.clock(crew.breakStart() % Opening.MINUTES_PER_DAY))
                        .breakMinutes(crew.breakMinutes());
    }

    static ProblemException refusal(KeepShift.ShiftRefusal reason) {
        return switch (reason) {
            case SHIFT_ENDED -> Wire.conflict(WireValues.word(reason), "The shift has ended");
            case SHIFT_NOT_STARTED -> Wire.conflict(WireValues.word(reason), "The shift has not started");
            case STOP_UNDER_WAY -> Wire.conflict(WireValues.word(reason), "The crew is at a stop");
            case CREW_LOADED -> Wire.conflict(WireValues.word(reason), "The vehicle is loaded");
            case NOTHING_LOADED -> Wire.conflict(WireValues.word(reason), "Nothing is loaded");
            case CREW_RETIRED -> Wire.conflict(WireValues.word(reason), "The crew is retired");
            case HAPPENED_AT_INVALID -> Wire.notThen();
        };
    }

    private static List<RefusedLoadJson> listed(UnloadReportJson request) {
        List<RefusedLoadJson> refused = request.getRefused();
        return refused == null ? List.of() : refused;
    }

    static Map<WasteStream, RecordCustody.RefusedGoods> refused(UnloadReportJson request) {
        Map<WasteStream, RecordCustody.RefusedGoods> refused = new EnumMap<>(WasteStream.class);
        List<RefusedLoadJson> listed = listed(request);
        for (int index = 0; index < listed.size(); index++) {
            RefusedLoadJson one = listed.get(index);
            WasteStream stream =
                    WireValues.constant(WasteStream.class, one.getStream().getValue());
            var left = new RecordCustody.RefusedGoods(
                    one.getWeightGrams(), Stripped.text(one.getReason(), "refused[" + index + "].reason"));
            if (refused.put(stream, left) != null) {
                throw Wire.rule("stream_twice", "A waste stream is listed twice", "refused[" + index + "].stream");
            }
        }
        return refused;
    }

    static long indexOf(UnloadReportJson request, WasteStream stream) {
        return listed(request).stream()
                .takeWhile(one -> !one.getStream().getValue().equals(WireValues.word(stream)))
                .count();
    }

    static CollectionJobJson answer(CollectionJob job) {
        CollectionJobJson answer = new CollectionJobJson(
                        job.id(),
                        CollectionJobStateJson.fromValue(WireValues.word(job.state())),
                        job.urgency(),
                        job.loads().stream()
                                .map(load -> new CollectionCauseJson(
                                        Wire.material(load.material()),
                                        CollectionCauseJson.CauseEnum.fromValue(WireValues.word(load.cause()))))
                                .toList(),
                        WireValues.time(job.raisedAt()))
                .pointId(job.pointId())
                .pickupId(job.pickupId());
        var why = job.unplanned();
        return why == null || job.state() != JobState.OPEN
                ? answer
                : answer.unplanned(UnplannedWhyJson.fromValue(WireValues.word(why)));
    }

    static ProblemException refusal(DriveRoute.StopRefusal reason) {
        String code = WireValues.word(reason);
        return switch (reason) {
            case STOP_FINISHED -> Wire.conflict(code, "The stop is already finished");
            case CREW_ELSEWHERE -> Wire.conflict(code, "The crew is at another stop");
            case SHIFT_NOT_STARTED -> Wire.conflict(code, "The shift has not started");
            case TOO_EARLY -> Wire.conflict(code, "It is too early for the pickup's slot");
            case HAPPENED_AT_INVALID -> Wire.notThen();
            case STOP_NOT_ARRIVED -> Wire.conflict(code, "The crew has not arrived");
            case WEIGHT_REQUIRED -> Wire.rule(code, "The collected weight is required", "weightGrams");
            case REASON_REQUIRED -> Wire.rule(code, "A reason is required", "reason");
            case PHOTO_REQUIRED -> Wire.rule(code, "A photo is required", "photo");
            case LINES_REQUIRED -> Wire.rule(code, "The refused lines are required", "refusedLines");
            case PICKUP_NOT_BOOKED -> Wire.conflict(code, "The pickup is no longer booked");
            case LINE_UNKNOWN -> Wire.rule(code, "The pickup has no such line", "refusedLines");
            case LINES_ALL_REFUSED ->
                Wire.rule(code, "If all lines are refused, use the outcome refused", "refusedLines");
        };
    }

    /// @param point null for a pickup
    /// @param pickup null for a point
    static StopJson answer(Stop stop, @Nullable RecyclingPoint point, @Nullable Pickup pickup) {
        StopJson answer = new StopJson(
                        stop.id(),
                        stop.jobId(),
                        stop.crewId(),
                        Wire.point(stop.place()),
                        stop.materials().stream().map(Wire::material).toList(),
                        WireValues.time(stop.plannedAt()),
                        StopJson.StateEnum.fromValue(WireValues.word(stop.state())))
                .pointId(stop.pointId())
                .pickupId(stop.pickupId())
                .reason(stop.reason())
                .photo(stop.photo())
                .photoIds(stop.photoIds());
        var outcome = stop.outcome();
        if (outcome != null) {
            answer.outcome(StopOutcomeJson.fromValue(WireValues.word(outcome))).weightGrams(stop.grams());
        }
        if (point != null) {
            answer.name(point.name());
        }
        if (pickup != null) {
            var standing = pickup.standing();
            var due = pickup.dueAtDoor();
            answer.name(pickup.door().contact())
                    .dueAtDoor(due.map(Wire::money).orElse(null))
                    .address(pickup.door().address())
                    .itemPhotoIds(pickup.door().photoIds())
                    .note(standing.note())
                    .standing(new StandingJson(
                            standing.floor(),
                            standing.lift(),
                            StandingJson.WhereEnum.fromValue(WireValues.word(standing.where())),
                            standing.assisted()))
                    .items(pickup.lines().stream()
                            .map(line -> new StopItemJson(line.number(), line.name(), line.quantity())
                                    .price(due.isPresent() ? Wire.money(line.price()) : null))
                            .toList());
        }
        return answer;
    }
}
