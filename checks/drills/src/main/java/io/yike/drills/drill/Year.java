package io.yike.drills.drill;

import io.yike.cli.engine.PostgresEngine;
import io.yike.cli.engine.PostgresServer;
import io.yike.cli.engine.RedisEngine;
import io.yike.demo.city.OrderRequests;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.stack.StackOverrides;
import io.yike.drills.year.HistoryFill;
import io.yike.drills.year.ListLatencies;
import io.yike.drills.year.ListLatencies.Latency;
import io.yike.drills.year.ListRequests;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Command(
        name = "year",
        description = "Fills a year of history, then times every list and the cost of an order.",
        footer = {
            "",
            "The drill measures the CPU time of 100 orders, adds the history, and measures",
            "again. The time may grow by at most 20 %%, both in total and in PostgreSQL.",
            "The drill then requests each list and search 100 times, with random filters",
            "and cursors. The goal for each is a 99th percentile below 100 ms.",
            "",
            "The history consists of copied orders, without quotes, checkouts, refunds,",
            "transfers, incidents or the webhook log. The invariants cover only live",
            "orders, and --rate has no effect. fsync is off while lists are timed, because",
            "first reads write pages. `drill all` uses 200,000 orders."
        })
final class Year extends Drill {

    private static final String POSTGRESQL = "postgresql";

    /// The disk space in bytes that the history and the temporary files of the fill need.
    private static final long DISK_PER_ORDER = 7_200;

    private static final long DISK_PER_ORDER_WITH_DETAILS = 3_600;

    private static final long SPARE_DISK = 2_000_000_000L;
    private static final int WARM_UP_ORDERS = 40;
    private static final int MEASURED_ORDERS = 100;
    private static final int CANCELLED_ORDERS = 4;
    private static final int SLOWEST_MILLIS = 100;
    private static final double MAX_CPU_GROWTH_FACTOR = 1.2;

    @Option(names = "--orders", paramLabel = "N", description = "Orders of history (default: ${DEFAULT-VALUE}).")
    private int orders = 5_000_000;

    @Option(
            names = "--details-days",
            paramLabel = "D",
            description = "Days of routings and deliveries, as with a retention period (default: ${DEFAULT-VALUE}).")
    private int detailsDays = 365;

    private @Nullable PostgresServer server;

    /// CPU milliseconds for one order, from its placing to its end.
    private record Cost(double postgres, double services) {

        double total() {
            return postgres + services;
        }
    }

    /// Runs with fewer orders, because the default needs more disk and time than a CI machine has.
    @Override
    List<String> variants() {
        return List.of("--orders 200000");
    }

    @Override
    void validate() {
        if (detailsDays < 30 || detailsDays > 365) {
            throw misuse("--details-days must be between 30 and 365");
        }
        if (orders < 10_000 || orders > 100_000_000) {
            throw misuse("--orders must be between 10000 and 100000000");
        }
    }

    @Override
    void run(DrillRun run) throws Exception {
        requireDisk(run);
        run.start(new StackOverrides() {
            @Override
            public void beforeEngines(PostgresEngine postgres, RedisEngine redis) {
                server = postgres.server();
            }

            @Override
            public void editVariables(String instance, Map<String, String> variables) {
                variables.put("YIKE_RATE_LIMIT_PER_SECOND", "2000");
            }
        });
        try (var connection = run.connect()) {
            var operator = new ApiClient(connection, run.addresses().operator());
            var platform = new ApiClient(connection, run.addresses().platform());
            cancelSome(run, platform);
            var empty = cost(run, "without history");
            rateSome(platform);
            var history = new HistoryFill(run.addresses(), Objects.requireNonNull(server), run::note);
            var end = fill(run, history);
            var full = cost(run, "with history");
            compare(run, "An order costs at most 20 % more CPU than without history", empty.total(), full.total());
            compare(run, "So does PostgreSQL's part alone", empty.postgres(), full.postgres());

            history.stopWaitingForWrites();
            run.note("timing the lists");
            var requests = new ListRequests(
                    run.addresses(), operator, platform, run.city().clientsByParty(), end);
            var parts = Stream.concat(Stream.of(POSTGRESQL), run.stack().serviceProcesses().stream())
                    .toList();
            judge(run, ListLatencies.measure(requests, () -> cpuMeter(run, parts), run::note));
        }
    }

    private void requireDisk(DrillRun run) throws IOException {
        long needed = orders * (DISK_PER_ORDER + DISK_PER_ORDER_WITH_DETAILS * detailsDays / 365) + SPARE_DISK;
        long free = Files.getFileStore(run.data().root()).getUsableSpace();
        if (free < needed) {
            throw new IOException(
                    "%,d orders need %.0f GB, but %s has %.0f GB free. Use fewer --orders, or another --data."
                            .formatted(orders, needed / 1e9, run.data().root(), free / 1e9));
        }
    }

