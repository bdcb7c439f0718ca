package io.yike.recycling.collecting;

import io.yike.kit.time.ReportedTime;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.collecting.StopAnswer.StopRefusal;
import io.yike.recycling.collecting.domain.Crew;
import io.yike.recycling.collecting.domain.JobState;
import io.yike.recycling.collecting.domain.Loaded;
import io.yike.recycling.collecting.domain.Stop;
import io.yike.recycling.custody.domain.Holder;
import io.yike.recycling.pickups.CorrectPickupOutcome;
import io.yike.recycling.pickups.CrewReport;
import io.yike.recycling.pickups.PickupAnswer;
import io.yike.recycling.pickups.Pickups;
import io.yike.recycling.pickups.RecordPickupOutcome;
import io.yike.recycling.pickups.domain.Actor;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.domain.PickupRefusal;
import io.yike.recycling.pickups.domain.Visit;
import io.yike.travel.Coordinate;
import io.yike.travel.Mode;
import io.yike.travel.TravelTimes;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/// Records a crew's arrival at a stop and the stop's outcome.
@Component
public class DriveRoute {

    private final Crews crews;
    private final Stops stops;
    private final Jobs jobs;
    private final PublishRouteChanges routeChanges;
    private final Pickups pickups;
    private final RecordPickupOutcome recordPickupOutcome;
    private final TravelTimes travelTimes;
    private final TransactionTemplate transactions;
    private final CorrectPickupOutcome correctOutcome;
    private final StopLoads loads;
    private final BinProblems problems;
    private final RecyclingSettings settings;
    private final Clock clock;

    DriveRoute(
            Crews crews,
            Stops stops,
            Jobs jobs,
            PublishRouteChanges routeChanges,
            Pickups pickups,
            RecordPickupOutcome recordPickupOutcome,
            TravelTimes travelTimes,
            TransactionTemplate transactions,
            CorrectPickupOutcome correctOutcome,
            StopLoads loads,
            BinProblems problems,
            RecyclingSettings settings,
            Clock clock) {
        this.crews = crews;
        this.stops = stops;
        this.jobs = jobs;
        this.routeChanges = routeChanges;
        this.pickups = pickups;
        this.recordPickupOutcome = recordPickupOutcome;
        this.travelTimes = travelTimes;
        this.transactions = transactions;
        this.correctOutcome = correctOutcome;
        this.loads = loads;
        this.problems = problems;
        this.settings = settings;
        this.clock = clock;
    }

    /// Records the crew's arrival at a stop.
    ///
    /// @param reportedAt the arrival time that the crew's app reports
    @Transactional
    public StopAnswer arrive(UUID stopId, Instant reportedAt) {
        Stop stop = lockStop(stopId);
        return switch (stop.state()) {
            case PLANNED, DROPPED -> arrive(stop, reportedAt);
            case ARRIVED -> done(stop);
            case FINISHED -> new StopAnswer.Denied(StopRefusal.STOP_FINISHED);
        };
    }

    private StopAnswer arrive(Stop stop, Instant reportedAt) {
        LocalDate day = day(stop.crewId(), reportedAt);
        if (crews.shift(stop.crewId(), day) != Crew.Shift.STARTED && !wasSuspendedAfter(stop, reportedAt)) {
            return new StopAnswer.Denied(StopRefusal.SHIFT_NOT_STARTED);
        }
        Optional<Instant> at = ReportedTime.inOrder(
                crews.findLastActionTime(stop.crewId(), day).orElseThrow(), reportedAt);
        if (at.isEmpty()) {
            return new StopAnswer.Denied(StopRefusal.HAPPENED_AT_INVALID);
        }
        if (isTooEarly(stop, at.get())) {
            return new StopAnswer.Denied(StopRefusal.TOO_EARLY);
        }
        boolean wasDropped = stop.state() == Stop.State.DROPPED;
        if (wasDropped && !stops.wasStillOpenAt(stop, at.get())) {
            return new StopAnswer.Denied(StopRefusal.STOP_FINISHED);
        }
        if (wasDropped && isAtAStop(stop.crewId(), day)) {
            return new StopAnswer.Denied(StopRefusal.CREW_ELSEWHERE);
        }
        List<UUID> otherCrews = wasDropped ? stops.dropOtherStopsOfJob(stop) : List.of();
        Stop arrived = stop.arrived(at.get());
        if (!stops.saveArrived(arrived, at.get())) {
            return new StopAnswer.Denied(StopRefusal.CREW_ELSEWHERE);
        }
        jobs.saveLoads(stop.jobId(), at.get());
        routeChanges.publish(otherCrews, clock.instant());
        return done(arrived);
    }

    /// Whether the crew was taken off the road after this time. Its app may have been offline until then.
    private boolean wasSuspendedAfter(Stop stop, Instant at) {
        return crews.findSuspension(stop.crewId(), day(stop.crewId(), at))
                .filter(suspension -> at.isBefore(suspension.at()))
                .isPresent();
    }

