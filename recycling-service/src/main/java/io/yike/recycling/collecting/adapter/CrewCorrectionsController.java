package io.yike.recycling.collecting.adapter;

import io.yike.contracts.recycling.api.CrewCorrectionsApi;
import io.yike.contracts.recycling.model.CorrectedPickupJson;
import io.yike.contracts.recycling.model.CrewDependentsJson;
import io.yike.contracts.recycling.model.CrewJson;
import io.yike.contracts.recycling.model.CrewLoadJson;
import io.yike.contracts.recycling.model.LoadTransferJson;
import io.yike.contracts.recycling.model.OutcomeCorrectionJson;
import io.yike.contracts.recycling.model.ShiftSuspensionJson;
import io.yike.contracts.recycling.model.StopJson;
import io.yike.contracts.recycling.model.StopListJson;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.problem.Stripped;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.collecting.CorrectStop;
import io.yike.recycling.collecting.CrewCoverage;
import io.yike.recycling.collecting.InterruptShift;
import io.yike.recycling.collecting.StopReport;
import io.yike.recycling.collecting.Stops;
import io.yike.recycling.collecting.domain.Crew;
import io.yike.recycling.collecting.domain.CrewNotice;
import io.yike.recycling.collecting.domain.Loaded;
import io.yike.recycling.collecting.domain.Stop;
import io.yike.recycling.credit.CreditLedger;
import io.yike.recycling.pickups.CorrectPickupOutcome;
import io.yike.recycling.pickups.PickupAnswer;
import io.yike.recycling.pickups.Pickups;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.wire.PickupWire;
import io.yike.recycling.wire.Access;
import io.yike.recycling.wire.Wire;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class CrewCorrectionsController implements CrewCorrectionsApi {

    private final NotifyCrew notifyCrew;
    private final Stops stops;
    private final Pickups pickups;
    private final CorrectStop correctStop;
    private final CorrectPickupOutcome correctOutcome;
    private final InterruptShift interruptShift;
    private final CrewCoverage coverage;
    private final CrewViews views;
    private final RecyclingSettings settings;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final Clock clock;

    CrewCorrectionsController(
            NotifyCrew notifyCrew,
            Stops stops,
            Pickups pickups,
            CorrectStop correctStop,
            CorrectPickupOutcome correctOutcome,
            InterruptShift interruptShift,
            CrewCoverage coverage,
            CrewViews views,
            RecyclingSettings settings,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            Clock clock) {
        this.notifyCrew = notifyCrew;
        this.stops = stops;
        this.pickups = pickups;
        this.correctStop = correctStop;
        this.correctOutcome = correctOutcome;
        this.interruptShift = interruptShift;
        this.coverage = coverage;
        this.views = views;
        this.settings = settings;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<StopListJson> listFinishedStops(UUID crewId, @Nullable LocalDate date) {
        Crew crew = views.accessibleCrew(crewId);
        // A crew needs residents' addresses only for the current shift.
        LocalDate day = date != null && currentCaller.get().has(Role.OPERATOR)
                ? date
                : crew.day(clock.instant(), settings.zone());
        return ResponseEntity.ok(new StopListJson(views.json(stops.listFinished(crewId, day))));
    }

    @Override
    public ResponseEntity<StopJson> correctStop(String idempotencyKey, UUID stopId, OutcomeCorrectionJson request) {
        UUID accessibleId = views.accessibleStop(stopId);
        StopReport report = report(request);
        return idempotency.once(
                "correctStop",
                idempotencyKey,
                List.of(stopId, request),
                StopJson.class,
                () -> ResponseEntity.ok(views.json(correct(accessibleId, report))));
    }

    private Stop correct(UUID stopId, StopReport report) {
        return CrewWire.doneOrThrow(notifyCrew.ofReport(
                        stopId,
                        CrewNotice.Kind.STOP_CORRECTED,
                        () -> correctStop.correct(stopId, report, views.actor())))
                .stop();
    }

    @Override
    public ResponseEntity<CorrectedPickupJson> correctPickupOutcome(
            String idempotencyKey, UUID pickupId, OutcomeCorrectionJson request) {
        currentCaller.get().require(Role.OPERATOR);
        UUID existingId = pickups.find(pickupId).orElseThrow(Access::notFound).id();
        StopReport report = report(request);
        return idempotency.once(
                "correctPickupOutcome",
                idempotencyKey,
                List.of(pickupId, request),
                CorrectedPickupJson.class,
                () -> ResponseEntity.ok(new CorrectedPickupJson(correctStop
                        .findStopOf(existingId)
                        .map(stopId ->
                                Objects.requireNonNull(correct(stopId, report).pickupId()))
                        .orElseGet(() -> correctWithoutStop(existingId, report)))));
    }

    private UUID correctWithoutStop(UUID pickupId, StopReport report) {
        return switch (correctOutcome.correct(
                pickupId, report.forPickup(), CreditLedger.YIKE_PARTY, views.actor(), report.reason())) {
            case PickupAnswer.Granted(Pickup pickup) -> pickup.id();
            case PickupAnswer.Denied denied -> throw PickupWire.reportRefusal(denied);
        };
    }

    private static StopReport report(OutcomeCorrectionJson request) {
        return new StopReport(
                WireValues.constant(Stop.StopOutcome.class, request.getOutcome().getValue()),
                request.getWeightGrams(),
                false,
                CrewWire.items(
                        request.getOutcome(),
                        null,
                        request.getCollectedQuantities(),
                        request.getExtraItems(),
                        request.getCashReceived()),
                null,
                Stripped.text(request.getReason(), "reason"),
                List.of());
    }

    @Override
    public ResponseEntity<CrewJson> suspendCrewShift(UUID crewId, ShiftSuspensionJson request) {
        Crew crew = views.accessibleCrew(crewId);
        String reason = Stripped.text(request.getReason(), "reason");
        return notifyCrew.ofShift(crew, CrewNotice.Kind.SHIFT_SUSPENDED, reason, () -> {
            interruptShift.suspend(crewId, reason);
            return ResponseEntity.ok(views.json(crew));
        });
    }

    @Override
    public ResponseEntity<CrewJson> resumeCrewShift(UUID crewId) {
        Crew crew = views.accessibleCrew(crewId);
        notifyCrew
                .ofShift(crew, CrewNotice.Kind.SHIFT_RESUMED, null, () -> interruptShift.resume(crewId))
                .ifPresent(refusal -> {
                    throw CrewWire.refusal(refusal);
                });
        return ResponseEntity.ok(views.json(crew));
    }

    @Override
    public ResponseEntity<CrewLoadJson> transferCrewLoad(String idempotencyKey, UUID crewId, LoadTransferJson request) {
        currentCaller.get().require(Role.OPERATOR);
        UUID existingId = views.accessibleCrew(crewId).id();
        return idempotency.once(
                "transferCrewLoad",
                idempotencyKey,
                List.of(crewId, request),
                CrewLoadJson.class,
                () -> switch (notifyCrew.ofTransfer(
                        existingId,
                        request.getToCrewId(),
                        () -> interruptShift.transferLoad(existingId, request.getToCrewId()))) {
                    case InterruptShift.Transfer.Done(Loaded load) ->
                        ResponseEntity.ok(new CrewLoadJson(load.grams() / 1000, load.litres()));
                    case InterruptShift.Transfer.Denied(InterruptShift.TransferRefusal reason) -> throw refusal(reason);
                });
    }

    private static ProblemException refusal(InterruptShift.TransferRefusal reason) {
        String code = WireValues.wireValue(reason);
        return switch (reason) {
            case CREW_UNKNOWN -> Wire.unprocessable(code, "No such other crew", "toCrewId");
            case NOTHING_LOADED -> Wire.conflict(code, "Nothing is loaded");
            case LOAD_DOES_NOT_FIT -> Wire.conflict(code, "The other vehicle has too little room");
            case LOAD_NOT_PERMITTED -> Wire.conflict(code, "The other crew may not carry this waste");
        };
    }

    @Override
    public ResponseEntity<CrewDependentsJson> listCrewDependents(UUID crewId) {
        currentCaller.get().require(Role.OPERATOR);
        return ResponseEntity.ok(new CrewDependentsJson(coverage.dependingOn(views.accessibleCrew(crewId)).stream()
                .map(pickup -> PickupWire.affected(pickup, null))
                .toList()));
    }
}
