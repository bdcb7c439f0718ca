package io.yike.recycling.routes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntUnaryOperator;

/// The routes of all vehicles.
///
/// @param routes one for each vehicle that is used
/// @param unplanned the jobs on no route, with the reasons
/// @param metres the total distance
public record Plan(List<Route> routes, List<Unplanned> unplanned, long metres) {

    public static final Plan NONE = new Plan(List.of(), List.of(), 0);

    public Plan {
        routes = List.copyOf(routes);
        unplanned = List.copyOf(unplanned);
    }

    /// Carries this plan over to a problem that has changed since. The fixed jobs are those of the current routes, and
    /// the other jobs follow in the order of this plan.
    ///
    /// @param current the changed problem's routes, one per vehicle
    /// @param vehicleNow a vehicle's index in the changed problem, or -1 if it is gone
    /// @param jobNow the same for a job
    public Plan carriedOver(List<Route> current, IntUnaryOperator vehicleNow, IntUnaryOperator jobNow) {
        Set<Integer> fixedJobs = new HashSet<>();
        current.forEach(route -> fixedJobs.addAll(route.jobs.subList(0, route.fixed)));
        Map<Integer, List<Integer>> jobsByVehicle = new HashMap<>();
        routes.forEach(route -> jobsByVehicle.put(vehicleNow.applyAsInt(route.vehicle), route.jobs));
        List<Route> carried = new ArrayList<>();
        for (Route route : current) {
            List<Integer> jobs = new ArrayList<>(route.jobs.subList(0, route.fixed));
            jobsByVehicle.getOrDefault(route.vehicle, List.of()).stream()
                    .map(jobNow::applyAsInt)
                    .filter(job -> job >= 0 && !fixedJobs.contains(job))
                    .forEach(jobs::add);
            carried.add(new Route(route.vehicle, jobs, route.fixed));
        }
        return new Plan(carried, List.of(), 0);
    }

    /// The indexes of a vehicle's jobs, in driving order.
    ///
    /// @param fixed the number of leading jobs that are loaded or promised, and must not move
    public record Route(int vehicle, List<Integer> jobs, int fixed) {

        public Route {
            jobs = List.copyOf(jobs);
            if (fixed < 0 || fixed > jobs.size()) {
                throw new IllegalArgumentException("The number of fixed jobs is out of range");
            }
        }
    }

    /// A job that is on no route.
    public record Unplanned(int job, Obstacle why) {}

    /// The reason why a job is on no route.
    public enum Obstacle {
        /// No vehicle's crew has the skills.
        SKILLS_MISSING,
        /// The load exceeds the capacity of every suitable vehicle.
        TOO_LARGE,
        /// No vehicle can reach the job within its time window and finish before its shift ends.
        OUT_OF_REACH,
        /// Some vehicle could do the job, but all are busy with other jobs.
        NO_TIME_LEFT;

        /// Returns why none of the vehicles can carry the job; empty if one can.
        static Optional<Obstacle> ofCarrying(List<Vehicle> vehicles, Job job) {
            if (vehicles.stream().anyMatch(vehicle -> vehicle.canCarry(job))) {
                return Optional.empty();
            }
            return Optional.of(
                    vehicles.stream().anyMatch(vehicle -> vehicle.hasSkills(job.skills()))
                            ? TOO_LARGE
                            : SKILLS_MISSING);
        }
    }
}
