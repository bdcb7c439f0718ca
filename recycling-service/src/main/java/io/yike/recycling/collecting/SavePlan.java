package io.yike.recycling.collecting;

import io.yike.kit.id.Ids;
import io.yike.recycling.collecting.BuildRoutingProblem.PlanningInput;
import io.yike.recycling.collecting.PlanRoutes.UnplannedJob;
import io.yike.recycling.collecting.ReadCollectionDay.CrewStatus;
import io.yike.recycling.collecting.ReadCollectionDay.Today;
import io.yike.recycling.collecting.domain.CollectionJob;
import io.yike.recycling.collecting.domain.Stop;
import io.yike.recycling.collecting.domain.Unplanned;
import io.yike.recycling.routes.DayPlan;
import io.yike.recycling.routes.Job;
import io.yike.recycling.routes.Plan;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.springframework.stereotype.Component;

/// Stores a region's plan. A crew's route is its current load, and [LaterLoads] keeps what follows.
@Component
class SavePlan {

    private final Jobs jobs;
    private final Stops stops;
    private final LaterLoads laterLoads;
    private final PublishRouteChanges routeChanges;
    private final Ids ids;

    SavePlan(Jobs jobs, Stops stops, LaterLoads laterLoads, PublishRouteChanges routeChanges, Ids ids) {
        this.jobs = jobs;
        this.stops = stops;
        this.laterLoads = laterLoads;
        this.routeChanges = routeChanges;
        this.ids = ids;
    }

    /// Saves the plan in the caller's transaction, and returns the jobs that are on no route.
    ///
    /// @param retimesOverdue whether a crew that is overdue at its next stop gets a new time for it
    List<UnplannedJob> save(
            DayPlan day, PlanningInput input, PlanRegion.Region region, Today today, boolean retimesOverdue) {
        Plan plan = day.next();
        Set<UUID> keptStopIds = new HashSet<>();
        Set<UUID> changedCrewIds = new HashSet<>();
        List<Stops.Planned> planned = new ArrayList<>();
        for (Plan.Route route : plan.routes()) {
            List<Stops.Planned> routeStops = stops(route, input, today);
            routeStops.forEach(stop -> keptStopIds.add(stop.stopId()));
            CrewStatus status = input.statuses().get(route.vehicle());
            if (!ids(routeStops, Stops.Planned::stopId).equals(ids(status.live(), Stop::id))) {
                changedCrewIds.add(status.crew().id());
            }
            boolean isOverdue = status.live().stream()
                    .limit(1)
                    .anyMatch(stop -> stop.plannedAt().isBefore(today.now()));
            boolean retimesFirst = (retimesOverdue && isOverdue) || isAheadOfPlan(routeStops, input);
            planned.addAll(routeStops.subList(retimesFirst ? 0 : route.fixed(), routeStops.size()));
        }
        changedCrewIds.addAll(stops.dropPlannedExcept(keptStopIds, region.otherCrewIds()));
        stops.put(planned, today.now());
        List<LaterLoads.LaterJob> later = laterJobs(day, input, today);
        laterLoads.replace(later, region.otherCrewIds(), ids(input.due(), CollectionJob::id));
        List<UnplannedJob> unplanned = new ArrayList<>();
        later.forEach(job -> unplanned.add(new UnplannedJob(job.jobId(), Unplanned.AWAITS_UNLOADING)));
        plan.unplanned()
                .forEach(one -> unplanned.add(
                        new UnplannedJob(input.due().get(one.job()).id(), unplannedReason(one, input.statuses()))));
        unplanned.addAll(region.leftOut());
        Map<UUID, Optional<Unplanned>> reasonByJobId = new HashMap<>();
        plan.routes().stream()
                .flatMap(route -> route.jobs().stream())
                .forEach(job -> reasonByJobId.put(input.due().get(job).id(), Optional.empty()));
        unplanned.forEach(one -> reasonByJobId.put(one.jobId(), Optional.of(one.unplannedReason())));
        jobs.saveUnplannedReasons(reasonByJobId, today.now());
        routeChanges.publish(changedCrewIds, today.now());
        return unplanned;
    }

    /// Whether the second stop is now due by the time that the first one had. Routes are read in the order of their
    /// times, so the first stop would lose its place if it kept that time.
    private static boolean isAheadOfPlan(List<Stops.Planned> routeStops, PlanningInput input) {
        if (routeStops.size() < 2) {
            return false;
        }
        Stop first = input.live().get(routeStops.getFirst().jobId());
        return first != null && !first.plannedAt().isBefore(routeStops.get(1).plannedAt());
    }

    private static <T> List<UUID> ids(List<T> stops, Function<T, UUID> id) {
        return stops.stream().map(id).toList();
    }

    /// Builds a route's stops. A job that stays with its crew keeps its stop id, because the crew's app may already use
    /// it.
    private List<Stops.Planned> stops(Plan.Route route, PlanningInput input, Today today) {
        CrewStatus status = input.statuses().get(route.vehicle());
        UUID crewId = status.crew().id();
        List<Long> starts = input.day().starts(route.vehicle(), List.of(route.jobs()));
        List<Stops.Planned> planned = new ArrayList<>();
        for (int position = 0; position < route.jobs().size(); position++) {
            Job job = input.day().routing().jobs().get(route.jobs().get(position));
            UUID jobId = input.due().get(route.jobs().get(position)).id();
            Stop live = input.live().get(jobId);
            planned.add(new Stops.Planned(
                    live != null && live.crewId().equals(crewId) ? live.id() : ids.next(),
                    jobId,
                    crewId,
                    status.day(),
                    position,
                    today.city().at(starts.get(position)),
                    job.grams(),
                    job.litres()));
        }
        return planned;
    }

    private static List<LaterLoads.LaterJob> laterJobs(DayPlan day, PlanningInput input, Today today) {
        List<LaterLoads.LaterJob> later = new ArrayList<>();
        for (int vehicle = 0; vehicle < input.statuses().size(); vehicle++) {
            UUID crewId = input.statuses().get(vehicle).crew().id();
            List<List<Integer>> loads = day.loadsOf(vehicle);
            List<Long> starts = input.day().starts(vehicle, loads);
            int position = loads.getFirst().size();
            for (int load = 1; load < loads.size(); load++) {
                for (int job : loads.get(load)) {
                    Instant expectedAt = today.city().at(starts.get(position++));
                    later.add(new LaterLoads.LaterJob(input.due().get(job).id(), crewId, load, expectedAt));
                }
            }
        }
        return later;
    }

    static Unplanned unplannedReason(Plan.Unplanned one, List<CrewStatus> statuses) {
        if (statuses.isEmpty()) {
            return Unplanned.NO_CREW;
        }
        return switch (one.why()) {
            case SKILLS_MISSING -> Unplanned.SKILLS_MISSING;
            case TOO_LARGE -> Unplanned.TOO_LARGE;
            case OUT_OF_REACH -> Unplanned.OUT_OF_REACH;
            case NO_TIME_LEFT -> Unplanned.NO_TIME_LEFT;
        };
    }
}
