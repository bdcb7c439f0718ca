package io.yike.benchmarks.orders;

import io.yike.benchmarks.orders.FixedRateLoad.Response;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// `peak`: how `yike serve` behaves in a district's peak, under overload, and during long computations.
@Command(
        name = "peak",
        description = "Under yike serve: the longest pause in a district's peak, completed orders under tenfold"
                + " overload, and response times during four long computations. Linux only.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class PeakBench implements Callable<Integer> {

    private static final int BUYERS = 48;
    private static final int CLIENTS = 16;
    private static final int OVERLOAD_FACTOR = 10;
    private static final Duration DRAINS_WITHIN = Duration.ofMinutes(2);

    @Option(names = "--peak", paramLabel = "SECONDS", description = "Length of the peak (default: ${DEFAULT-VALUE}).")
    private int peak = 120;

    @Option(
            names = "--seconds",
            description = "Length of each full load, and of the computations (default: ${DEFAULT-VALUE}).")
    private int seconds = 30;

    @Option(
            names = "--overload",
            paramLabel = "SECONDS",
            description = "Length of each overload (default: ${DEFAULT-VALUE}).")
    private int overload = 120;

    @Option(names = "--rounds", description = "Number of overloads; 0 for none (default: ${DEFAULT-VALUE}).")
    private int rounds = 3;

    @Option(
            names = "--rest",
            paramLabel = "SECONDS",
            description = "Time without orders after the peak (default: ${DEFAULT-VALUE}).")
    private int rest = 120;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException, SQLException {
        if (peak < 1 || seconds < 1 || overload < 1 || rounds < 0 || rest < 0) {
            throw new ParameterException(
                    spec.commandLine(), "--peak, --seconds and --overload must be above 0, and the others at least 0");
        }
        print("starting yike serve");
        try (ServedCity city = ServedCity.start(Optional.empty())) {
            print("data in %s", city.data().root());
            printMemory(city, "after the start");
            try (var people = new DistrictPeople(city)) {
                var computations = new CityComputations(people.operator(), city.centre());
                printMemory(city, "after the imports");
                rush(city, people);
                Thread.sleep(Duration.ofSeconds(rest));
                printMemory(city, "after " + rest + " s of rest");
                if (rounds > 0) {
                    overload(city, people);
                }
                compute(city, people, computations);
                people.requireNoFailure();
            }
        }
        return ExitCode.OK;
    }

    private void rush(ServedCity city, DistrictPeople people) throws IOException, InterruptedException {
        Instant begun = Instant.now();
        DistrictPeople.Rush rush = people.beginRush(BUYERS, Duration.ofSeconds(peak));
        Thread.sleep(Duration.ofSeconds(peak));
        printMemory(city, "at the end of the peak");
        while (!rush.isOver()) {
            people.requireNoFailure();
            Thread.sleep(200);
        }
        print(
                "peak: %d orders completed and %d failed in %d s; longest pause %d ms",
                rush.completed().get(),
                rush.failed().get(),
                Duration.between(begun, Instant.now()).toSeconds(),
                city.longestPause(begun).toMillis());
    }

    /// Alternates a full load with an overload. Each overload is compared with the full loads before and after it,
    /// because the JIT compiler makes the services faster during the run. Only its second half counts. In the
    /// first, the backlog fills, so the services accept more orders than they complete.
    private void overload(ServedCity city, DistrictPeople people)
            throws IOException, InterruptedException, SQLException {
        FixedRateLoad load = people.ordersWithoutStore();
        Duration half = Duration.ofSeconds(overload).dividedBy(2);
        double before = capacity(city, load);
        for (int round = 1; round <= rounds; round++) {
            Instant begun = Instant.now();
            double offered = OVERLOAD_FACTOR * before;
            List<Response> responses = load.place(offered, half.multipliedBy(2));
            Duration pause = city.longestPause(begun);
            awaitOrdersEnded(city);
            double accepted = perSecond(city, "placed_at", begun.plus(half), half);
            double completed = perSecond(city, "ended_at", begun.plus(half), half);
            double after = capacity(city, load);
            print(
                    "overload %d: %.0f orders/s offered, %.1f accepted, %.1f completed; %.2f of the %.1f before and"
                            + " %.1f after; longest pause %d ms",
                    round,
                    offered,
                    accepted,
                    completed,
                    2 * completed / (before + after),
                    before,
                    after,
                    pause.toMillis());
            Overload.print(responses, spec.commandLine().getOut());
            before = after;
        }
    }

    /// The orders per second that complete without overload, from the first order to the end of the last.
    private double capacity(ServedCity city, FixedRateLoad load)
            throws IOException, InterruptedException, SQLException {
        Instant begun = Instant.now();
        load.placeInTurn(CLIENTS, Duration.ofSeconds(seconds));
        awaitOrdersEnded(city);
        return perSecond(city, "ended_at", begun, Duration.between(begun, Instant.now()));
    }

    private static double perSecond(ServedCity city, String column, Instant from, Duration time)
            throws IOException, SQLException {
        return city.countOrders("%s between '%s' and '%s'".formatted(column, from, from.plus(time)))
                * 1000.0
                / time.toMillis();
    }

    private static void awaitOrdersEnded(ServedCity city) throws IOException, InterruptedException, SQLException {
        Instant deadline = Instant.now().plus(DRAINS_WITHIN);
        while (city.countOrders("ended_at is null") > 0) {
            if (Instant.now().isAfter(deadline)) {
                throw new IOException("accepted orders did not end within " + DRAINS_WITHIN.toSeconds() + " s");
            }
            Thread.sleep(500);
        }
    }

    /// One buyer gets quotes and places orders, while four operators repeat their requests without a break.
    private void compute(ServedCity city, DistrictPeople people, CityComputations computations)
            throws IOException, InterruptedException {
        Instant begun = Instant.now();
        var isOver = new AtomicBoolean();
        var finished = new AtomicInteger();
        List<Duration> times = new ArrayList<>();
        try (var operators = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Runnable> requests = List.of(
                    computations::studySites,
                    computations::studySites,
                    computations::tryImport,
                    computations::tryImport);
            var running = requests.stream()
                    .map(request -> CompletableFuture.runAsync(
                            () -> {
                                while (!isOver.get()) {
                                    request.run();
                                    finished.incrementAndGet();
                                }
                            },
                            operators))
                    .toList();
            try {
                while (Instant.now().isBefore(begun.plusSeconds(seconds))) {
                    Thread.sleep(200);
                    times.addAll(people.timeQuoteAndOrder());
                }
            } finally {
                isOver.set(true);
            }
            running.forEach(CompletableFuture::join);
        }
        times.sort(null);
        print(
                "%d long computations, four at a time, in %d s: %d quotes and orders, median %d ms, longest %d ms;"
                        + " longest pause %d ms",
                finished.get(),
                Duration.between(begun, Instant.now()).toSeconds(),
                times.size(),
                times.get(times.size() / 2).toMillis(),
                times.getLast().toMillis(),
                city.longestPause(begun).toMillis());
    }

    private void printMemory(ServedCity city, String when) throws IOException {
        Map<String, Long> kibibytes = city.kibibytesByPart();
        print(
                "memory %s: %,d MiB (%s)",
                when,
                kibibytes.values().stream().mapToLong(Long::longValue).sum() / 1024,
                kibibytes.entrySet().stream()
                        .map(part -> part.getKey() + " " + part.getValue() / 1024)
                        .collect(Collectors.joining(", ")));
    }

    @SuppressWarnings("AnnotateFormatMethod") // The module does not depend on Error Prone's annotations.
    private void print(String format, Object... values) {
        PrintWriter out = spec.commandLine().getOut();
        out.println(String.format(Locale.ROOT, format, values));
        out.flush();
    }
}
