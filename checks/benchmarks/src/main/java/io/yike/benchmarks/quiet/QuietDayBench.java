package io.yike.benchmarks.quiet;

import io.yike.benchmarks.orders.RunningPlatform;
import io.yike.cli.stack.StartFailed;
import io.yike.demo.city.api.Connection;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/// `quiet-day`: how many of the orders that a quiet district takes are completed.
@Command(
        name = "quiet-day",
        description = "The share of orders that complete with three slow stores and one part-time courier."
                + " Takes about 15 minutes.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class QuietDayBench implements Callable<Integer> {

    private static final int FULL_DAY_ORDERS = 120;

    @Option(names = "--seed", description = "Random seed for the people (default: ${DEFAULT-VALUE}).")
    private long seed = 1;

    @Option(names = "--orders", description = "Fewer orders make a shorter day (default: ${DEFAULT-VALUE}).")
    private int orderCount = FULL_DAY_ORDERS;

    @Option(names = "--prompt", description = "Prompt clerks and twelve couriers, to measure the first promise.")
    private boolean isPrompt;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    @Override
    public Integer call() throws IOException, StartFailed {
        if (orderCount < 1 || orderCount > FULL_DAY_ORDERS) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(), "--orders must be between 1 and " + FULL_DAY_ORDERS + ", not " + orderCount);
        }
        PrintWriter out = spec.commandLine().getOut();
        try (RunningPlatform platform = RunningPlatform.start(new ScaledSettings(), out);
                Connection connection = new Connection(platform.addresses().gateways(), Clock.systemUTC())) {
            People people = isPrompt ? People.PROMPT : People.SLOW;
            District district = District.register(connection, platform.addresses(), people.couriers());
            Day day = new Day(
                    district,
                    people,
                    new DayClock(),
                    seed,
                    spec.commandLine().getErr(),
                    new ConcurrentHashMap<>(),
                    new CompletableFuture<>());
            List<Courier> couriers = district.couriers().stream()
                    .map(rider -> new Courier(day, rider))
                    .toList();
            Report report = new Report(play(day, couriers));
            report.print(out);
            if (isPrompt) {
                report.printPromises(out);
            }
            out.println(Courier.summary(couriers));
            out.printf(
                    Locale.ROOT,
                    "The day lasted %.0f simulated minutes.%n",
                    day.clock().now());
            out.flush();
            return report.meetsGoal() ? ExitCode.OK : ExitCode.SOFTWARE;
        }
    }

    private List<Outcome> play(Day day, List<Courier> couriers) {
        day.note("the day begins");
        couriers.forEach(day::execute);
        for (Store store : day.district().stores()) {
            day.execute(new Clerk(day, store));
            if (store.delivers()) {
                day.execute(new StoreCarrier(day, store));
            }
        }
        List<CompletableFuture<Outcome>> orders = IntStream.rangeClosed(1, orderCount)
                .mapToObj(number -> {
                    var outcome = new CompletableFuture<Outcome>();
                    day.execute(() -> outcome.complete(new Resident(day, number, orderCount).order()));
                    return outcome;
                })
                .toList();
        try {
            CompletableFuture.anyOf(day.failure(), CompletableFuture.allOf(orders.toArray(CompletableFuture<?>[]::new)))
                    .join();
            return orders.stream().map(CompletableFuture::join).toList();
        } finally {
            day.clock().stop();
        }
    }
}
