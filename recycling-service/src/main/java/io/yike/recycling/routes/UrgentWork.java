package io.yike.recycling.routes;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Makes sure that no job is left out for jobs of a lower priority. A search removes only about ten neighbouring jobs
/// at a time, which may never make room for a distant or large one.
final class UrgentWork {

    private static final long ITERATIONS = 500;

    private UrgentWork() {}

    /// Returns the plan, or else one of only the urgent jobs if that holds more of them. A further search fills it up.
    static DayPlan makeRoom(DayProblem day, DayPlan found, RandomGenerator random) {
        List<Job> jobs = day.routing().jobs();
        Set<Integer> fixed = found.next().routes().stream()
                .flatMap(route -> route.jobs().stream().limit(route.fixed()))
                .collect(Collectors.toSet());
        Set<Integer> possible = new HashSet<>(found.jobs());
        found.next().unplanned().stream()
                .filter(left -> left.why() == Plan.Obstacle.NO_TIME_LEFT)
                .forEach(left -> possible.add(left.job()));
        long[] weights = Priority.weights(jobs, Job::urgency);
        DayPlan plan = found;
        List<Priority> highestFirst = jobs.stream()
                .map(Job::priority)
                .filter(priority -> priority != Priority.ROUTINE)
                .distinct()
                .sorted(Collections.reverseOrder())
                .toList();
        for (Priority lowest : highestFirst) {
            List<Integer> urgent = possible.stream()
                    .filter(job ->
                            fixed.contains(job) || jobs.get(job).priority().compareTo(lowest) >= 0)
                    .sorted()
                    .toList();
            if (!plan.jobs().containsAll(urgent) && !Set.copyOf(urgent).containsAll(found.jobs())) {
                DayPlan alone = planAlone(day, urgent, plan, random);
                plan = sum(weights, alone, urgent) > sum(weights, plan, urgent) ? alone : plan;
            }
        }
        return plan;
    }

    /// @param jobs in ascending order
    private static DayPlan planAlone(DayProblem day, List<Integer> jobs, DayPlan start, RandomGenerator random) {
        List<Integer> vehicles =
                IntStream.range(0, day.emptied().size()).boxed().toList();
        var part = new DayProblem(day.routing().part(jobs, vehicles), day.emptied(), day.unloadingSeconds());
        return DayPlanner.search(
                        part,
                        start.renumbered(job -> Math.max(-1, Collections.binarySearch(jobs, job))),
                        Budget.ofIterations(ITERATIONS),
                        random)
                .renumbered(jobs::get);
    }

    private static long sum(long[] weights, DayPlan plan, List<Integer> jobs) {
        return jobs.stream()
                .filter(plan.jobs()::contains)
                .mapToLong(job -> weights[job])
                .sum();
    }
}
