package io.yike.recycling.collecting;

import io.yike.kit.id.Ids;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.collecting.domain.JobState;
import io.yike.recycling.collecting.domain.Loaded;
import io.yike.recycling.collecting.domain.Stop;
import io.yike.recycling.custody.RecordCustody;
import io.yike.recycling.custody.domain.CustodyEntry;
import io.yike.recycling.custody.domain.Holder;
import io.yike.recycling.pickups.CorrectPickupOutcome;
import io.yike.recycling.pickups.CrewReport;
import io.yike.recycling.pickups.PickupAnswer;
import io.yike.recycling.pickups.Pickups;
import io.yike.recycling.pickups.RecordPickupOutcome;
import io.yike.recycling.pickups.domain.Actor;
import io.yike.recycling.pickups.domain.Pickup;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Replaces the report of a finished stop. The pickup, the job, the vehicle's load and the chain of custody follow. The
/// wrong custody entries stay, with their reversals.
@Component
public class CorrectStop {

    private final Crews crews;
    private final Stops stops;
    private final Jobs jobs;
    private final Pickups pickups;
    private final StopLoads loads;
    private final BinProblems problems;
    private final RecordPickupOutcome recordOutcome;
    private final CorrectPickupOutcome correctOutcome;
    private final RecordCustody recordCustody;
    private final PublishRouteChanges routeChanges;
    private final RecyclingSettings settings;
    private final Ids ids;
    private final Clock clock;

    CorrectStop(
            Crews crews,
            Stops stops,
            Jobs jobs,
            Pickups pickups,
            StopLoads loads,
            BinProblems problems,
            RecordPickupOutcome recordOutcome,
            CorrectPickupOutcome correctOutcome,
            RecordCustody recordCustody,
            PublishRouteChanges routeChanges,
            RecyclingSettings settings,
            Ids ids,
            Clock clock) {
        this.crews = crews;
        this.stops = stops;
        this.jobs = jobs;
        this.pickups = pickups;
        this.loads = loads;
        this.problems = problems;
        this.recordOutcome = recordOutcome;
        this.correctOutcome = correctOutcome;
        this.recordCustody = recordCustody;
        this.routeChanges = routeChanges;
        this.settings = settings;
        this.ids = ids;
        this.clock = clock;
    }

    /// Finds the stop whose correction also corrects this pickup; empty if no crew reported its outcome.
    public Optional<UUID> findStopOf(UUID pickupId) {
        return stops.findFinishedOfPickup(pickupId).map(Stop::id);
    }

    /// Corrects a stop.
    ///
    /// @param report its reason is that of the correction
    @Transactional
    public StopAnswer correct(UUID stopId, StopReport report, Actor actor) {
        // A correction can reopen a job, and another crew may carry the load. Corrections are rare, so they take the
        // planner's locks in its order.
        jobs.lockJobCreation();
        crews.lockAll();
        Stop stop = stops.findStopLocked(stopId).orElseThrow();
        Instant finishedAt = stop.finishedAt();
        if (finishedAt == null) {
            return new StopAnswer.Denied(StopAnswer.StopRefusal.STOP_NOT_FINISHED);
        }
        if (actor.kind() == Actor.Kind.CREW
                && clock.instant().isAfter(finishedAt.plus(settings.collecting().correctWithin()))) {
            return new StopAnswer.Denied(StopAnswer.StopRefusal.CORRECTION_TOO_LATE);
        }
        Stops.Whereabouts where = stops.whereabouts(stopId);
        UUID plantId = where.plantId();
        long freeGrams = plantId == null
                ? crews.freeGrams(where.crewId()) + stop.grams()
                : crews.findCrew(where.crewId()).orElseThrow().maxKilograms() * 1000L;
        var correction = new Correction(
                stop,
                report,
                actor,
                finishedAt,
                plantId == null ? new Holder(Holder.Kind.CREW, where.crewId()) : new Holder(Holder.Kind.PLANT, plantId),
                where.unloadingId(),
                freeGrams);
        UUID pickupId = stop.pickupId();
        return pickupId == null ? correctPoint(correction) : correctPickup(correction, pickupId);
    }

    /// A correction that is allowed in principle.
    ///
    /// @param holder the crew or plant that has the stop's load
    /// @param freeGrams the most that the stop can have loaded
    private record Correction(
            Stop stop,
            StopReport report,
            Actor actor,
            Instant finishedAt,
            Holder holder,
            @Nullable UUID unloadingId,
            long freeGrams) {

        String reason() {
            return Objects.requireNonNull(report.reason());
        }

        Stop corrected(Loaded load) {
            return stop.finished(report.outcome(), load.grams(), load.litres(), reason(), stop.photoIds(), finishedAt);
        }
    }

