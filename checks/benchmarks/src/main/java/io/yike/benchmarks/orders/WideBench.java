package io.yike.benchmarks.orders;

import io.yike.benchmarks.orders.CostMeter.Cost;
import io.yike.drills.fuzz.RoutedOperation;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `wide`: which reads and imports are the most expensive in a large city, and which grow faster than the city.
@Command(
        name = "wide",
        description = "CPU time of every read and import under yike serve, in a small and a large city.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class WideBench implements Callable<Integer> {

    private static final List<String> CONTRACTS = List.of(
            "identity-service",
            "city-service",
            "store-service",
            "order-service",
            "dispatch-service",
            "webhook-service",
            "booking-service",
            "recycling-service",
            "checkouts",
            "operations");

    /// Ten times the size may cost twelve times as much.
    private static final double ALLOWED_GROWTH = 1.2;
    /// The kernel counts CPU time in steps of 10 ms, so a smaller cost is taken as this one in a ratio.
    private static final Duration LEAST_COST = Duration.ofMillis(10);

    @Parameters(
            paramLabel = "PERCENT",
            defaultValue = "10,100",
            split = ",",
            description = "The sizes, in percent of the large city (default: 10 100).")
    private List<Integer> sizes = List.of();

    @Option(names = "--streets", paramLabel = "FILE", description = "An OpenStreetMap extract (default: no map).")
    private @Nullable Path streets;

    @Option(names = "--worst", paramLabel = "N", description = "How many reads are listed (default: 10).")
    private int worst = 10;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException, SQLException {
        if (sizes.stream().anyMatch(percent -> percent < 1 || percent > 100)) {
            throw new ParameterException(spec.commandLine(), "a size must be from 1 to 100");
        }
        boolean hasFailed = false;
        int smallerSize = 0;
        Map<String, Cost> smaller = Map.of();
        for (int percent : sizes.stream().sorted().toList()) {
            Map<String, Cost> costs = measure(percent);
            if (smallerSize > 0) {
                printGrowth(smaller, costs, ALLOWED_GROWTH * percent / smallerSize);
            }
            hasFailed |= costs.values().stream().anyMatch(cost -> cost.status() >= 500);
            smallerSize = percent;
            smaller = costs;
        }
        return hasFailed ? ExitCode.SOFTWARE : ExitCode.OK;
    }

    private Map<String, Cost> measure(int percent) throws IOException, InterruptedException, SQLException {
        print(String.format(Locale.ROOT, "%nfilling a city of %d %%", percent));
        try (var served =
                ServedCity.start(ServedCity.thisCheckout(), Optional.ofNullable(streets), "server.memory: 1500m")) {
            var meter = new CostMeter(served);
            var city = new WideCity(served, meter, percent);
            try {
                city.fill();
            } finally {
                printTable("import or large write", city.costs(), city.costs().size());
            }
            var costs = new LinkedHashMap<>(city.costs());
            var reads = new WideReads(meter, city);
            for (String contract : CONTRACTS) {
                List<RoutedOperation> operations = RoutedOperation.of(contract);
                reads.measure(operations);
                operations.stream()
                        .filter(each -> each.method().equals("POST")
                                && each.path().matches(".*(imports|import-trials)(/\\{list})?"))
                        .filter(each -> costs.keySet().stream().noneMatch(name -> name.startsWith(each.id())))
                        .forEach(each -> reads.skipped().put(each.id(), "no file"));
            }
            printTable("read (the worst of " + reads.costs().size() + ")", reads.costs(), worst);
            print("%nnot measured: %s".formatted(reads.skipped()));
            costs.putAll(reads.costs());
            return costs;
        }
    }

    /// Lists the failed requests first, and then the most expensive.
    private void printTable(String heading, Map<String, Cost> costs, int rows) {
        print("%n| %s | CPU, s | wall, s | SQL statements |%n|---|---|---|---|".formatted(heading));
        costs.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.comparing((Cost cost) -> cost.status() >= 500)
                        .thenComparing(Cost::cpu)
                        .reversed()))
                .limit(rows)
                .forEach(row -> {
                    Cost cost = row.getValue();
                    String name = row.getKey() + (cost.status() >= 500 ? ", failed with " + cost.status() : "");
                    print(String.format(
                            Locale.ROOT,
                            "| %s | %.2f | %.2f | %d |",
                            name,
                            seconds(cost.cpu()),
                            seconds(cost.wall()),
                            cost.statements()));
                });
    }

    private void printGrowth(Map<String, Cost> smaller, Map<String, Cost> larger, double allowed) {
        print(String.format(
                Locale.ROOT,
                "%n| over %.0f times the CPU | smaller city, s | larger city, s |%n|---|---|---|",
                allowed));
        smaller.forEach((name, before) -> {
            Cost after = larger.get(name);
            if (after != null
                    && seconds(after.cpu()) > allowed * Math.max(seconds(before.cpu()), seconds(LEAST_COST))) {
                print(String.format(
                        Locale.ROOT, "| %s | %.2f | %.2f |", name, seconds(before.cpu()), seconds(after.cpu())));
            }
        });
    }

    private static double seconds(Duration time) {
        return time.toMillis() / 1000.0;
    }

    private void print(String line) {
        PrintWriter out = spec.commandLine().getOut();
        out.println(line);
        out.flush();
    }
}
