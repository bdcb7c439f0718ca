package io.yike.recycling.routes;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The loads of all vehicles for the rest of a day.
///
/// @param next each vehicle's route until it unloads, and the jobs that are in no load of the day
/// @param later the loads after that, each vehicle's in order
public record DayPlan(Plan next, List<Plan.Route> later) {

    public DayPlan {
        later = List.copyOf(later);
    }

    /// Carries this plan over to a problem that has changed since. The arguments are those of [Plan#carriedOver].
    public DayPlan carriedOver(List<Plan.Route> current, IntUnaryOperator vehicleNow, IntUnaryOperator jobNow) {
        Plan carried = next.carriedOver(current, vehicleNow, jobNow);
        Set<Integer> taken = new HashSet<>();
        carried.routes().forEach(route -> taken.addAll(route.jobs()));
        return new DayPlan(
                carried,
                later.stream()
                        .filter(load -> vehicleNow.applyAsInt(load.vehicle()) >= 0)
                        .map(load -> new Plan.Route(
                                vehicleNow.applyAsInt(load.vehicle()),
                                load.jobs().stream()
                                        .map(jobNow::applyAsInt)
                                        .filter(job -> job >= 0 && !taken.contains(job))
                                        .toList(),
                                0))
                        .toList());
    }

    /// Returns the planned jobs.
    Set<Integer> jobs() {
        return Stream.concat(next.routes().stream(), later.stream())
                .flatMap(route -> route.jobs().stream())
                .collect(Collectors.toSet());
    }

    /// Returns these loads with other indexes for their jobs, and without those that get -1. Fixed jobs must stay.
    DayPlan renumbered(IntUnaryOperator index) {
        UnaryOperator<List<Plan.Route>> all = routes -> routes.stream()
                .map(route -> new Plan.Route(
                        route.vehicle(),
                        route.jobs().stream()
                                .map(index::applyAsInt)
                                .filter(job -> job >= 0)
                                .toList(),
                        route.fixed()))
                .filter(route -> !route.jobs().isEmpty())
                .toList();
        return new DayPlan(new Plan(all.apply(next.routes()), List.of(), 0), all.apply(later));
    }

    /// Returns a vehicle's loads in order. The first is empty if it goes straight to unload, or has nothing to do.
    public List<List<Integer>> loadsOf(int vehicle) {
        List<Integer> first = next.routes().stream()
                .filter(route -> route.vehicle() == vehicle)
                .findAny()
                .map(Plan.Route::jobs)
                .orElse(List.of());
        return Stream.concat(
                        Stream.of(first),
                        later.stream().filter(load -> load.vehicle() == vehicle).map(Plan.Route::jobs))
                .toList();
    }
}
