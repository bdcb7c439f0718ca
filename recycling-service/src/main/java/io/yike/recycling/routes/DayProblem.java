package io.yike.recycling.routes;

import java.util.ArrayList;
import java.util.List;

/// The rest of a day in which a vehicle can unload at its route's end, and set out again from there.
///
/// @param routing the jobs, and the vehicles with the room that they have now
/// @param emptied each vehicle's room after unloading
public record DayProblem(RoutingProblem routing, List<Capacity> emptied, int unloadingSeconds) {

    public record Capacity(int grams, int litres) {}

    public DayProblem {
        emptied = List.copyOf(emptied);
        if (emptied.size() != routing.vehicles().size()) {
            throw new IllegalArgumentException("Each vehicle needs one capacity");
        }
    }

    /// Returns the second of the day at which each job of a vehicle's consecutive loads starts.
    public List<Long> starts(int vehicle, List<List<Integer>> loads) {
        Vehicle driven = routing.vehicles().get(vehicle);
        List<Long> starts = new ArrayList<>();
        int at = driven.start();
        long time = driven.shiftStart();
        for (List<Integer> load : loads) {
            for (int index : load) {
                Job job = routing.jobs().get(index);
                time = driven.begins(job, time + routing.seconds()[at][job.place()]);
                starts.add(driven.timeOfDay(time));
                time += job.serviceSeconds();
                at = job.place();
            }
            time += routing.seconds()[at][driven.end()] + unloadingSeconds;
            at = driven.end();
        }
        return starts;
    }

    /// Returns a vehicle as it is now, but empty.
    Vehicle empty(int vehicle) {
        return routing.vehicles().get(vehicle).with(emptied.get(vehicle));
    }

    /// Returns a vehicle as it leaves its plant at a working time.
    Vehicle unloaded(int vehicle, int leaves) {
        Vehicle now = routing.vehicles().get(vehicle);
        return now.setOut(now.end(), leaves, emptied.get(vehicle));
    }
}