    private StopAnswer correctPoint(Correction correction) {
        Stop stop = correction.stop();
        StopReport report = correction.report();
        Optional<StopAnswer.StopRefusal> refusal = loads.refusalAtPoint(stop, report, correction.freeGrams());
        if (refusal.isPresent()) {
            return new StopAnswer.Denied(refusal.get());
        }
        if (stop.outcome() == report.outcome() && stop.grams() == report.loadedGrams()) {
            return done(stop);
        }
        long litres = stop.litres() > 0 ? stop.litres() : jobs.get(stop.jobId()).litres();
        Stop corrected = correction.corrected(
                new Loaded(report.loadedGrams(), report.outcome().loads() ? litres : 0));
        Holder point = new Holder(Holder.Kind.POINT, Objects.requireNonNull(stop.pointId()));
        List<CustodyEntry> wrong = entriesOf(correction, point);
        List<CustodyEntry.Goods> right = loads.goodsOfPoint(corrected);
        if (!recordCustody.canReplace(correction.holder(), wrong, right)) {
            return new StopAnswer.Denied(StopAnswer.StopRefusal.STOCK_INSUFFICIENT);
        }
        save(correction, corrected, point, wrong, right);
        problems.correct(stop.id(), report);
        JobState state = report.outcome() == Stop.StopOutcome.COLLECTED ? JobState.COLLECTED : JobState.OPEN;
        List<UUID> changedCrews = new ArrayList<>(List.of(stop.crewId()));
        if (jobs.correct(stop, state, correction.finishedAt())) {
            if (state == JobState.OPEN) {
                jobs.retryAfterVisit(stop.jobId(), correction.finishedAt());
            } else {
                changedCrews.addAll(stops.dropOtherStopsOfJob(stop));
            }
        }
        routeChanges.publish(changedCrews, clock.instant());
        return done(stop);
    }

    private StopAnswer correctPickup(Correction correction, UUID pickupId) {
        Stop stop = correction.stop();
        CrewReport report = correction.report().forPickup();
        Pickup before = pickups.findLocked(pickupId).orElseThrow();
        PickupAnswer answer = recordOutcome.prepare(before, report);
        if (answer instanceof PickupAnswer.Granted(Pickup booked)) {
            Pickup expected = booked.withLines(report.outcome().applyTo(booked.lines()));
            Stop corrected = correction.corrected(Loaded.of(expected.acceptedLines()));
            Holder resident = new Holder(Holder.Kind.RESIDENT, before.residentId());
            List<CustodyEntry> wrong = entriesOf(correction, resident);
            if (corrected.grams() > correction.freeGrams()) {
                return new StopAnswer.Denied(StopAnswer.StopRefusal.WEIGHT_EXCEEDS_VEHICLE);
            }
            if (!recordCustody.canReplace(correction.holder(), wrong, StopLoads.goodsOfPickup(corrected, expected))) {
                return new StopAnswer.Denied(StopAnswer.StopRefusal.STOCK_INSUFFICIENT);
            }
            answer = correctOutcome.correct(
                    pickupId, report, "crew:" + stop.crewId(), correction.actor(), correction.reason());
            if (answer instanceof PickupAnswer.Granted(Pickup after)
                    && (stop.outcome() != corrected.outcome()
                            || !after.acceptedLines().equals(before.acceptedLines()))) {
                save(correction, corrected, resident, wrong, StopLoads.goodsOfPickup(corrected, after));
                JobState state = report.outcome().collects() ? JobState.COLLECTED : JobState.REFUSED;
                jobs.endPickup(stop.jobId(), after.id(), state, correction.finishedAt());
                routeChanges.publish(List.of(stop.crewId()), clock.instant());
            }
        }
        return answer instanceof PickupAnswer.Denied denied ? new StopAnswer.DeniedByPickup(denied) : done(stop);
    }

    private List<CustodyEntry> entriesOf(Correction correction, Holder origin) {
        Stop stop = correction.stop();
        Instant at = correction.finishedAt();
        return recordCustody.entriesOfVisit(
                origin, stop.pickupId(), stop.crewId(), at, stops.reportWrittenBefore(stop.crewId(), at));
    }

    /// Records the right goods before it reverses the wrong ones, so that the holder's stock never becomes negative.
    private void save(
            Correction correction,
            Stop corrected,
            Holder origin,
            List<CustodyEntry> wrong,
            List<CustodyEntry.Goods> right) {
        boolean isAtPlant = correction.holder().kind() == Holder.Kind.PLANT;
        stops.saveCorrected(
                ids.next(),
                correction.stop(),
                corrected,
                correction.unloadingId(),
                correction.actor(),
                clock.instant());
        // Items that stayed with the resident must not count as refused by the plant.
        loads.record(
                corrected,
                origin,
                correction.holder(),
                right.stream()
                        .filter(goods -> !isAtPlant || goods.acceptedGrams() > 0)
                        .toList());
        wrong.forEach(entry -> recordCustody.reverse(entry, correction.holder(), correction.reason()));
    }

    private StopAnswer done(Stop stop) {
        return new StopAnswer.Done(stops.findStop(stop.id()).orElseThrow(), Optional.empty());
    }
}
