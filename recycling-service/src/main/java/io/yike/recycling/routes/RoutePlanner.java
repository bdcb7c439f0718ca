package io.yike.recycling.routes;

import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// Plans routes without districts: as many jobs as possible, with the shortest distance found within the budget.
/// [PlanPool] searches several plans and combines them.
public final class RoutePlanner {

    private RoutePlanner() {}

    /// Returns the best plan found within the budget.
    ///
    /// @param currentPlan the current plan, from which the search starts; its fixed jobs stay
    public static Plan plan(RoutingProblem problem, Plan currentPlan, Budget budget, RandomGenerator random) {
        return plan(problem, new PlanPool(problem, currentPlan, budget, random).best());
    }

    /// Converts a search result to a plan, with the reason for each unplanned job.
    static Plan plan(RoutingProblem problem, SearchResult searchResult) {
        return new Plan(
                searchResult.routes(),
                IntStream.of(searchResult.unplanned())
                        .sorted()
                        .mapToObj(job -> new Plan.Unplanned(
                                job, obstacleFor(problem, problem.jobs().get(job))))
                        .toList(),
                searchResult.metres());
    }

    private static Plan.Obstacle obstacleFor(RoutingProblem problem, Job job) {
        return Plan.Obstacle.ofCarrying(problem.vehicles(), job)
                .orElseGet(() -> problem.vehicles().stream()
                                .anyMatch(vehicle -> vehicle.canCarry(job) && reaches(problem, vehicle, job))
                        ? Plan.Obstacle.NO_TIME_LEFT
                        : Plan.Obstacle.OUT_OF_REACH);
    }

    private static boolean reaches(RoutingProblem problem, Vehicle vehicle, Job job) {
        long begins =
                vehicle.begins(job, vehicle.shiftStart() + (long) problem.seconds()[vehicle.start()][job.place()]);
        return begins <= vehicle.closes(job.closes())
                && begins + job.serviceSeconds() + problem.seconds()[job.place()][vehicle.end()] <= vehicle.shiftEnds();
    }
}