    /// Places and cancels a few orders, because the simulated buyers may cancel none among so few.
    private static void cancelSome(DrillRun run, ApiClient platform) {
        for (int n = 0; n < CANCELLED_ORDERS; n++) {
            var order = JsonMapper.shared().readTree(run.city().samples().order());
            var id = platform.post("/v1/orders", "to-cancel-" + n, order, JsonNode.class)
                    .get()
                    .path("orderId")
                    .asString();
            platform.post("/v1/orders/" + id + "/cancel", "cancel-" + id, OrderRequests.cancellation(), JsonNode.class);
        }
    }

    /// Rates some completed orders, so that the history has ratings. The simulated buyers rate nothing.
    private static void rateSome(ApiClient platform) {
        for (var order : platform.get("/v1/orders?state=completed&limit=20", JsonNode.class)
                .get()
                .path("items")) {
            var id = order.path("orderId").asString();
            platform.put("/v1/orders/" + id + "/rating", Map.of("stars", 5), JsonNode.class)
                    .get();
        }
    }

    /// Fills the databases with the order history, and returns the time at which that history ends.
    private Instant fill(DrillRun run, HistoryFill fill) throws Exception {
        var services = run.stack().serviceProcesses();
        run.city().close();
        services.forEach(run.stack()::retire);
        fill.setDurable(false);
        restartPostgres(run);
        var end = fill.fill(orders, detailsDays, run.now());
        fill.setDurable(true);
        restartPostgres(run);
        run.stack().resume(services);
        run.reopenCity();
        return end;
    }

    private static void restartPostgres(DrillRun run) throws Exception {
        run.stack().retire(POSTGRESQL);
        run.stack().resume(List.of(POSTGRESQL));
    }

    private static Cost cost(DrillRun run, String when) throws Exception {
        run.note("placing %d orders %s, and measuring the last %d"
                .formatted(WARM_UP_ORDERS + MEASURED_ORDERS, when, MEASURED_ORDERS));
        run.city().ordersOnly(WARM_UP_ORDERS);
        var postgres = cpuMeter(run, List.of(POSTGRESQL));
        var services = cpuMeter(run, run.stack().serviceProcesses());
        run.city().ordersOnly(MEASURED_ORDERS);
        var cost = new Cost((double) postgres.call() / MEASURED_ORDERS, (double) services.call() / MEASURED_ORDERS);
        run.note("CPU per order: %.0f ms in PostgreSQL, %.0f ms in the services"
                .formatted(cost.postgres, cost.services));
        return cost;
    }

    /// The CPU time of the parts' processes and their descendants, by process id.
    private static Map<Long, Duration> cpu(DrillRun run, List<String> parts) throws IOException {
        var times = new HashMap<Long, Duration>();
        for (var part : parts) {
            var process = run.stack().process(part).orElseThrow(() -> new IOException(part + " is not running"));
            Stream.concat(Stream.of(process), process.descendants())
                    .forEach(each -> each.info().totalCpuDuration().ifPresent(time -> times.put(each.pid(), time)));
        }
        return times;
    }

    /// Starts measuring. The returned callable gives the CPU milliseconds that the parts have used since this
    /// call.
    private static Callable<Long> cpuMeter(DrillRun run, List<String> parts) throws IOException {
        var before = cpu(run, parts);
        return () -> cpu(run, parts).entrySet().stream()
                .mapToLong(now -> now.getValue()
                        .minus(before.getOrDefault(now.getKey(), Duration.ZERO))
                        .toMillis())
                .sum();
    }

    private static void compare(DrillRun run, String goal, double empty, double full) {
        run.timeGoal(
                goal,
                empty > 0 && full <= empty * MAX_CPU_GROWTH_FACTOR,
                "%.0f ms, then %.0f ms: %+.0f %%".formatted(empty, full, 100 * (full / empty - 1)));
    }

    private static void judge(DrillRun run, List<Latency> latencies) {
        var slowest =
                latencies.stream().max(Comparator.comparingDouble(Latency::p99)).orElseThrow();
        long slow =
                latencies.stream().filter(list -> list.p99() >= SLOWEST_MILLIS).count();
        run.speedGoal(
                "Every list and search has a p99 below " + SLOWEST_MILLIS + " ms",
                Duration.ofMillis(SLOWEST_MILLIS),
                Duration.ofMillis(Math.round(slowest.p99())),
                "%d of %d are slower; the slowest takes %.0f ms: %s"
                        .formatted(slow, latencies.size(), slowest.p99(), slowest.request()));
    }
}
