package io.yike.recycling.collecting.adapter;

import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.recycling.model.CollectedQuantityJson;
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
import io.yike.contracts.recycling.model.WishedItemJson;
import io.yike.kit.http.OmittedFields;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.problem.Stripped;
import io.yike.kit.time.Opening;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.collecting.RegisterCrew;
import io.yike.recycling.collecting.RunShift;
import io.yike.recycling.collecting.StopAnswer;
import io.yike.recycling.collecting.StopReport;
import io.yike.recycling.collecting.domain.CollectionJob;
import io.yike.recycling.collecting.domain.Crew;
import io.yike.recycling.collecting.domain.Crew.Shift;
import io.yike.recycling.collecting.domain.JobState;
import io.yike.recycling.collecting.domain.Plant;
import io.yike.recycling.collecting.domain.Skill;
import io.yike.recycling.collecting.domain.Stop;
import io.yike.recycling.custody.RecordCustody;
import io.yike.recycling.custody.domain.WasteStream;
import io.yike.recycling.pickups.PickupAnswer;
import io.yike.recycling.pickups.domain.Line;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.wire.PickupWire;
import io.yike.recycling.points.domain.CityMaterial;
import io.yike.recycling.points.domain.Material;
import io.yike.recycling.points.domain.RecyclingPoint;
import io.yike.recycling.wire.Wire;
import java.time.DayOfWeek;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Converts crews, jobs and stops to and from JSON, and maps their refusals to problem responses.
final class CrewWire {

    private CrewWire() {}

    static PlantJson json(Plant plant) {
        return new PlantJson(plant.id(), plant.name(), Wire.point(plant.place()))
                .secondName(plant.secondName())
                .retiredAt(WireValues.timeOrNull(plant.retiredAt()));
    }

    /// @param current the crew that the request edits; null for a new one
    static RegisterCrew.CrewDefinition definition(
            NewCrewJson request, @Nullable Crew current, List<CityMaterial> cityMaterials) {
        Set<Material> families =
                request.getMaterials().stream().map(Wire::material).collect(Collectors.toUnmodifiableSet());
        Set<DayOfWeek> weekdays = Wire.days(request.getWeekdays());
        if (weekdays.isEmpty()) {
            weekdays = current == null ? EnumSet.allOf(DayOfWeek.class) : current.weekdays();
        }
        String breakStart = request.getBreakStart();
        Integer breakMinutes = request.getBreakMinutes();
        if ((breakStart == null) != (breakMinutes == null)) {
            throw Wire.unprocessable("break_incomplete", "A break needs both a start and a length", "breakMinutes");
        }
        return new RegisterCrew.CrewDefinition(
                Wire.names(request.getName(), request.getSecondName(), current == null ? null : current.secondName()),
                Wire.coordinate(request.getDepot()),
                request.getPlantId(),
                Wire.opening("shiftStart", request.getShiftStart(), request.getShiftEnd()),
                breakStart == null ? 0 : WireValues.minute(breakStart),
                breakMinutes == null ? 0 : breakMinutes,
                request.getMaxKilograms(),
                request.getMaxLitres(),
                families,
                materialCodes(
                        request,
                        current,
                        cityMaterials.stream().filter(material -> families.contains(material.family()))),
                request.getSkills().stream()
                        .map(skill -> WireValues.constant(Skill.class, skill.getValue()))
                        .collect(Collectors.toUnmodifiableSet()),
                weekdays,
                Objects.requireNonNullElse(request.getWorksOnHolidays(), current != null && current.worksOnHolidays()));
    }

    /// @param allowed the materials of the crew's families
    private static Map<String, Material> materialCodes(
            NewCrewJson request, @Nullable Crew current, Stream<CityMaterial> allowed) {
        Map<String, Material> families = new HashMap<>();
        allowed.forEach(material -> families.put(material.code(), material.family()));
        List<String> given = Objects.requireNonNullElse(request.getMaterialCodes(), List.of());
        if (!families.keySet().containsAll(given)) {
            throw Wire.materialCodeUnknown("materialCodes");
        }
        boolean isOmitted = OmittedFields.omits("materialCodes");
        families.keySet()
                .retainAll(
                        current != null && isOmitted ? current.materialCodes().keySet() : Set.copyOf(given));
        return families;
    }

    static ProblemException refusal(RegisterCrew.CrewFault reason) {
        return switch (reason) {
            case SHIFT_ENDS_FIRST ->
                Wire.unprocessable(WireValues.wireValue(reason), "The shift ends before it begins", "shiftEnd");
            case STALE -> Wire.stale();
            case SHIFT_UNDER_WAY -> Wire.conflict(WireValues.wireValue(reason), "The crew's shift is in progress");
            case CREW_LOADED -> Wire.conflict(WireValues.wireValue(reason), "The vehicle is loaded");
            case BREAK_OUTSIDE_SHIFT ->
                Wire.unprocessable(WireValues.wireValue(reason), "The break is outside the shift", "breakStart");
            case PLANT_UNKNOWN -> Wire.unprocessable(WireValues.wireValue(reason), "No such plant", "plantId");
            case NOTHING_LOADED ->
                Wire.unprocessable(
                        WireValues.wireValue(reason), "The crew needs a material or a pickup skill", "materials");
        };
    }

