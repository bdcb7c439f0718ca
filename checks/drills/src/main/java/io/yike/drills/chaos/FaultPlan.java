package io.yike.drills.chaos;

import io.yike.demo.city.district.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The faults of a run, generated from a seed.
///
/// A connection fails every few seconds. A short run also kills every part at a fixed time. A longer one takes its
/// kills and outages from [#round], and the [FaultPacer] decides when.
///
/// @param faults the faults that have a fixed time
record FaultPlan(List<Planned> faults) {

    private static final Duration QUIET_AT_FIRST = Duration.ofSeconds(5);
    private static final Duration QUIET_AT_LAST = Duration.ofSeconds(3);
    private static final Duration LONG_RUN = Duration.ofMinutes(4);
    private static final Duration LONGEST_WITHOUT_BROKER = Duration.ofMinutes(2);

    /// The services that take, route and deliver an order, in the order in which the first round kills them.
    private static final List<String> MAIN_JOB = List.of("order-service", "store-service", "dispatch-service");

    /// The positions of the outages in the first round. They come early, so that their backlog is processed in the run.
    private static final int BROKER_OUTAGE_POSITION = 1;

    private static final int REDIS_OUTAGE_POSITION = 4;

    FaultPlan {
        faults = faults.stream().sorted(Comparator.comparing(Planned::after)).toList();
    }

    /// A fault and its time.
    ///
    /// @param after the time since the load began
    record Planned(Duration after, Fault fault) {}

    /// The parts and connections in which faults can be injected.
    ///
    /// @param services the names of each service's instances
    /// @param engines the engines that the stack runs, e.g. `postgresql`, `redis`, `rabbitmq`
    /// @param connections the pairs of a part and a part that it connects to
    record Targets(Map<String, List<String>> services, List<String> engines, List<Pair> connections) {

        /// Sorts the connections, so that the same seed hits the same ones.
        Targets {
            connections = connections.stream()
                    .sorted(Comparator.comparing(Pair::from).thenComparing(Pair::to))
                    .toList();
        }
    }

    record Pair(String from, String to) {}

    static FaultPlan of(ChaosRun.Options options, Targets targets) {
        long seed = options.seed();
        Duration time = options.time();
        var faults = new ArrayList<Planned>();
        if (options.isPaced()) {
            // The run ends after the last recovery, and the faults that remain are then dropped.
            Duration longest = options.longest().plus(FaultPacer.RECOVERS_WITHIN);
            addConnectionFaults(SeededRandom.of(seed, "connections"), longest, targets, faults);
        } else {
            addKills(seed, time, targets, faults);
            addConnectionFaults(SeededRandom.of(seed, "connections"), time, targets, faults);
            faults.add(new Planned(time.dividedBy(3), brokerOutageOf(time)));
            faults.add(new Planned(time.multipliedBy(3).dividedBy(4), redisOutageOf(time)));
        }
        retired(seed, targets)
                .ifPresent(
                        part -> faults.add(new Planned(time.multipliedBy(11).dividedBy(20), new Fault.Retire(part))));
        return new FaultPlan(faults);
    }

    /// One round of a paced run: a kill of each service and engine, in random order. order-service is killed a second
    /// time, during a refund or a payment. Every third round stops the engines normally. The first has the outages,
    /// and begins with the services of the main job, because a slow machine may not finish it.
    static List<Fault> round(ChaosRun.Options options, Targets targets, int number) {
        var random = SeededRandom.of(options.seed(), "round " + number);
        var retired = retired(options.seed(), targets).orElse("");
        var kills = new ArrayList<Fault>();
        targets.services().forEach((service, instances) -> {
            var instance = random.oneOf(
                    instances.stream().filter(each -> !each.equals(retired)).toList());
            kills.add(new Fault.Kill(instance, moment(random, instance, targets)));
            if (service.equals("order-service") && hasConnection(targets, instance, "payment-provider")) {
                kills.add(new Fault.Kill(instance, number % 2 == 0 ? Moment.REFUNDED : Moment.PAID));
            }
        });
        for (var engine : targets.engines()) {
            kills.add(number % 3 == 2 ? new Fault.Stop(engine) : new Fault.Kill(engine, Moment.ANY));
        }
        var faults = new ArrayList<>(random.sample(kills.size(), kills));
        if (number == 0) {
            faults.sort(Comparator.comparingInt(FaultPlan::placeInFirstRound));
            faults.add(BROKER_OUTAGE_POSITION, brokerOutageOf(options.time()));
            faults.add(REDIS_OUTAGE_POSITION, redisOutageOf(options.time()));
        }
        return faults;
    }

