package io.yike.benchmarks.orders;

import io.yike.cli.invariants.InvariantCheck.Invariant;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Secrets;
import io.yike.cli.stack.StartFailed;
import io.yike.demo.StackAddresses;
import io.yike.demo.city.SyntheticCity;
import io.yike.demo.stack.LocalStack;
import io.yike.drills.check.OpenOrders;
import io.yike.drills.check.StackCheck;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// `orders`: the orders per second that the whole platform accepts and completes, relative to pgbench on the same
/// PostgreSQL, and the CPU time per order.
@Command(
        name = "orders",
        description =
                "Orders accepted and ended per second on the whole platform, relative to pgbench running"
                        + " the statements of one order on the same PostgreSQL; CPU time, SQL statements and"
                        + " transactions per order; start time and memory; and whether anything was lost, duplicated or oversold.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class OrdersBench implements Callable<Integer> {

    private static final Duration ENDED_WITHIN = Duration.ofMinutes(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /// How long to wait after the orders have ended, so that their last events and payments are processed.
    private static final Duration SETTLING_TIME = Duration.ofSeconds(1);

    private static final Duration IDLE = Duration.ofSeconds(10);

    @Option(
            names = "--mode",
            paramLabel = "one|separate|both",
            description = "one: all services in one process with C2, as serve runs them. separate: one process per"
                    + " service, as up --separate runs them. both: each in turn (default: ${DEFAULT-VALUE}).")
    private String mode = "one";

    @Option(names = "--rounds", description = "Rounds of baseline and load (default: ${DEFAULT-VALUE}).")
    private int rounds = 4;

    @Option(names = "--seconds", description = "Seconds of load per round (default: ${DEFAULT-VALUE}).")
    private int seconds = 15;

    @Option(
            names = "--warm-up",
            description = "Seconds of load before each kind of order is measured; C2 needs about five minutes"
                    + " (default: ${DEFAULT-VALUE}).")
    private int warmUp = 300;

    @Option(names = "--clients", description = "Number of concurrent clients (default: ${DEFAULT-VALUE}).")
    private int clients = 16;

    @Option(
            names = "--delivered",
            description = "Orders that the demo city delivers afterwards; 0 for none (default: ${DEFAULT-VALUE}).")
    private int deliveredOrderCount = 200;

    @Option(
            names = "--overload",
            paramLabel = "SECONDS",
            description = "Seconds at ten times the completed rate, after the rounds, and again while orders are"
                    + " being delivered (default: ${DEFAULT-VALUE}).")
    private int overload = 0;

    @Option(names = "--statements", description = "List the SQL statements of each kind of order.")
    private boolean listsStatements;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    /// The rates of one round, per second.
    ///
    /// @param baseline pgbench's transaction rate, averaged over a run before and a run after the load
    private record Round(double baseline, double accepted, double ended) {}

    /// The start time, memory use and invariant check of one mode, for comparison with the other mode.
    private record Footprint(double secondsUntilHealthy, long mebibytes, boolean invariantsHeld) {}

    @Override
    public Integer call() throws IOException, InterruptedException, SQLException, StartFailed {
        check("--rounds", rounds, 1, 100);
        check("--seconds", seconds, 1, 600);
        check("--warm-up", warmUp, 0, 600);
        check("--clients", clients, 1, 200);
        check("--overload", overload, 0, 600);
        check("--delivered", deliveredOrderCount, 0, 10_000);
        List<Mode> modes = switch (mode) {
            case "one" -> List.of(Mode.ONE);
            case "separate" -> List.of(Mode.SEPARATE);
            case "both" -> List.of(Mode.ONE, Mode.SEPARATE);
            default ->
                throw new ParameterException(spec.commandLine(), "--mode must be one, separate or both, not " + mode);
        };
        PrintWriter out = spec.commandLine().getOut();
        List<Footprint> footprints = new ArrayList<>();
        for (Mode each : modes) {
            footprints.add(run(each, out));
        }
        if (footprints.size() == 2) {
            Footprint one = footprints.getFirst();
            Footprint separate = footprints.getLast();
            out.printf(
                    Locale.ROOT,
                    "one process against separate ones: %.2f of the time until healthy, %.2f of the memory%n",
                    one.secondsUntilHealthy / separate.secondsUntilHealthy,
                    (double) one.mebibytes / separate.mebibytes);
            out.flush();
        }
        return footprints.stream().allMatch(Footprint::invariantsHeld) ? ExitCode.OK : ExitCode.SOFTWARE;
    }

    private Footprint run(Mode runMode, PrintWriter out)
            throws IOException, InterruptedException, SQLException, StartFailed {
        out.println("## " + runMode.title);
        out.flush();
        Instant begun = Instant.now();
        try (RunningPlatform platform = RunningPlatform.start(runMode, out)) {
            double untilHealthy = seconds(begun);
            long memory = Memory.mebibytes(platform);
            out.printf(Locale.ROOT, "all healthy after %.1f s, with %,d MiB including engines%n", untilHealthy, memory);
            StackAddresses addresses = platform.addresses();
            out.println("restarting PostgreSQL with pg_stat_statements");
            SqlCounter sql = SqlCounter.in(platform);
            PgbenchBaseline baseline = PgbenchBaseline.in(addresses.database("order-service"), platform.folder());
            double peak;
            try (Load load = new Load(addresses, clients)) {
                out.printf("%d s of warm-up%n", warmUp);
                out.flush();
                load.place(Duration.ofSeconds(warmUp));
                awaitOrdersEnded(addresses, Instant.EPOCH);
                peak = measure(platform, sql, baseline, load, out);
                if (overload > 0) {
                    Overload.measure(platform, load.atFixedRate(), peak, Duration.ofSeconds(overload), out);
                }
            }
            if (deliveredOrderCount > 0) {
                deliver(platform, sql, peak, out);
            }
            out.printf(Locale.ROOT, "after the load: %,d MiB including engines%n", Memory.mebibytes(platform));
            return new Footprint(untilHealthy, memory, invariantsHold(addresses, platform.data(), out));
        }
    }

    /// Runs and prints the measured rounds. Returns the median number of orders that ended per second.
    private double measure(
            RunningPlatform platform, SqlCounter sql, PgbenchBaseline baseline, Load load, PrintWriter out)
            throws IOException, InterruptedException, SQLException {
        LocalStack stack = platform.stack();
        StackAddresses addresses = platform.addresses();
        List<Round> all = new ArrayList<>();
        Map<String, Duration> cpuTimeByPart = new LinkedHashMap<>();
        SqlCounts counts = SqlCounts.NONE;
        int orders = 0;
        out.println("| yardstick/s | accepted/s | ended/s | accepted | ended |");
        out.println("|---|---|---|---|---|");
        double before = baseline.measure(seconds);
        for (int number = 0; number < rounds; number++) {
            sql.reset();
            CpuTimes idle = CpuTimes.of(stack, addresses);
            Instant begun = Instant.now();
            int placed = load.place(Duration.ofSeconds(seconds));
            double secondsUntilAccepted = seconds(begun);
            awaitOrdersEnded(sql.uncounted(addresses), begun);
            double secondsUntilEnded = seconds(begun);
            Thread.sleep(SETTLING_TIME);
            idle.until(CpuTimes.of(stack, addresses))
                    .forEach((part, time) -> cpuTimeByPart.merge(part, time, Duration::plus));
            counts = counts.plus(sql.read());
            double after = baseline.measure(seconds);
            Round round = new Round((before + after) / 2, placed / secondsUntilAccepted, placed / secondsUntilEnded);
            before = after;
            all.add(round);
            orders += placed;
            print(round, out);
        }
        print(new Round(median(all, Round::baseline), median(all, Round::accepted), median(all, Round::ended)), out);
        out.println("the last line: medians; the last two columns: the baseline");
        print("an order that finds no store", cpuTimeByPart, orders, out);
        print(counts, orders, out);
        return median(all, Round::ended);
    }

    /// Measures delivered orders, with the requests of their buyers, stores and couriers. The demo city's
    /// bookings, bins and collection crews do not run.
    private void deliver(RunningPlatform platform, SqlCounter sql, double peak, PrintWriter out)
            throws IOException, InterruptedException, SQLException {
        try (SyntheticCity city = new SyntheticCity(platform.addresses(), 1, Clock.systemUTC())) {
            city.load();
            city.openForOrdersOnly();
            out.printf("%d s of warm-up with delivered orders%n", warmUp);
            out.flush();
            for (Instant begun = Instant.now(); seconds(begun) < warmUp; ) {
                city.stockUp();
                city.ordersOnly(deliveredOrderCount);
            }
            city.stockUp();
            Thread.sleep(SETTLING_TIME);
            sql.reset();
            Thread.sleep(IDLE);
            SqlCounts polling = sql.read();

            sql.reset();
            CpuTimes idle = CpuTimes.of(platform.stack(), platform.addresses());
            Instant begun = Instant.now();
            var day = city.ordersOnly(deliveredOrderCount);
            Thread.sleep(SETTLING_TIME);
            var cpuTimeByPart = idle.until(CpuTimes.of(platform.stack(), platform.addresses()));
            SqlCounts counts = sql.read();
            print(
                    String.format(
                            Locale.ROOT,
                            "an order of the demo city, %d of %d delivered in %.0f s,",
                            day.delivered(),
                            day.placed(),
                            seconds(begun)),
                    cpuTimeByPart,
                    day.placed(),
                    out);
            print(counts, day.placed(), out);
            out.printf(
                    Locale.ROOT,
                    "polling is included: without orders, this city runs %.1f statements and %.1f transactions a second%n",
                    (double) polling.statements() / IDLE.toSeconds(),
                    (double) polling.transactions() / IDLE.toSeconds());
            out.flush();
            if (overload > 0) {
                try (Load load = new Load(platform.addresses(), clients)) {
                    Overload.measureDeliveries(
                            platform, city, load.atFixedRate(), peak, Duration.ofSeconds(overload), out);
                }
            }
        }
    }

    private void print(SqlCounts counts, int orders, PrintWriter out) {
        out.println("SQL per order; a transaction is a BEGIN, a statement any command but BEGIN, COMMIT or ROLLBACK:");
        counts.print(orders, out);
        if (listsStatements) {
            counts.list(orders, out);
        }
    }

    private static void print(Round round, PrintWriter out) {
        out.printf(
                Locale.ROOT,
                "| %,.0f | %,.0f | %,.0f | %.3f | %.3f |%n",
                round.baseline,
                round.accepted,
                round.ended,
                round.accepted / round.baseline,
                round.ended / round.baseline);
        out.flush();
    }

    private static void print(String description, Map<String, Duration> cpuTimeByPart, int orders, PrintWriter out) {
        Duration all = cpuTimeByPart.values().stream().reduce(Duration.ZERO, Duration::plus);
        out.printf(Locale.ROOT, "%s takes %.1f ms of CPU time:%n", description, millis(all, orders));
        cpuTimeByPart.entrySet().stream()
                .sorted(Map.Entry.<String, Duration>comparingByValue().reversed())
                .forEach(part ->
                        out.printf(Locale.ROOT, "  %6.1f ms  %s%n", millis(part.getValue(), orders), part.getKey()));
        out.flush();
    }

    private static double millis(Duration time, int orders) {
        return time.toNanos() / 1e6 / Math.max(1, orders);
    }

    /// Checks that nothing was lost, duplicated or oversold, and that the databases agree.
    private static boolean invariantsHold(StackAddresses addresses, DataFolder data, PrintWriter out)
            throws IOException {
        String providerKey = Secrets.in(data.of("secrets.properties")).get("payment-provider");
        List<Invariant> broken = new StackCheck(addresses, providerKey, Clock.systemUTC())
                .check().stream().filter(invariant -> !invariant.held()).toList();
        broken.forEach(invariant -> {
            out.println("✗ " + invariant.statement());
            invariant.violations().stream().limit(5).forEach(violation -> out.println("    " + violation));
        });
        out.println(broken.isEmpty() ? "every invariant held" : broken.size() + " invariants are broken");
        out.flush();
        return broken.isEmpty();
    }

    static void awaitOrdersEnded(StackAddresses addresses, Instant since)
            throws IOException, InterruptedException, SQLException {
        Instant begun = Instant.now();
        while (OpenOrders.placedSince(addresses, since) > 0) {
            if (begun.plus(ENDED_WITHIN).isBefore(Instant.now())) {
                throw new IOException("orders are open after " + ENDED_WITHIN.toMinutes() + " min");
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private static double seconds(Instant since) {
        return Duration.between(since, Instant.now()).toMillis() / 1000.0;
    }

    private static double median(List<Round> rounds, ToDoubleFunction<Round> figure) {
        double[] sorted = rounds.stream().mapToDouble(figure).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    private void check(String option, int value, int least, int most) {
        if (value < least || value > most) {
            throw new ParameterException(
                    spec.commandLine(), "%s must be between %d and %d, not %d".formatted(option, least, most, value));
        }
    }
}