    private boolean isAtAStop(UUID crewId, LocalDate day) {
        return stops.listActive(crewId, day).stream().anyMatch(stop -> stop.state() == Stop.State.ARRIVED);
    }

    private boolean isTooEarly(Stop stop, Instant at) {
        return Optional.ofNullable(stop.pickupId())
                .flatMap(pickups::find)
                .filter(pickup -> pickup.isTooEarly(at, settings.pickups().rules()))
                .isPresent();
    }

    /// Locks the crew before the stop, which serialises the crew's reports.
    private Stop lockStop(UUID stopId) {
        UUID crewId = stops.findStop(stopId).orElseThrow().crewId();
        Crew crew = crews.findCrewLocked(crewId).orElseThrow();
        return stops.findStopLocked(stopId)
                .filter(stop -> stop.crewId().equals(crew.id()))
                .orElseThrow();
    }

    private LocalDate day(UUID crewId, Instant at) {
        return crews.findCrew(crewId).orElseThrow().day(at, settings.zone());
    }

    private LocalDate day(UUID crewId) {
        return day(crewId, clock.instant());
    }

    private StopAnswer done(Stop stop) {
        return new StopAnswer.Done(
                stop,
                stops.listActive(stop.crewId(), day(stop.crewId())).stream()
                        .filter(other -> !other.id().equals(stop.id()))
                        .findFirst());
    }

    /// Records a stop's outcome. The distance driven is requested from the routing engine before the crew is locked;
    /// the crew has not moved since.
    ///
    /// @param reportedAt the finishing time that the crew's app reports
    public StopAnswer finish(UUID stopId, StopReport report, Instant reportedAt) {
        long metres = metresDrivenTo(stops.findStop(stopId).orElseThrow());
        return Objects.requireNonNull(transactions.execute(_ -> finish(lockStop(stopId), report, metres, reportedAt)));
    }

    private StopAnswer finish(Stop stop, StopReport report, long metres, Instant reportedAt) {
        return switch (stop.state()) {
            case FINISHED -> repeats(stop, report) ? done(stop) : new StopAnswer.Denied(StopRefusal.STOP_FINISHED);
            case PLANNED -> new StopAnswer.Denied(StopRefusal.STOP_NOT_ARRIVED);
            case ARRIVED -> end(stop, report, metres, reportedAt);
            case DROPPED ->
                stop.arrivedAt() == null || (stop.pointId() == null && !wasSuspendedAfter(stop, reportedAt))
                        ? new StopAnswer.Denied(StopRefusal.STOP_FINISHED)
                        : end(stop, report, metres, reportedAt);
        };
    }

    /// Whether the report is the one that finished the stop.
    private boolean repeats(Stop stop, StopReport report) {
        UUID pickupId = stop.pickupId();
        return stop.outcome() == report.outcome()
                && (pickupId == null
                        ? report.loadedGrams() == stop.grams()
                        : !report.outcome().loads()
                                || pickups.find(pickupId)
                                        .orElseThrow()
                                        .matchesRecordedOutcome(
                                                report.forPickup().outcome()));
    }

    private StopAnswer end(Stop stop, StopReport report, long metres, Instant reportedAt) {
        if (report.outcome() == Stop.StopOutcome.NO_ACCESS && isObsolete(stop)) {
            stops.dropArrived(stop.id());
            return new StopAnswer.Denied(StopRefusal.PICKUP_NOT_BOOKED);
        }
        Optional<StopRefusal> missingField = findMissingField(report);
        if (missingField.isPresent()) {
            return new StopAnswer.Denied(missingField.get());
        }
        Instant arrivedAt = Objects.requireNonNullElse(stop.arrivedAt(), reportedAt);
        Optional<Instant> at = ReportedTime.inOrder(arrivedAt, reportedAt);
        if (at.isEmpty()) {
            return new StopAnswer.Denied(StopRefusal.HAPPENED_AT_INVALID);
        }
        return stop.pickupId() == null
                ? finishPoint(stop, report, metres, at.get())
                : finishPickup(stop, stop.pickupId(), report, metres, new Visit(arrivedAt, at.get()));
    }

    private boolean isObsolete(Stop stop) {
        return Optional.ofNullable(stop.pickupId())
                .flatMap(pickups::findLocked)
                .filter(pickup -> stop.isObsolete(pickup, settings.pickups().rules(), clock.instant()))
                .isPresent();
    }

    private static Optional<StopRefusal> findMissingField(StopReport report) {
        if (report.outcome() != Stop.StopOutcome.COLLECTED && report.reason() == null) {
            return Optional.of(StopRefusal.REASON_REQUIRED);
        }
        if (report.outcome() != Stop.StopOutcome.COLLECTED && report.photoIds().isEmpty()) {
            return Optional.of(StopRefusal.PHOTO_REQUIRED);
        }
        return Optional.empty();
    }

