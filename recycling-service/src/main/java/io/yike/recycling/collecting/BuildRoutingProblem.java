package io.yike.recycling.collecting;

import io.yike.kit.time.Span;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.collecting.ReadCollectionDay.CrewStatus;
import io.yike.recycling.collecting.ReadCollectionDay.DueJob;
import io.yike.recycling.collecting.ReadCollectionDay.Today;
import io.yike.recycling.collecting.domain.CollectionJob;
import io.yike.recycling.collecting.domain.Crew;
import io.yike.recycling.collecting.domain.Skill;
import io.yike.recycling.collecting.domain.Stop;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.domain.PickupNeeds;
import io.yike.recycling.pickups.domain.PickupState;
import io.yike.recycling.points.domain.RecyclingPoint;
import io.yike.recycling.routes.DayPlan;
import io.yike.recycling.routes.DayProblem;
import io.yike.recycling.routes.Job;
import io.yike.recycling.routes.Plan;
import io.yike.recycling.routes.Priority;
import io.yike.recycling.routes.Regions;
import io.yike.recycling.routes.RoutingProblem;
import io.yike.recycling.routes.Vehicle;
import io.yike.travel.Coordinate;
import io.yike.travel.Mode;
import io.yike.travel.StraightLineTravelTimes;
import io.yike.travel.TravelTimes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.springframework.stereotype.Component;

/// Builds the routing problem from the crews on duty, their current stops, and the jobs that are due.
@Component
class BuildRoutingProblem {

    /// A closing time, in seconds since midnight, that is later than the end of any of today's shifts.
    private static final int NEVER = 2 * ReadCollectionDay.DAY_SECONDS;

    private final LaterLoads laterLoads;
    private final RecyclingSettings settings;

    BuildRoutingProblem(LaterLoads laterLoads, RecyclingSettings settings) {
        this.laterLoads = laterLoads;
        this.settings = settings;
    }

    /// The input of a plan. The problem's jobs and vehicles have the same order as `due` and `statuses`.
    ///
    /// @param current the current routes, one per crew, and the loads that were planned after them
    /// @param live the planned or arrived stop of each job that has one
    record PlanningInput(
            List<CollectionJob> due,
            List<CrewStatus> statuses,
            DayProblem day,
            DayPlan current,
            Map<UUID, Stop> live) {}

    /// A problem without its travel times.
    private record Draft(
            List<Coordinate> places,
            List<Job> jobs,
            List<Vehicle> vehicles,
            List<DayProblem.Capacity> capacities,
            DayPlan current,
            Map<UUID, Stop> live) {}

    /// Divides the day into regions. Their indexes are those of the two lists.
    Regions.Division divide(List<CrewStatus> statuses, List<DueJob> due, Today today, int maxPlaces) {
        Draft draft = draft(statuses, due, StraightLineTravelTimes.DEFAULTS, today);
        List<Vehicle> empty = IntStream.range(0, statuses.size())
                .mapToObj(vehicle ->
                        draft.vehicles().get(vehicle).with(draft.capacities().get(vehicle)))
                .toList();
        return Regions.divide(draft.places(), draft.jobs(), empty, draft.current(), maxPlaces);
    }

    /// Builds the problem for these crews. Jobs at places that the matrix lacks wait for the next plan.
    PlanningInput build(List<CrewStatus> statuses, List<DueJob> jobs, TravelTimeMatrix matrix, Today today) {
        List<DueJob> due =
                jobs.stream().filter(dueJob -> matrix.contains(dueJob.place())).toList();
        Draft draft = draft(statuses, due, matrix, today);
        var routing = new RoutingProblem(
                        matrix.seconds(draft.places()), matrix.metres(draft.places()), draft.jobs(), draft.vehicles())
                .withSecondsPerStop((int) settings.collecting().perStop().toSeconds());
        return new PlanningInput(
                due.stream().map(DueJob::job).toList(),
                statuses,
                new DayProblem(routing, draft.capacities(), (int)
                        settings.collecting().unloading().toSeconds()),
                draft.current(),
                draft.live());
    }

