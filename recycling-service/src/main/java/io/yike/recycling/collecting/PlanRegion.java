package io.yike.recycling.collecting;

import io.yike.kit.compute.LongComputation;
import io.yike.memory.MemoryBudget;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.collecting.BuildRoutingProblem.PlanningInput;
import io.yike.recycling.collecting.PlanRoutes.Answer;
import io.yike.recycling.collecting.PlanRoutes.UnplannedJob;
import io.yike.recycling.collecting.ReadCollectionDay.CrewStatus;
import io.yike.recycling.collecting.ReadCollectionDay.Today;
import io.yike.recycling.collecting.domain.CollectionJob;
import io.yike.recycling.routes.Budget;
import io.yike.recycling.routes.DayPlan;
import io.yike.recycling.routes.DayPlanner;
import io.yike.travel.Coordinate;
import io.yike.travel.TravelTimes;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Plans the routes of one region in one transaction. The stop that a crew is at or driving to stays, even if the crew
/// set out during the search. For that, the region's crews are locked before the plan is saved, and a short second
/// search runs if any of them has reported since.
@Component
class PlanRegion {

    private static final LongComputation SEARCH = new LongComputation("route-search");

    // The memory of a pair of places in the matrices and their copies, and of a job with its neighbours.
    private static final int BYTES_PER_PAIR = 56;
    private static final int BYTES_PER_JOB = 4_000;

    /// A region's matrices take at most half of the memory budget. A larger region would also be searched too slowly.
    static final int MAX_PLACES = (int) Math.min(2_000, Math.sqrt(MemoryBudget.SHARED.bytes() / 2.0 / BYTES_PER_PAIR));

    /// The number of jobs from which the search gets its full time. Smaller problems get proportionally less.
    private static final int JOBS_FOR_FULL_SEARCH = 30;

    /// The search gets its full time for each this many new jobs, up to the request's limit.
    private static final double NEW_JOBS_PER_SEARCH_TIME = 33;

    /// A day with later loads needs less, because it is searched again at each unloading.
    private static final double MAX_SEARCH_TIMES_WITH_LATER_LOADS = 4;

    /// The share of the search time for the second search, which is short because the crews are locked.
    private static final double SECOND_SEARCH_SHARE = 0.1;

    private final ReadCollectionDay day;
    private final BuildRoutingProblem buildProblem;
    private final SavePlan savePlan;
    private final Jobs jobs;
    private final Crews crews;
    private final Stops stops;
    private final TravelTimes travelTimes;
    private final TransactionTemplate transactions;
    private final RecyclingSettings settings;
    private final Clock clock;

    /// The travel times of the region that was planned last.
    private record KeptTimes(LocalDate day, TravelTimeMatrix matrix) {}

    private volatile KeptTimes kept = new KeptTimes(LocalDate.MIN, TravelTimeMatrix.EMPTY);

    PlanRegion(
            ReadCollectionDay day,
            BuildRoutingProblem buildProblem,
            SavePlan savePlan,
            Jobs jobs,
            Crews crews,
            Stops stops,
            TravelTimes travelTimes,
            TransactionTemplate transactions,
            RecyclingSettings settings,
            Clock clock) {
        this.day = day;
        this.buildProblem = buildProblem;
        this.savePlan = savePlan;
        this.jobs = jobs;
        this.crews = crews;
        this.stops = stops;
        this.travelTimes = travelTimes;
        this.transactions = transactions;
        this.settings = settings;
        this.clock = clock;
    }

    /// Some of the crews on duty, and the jobs that they share.
    ///
    /// @param otherCrewIds the crews of the other regions, whose routes stay
    /// @param leftOut jobs of no region, whose reasons are saved with this one
    record Region(
            Set<UUID> crewIds, Set<UUID> otherCrewIds, Map<UUID, Coordinate> placeByJobId, List<UnplannedJob> leftOut) {

        /// Whether the job has come here from a later load of another region.
        boolean takesOver(LaterLoads.LaterJob job) {
            return placeByJobId.containsKey(job.jobId()) && otherCrewIds.contains(job.crewId());
        }
    }

    /// How to plan.
    ///
    /// @param retimesOverdue whether a crew that is overdue at its next stop gets a new time for it
    /// @param maxSearchTimes how many times the configured search time many new jobs may get
    /// @param isStopping ends the search early, with the best plan so far
    record Request(boolean retimesOverdue, double maxSearchTimes, BooleanSupplier isStopping) {}

    /// Plans the region. Travel times are requested before any lock is taken, and again if a crew has since reached a
    /// place that they lack.
    Answer plan(Region region, Request request) {
        Optional<Answer> answer;
        do {
            answer = MemoryBudget.SHARED.run(() -> {
                TravelTimeMatrix matrix = fetchTravelTimes(region);
                return Objects.requireNonNull(transactions.execute(_ -> plan(region, matrix, request)));
            });
        } while (answer.isEmpty());
        return answer.get();
    }

