package io.yike.benchmarks.bins;

import io.yike.benchmarks.bins.SimulatedBin.Result;
import io.yike.recycling.telemetry.domain.FillRules;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/// `bins`: measures what sensors and their forecast save, against fixed schedules.
@Command(
        name = "bins",
        description = "Trips and overflow of simulated bins with real sensors' inflow, against fixed schedules.",
        mixinStandardHelpOptions = true)
public final class BinsBench implements Callable<Integer> {

    /// The defaults of `yike.recycling.collecting`.
    static final FillRules RULES = new FillRules(20, 80, Duration.ofMinutes(195));

    private static final List<Integer> SCHEDULE_DAYS = List.of(1, 2, 7, 14);
    private static final int VISIT_HOUR = 10;

    @Parameters(paramLabel = "FILE", description = "The readings, as CSV or .csv.gz: sensor,material,minutes,fill.")
    private Path file = Path.of("");

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    private static final class FixedSchedule implements SimulatedBin.Plan {

        private final Duration interval;
        private Instant next;

        FixedSchedule(Inflow inflow, int days) {
            interval = Duration.ofDays(days);
            next = SimulatedBin.instant(inflow.hours[0])
                    .truncatedTo(ChronoUnit.DAYS)
                    .plus(interval.plusHours(VISIT_HOUR));
        }

        @Override
        public Instant visit(Instant now) {
            return next;
        }

        @Override
        public void emptied(Instant at) {
            next = next.plus(interval);
        }
    }

    @Override
    public Integer call() throws IOException {
        Map<String, List<Inflow>> byMaterial = Recording.read(file).stream()
                .collect(Collectors.groupingBy(
                        Recording::material, TreeMap::new, Collectors.mapping(Inflow::new, Collectors.toList())));
        byMaterial.forEach((material, bins) -> {
            spec.commandLine()
                    .getOut()
                    .printf(
                            Locale.ROOT,
                            "%-30s %12s %24s%n",
                            material + ", bins: " + bins.size(),
                            "trips per m3",
                            "overflow, hours a year");
            for (int days : SCHEDULE_DAYS) {
                print(
                        days == 1 ? "every day" : "every " + days + " days",
                        bins,
                        inflow -> new FixedSchedule(inflow, days));
            }
            print("sensor without a forecast", bins, _ -> new SensorPlan(RULES, false));
            print("Yike", bins, _ -> new SensorPlan(RULES, true));
        });
        return ExitCode.OK;
    }

    private void print(String name, List<Inflow> bins, Function<Inflow, SimulatedBin.Plan> plan) {
        Result total = bins.stream()
                .map(inflow -> SimulatedBin.run(inflow, plan.apply(inflow)))
                .reduce(Result::plus)
                .orElseThrow();
        spec.commandLine()
                .getOut()
                .printf(
                        Locale.ROOT,
                        "  %-28s %12.3f %,24.0f%n",
                        name,
                        total.trips() / total.cubicMetres(),
                        total.overflowHours() / total.years())
                .flush();
    }
}
