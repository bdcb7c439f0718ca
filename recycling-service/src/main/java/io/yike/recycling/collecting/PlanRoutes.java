package io.yike.recycling.collecting;

import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.collecting.PlanRegion.Region;
import io.yike.recycling.collecting.PlanRegion.Request;
import io.yike.recycling.collecting.ReadCollectionDay.CrewStatus;
import io.yike.recycling.collecting.ReadCollectionDay.DueJob;
import io.yike.recycling.collecting.ReadCollectionDay.Today;
import io.yike.recycling.collecting.domain.Unplanned;
import io.yike.recycling.routes.Regions;
import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Plans the rest of the day. Most days are one region. [Regions] divides a larger one, and each region's routes are
/// saved before the next is planned.
@Component
public class PlanRoutes {

    /// In the background, many new jobs get this many times the configured search time.
    private static final double MAX_SEARCH_TIMES = 30;

    /// Several regions share less, because the last one's crews wait for all the others.
    private static final double MAX_SEARCH_TIMES_OF_ALL_REGIONS = 10;

    private final ReadCollectionDay day;
    private final BuildRoutingProblem buildProblem;
    private final PlanRegion planRegion;
    private final Jobs jobs;
    private final LaterLoads laterLoads;
    private final RecyclingSettings settings;

    PlanRoutes(
            ReadCollectionDay day,
            BuildRoutingProblem buildProblem,
            PlanRegion planRegion,
            Jobs jobs,
            LaterLoads laterLoads,
            RecyclingSettings settings) {
        this.day = day;
        this.buildProblem = buildProblem;
        this.planRegion = planRegion;
        this.jobs = jobs;
        this.laterLoads = laterLoads;
        this.settings = settings;
    }

    /// The result of the request.
    public sealed interface Answer {

        /// The routes of the crews on duty were saved.
        ///
        /// @param unplanned the jobs that are on no route
        record Planned(List<UUID> crewIds, List<UnplannedJob> unplanned) implements Answer {}

        record UnderWay() implements Answer {}
    }

    /// A job that the plan assigns to no crew.
    public record UnplannedJob(UUID jobId, Unplanned unplannedReason) {}

    /// Plans the regions that have an unplanned job, unless another instance is planning. No request waits for this
    /// plan, so many new jobs get a longer search.
    ///
    /// @param isStopping ends the search early, with the best plan so far
    public void planIfNeeded(BooleanSupplier isStopping) {
        Today today = day.today();
        Set<UUID> toPlan = jobs.listToPlan(
                today.now(),
                today.city().ends(),
                today.day(),
                today.second(),
                today.now().minus(settings.collecting().reconsiderAfter()));
        if (toPlan.isEmpty()) {
            return;
        }
        List<Region> all = regions();
        List<LaterLoads.LaterJob> later = laterLoads.list();
        List<Region> needed = all.stream()
                .filter(region ->
                        !Collections.disjoint(toPlan, region.placeByJobId().keySet())
                                || region.leftOut().stream().anyMatch(job -> toPlan.contains(job.jobId()))
                                || later.stream().anyMatch(region::takesOver))
                .toList();
        double searchTimes =
                all.size() == 1 ? MAX_SEARCH_TIMES : Math.max(1, MAX_SEARCH_TIMES_OF_ALL_REGIONS / all.size());
        for (Region region : needed) {
            if (planRegion.plan(region, new Request(false, searchTimes, isStopping)) instanceof Answer.UnderWay
                    || isStopping.getAsBoolean()) {
                return;
            }
        }
    }

    /// Plans the routes of all regions.
    public Answer plan() {
        return plan(false);
    }

    /// Plans the routes for an operator. A crew that is overdue at its next stop keeps the stop, with a new time. The
    /// caller's transaction is suspended, or it would keep the first region's crews locked until the end.
    @Transactional(propagation = Propagation.NOT_SUPPORTED)
    public Answer planWithNewTimes() {
        return plan(true);
    }

    private Answer plan(boolean retimesOverdue) {
        var all = new Answer.Planned(new ArrayList<>(), new ArrayList<>());
        for (Region region : regions()) {
            switch (planRegion.plan(region, new Request(retimesOverdue, 1, () -> false))) {
                case Answer.UnderWay underWay -> {
                    return underWay;
                }
                case Answer.Planned(List<UUID> crewIds, List<UnplannedJob> unplanned) -> {
                    all.crewIds().addAll(crewIds);
                    all.unplanned().addAll(unplanned);
                }
            }
        }
        return all;
    }

    private List<Region> regions() {
        Today today = day.today();
        List<CrewStatus> statuses = day.crewStatuses(today, Set.of());
        List<DueJob> due = day.dueJobs(today, null);
        Regions.Division division = buildProblem.divide(statuses, due, today, PlanRegion.MAX_PLACES);
        List<UnplannedJob> leftOut = division.leftOut().stream()
                .map(one -> new UnplannedJob(due.get(one.job()).job().id(), SavePlan.unplannedReason(one, statuses)))
                .toList();
        List<Region> regions = new ArrayList<>();
        for (Regions.Region region : division.regions()) {
            Set<UUID> crewIds = region.vehicles().stream()
                    .map(vehicle -> statuses.get(vehicle).crew().id())
                    .collect(Collectors.toSet());
            Map<UUID, Coordinate> placeByJobId = new LinkedHashMap<>();
            region.jobs().stream()
                    .map(due::get)
                    .forEach(one -> placeByJobId.put(one.job().id(), one.place()));
            regions.add(new Region(
                    crewIds,
                    statuses.stream()
                            .map(status -> status.crew().id())
                            .filter(id -> !crewIds.contains(id))
                            .collect(Collectors.toSet()),
                    placeByJobId,
                    regions.isEmpty() ? leftOut : List.of()));
        }
        return regions;
    }
}