    private TravelTimeMatrix fetchTravelTimes(Region region) {
        Today today = day.today();
        List<Coordinate> places = Stream.concat(
                        region.placeByJobId().values().stream(),
                        of(region, day.crewStatuses(today, region.otherCrewIds())).stream()
                                .flatMap(CrewStatus::places))
                .distinct()
                .toList();
        MemoryBudget.hold((long) BYTES_PER_PAIR * places.size() * places.size()
                + (long) BYTES_PER_JOB * region.placeByJobId().size());
        KeptTimes known = kept;
        TravelTimeMatrix matrix =
                (known.day().equals(today.day()) ? known.matrix() : TravelTimeMatrix.EMPTY).with(places, travelTimes);
        if (matrix.isWorthKeeping()) {
            kept = new KeptTimes(today.day(), matrix);
        }
        return matrix;
    }

    /// Plans and saves the routes in the caller's transaction. Returns empty if the matrix lacks a place on a
    /// crew's route.
    private Optional<Answer> plan(Region region, TravelTimeMatrix matrix, Request request) {
        if (!stops.tryLockPlanning()) {
            return Optional.of(new Answer.UnderWay());
        }
        Today today = day.today();
        List<CrewStatus> before = of(region, day.crewStatuses(today, region.otherCrewIds()));
        if (!coversAllPlaces(matrix, before)) {
            return Optional.empty();
        }
        PlanningInput input = build(region, before, matrix, today);
        long newJobs = input.due().stream()
                .filter(job -> !input.live().containsKey(job.id()) && job.unplanned() == null)
                .count();
        double searchTimes = Math.clamp(newJobs / NEW_JOBS_PER_SEARCH_TIME, 1, request.maxSearchTimes());
        if (searchTimes > MAX_SEARCH_TIMES_WITH_LATER_LOADS
                && SEARCH.run(() -> DayPlanner.needsLaterLoads(input.day(), input.current()))) {
            searchTimes = MAX_SEARCH_TIMES_WITH_LATER_LOADS;
        }
        DayPlan plan = search(input, input.current(), today, searchTimes, request.isStopping());

        // These locks block new jobs and the crews' reports until the plan is saved.
        jobs.lockJobCreation();
        crews.lockAllExcept(region.otherCrewIds());
        Today afterLock = day.today();
        List<CrewStatus> onDuty = day.crewStatuses(afterLock, region.otherCrewIds());
        List<CrewStatus> statuses = of(region, onDuty);
        if (!coversAllPlaces(matrix, statuses)) {
            return Optional.empty();
        }
        List<UnplannedJob> unplanned;
        if (statuses.equals(before) && searchTimes == 1) {
            unplanned = savePlan.save(plan, input, region, today, request.retimesOverdue());
        } else {
            PlanningInput changed = build(region, statuses, matrix, afterLock);
            DayPlan start = plan.carriedOver(
                    changed.current().next().routes(),
                    indexIn(
                            input.statuses(),
                            changed.statuses(),
                            status -> status.crew().id()),
                    indexIn(input.due(), changed.due(), CollectionJob::id));
            DayPlan corrected = search(changed, start, afterLock, SECOND_SEARCH_SHARE, request.isStopping());
            unplanned = savePlan.save(corrected, changed, region, afterLock, request.retimesOverdue());
        }
        if (onDuty.size() > statuses.size()) {
            // A crew has come on duty since the regions were formed, and the next plan may have work for it.
            jobs.reconsider();
        }
        return Optional.of(new Answer.Planned(
                statuses.stream().map(status -> status.crew().id()).toList(), unplanned));
    }

    private static List<CrewStatus> of(Region region, List<CrewStatus> onDuty) {
        return onDuty.stream()
                .filter(status -> region.crewIds().contains(status.crew().id()))
                .toList();
    }

    /// Builds the problem of the region's jobs, and of any other that is on one of its routes by now.
    private PlanningInput build(Region region, List<CrewStatus> statuses, TravelTimeMatrix matrix, Today today) {
        Set<UUID> jobIds = new HashSet<>(region.placeByJobId().keySet());
        statuses.forEach(status -> status.live().forEach(stop -> jobIds.add(stop.jobId())));
        return buildProblem.build(statuses, day.dueJobs(today, jobIds), matrix, today);
    }

    /// Maps an index of the earlier list to that of the same id in the later one, or to -1.
    private static <T> IntUnaryOperator indexIn(List<T> earlier, List<T> later, Function<T, UUID> id) {
        Map<UUID, Integer> indexById = new HashMap<>();
        later.forEach(each -> indexById.put(id.apply(each), indexById.size()));
        return index -> indexById.getOrDefault(id.apply(earlier.get(index)), -1);
    }

    private static boolean coversAllPlaces(TravelTimeMatrix matrix, List<CrewStatus> statuses) {
        return statuses.stream().flatMap(CrewStatus::places).allMatch(matrix::contains);
    }

    /// Searches for the best routes, starting from a plan.
    ///
    /// @param share the share of the configured search time to use
    private DayPlan search(PlanningInput input, DayPlan start, Today today, double share, BooleanSupplier isStopping) {
        int size = input.due().size();
        double millis =
                share * settings.collecting().planFor().toMillis() * Math.min(1.0, (1.0 + size) / JOBS_FOR_FULL_SEARCH);
        Instant searchStart = clock.instant();
        Budget budget = _ -> size == 0 || isStopping.getAsBoolean()
                ? 1
                : Duration.between(searchStart, clock.instant()).toMillis() / millis;
        return SEARCH.run(() -> DayPlanner.plan(
                input.day(), start, budget, new SplittableRandom(today.now().getEpochSecond())));
    }
}