    private StopAnswer finishPoint(Stop stop, StopReport report, long metres, Instant at) {
        Optional<StopRefusal> refusal = loads.refusalAtPoint(stop, report, crews.freeGrams(stop.crewId()));
        if (refusal.isPresent()) {
            return new StopAnswer.Denied(refusal.get());
        }
        Stop finished = saveFinished(
                stop,
                report,
                new Loaded(report.loadedGrams(), report.outcome().loads() ? stop.litres() : 0),
                metres,
                at);
        if (report.isEstimate() && report.outcome().loads()) {
            stops.markEstimated(stop.id());
        }
        loads.record(
                finished,
                new Holder(Holder.Kind.POINT, Objects.requireNonNull(stop.pointId())),
                new Holder(Holder.Kind.CREW, stop.crewId()),
                loads.goodsOfPoint(finished));
        problems.report(stop.id(), report);
        if (report.outcome() == Stop.StopOutcome.COLLECTED) {
            endJob(stop, at);
        } else {
            jobs.retryAfterVisit(stop.jobId(), at);
        }
        return done(finished);
    }

    /// Ends the job. If the report came late, another crew may have been assigned to it, and loses that stop.
    private void endJob(Stop stop, Instant at) {
        jobs.end(List.of(stop.jobId()), JobState.COLLECTED, at);
        if (stop.state() == Stop.State.DROPPED) {
            routeChanges.publish(stops.dropOtherStopsOfJob(stop), clock.instant());
        }
    }

    private StopAnswer finishPickup(Stop stop, UUID pickupId, StopReport report, long metres, Visit visit) {
        Pickup pickup = pickups.findLocked(pickupId).orElseThrow();
        CrewReport crewReport = report.forPickup();
        if (pickup.state().endedAt() == null || pickup.wasAbandonedAfter(visit.ended())) {
            if (recordPickupOutcome.prepare(pickup, crewReport) instanceof PickupAnswer.Granted(Pickup booked)
                    && Loaded.of(booked.withLines(crewReport.outcome().applyTo(booked.lines()))
                                            .acceptedLines())
                                    .grams()
                            > crews.freeGrams(stop.crewId())) {
                return new StopAnswer.Denied(StopRefusal.WEIGHT_EXCEEDS_VEHICLE);
            }
        }
        String party = "crew:" + stop.crewId();
        // A crew that was offline may have collected the items before the pickup was cancelled or given up.
        PickupAnswer answer = report.outcome().loads() && pickup.wasAbandonedAfter(visit.ended())
                ? correctOutcome.correct(
                        pickupId,
                        crewReport,
                        party,
                        new Actor(Actor.Kind.CREW, stop.crewId().toString()),
                        null)
                : recordPickupOutcome.record(pickupId, crewReport, visit, party);
        return switch (answer) {
            case PickupAnswer.Granted(Pickup ended) -> finishPickup(stop, ended, report, metres, visit.ended());
            case PickupAnswer.Denied denied -> {
                boolean isGone = denied.why() == PickupRefusal.TOO_EARLY
                        ? pickup.wasMovedAfter(visit.arrivedAt())
                                || pickup.isTooEarly(
                                        visit.arrivedAt(), settings.pickups().rules())
                        : pickup.state().endedAt() != null;
                if (!isGone) {
                    yield new StopAnswer.DeniedByPickup(denied);
                }
                stops.dropArrived(stop.id());
                yield new StopAnswer.Denied(StopRefusal.PICKUP_NOT_BOOKED);
            }
        };
    }

    private StopAnswer finishPickup(Stop stop, Pickup pickup, StopReport report, long metres, Instant at) {
        Stop finished = saveFinished(stop, report, Loaded.of(pickup.acceptedLines()), metres, at);
        loads.record(
                finished,
                new Holder(Holder.Kind.RESIDENT, pickup.residentId()),
                new Holder(Holder.Kind.CREW, stop.crewId()),
                StopLoads.goodsOfPickup(finished, pickup));
        jobs.endPickup(stop.jobId(), pickup.id(), report.outcome().loads() ? JobState.COLLECTED : JobState.REFUSED, at);
        routeChanges.publish(stops.dropOtherStopsOfJob(stop), clock.instant());
        return done(stops.findStop(stop.id()).orElseThrow());
    }

    /// Saves the report. If the load is so much heavier than expected that the rest of the route no longer fits, that
    /// rest is planned again.
    private Stop saveFinished(Stop stop, StopReport report, Loaded load, long metres, Instant at) {
        Stop finished =
                stop.finished(report.outcome(), load.grams(), load.litres(), report.reason(), report.photoIds(), at);
        stops.saveFinished(finished, metres, at);
        if (load.grams() > stop.grams()
                && stops.listActive(stop.crewId(), day(stop.crewId())).stream()
                                .mapToLong(Stop::grams)
                                .sum()
                        > crews.freeGrams(stop.crewId())) {
            stops.dropPlannedOfCrew(stop.crewId());
        }
        return finished;
    }

    private long metresDrivenTo(Stop stop) {
        Crew crew = crews.findCrew(stop.crewId()).orElseThrow();
        Coordinate from = crews.findLastPlace(crew.id(), day(crew.id())).orElse(crew.depot());
        return Math.round(travelTimes.between(from, stop.place(), Mode.DRIVING).metres());
    }
}
