package io.yike.recycling.routes;

import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// Gives full bins that wait for a crew's later load to a crew that can empty them sooner. No search can do that if the
/// two crews are in different regions.
///
/// A crew takes no more than fits one load, and never gets more full bins than the giver keeps. So no bin loses its
/// place in the day to a small vehicle, and none goes back and forth.
final class FreeCrews {

    /// The working time that a crew must have left for a load.
    private static final int SECONDS_PER_LOAD = 3 * 3_600;

    private final List<Coordinate> places;
    private final List<Job> jobs;
    private final List<Vehicle> vehicles;

    /// Each vehicle's jobs, and the urgent ones among them.
    private final List<List<Integer>> planned = new ArrayList<>();

    private final List<List<Integer>> urgent = new ArrayList<>();

    private FreeCrews(List<Coordinate> places, List<Job> jobs, List<Vehicle> vehicles) {
        this.places = places;
        this.jobs = jobs;
        this.vehicles = vehicles;
    }

    /// Returns each vehicle's jobs after the change.
    ///
    /// @param vehicles each with the room that it has when it is empty
    static List<List<Integer>> takeOver(
            List<Coordinate> places, List<Job> jobs, List<Vehicle> vehicles, DayPlan running) {
        var crews = new FreeCrews(places, jobs, vehicles);
        for (int vehicle = 0; vehicle < vehicles.size(); vehicle++) {
            List<Integer> all =
                    running.loadsOf(vehicle).stream().flatMap(List::stream).toList();
            crews.planned.add(new ArrayList<>(all));
            crews.urgent.add(
                    new ArrayList<>(all.stream().filter(crews::isUrgent).toList()));
        }
        for (Plan.Route load : running.later().reversed()) {
            load.jobs().reversed().stream().filter(crews::isUrgent).forEach(job -> crews.offer(job, load.vehicle()));
        }
        return crews.planned;
    }

    private boolean isUrgent(int job) {
        return jobs.get(job).priority() == Priority.URGENT;
    }

    private void offer(Integer job, int giver) {
        Coordinate place = places.get(jobs.get(job).place());
        IntStream.range(0, vehicles.size())
                .filter(taker ->
                        urgent.get(taker).size() + 1 < urgent.get(giver).size())
                .filter(taker -> hasTime(vehicles.get(taker), vehicles.get(giver), jobs.get(job)))
                .filter(taker -> hasRoom(taker, jobs.get(job)))
                .boxed()
                .min(Comparator.comparingDouble(
                        taker -> places.get(vehicles.get(taker).start()).metresTo(place)))
                .ifPresent(taker -> List.of(planned, urgent).forEach(lists -> {
                    lists.get(giver).removeIf(job::equals);
                    lists.get(taker).add(job);
                }));
    }

    private static boolean hasTime(Vehicle taker, Vehicle giver, Job job) {
        return taker.shiftStart() <= giver.shiftStart()
                && Math.min(taker.shiftEnd(), job.closes()) - Math.max(taker.shiftStart(), job.opens())
                        >= SECONDS_PER_LOAD;
    }

    private boolean hasRoom(int taker, Job job) {
        Vehicle vehicle = vehicles.get(taker);
        List<Job> load = urgent.get(taker).stream().map(jobs::get).toList();
        return vehicle.canCarry(job)
                && load.stream().mapToLong(Job::grams).sum() + job.grams() <= vehicle.grams()
                && load.stream().mapToLong(Job::litres).sum() + job.litres() <= vehicle.litres();
    }
}