    static CrewJson json(Crew crew, Shift shift) {
        CrewJson json = new CrewJson(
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
                                .map(skill -> CrewSkillJson.fromValue(WireValues.wireValue(skill)))
                                .toList(),
                        CrewJson.ShiftEnum.fromValue(WireValues.wireValue(shift)))
                .secondName(crew.secondName())
                .materialCodes(crew.materialCodes().keySet().stream().sorted().toList())
                .weekdays(Wire.days(crew.weekdays()))
                .worksOnHolidays(crew.worksOnHolidays())
                .retiredAt(WireValues.timeOrNull(crew.retiredAt()));
        return crew.breakMinutes() == 0
                ? json
                : json.breakStart(WireValues.clock(crew.breakStart() % Opening.MINUTES_PER_DAY))
                        .breakMinutes(crew.breakMinutes());
    }

    static ProblemException refusal(RunShift.ShiftRefusal reason) {
        return switch (reason) {
            case SHIFT_ENDED -> Wire.conflict(WireValues.wireValue(reason), "The shift has ended");
            case SHIFT_NOT_STARTED -> Wire.conflict(WireValues.wireValue(reason), "The shift has not started");
            case STOP_UNDER_WAY -> Wire.conflict(WireValues.wireValue(reason), "The crew is at a stop");
            case CREW_LOADED -> Wire.conflict(WireValues.wireValue(reason), "The vehicle is loaded");
            case NOTHING_LOADED -> Wire.conflict(WireValues.wireValue(reason), "Nothing is loaded");
            case PLANT_UNKNOWN -> Wire.unprocessable(WireValues.wireValue(reason), "No such plant", "plantId");
            case CREW_RETIRED -> Wire.conflict(WireValues.wireValue(reason), "The crew is retired");
            case HAPPENED_AT_INVALID -> Wire.invalidHappenedAt();
        };
    }

    private static List<RefusedLoadJson> refusedLoads(UnloadReportJson request) {
        List<RefusedLoadJson> refused = request.getRefused();
        return refused == null ? List.of() : refused;
    }

    static Map<WasteStream, RecordCustody.RefusedGoods> refused(UnloadReportJson request) {
        Map<WasteStream, RecordCustody.RefusedGoods> refused = new EnumMap<>(WasteStream.class);
        List<RefusedLoadJson> refusedLoads = refusedLoads(request);
        for (int index = 0; index < refusedLoads.size(); index++) {
            RefusedLoadJson refusedLoad = refusedLoads.get(index);
            WasteStream stream = WireValues.constant(
                    WasteStream.class, refusedLoad.getStream().getValue());
            var goods = new RecordCustody.RefusedGoods(
                    refusedLoad.getWeightGrams(),
                    Stripped.text(refusedLoad.getReason(), "refused[" + index + "].reason"));
            if (refused.put(stream, goods) != null) {
                throw Wire.unprocessable(
                        "stream_twice", "A waste stream is listed twice", "refused[" + index + "].stream");
            }
        }
        return refused;
    }

    static long indexOf(UnloadReportJson request, WasteStream stream) {
        return refusedLoads(request).stream()
                .takeWhile(refusedLoad -> !refusedLoad.getStream().getValue().equals(WireValues.wireValue(stream)))
                .count();
    }

    static CollectionJobJson json(CollectionJob job) {
        CollectionJobJson json = new CollectionJobJson(
                        job.id(),
                        CollectionJobStateJson.fromValue(WireValues.wireValue(job.state())),
                        job.urgency(),
                        bins(job),
                        WireValues.time(job.raisedAt()))
                .pointId(job.pointId())
                .pickupId(job.pickupId())
                .notBefore(WireValues.time(job.notBefore()));
        var why = job.unplanned();
        return why == null || job.state() != JobState.OPEN
                ? json
                : json.unplanned(UnplannedWhyJson.fromValue(WireValues.wireValue(why)));
    }

    static List<CollectionCauseJson> bins(CollectionJob job) {
        return job.loads().stream()
                .map(load -> new CollectionCauseJson(
                                Wire.material(load.material()),
                                CollectionCauseJson.CauseEnum.fromValue(WireValues.wireValue(load.cause())))
                        .binId(load.binId())
                        .materialCode(load.cityMaterial().code())
                        .materialName(load.cityMaterial().name())
                        .materialSecondName(load.cityMaterial().secondName())
                        .volumeLitres(load.volumeLitres()))
                .toList();
    }

    static StopReport.Items items(
            StopOutcomeJson outcome,
            @Nullable List<Integer> refusedLines,
            @Nullable List<CollectedQuantityJson> quantities,
            @Nullable List<WishedItemJson> extras,
            @Nullable MoneyJson cash) {
        return new StopReport.Items(
                refusedLines == null ? Set.of() : Set.copyOf(refusedLines),
                PickupWire.quantities(quantities, outcome == StopOutcomeJson.PARTLY),
                extras == null ? List.of() : PickupWire.requestedItems(extras),
                cash == null ? null : Wire.money(cash));
    }