    private Draft draft(List<CrewStatus> statuses, List<DueJob> due, TravelTimes travelTimes, Today today) {
        var materialBits =
                new MaterialBits(statuses.stream().map(CrewStatus::crew).toList());
        List<Job> routingJobs = new ArrayList<>();
        Map<UUID, Integer> indexByJobId = new HashMap<>();
        // The jobs of one point share a place, and so their time per stop. Crews have places of their own.
        List<Coordinate> places = new ArrayList<>();
        Map<UUID, Integer> placeBySite = new HashMap<>();
        for (DueJob dueJob : due) {
            int place = placeBySite.computeIfAbsent(
                    Objects.requireNonNullElse(
                            dueJob.job().pointId(), dueJob.job().id()),
                    _ -> added(places, dueJob.place()));
            indexByJobId.put(dueJob.job().id(), routingJobs.size());
            routingJobs.add(job(dueJob, place, materialBits, today));
        }
        List<Vehicle> vehicles = new ArrayList<>();
        List<Plan.Route> currentRoutes = new ArrayList<>();
        Map<UUID, Stop> live = new HashMap<>();
        Map<Coordinate, Integer> crewPlaces = new HashMap<>();
        ToIntFunction<Coordinate> crewPlace = place -> crewPlaces.computeIfAbsent(place, _ -> added(places, place));
        for (CrewStatus status : statuses) {
            status.live().forEach(stop -> live.put(stop.jobId(), stop));
            currentRoutes.add(
                    currentRoute(status, vehicles.size(), indexByJobId, routingJobs, travelTimes, today.second()));
            vehicles.add(vehicle(status, crewPlace, travelTimes, materialBits, today));
        }
        List<DayProblem.Capacity> capacities = statuses.stream()
                .map(status -> new DayProblem.Capacity(
                        Math.clamp(status.crew().maxKilograms() * 1000L, 0, Integer.MAX_VALUE),
                        status.crew().maxLitres()))
                .toList();
        indexByJobId.keySet().removeAll(live.keySet());
        return new Draft(
                places,
                routingJobs,
                vehicles,
                capacities,
                new DayPlan(new Plan(currentRoutes, List.of(), 0), laterLoads(statuses, indexByJobId)),
                live);
    }

    private static int added(List<Coordinate> places, Coordinate place) {
        places.add(place);
        return places.size() - 1;
    }

    /// Returns the loads that the latest plan put after the current routes, as far as their jobs still wait.
    private List<Plan.Route> laterLoads(List<CrewStatus> statuses, Map<UUID, Integer> indexByWaitingJobId) {
        Map<UUID, List<LaterLoads.LaterJob>> stored = indexByWaitingJobId.isEmpty()
                ? Map.of()
                : laterLoads.list().stream().collect(Collectors.groupingBy(LaterLoads.LaterJob::crewId));
        List<Plan.Route> later = new ArrayList<>();
        for (int vehicle = 0; vehicle < statuses.size(); vehicle++) {
            Map<Integer, List<Integer>> jobsByLoad = new TreeMap<>();
            for (LaterLoads.LaterJob job :
                    stored.getOrDefault(statuses.get(vehicle).crew().id(), List.of())) {
                Integer index = indexByWaitingJobId.get(job.jobId());
                if (index != null) {
                    jobsByLoad
                            .computeIfAbsent(job.load(), _ -> new ArrayList<>())
                            .add(index);
                }
            }
            for (List<Integer> load : jobsByLoad.values()) {
                later.add(new Plan.Route(vehicle, load, 0));
            }
        }
        return later;
    }

    /// Builds the crew's vehicle for the routing problem. Its route ends at the plant, early enough to unload and
    /// return to the depot.
    private Vehicle vehicle(
            CrewStatus status,
            ToIntFunction<Coordinate> place,
            TravelTimes travelTimes,
            MaterialBits materialBits,
            Today today) {
        Crew crew = status.crew();
        int offset = today.offset(status.day());
        long secondsToReturn = travelTimes
                        .between(status.plant(), crew.depot(), Mode.DRIVING)
                        .duration()
                        .toSeconds()
                + settings.collecting().unloading().toSeconds();
        int ends = (int) Math.max(0, crew.shift().endMinute() * 60L + offset - secondsToReturn);
        int breakStart = crew.breakStart() * 60 + offset;
        int breakEnd = breakStart + crew.breakMinutes() * 60;
        int from = Math.max(today.second(), crew.shift().opensMinute() * 60 + offset);
        boolean isOnBreak = crew.breakMinutes() > 0 && from >= breakStart && from < breakEnd;
        boolean hasBreakAhead = crew.breakMinutes() > 0 && from < breakStart;
        return new Vehicle(
                place.applyAsInt(status.at()),
                place.applyAsInt(status.plant()),
                Math.min(isOnBreak ? breakEnd : from, ends),
                ends,
                Math.clamp(crew.maxKilograms() * 1000L - status.loaded().grams(), 0, Integer.MAX_VALUE),
                Math.clamp(crew.maxLitres() - status.loaded().litres(), 0, Integer.MAX_VALUE),
                materialBits.of(crew) | skillBits(crew.skills()),
                hasBreakAhead ? breakStart : Integer.MAX_VALUE,
                hasBreakAhead ? crew.breakMinutes() * 60 : 0);
    }

