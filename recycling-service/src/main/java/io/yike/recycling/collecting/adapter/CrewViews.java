package io.yike.recycling.collecting.adapter;

import io.yike.contracts.recycling.model.CrewJson;
import io.yike.contracts.recycling.model.StopJson;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.collecting.Crews;
import io.yike.recycling.collecting.Jobs;
import io.yike.recycling.collecting.Stops;
import io.yike.recycling.collecting.domain.CollectionJob;
import io.yike.recycling.collecting.domain.Crew;
import io.yike.recycling.collecting.domain.LikelyWeight;
import io.yike.recycling.collecting.domain.Stop;
import io.yike.recycling.pickups.Pickups;
import io.yike.recycling.pickups.domain.Actor;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.domain.PickupRules;
import io.yike.recycling.pickups.domain.PickupState;
import io.yike.recycling.points.Points;
import io.yike.recycling.points.domain.RecyclingPoint;
import io.yike.recycling.wire.Access;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Loads the crews and stops that the caller may access, and maps them to their API types.
@Component
class CrewViews {

    private final Crews crews;
    private final Stops stops;
    private final Jobs jobs;
    private final Pickups pickups;
    private final Points points;
    private final RecyclingSettings settings;
    private final CurrentCaller currentCaller;
    private final Clock clock;

    CrewViews(
            Crews crews,
            Stops stops,
            Jobs jobs,
            Pickups pickups,
            Points points,
            RecyclingSettings settings,
            CurrentCaller currentCaller,
            Clock clock) {
        this.crews = crews;
        this.stops = stops;
        this.jobs = jobs;
        this.pickups = pickups;
        this.points = points;
        this.settings = settings;
        this.currentCaller = currentCaller;
        this.clock = clock;
    }

    /// Loads the crew if the caller is that crew or an operator.
    Crew accessibleCrew(UUID crewId) {
        Caller caller = currentCaller.get();
        caller.require(Role.CREW, Role.OPERATOR);
        return crews.findCrew(crewId)
                .filter(crew -> caller.has(Role.OPERATOR) || caller.is(Role.CREW, crew.id()))
                .orElseThrow(Access::notFound);
    }

    /// Returns the stop's id if the caller is its crew or an operator.
    UUID accessibleStop(UUID stopId) {
        Caller caller = currentCaller.get();
        caller.require(Role.CREW, Role.OPERATOR);
        return stops.findStop(stopId)
                .filter(stop -> caller.has(Role.OPERATOR) || caller.is(Role.CREW, stop.crewId()))
                .orElseThrow(Access::notFound)
                .id();
    }

    /// Returns the caller as the actor of a change.
    Actor actor() {
        Caller caller = currentCaller.get();
        return new Actor(caller.has(Role.OPERATOR) ? Actor.Kind.OPERATOR : Actor.Kind.CREW, caller.subject());
    }

    CrewJson json(Crew crew) {
        return crewsJson(List.of(crew)).getFirst();
    }

    List<CrewJson> crewsJson(List<Crew> listed) {
        Map<UUID, Crews.ShiftState> shifts = crews.shifts(Crew.days(listed, clock.instant(), settings.zone()));
        return listed.stream()
                .map(crew -> {
                    Crews.ShiftState state = Objects.requireNonNull(shifts.get(crew.id()));
                    return CrewWire.json(crew, state.shift()).suspendedFor(state.suspendedFor());
                })
                .toList();
    }

    StopJson json(Stop stop) {
        return json(List.of(stop)).getFirst();
    }

    List<StopJson> json(List<Stop> listedStops) {
        Map<UUID, RecyclingPoint> pointsById = points.find(listedStops.stream()
                .flatMap(stop -> Stream.ofNullable(stop.pointId()))
                .toList());
        Map<UUID, Pickup> pickupsById = pickups.find(listedStops.stream()
                .flatMap(stop -> Stream.ofNullable(stop.pickupId()))
                .toList());
        Map<UUID, CollectionJob> binJobs = jobs.find(listedStops.stream()
                .filter(stop -> stop.pointId() != null)
                .map(Stop::jobId)
                .toList());
        Set<UUID> estimated = stops.findEstimated(listedStops);
        return listedStops.stream()
                .map(stop -> withBins(
                                json(stop, pointsById.get(stop.pointId()), pickupsById.get(stop.pickupId())),
                                stop,
                                binJobs.get(stop.jobId()))
                        .weightEstimated(estimated.contains(stop.id()) ? Boolean.TRUE : null))
                .toList();
    }

    /// A finished stop holds the reported weight, which may be the typing error, so its job gives the expected one.
    private static StopJson withBins(StopJson json, Stop stop, @Nullable CollectionJob job) {
        if (job == null) {
            return json;
        }
        json.bins(CrewWire.bins(job));
        if (job.litres() == 0) {
            return json;
        }
        var likely = LikelyWeight.of(job.grams(), job.litres(), stop.materials());
        return json.expectedGrams(job.grams()).minLikelyGrams(likely.minGrams()).maxLikelyGrams(likely.maxGrams());
    }

    private StopJson json(Stop stop, @Nullable RecyclingPoint point, @Nullable Pickup pickup) {
        StopJson json = CrewWire.json(stop, point, pickup);
        Instant finishedAt = stop.finishedAt();
        if (finishedAt != null) {
            json.correctableUntil(
                    WireValues.time(finishedAt.plus(settings.collecting().correctWithin())));
        } else if (pickup != null) {
            PickupRules rules = settings.pickups().rules();
            json.obsolete(stop.isObsolete(pickup, rules, clock.instant()));
            if (pickup.state() instanceof PickupState.Booked) {
                json.arriveFrom(WireValues.time(pickup.start().minus(rules.earlyBy())));
            }
        }
        return json;
    }
}
