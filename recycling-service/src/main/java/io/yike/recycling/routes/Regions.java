package io.yike.recycling.routes;

import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Divides a day into regions that are planned one after another, because a search needs the travel times between all
/// of its places. It needs no travel times itself.
///
/// A day that is too large is halved until each part fits. Each half gets half of each kind of vehicle, with the jobs
/// that they already have, and as many of the other jobs as suits their shifts. The borders are drawn anew for
/// each plan. Planned jobs change their vehicle only through [FreeCrews].
///
/// The table of travel times grows with the square of the places. Computing each pair on demand instead would make the
/// search many times slower, also for small cities.
public final class Regions {

    private static final int MAX_JOBS_PER_PLACE = 3;

    /// A vehicle's position, plant and depot.
    private static final int PLACES_PER_VEHICLE = 3;

    /// A half may exceed its share by this much of the planned jobs, so that a few new jobs go to the nearer vehicles.
    private static final double TOLERATED_IMBALANCE = 0.1;

    private static final int ENOUGH_SHARED_SECONDS = 3_600;

    /// The indexes of some vehicles and their jobs, in ascending order.
    public record Region(List<Integer> vehicles, List<Integer> jobs) {}

    /// All vehicles and jobs of a day.
    ///
    /// @param regions at least one
    /// @param leftOut the jobs that no vehicle can carry, or that are far more than a vehicle can do
    public record Division(List<Region> regions, List<Plan.Unplanned> leftOut) {}

    /// A position on a plane whose axes have the same scale.
    private record Point(double east, double north) {

        double distanceTo(Point other) {
            double across = east - other.east;
            double along = north - other.north;
            return Math.sqrt(across * across + along * along);
        }
    }

    private final List<Point> places;
    private final List<Job> jobs;
    private final List<Vehicle> vehicles;
    private final int maxPlaces;

    /// The jobs that stay with each vehicle, and their centre or else its position.
    private final List<List<Integer>> planned;

    private final List<Point> centres;
    private final Division division = new Division(new ArrayList<>(), new ArrayList<>());

    private Regions(List<Coordinate> places, List<Job> jobs, List<Vehicle> vehicles, DayPlan running, int maxPlaces) {
        double scale =
                places.isEmpty() ? 1 : Math.cos(Math.toRadians(places.getFirst().latitude()));
        this.places = places.stream()
                .map(place -> new Point(scale * place.longitude(), place.latitude()))
                .toList();
        this.jobs = jobs;
        this.vehicles = vehicles;
        this.maxPlaces = maxPlaces;
        planned = FreeCrews.takeOver(places, jobs, vehicles, running);
        centres = IntStream.range(0, vehicles.size()).mapToObj(this::centre).toList();
    }

    /// Divides a day.
    ///
    /// @param places those that the jobs and vehicles refer to
    /// @param vehicles each with the room that it has when it is empty
    /// @param running the current plan
    public static Division divide(
            List<Coordinate> places, List<Job> jobs, List<Vehicle> vehicles, DayPlan running, int maxPlaces) {
        var regions = new Regions(places, jobs, vehicles, running, maxPlaces);
        List<Integer> all = IntStream.range(0, vehicles.size()).boxed().toList();
        BitSet isPlanned = new BitSet();
        regions.plannedOf(all).forEach(isPlanned::set);
        List<Integer> waiting = new ArrayList<>();
        for (int job = isPlanned.nextClearBit(0); job < jobs.size(); job = isPlanned.nextClearBit(job + 1)) {
            int index = job;
            Plan.Obstacle.ofCarrying(vehicles, jobs.get(job))
                    .ifPresentOrElse(
                            why -> regions.division.leftOut.add(new Plan.Unplanned(index, why)),
                            () -> waiting.add(index));
        }
        regions.divide(all, waiting);
        return regions.division;
    }