    /// Returns the crew's current route as the start of the search. The stop that the crew is at or driving
    /// to stays first, and its time window no longer closes. A crew does not count as driving to a stop whose
    /// window opens much later.
    private Plan.Route currentRoute(
            CrewStatus status,
            int vehicle,
            Map<UUID, Integer> indexByJobId,
            List<Job> routingJobs,
            TravelTimes travelTimes,
            int second) {
        List<Integer> remaining = new ArrayList<>();
        int fixed = 0;
        for (Stop stop : status.live()) {
            Integer index = indexByJobId.get(stop.jobId());
            if (index == null) {
                continue;
            }
            boolean isFixed = remaining.isEmpty()
                    && (stop.state() == Stop.State.ARRIVED
                            || (status.driving()
                                    && !isTooSoon(status, stop, routingJobs.get(index), travelTimes, second)));
            remaining.add(index);
            if (!isFixed) {
                continue;
            }
            fixed = 1;
            Job job = routingJobs.get(index);
            routingJobs.set(
                    index,
                    new Job(
                            job.place(),
                            Math.min(job.opens(), second),
                            NEVER,
                            job.serviceSeconds(),
                            job.grams(),
                            job.litres(),
                            job.skills(),
                            job.urgency(),
                            job.priority()));
        }
        return new Plan.Route(vehicle, remaining, fixed);
    }

    private boolean isTooSoon(CrewStatus status, Stop stop, Job job, TravelTimes travelTimes, int second) {
        long arrival = second
                + travelTimes
                        .between(status.at(), stop.place(), Mode.DRIVING)
                        .duration()
                        .toSeconds();
        return arrival < job.opens() - settings.pickups().rules().earlyBy().toSeconds();
    }

    private Job job(DueJob due, int place, MaterialBits materialBits, Today today) {
        return due.point() == null
                ? pickupJob(due.job(), Objects.requireNonNull(due.pickup()), place, today)
                : pointJob(due.job(), due.point(), place, materialBits.of(due.job()), today);
    }

    private Job pointJob(CollectionJob job, RecyclingPoint point, int place, int materialBits, Today today) {
        Span nextTwoDays = new Span(today.now(), today.now().plus(Duration.ofDays(2)));
        Optional<Span> open =
                point.openings(nextTwoDays, settings.zone()).stream().findFirst();
        long serviceSeconds =
                settings.collecting().perBin().toSeconds() * job.loads().size();
        return new Job(
                place,
                open.map(span -> today.city().second(span.start())).orElse(0),
                open.map(span -> today.city().second(span.end())).orElse(-1),
                (int) serviceSeconds,
                (int) Math.min(job.grams(), Integer.MAX_VALUE),
                (int) Math.min(job.litres(), Integer.MAX_VALUE),
                materialBits,
                job.urgencyOn(today.day()),
                binsPriority(job));
    }

    private static Priority binsPriority(CollectionJob job) {
        if (job.isUrgent()) {
            return Priority.URGENT;
        }
        return job.isSoonFull() ? Priority.SOON_FULL : Priority.ROUTINE;
    }

    /// Builds the routing job of a pickup. Its time window is the pickup's slot; an overdue or missed pickup can
    /// be collected at any time.
    private Job pickupJob(CollectionJob job, Pickup pickup, int place, Today today) {
        boolean overdue =
                pickup.state() instanceof PickupState.Missed || pickup.end().isBefore(today.now());
        int opens = overdue ? 0 : today.city().second(pickup.start());
        int closes = overdue ? NEVER : today.city().second(pickup.end());
        long serviceSeconds =
                settings.collecting().perLine().toSeconds() * pickup.lines().size();
        return new Job(
                place,
                opens,
                closes,
                (int) serviceSeconds,
                (int) Math.min(
                        pickup.lines().stream().mapToLong(line -> line.grams()).sum(), Integer.MAX_VALUE),
                (int) Math.min(
                        pickup.lines().stream().mapToLong(line -> line.litres()).sum(), Integer.MAX_VALUE),
                skillBits(Skill.neededFor(PickupNeeds.of(pickup))),
                job.urgency(),
                Priority.BOOKED);
    }

    private static int skillBits(Collection<Skill> skills) {
        return skills.stream()
                .mapToInt(skill -> switch (skill) {
                    case BULKY -> 1;
                    case APPLIANCE -> 2;
                    case TWO_PERSONS -> 4;
                })
                .reduce(0, (dueJob, other) -> dueJob | other);
    }
}
