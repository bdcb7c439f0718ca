package io.yike.benchmarks.orders;

import io.yike.benchmarks.InvalidInputException;
import io.yike.drills.check.ProcessMemory;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// `district`: the memory of a small district under `yike serve`, and its SQL statements while nobody orders.
@Command(
        name = "district",
        description = "Memory of each process under yike serve, with 10 stores and one delivered order a minute;"
                + " SQL statements per second while nobody orders; and memory after a peak. Linux only.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class DistrictBench implements Callable<Integer> {

    private static final long GOAL_MEBIBYTES = 1280;
    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(2);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /// Long enough for the last order's events, and for the long polls of clients that have left.
    private static final Duration SETTLING_TIME = Duration.ofSeconds(25);

    @Option(names = "--minutes", description = "Minutes with one order each (default: ${DEFAULT-VALUE}).")
    private int minutes = 30;

    @Option(names = "--streets", paramLabel = "FILE", description = "An OpenStreetMap extract (default: no map).")
    private @Nullable Path streets;

    @Option(
            names = "--peak",
            paramLabel = "SECONDS",
            description = "Seconds in which buyers then order pickups without a pause (default: ${DEFAULT-VALUE}).")
    private int peak = 0;

    @Option(names = "--buyers", description = "Concurrent buyers in the peak (default: ${DEFAULT-VALUE}).")
    private int buyers = 48;

    @Option(
            names = "--after-peak",
            paramLabel = "MINUTES",
            description = "Minutes with one order each after the peak (default: ${DEFAULT-VALUE}).")
    private int afterPeak = 5;

    @Option(
            names = "--idle",
            paramLabel = "SECONDS",
            description = "Seconds for which SQL is counted without orders, first with the stores and couriers"
                    + " connected, then without; 0 for none (default: ${DEFAULT-VALUE}).")
    private int idle = 60;

    @Option(names = "--statements", description = "List the SQL statements that run without orders.")
    private boolean listsStatements;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException, SQLException {
        check("--minutes", minutes, 1, 1440);
        check("--peak", peak, 0, 3600);
        check("--buyers", buyers, 1, 1000);
        check("--after-peak", afterPeak, 1, 1440);
        check("--idle", idle, 0, 3600);
        if (streets != null && !Files.isRegularFile(streets)) {
            throw new InvalidInputException(streets, "no such file");
        }
        if (ProcessMemory.kibibytes(ProcessHandle.current()) == 0) {
            throw new IOException("memory is read from /proc/PID/smaps_rollup, which only Linux has");
        }
        print("starting yike serve");
        try (ServedCity city = ServedCity.start(Optional.ofNullable(streets))) {
            SqlCounter sql = city.sqlCounter();
            Map<String, Long> afterStart = city.kibibytesByPart();
            print(
                    "data in %s; memory is the proportional set size, in MiB",
                    city.data().root());
            print("| | %s | all |", String.join(" | ", afterStart.keySet()));
            print("|---".repeat(afterStart.size() + 2) + "|");
            printRow("after the start", afterStart);
            long most;
            try (var people = new DistrictPeople(city)) {
                Duration waited = people.awaitDelivery();
                most = Math.max(total(afterStart), orderEachMinute(city, people, minutes, "minute %d"));
                if (peak > 0) {
                    rush(city, people);
                    orderEachMinute(city, people, afterPeak, "minute %d after the peak");
                }
                print("delivery was offered %d s after the couriers' shifts began", waited.toSeconds());
                print("Each row but the first is the largest sample of its period.");
                print("most with one order a minute: %,d MiB (goal: below %,d)", most, GOAL_MEBIBYTES);
                countIdle(sql, "with the stores and couriers connected");
                people.requireNoFailure();
            }
            countIdle(sql, "with no client connected");
            return most < GOAL_MEBIBYTES ? ExitCode.OK : ExitCode.SOFTWARE;
        }
    }

    /// Prints a row for each minute, and returns the largest total in MiB. The last row lasts until every order is
    /// delivered.
    private long orderEachMinute(ServedCity city, DistrictPeople people, int count, String title)
            throws IOException, InterruptedException {
        var delivered = new AtomicInteger();
        long most = 0;
        for (int minute = 1; minute <= count; minute++) {
            people.begin(() -> {
                people.order("delivery").ifPresent(reason -> {
                    throw new IllegalStateException("an order was not delivered: " + reason);
                });
                delivered.incrementAndGet();
            });
            BooleanSupplier isOver = after(MINUTE);
            int awaited = minute == count ? count : 0;
            var largest = largestSample(city, people, () -> isOver.getAsBoolean() && delivered.get() >= awaited);
            printRow(title.formatted(minute), largest);
            most = Math.max(most, total(largest));
        }
        return most;
    }

    private void rush(ServedCity city, DistrictPeople people) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        DistrictPeople.Rush rush = people.beginRush(buyers, Duration.ofSeconds(peak));
        var largest = largestSample(city, people, rush::isOver);
        long seconds = Duration.ofNanos(System.nanoTime() - begun).toSeconds();
        printRow(
                "peak: " + rush.completed().get() + " orders completed and "
                        + rush.failed().get() + " failed in " + seconds + " s",
                largest);
    }

    private static Map<String, Long> largestSample(ServedCity city, DistrictPeople people, BooleanSupplier isDone)
            throws IOException, InterruptedException {
        Map<String, Long> largest = new LinkedHashMap<>();
        do {
            Thread.sleep(SAMPLE_INTERVAL);
            people.requireNoFailure();
            Map<String, Long> sample = city.kibibytesByPart();
            largest = total(sample) > total(largest) ? sample : largest;
        } while (!isDone.getAsBoolean());
        return largest;
    }

    private void countIdle(SqlCounter sql, String condition) throws InterruptedException, SQLException {
        if (idle == 0) {
            return;
        }
        Thread.sleep(SETTLING_TIME);
        sql.reset();
        Thread.sleep(Duration.ofSeconds(idle));
        SqlCounts counts = sql.read();
        print(
                "idle for %d s %s: %.1f SQL statements and %.1f transactions a second",
                idle, condition, (double) counts.statements() / idle, (double) counts.transactions() / idle);
        if (listsStatements) {
            counts.list(idle, "second", spec.commandLine().getOut());
        }
    }

    private static BooleanSupplier after(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        return () -> System.nanoTime() - end >= 0;
    }

    /// The sum of a sample, in MiB.
    private static long total(Map<String, Long> kibibytes) {
        return kibibytes.values().stream().mapToLong(Long::longValue).sum() / 1024;
    }

    private void printRow(String title, Map<String, Long> kibibytes) {
        var parts = kibibytes.values().stream().map(part -> Long.toString(part / 1024));
        print("| %s | %s | %d |", title, String.join(" | ", parts.toList()), total(kibibytes));
    }

    @SuppressWarnings("AnnotateFormatMethod") // The module does not depend on Error Prone's annotations.
    private void print(String format, Object... values) {
        PrintWriter out = spec.commandLine().getOut();
        out.println(String.format(Locale.ROOT, format, values));
        out.flush();
    }

    private void check(String option, int value, int least, int most) {
        if (value < least || value > most) {
            throw new ParameterException(
                    spec.commandLine(), "%s must be between %d and %d, not %d".formatted(option, least, most, value));
        }
    }
}