    static StopAnswer.Done doneOrThrow(StopAnswer answer) {
        return switch (answer) {
            case StopAnswer.Done done -> done;
            case StopAnswer.Denied(StopAnswer.StopRefusal reason) -> throw refusal(reason);
            case StopAnswer.DeniedByPickup(PickupAnswer.Denied denied) -> throw PickupWire.reportRefusal(denied);
        };
    }

    private static ProblemException refusal(StopAnswer.StopRefusal reason) {
        String code = WireValues.wireValue(reason);
        return switch (reason) {
            case STOP_FINISHED -> Wire.conflict(code, "The stop is already finished");
            case CREW_ELSEWHERE -> Wire.conflict(code, "The crew is at another stop");
            case SHIFT_NOT_STARTED -> Wire.conflict(code, "The shift has not started");
            case TOO_EARLY -> Wire.conflict(code, "It is too early for the pickup's slot");
            case HAPPENED_AT_INVALID -> Wire.invalidHappenedAt();
            case STOP_NOT_ARRIVED -> Wire.conflict(code, "The crew has not arrived");
            case WEIGHT_REQUIRED -> Wire.unprocessable(code, "The collected weight is required", "weightGrams");
            case REASON_REQUIRED -> Wire.unprocessable(code, "A reason is required", "reason");
            case PHOTO_REQUIRED -> Wire.unprocessable(code, "A photo is required", "photoIds");
            case PICKUP_NOT_BOOKED -> Wire.conflict(code, "The pickup was cancelled or moved");
            case WEIGHT_EXCEEDS_VEHICLE ->
                Wire.unprocessable(code, "The vehicle cannot carry this weight", "weightGrams");
            case WEIGHT_EXCEEDS_BINS -> Wire.unprocessable(code, "The bins cannot hold this weight", "weightGrams");
            case STOP_NOT_FINISHED -> Wire.conflict(code, "The stop is not finished");
            case CORRECTION_TOO_LATE -> Wire.conflict(code, "The time for corrections is over; ask an operator");
            case STOCK_INSUFFICIENT -> Wire.conflict(code, "The plant no longer has the reported weight");
        };
    }

    /// Maps a stop to its API type.
    ///
    /// @param point the stop's recycling point; null for a pickup's stop
    /// @param pickup the stop's pickup; null for a recycling point's stop
    static StopJson json(Stop stop, @Nullable RecyclingPoint point, @Nullable Pickup pickup) {
        StopJson json = new StopJson(
                        stop.id(),
                        stop.jobId(),
                        stop.crewId(),
                        Wire.point(stop.place()),
                        stop.materials().stream().distinct().map(Wire::material).toList(),
                        WireValues.time(stop.plannedAt()),
                        StopJson.StateEnum.fromValue(WireValues.wireValue(stop.state())))
                .pointId(stop.pointId())
                .pickupId(stop.pickupId())
                .reason(stop.reason())
                .finishedAt(WireValues.timeOrNull(stop.finishedAt()))
                .photo(stop.photo())
                .photoIds(stop.photoIds());
        var outcome = stop.outcome();
        if (outcome != null) {
            json.outcome(StopOutcomeJson.fromValue(WireValues.wireValue(outcome)))
                    .weightGrams(stop.grams());
        }
        if (point != null) {
            json.name(point.name()).secondName(point.secondName());
        }
        if (pickup != null) {
            var itemLocation = pickup.itemLocation();
            var due = pickup.dueAtDoor();
            boolean isAhead = stop.state() == Stop.State.PLANNED || stop.state() == Stop.State.ARRIVED;
            json.name(pickup.addressDetails().contact())
                    .phone(isAhead ? pickup.addressDetails().phone() : null)
                    .dueAtDoor(due.map(Wire::money).orElse(null))
                    .address(pickup.addressDetails().address())
                    .itemPhotoIds(pickup.addressDetails().photoIds())
                    .note(itemLocation.note())
                    .standing(new StandingJson(
                            itemLocation.floor(),
                            itemLocation.lift(),
                            StandingJson.WhereEnum.fromValue(WireValues.wireValue(itemLocation.where())),
                            itemLocation.assisted()))
                    .items(pickup.bookedLines().stream()
                            .map(line -> new StopItemJson(line.number(), line.name(), line.quantity())
                                    .secondName(line.secondName())
                                    .description(line.description())
                                    .picture(line.picture())
                                    .twoPersons(line.twoPersons())
                                    .collectedQuantity(
                                            outcome == null
                                                    ? null
                                                    : pickup.acceptedLines().stream()
                                                            .filter(accepted -> accepted.number() == line.number())
                                                            .mapToInt(Line::quantity)
                                                            .sum())
                                    .price(due.isPresent() ? Wire.money(line.price()) : null))
                            .toList());
        }
        return json;
    }
}