    /// @param waiting jobs that are on no route, and that one of these vehicles can carry
    private void divide(List<Integer> fleet, List<Integer> waiting) {
        List<Integer> all = Stream.concat(plannedOf(fleet), waiting.stream()).toList();
        long placeCount =
                all.stream().map(job -> jobs.get(job).place()).distinct().count();
        if (placeCount + (long) PLACES_PER_VEHICLE * fleet.size() <= maxPlaces
                && all.size() <= MAX_JOBS_PER_PLACE * maxPlaces) {
            add(fleet, all);
        } else if (fleet.size() == 1) {
            takeMostUrgent(fleet.getFirst(), waiting);
        } else {
            halve(fleet, waiting, longerAxis(all));
        }
    }

    private void add(List<Integer> fleet, List<Integer> all) {
        division.regions.add(new Region(
                fleet.stream().sorted().toList(), all.stream().sorted().toList()));
    }

    /// A region holds more jobs than one vehicle can do in a day, so the others would not be planned anyway.
    private void takeMostUrgent(int vehicle, List<Integer> waiting) {
        List<Integer> taken = new ArrayList<>(planned.get(vehicle));
        waiting.stream()
                .sorted(Comparator.<Integer, Job>comparing(jobs::get, Job.MOST_URGENT_FIRST)
                        .thenComparingDouble(job -> placeOf(job).distanceTo(centres.get(vehicle))))
                .forEachOrdered(job -> {
                    if (taken.size() + PLACES_PER_VEHICLE < maxPlaces) {
                        taken.add(job);
                    } else {
                        division.leftOut.add(new Plan.Unplanned(job, Plan.Obstacle.NO_TIME_LEFT));
                    }
                });
        add(List.of(vehicle), taken);
    }

    private void halve(List<Integer> fleet, List<Integer> waiting, ToDoubleFunction<Point> axis) {
        List<Integer> first = new ArrayList<>();
        List<Integer> second = new ArrayList<>();
        for (List<Integer> alike :
                groups(fleet, vehicle -> vehicles.get(vehicle).skills())) {
            alike.sort(Comparator.comparingDouble(vehicle -> axis.applyAsDouble(centres.get(vehicle))));
            int half = (alike.size() + (first.size() <= second.size() ? 1 : 0)) / 2;
            first.addAll(alike.subList(0, half));
            second.addAll(alike.subList(half, alike.size()));
        }
        List<Integer> ofFirst = new ArrayList<>();
        List<Integer> ofSecond = new ArrayList<>();
        Map<Kind, List<Integer>> byKind = waiting.stream()
                .collect(Collectors.groupingBy(job -> kind(fleet, job), LinkedHashMap::new, Collectors.toList()));
        // The jobs that few vehicles can do come first, so that the others even out the work.
        byKind.entrySet().stream()
                .sorted(Comparator.comparingInt(each -> each.getKey().able().cardinality()))
                .forEachOrdered(each -> {
                    Half one = half(first, ofFirst, each.getKey(), each.getValue());
                    Half other = half(second, ofSecond, each.getKey(), each.getValue());
                    // Negative where the first half is nearer, and infinite if only one half can do the job.
                    Map<Integer, Double> leaning = new HashMap<>();
                    each.getValue().forEach(job -> leaning.put(job, distance(one, job) - distance(other, job)));
                    List<Integer> alike = each.getValue().stream()
                            .sorted(Comparator.<Integer, Double>comparing(job -> leaning.getOrDefault(job, 0.0))
                                    .thenComparingDouble(job -> axis.applyAsDouble(placeOf(job))))
                            .toList();
                    int count = share(one, other, leaning.values());
                    ofFirst.addAll(alike.subList(0, count));
                    ofSecond.addAll(alike.subList(count, alike.size()));
                });
        divide(first, ofFirst);
        divide(second, ofSecond);
    }

    /// Jobs of one priority that need the same skills, and that the same vehicles can do.
    private record Kind(Priority priority, int skills, BitSet able) {}

    /// A vehicle that can carry the job can do it if its shift shares enough of the job's hours, or if none shares
    /// more.
    private Kind kind(List<Integer> fleet, int job) {
        int[] carriers = fleet.stream()
                .mapToInt(vehicle -> vehicle)
                .filter(vehicle -> vehicles.get(vehicle).canCarry(jobs.get(job)))
                .toArray();
        int enough = Math.min(
                ENOUGH_SHARED_SECONDS,
                IntStream.of(carriers)
                        .map(vehicle -> sharedSeconds(vehicle, job))
                        .max()
                        .orElseThrow());
        BitSet able = new BitSet();
        IntStream.of(carriers)
                .filter(vehicle -> sharedSeconds(vehicle, job) >= enough)
                .forEach(able::set);
        return new Kind(jobs.get(job).priority(), jobs.get(job).skills(), able);
    }

