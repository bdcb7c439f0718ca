package io.yike.benchmarks.dispatch;

import io.yike.benchmarks.InvalidInputException;
import io.yike.demo.city.district.District;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/// `mdrp`: compares Yike's policy with one-order-per-courier matching, a plain rolling horizon and nearest-first on the
/// same instances.
@Command(
        name = "mdrp",
        description =
                "The assignment of couriers on instances of the Meal Delivery Routing Problem, against the previous"
                        + " policy, a plain rolling horizon and nearest courier first.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class MealDeliveryBench implements Callable<Integer> {

    /// Orders per minute. Forty couriers deliver about four per minute without bundling.
    private static final List<Integer> LOADS = List.of(2, 4, 6);

    @Parameters(
            paramLabel = "DIRECTORY",
            arity = "0..1",
            description =
                    "A directory of instances, each a directory with orders.txt, restaurants.txt, couriers.txt and"
                            + " instance_parameters.txt; or a single instance.")
    private @Nullable Path directory;

    @Option(
            names = "--city",
            paramLabel = "ORDERS",
            description = "Uses quiet, busy and overloaded demo city days with this many orders instead.")
    private int cityOrders;

    @Option(names = "--seed", description = "Random seed for the demo city (default: ${DEFAULT-VALUE}).")
    private long seed = 1;

    @Option(names = "--only", paramLabel = "NAME", description = "Only instances whose name contains this.")
    private String nameFilter = "";

    @Option(names = "--quick", description = "Only the first instance.")
    private boolean quick;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    @Override
    public Integer call() throws IOException {
        if ((directory == null) == (cityOrders == 0) || cityOrders < 0 || cityOrders > 100_000) {
            throw new ParameterException(
                    spec.commandLine(), "name either a DIRECTORY or --city with 1 to 100000 orders");
        }
        List<MealDelivery> instances = new ArrayList<>();
        if (directory == null) {
            District district = District.of(seed);
            LOADS.forEach(load -> instances.add(DemoDay.of(district, cityOrders, load)));
        } else {
            for (Path instance : instances(directory)) {
                instances.add(MealDelivery.read(instance));
            }
        }
        PrintWriter out = spec.commandLine().getOut();
        Map<String, List<DayScore>> scores = new LinkedHashMap<>();
        out.printf(
                "%-18s %-12s %10s %10s %10s %10s %12s%n",
                "instance", "policy", "door min", "p90", "delivered", "an order", "longest ms");
        for (MealDelivery instance : instances) {
            dispatchers(instance).forEach((name, dispatcher) -> {
                Timed timed = new Timed(dispatcher);
                DayScore score = DayScore.of(instance, DaySimulation.run(instance, timed));
                print(out, instance.name(), name, score, "%12d".formatted(timed.longestMillis));
                scores.computeIfAbsent(name, _ -> new ArrayList<>()).add(score);
            });
        }
        scores.forEach((name, all) -> print(out, "mean of " + all.size(), name, DayScore.mean(all), ""));
        return ExitCode.OK;
    }

    private List<Path> instances(Path path) throws IOException {
        Path checkedDirectory = InvalidInputException.directory(path);
        if (Files.exists(checkedDirectory.resolve("orders.txt"))) {
            return List.of(checkedDirectory);
        }
        Path set = Files.isDirectory(checkedDirectory.resolve("mdrp"))
                ? checkedDirectory.resolve("mdrp")
                : checkedDirectory;
        try (Stream<Path> entries = Files.list(set)) {
            List<Path> instances = entries.filter(entry -> Files.exists(entry.resolve("orders.txt")))
                    .filter(entry -> String.valueOf(entry.getFileName()).contains(nameFilter))
                    .sorted()
                    .limit(quick ? 1 : Long.MAX_VALUE)
                    .toList();
            if (instances.isEmpty()) {
                throw new InvalidInputException(
                        set,
                        "holds no directory with orders.txt"
                                + (nameFilter.isEmpty() ? "" : ", whose name contains " + nameFilter));
            }
            return instances;
        }
    }

    private static Map<String, Dispatcher> dispatchers(MealDelivery instance) {
        Map<String, Dispatcher> dispatchers = new LinkedHashMap<>();
        dispatchers.put("ours", YikeDispatcher.of(instance));
        dispatchers.put("before", new SingleOrderMatching());
        dispatchers.put("rolling", new PlainRollingHorizon());
        dispatchers.put("nearest", new NearestFirst());
        return dispatchers;
    }

    private static void print(PrintWriter out, String instance, String policy, DayScore score, String longest) {
        out.printf(
                "%-18s %-12s %10.2f %10.1f %9.2f%% %10.2f %s%n",
                instance,
                policy,
                score.clickToDoorMinutes(),
                score.p90Minutes(),
                score.deliveredPercent(),
                score.payPerOrder(),
                longest);
        out.flush();
    }

    /// Records the duration of the slowest decision.
    private static final class Timed implements Dispatcher {

        private final Dispatcher dispatcher;
        private long longestMillis;

        Timed(Dispatcher dispatcher) {
            this.dispatcher = dispatcher;
        }

        @Override
        public List<Instruction> decide(Moment moment) {
            long start = System.nanoTime();
            List<Instruction> instructions = dispatcher.decide(moment);
            longestMillis = Math.max(longestMillis, (System.nanoTime() - start) / 1_000_000);
            return instructions;
        }
    }
}