    /// Ranks the main job's kills first, then the kill that waits for a wallet, and then all others alike.
    private static int placeInFirstRound(Fault fault) {
        if (fault instanceof Fault.Kill(var part, var moment)) {
            for (int place = 0; place < MAIN_JOB.size(); place++) {
                if (part.startsWith(MAIN_JOB.get(place))) {
                    return moment == Moment.REFUNDED ? MAIN_JOB.size() : place;
                }
            }
        }
        return Integer.MAX_VALUE;
    }

    /// How many processes are killed without warning at a fixed time.
    long kills() {
        return faults.stream()
                .filter(planned -> planned.fault() instanceof Fault.Kill)
                .count();
    }

    /// Adds a kill of each service and engine, within the first two thirds of the time.
    private static void addKills(long seed, Duration time, Targets targets, List<Planned> faults) {
        targets.services().forEach((service, instances) -> {
            var random = SeededRandom.of(seed, "kills of " + service);
            var after = killTime(random, time);
            var instance = random.oneOf(instances);
            faults.add(new Planned(after, new Fault.Kill(instance, moment(random, instance, targets))));
        });
        for (var engine : targets.engines()) {
            var after = killTime(SeededRandom.of(seed, "restarts of " + engine), time);
            faults.add(new Planned(after, new Fault.Kill(engine, Moment.ANY)));
        }
    }

    private static Duration killTime(SeededRandom random, Duration time) {
        int latest = Math.toIntExact(Math.max(6, time.minus(QUIET_AT_LAST).toSeconds() * 2 / 3));
        return QUIET_AT_FIRST.plusMillis(random.between(0, 1_000 * latest - 5_000));
    }

    /// Picks one of the moments that can be detected on the instance's connections.
    private static Moment moment(SeededRandom random, String instance, Targets targets) {
        var moments = new ArrayList<>(List.of(Moment.ANY));
        if (hasConnection(targets, instance, "postgresql")) {
            moments.add(Moment.COMMITTED);
        }
        if (hasConnection(targets, instance, "broker")) {
            moments.add(Moment.CONFIRMED);
            moments.add(Moment.ACKNOWLEDGED);
        }
        if (targets.connections().stream().anyMatch(pair -> pair.to().equals(instance))) {
            moments.add(Moment.ANSWERED);
        }
        return random.oneOf(moments);
    }

    private static boolean hasConnection(Targets targets, String from, String to) {
        return targets.connections().contains(new Pair(from, to));
    }

    private static void addConnectionFaults(SeededRandom random, Duration time, Targets targets, List<Planned> faults) {
        if (targets.connections().isEmpty()) {
            return;
        }
        var last = time.minus(QUIET_AT_LAST);
        var after = QUIET_AT_FIRST.plusMillis(random.between(0, 5_000));
        while (after.compareTo(last) < 0) {
            var pair = random.oneOf(targets.connections());
            var damage = random.oneOf(List.of(ConnectionFault.values()));
            var lasting = Duration.ofMillis(random.between(500, damage == ConnectionFault.LATENCY ? 12_000 : 6_000));
            faults.add(new Planned(after, new Fault.Break(pair.from(), pair.to(), damage, lasting)));
            after = after.plusMillis(random.between(3_000, 9_000));
        }
    }

    private static Fault brokerOutageOf(Duration time) {
        return new Fault.Outage("broker", false, brokerOutage(time));
    }

    private static Fault redisOutageOf(Duration time) {
        return new Fault.Outage(
                "redis", true, time.compareTo(LONG_RUN) >= 0 ? Duration.ofSeconds(45) : time.dividedBy(10));
    }

    /// The length of the broker's outage. It is short enough that the backlog is processed within the same run.
    static Duration brokerOutage(Duration time) {
        var outage = time.dividedBy(time.compareTo(LONG_RUN) >= 0 ? 5 : 8);
        return outage.compareTo(LONGEST_WITHOUT_BROKER) > 0 ? LONGEST_WITHOUT_BROKER : outage;
    }

    /// Picks a service's second instance to stop permanently. First instances keep running, because some services
    /// are reached only at their first instance's address.
    private static Optional<String> retired(long seed, Targets targets) {
        var candidates = targets.services().values().stream()
                .filter(instances -> instances.size() > 1)
                .map(List::getLast)
                .sorted()
                .toList();
        return candidates.isEmpty()
                ? Optional.empty()
                : Optional.of(SeededRandom.of(seed, "retirement").oneOf(candidates));
    }
}