    private int sharedSeconds(int vehicle, int job) {
        return Math.max(
                1,
                Math.min(vehicles.get(vehicle).shiftEnd(), jobs.get(job).closes())
                        - Math.max(
                                vehicles.get(vehicle).shiftStart(),
                                jobs.get(job).opens()));
    }

    /// What one half of a fleet offers to a kind of job.
    ///
    /// @param able the vehicles that can do the jobs
    /// @param load how many jobs with the same skills and no lower priority they have already
    /// @param seconds a measure of their working time within the jobs' hours
    private record Half(List<Integer> able, long load, double seconds) {}

    private Half half(List<Integer> fleet, List<Integer> given, Kind kind, List<Integer> alike) {
        List<Integer> able = fleet.stream().filter(kind.able()::get).toList();
        return new Half(
                able,
                Stream.concat(plannedOf(able), given.stream())
                        .map(jobs::get)
                        .filter(job ->
                                job.skills() == kind.skills() && job.priority().compareTo(kind.priority()) >= 0)
                        .count(),
                able.stream()
                        .flatMapToDouble(vehicle -> alike.stream().mapToDouble(job -> sharedSeconds(vehicle, job)))
                        .sum());
    }

    /// Returns how many waiting jobs of one kind go to the first half.
    private static int share(Half first, Half second, Collection<Double> leanings) {
        if (first.able().isEmpty() || second.able().isEmpty()) {
            return first.able().isEmpty() ? 0 : leanings.size();
        }
        long load = first.load() + second.load();
        double fair = (load + leanings.size()) * first.seconds() / (first.seconds() + second.seconds()) - first.load();
        long nearer = leanings.stream().filter(leaning -> leaning < 0).count();
        long asNear = leanings.stream().filter(leaning -> leaning <= 0).count();
        double tolerance = TOLERATED_IMBALANCE * load;
        double wanted = Math.clamp(fair, (double) nearer, (double) asNear);
        return Math.clamp(Math.round(Math.clamp(wanted, fair - tolerance, fair + tolerance)), 0, leanings.size());
    }

    /// Returns the distance from the job to the nearest vehicle that can do it.
    private double distance(Half half, int job) {
        return half.able().stream()
                .mapToDouble(vehicle -> centres.get(vehicle).distanceTo(placeOf(job)))
                .min()
                .orElse(Double.POSITIVE_INFINITY);
    }

    private ToDoubleFunction<Point> longerAxis(List<Integer> some) {
        return extent(some, Point::east) > extent(some, Point::north) ? Point::east : Point::north;
    }

    private double extent(List<Integer> some, ToDoubleFunction<Point> axis) {
        DoubleSummaryStatistics range =
                some.stream().map(this::placeOf).mapToDouble(axis).summaryStatistics();
        return range.getMax() - range.getMin();
    }

    private Point centre(int vehicle) {
        Point start = places.get(vehicles.get(vehicle).start());
        List<Point> stops = planned.get(vehicle).stream().map(this::placeOf).toList();
        return new Point(
                stops.stream().mapToDouble(Point::east).average().orElse(start.east),
                stops.stream().mapToDouble(Point::north).average().orElse(start.north));
    }

    private Stream<Integer> plannedOf(List<Integer> fleet) {
        return fleet.stream().flatMap(vehicle -> planned.get(vehicle).stream());
    }

    private Point placeOf(int job) {
        return places.get(jobs.get(job).place());
    }

    private static Collection<List<Integer>> groups(List<Integer> indexes, IntUnaryOperator kind) {
        return indexes.stream()
                .collect(Collectors.groupingBy(
                        kind::applyAsInt,
                        TreeMap::new,
                        Collectors.<Integer, List<Integer>>toCollection(ArrayList::new)))
                .values();
    }
}
