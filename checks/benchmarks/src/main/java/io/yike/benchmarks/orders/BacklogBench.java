package io.yike.benchmarks.orders;

import io.yike.benchmarks.Plot;
import io.yike.benchmarks.Plot.Point;
import io.yike.cli.stack.StartFailed;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/// `backlog`: checks whether the CPU time per order grows with the number of open orders.
@Command(
        name = "backlog",
        description = "CPU time per order while many others are open, by process.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class BacklogBench implements Callable<Integer> {

    private static final int CLIENTS = 8;

    @Parameters(
            paramLabel = "OPEN",
            arity = "0..*",
            description = "Open orders, ascending (default: 1000 10000 100000).")
    private List<Integer> sizes = new ArrayList<>();

    @Option(names = "--seconds", description = "Seconds of load at each size (default: ${DEFAULT-VALUE}).")
    private int seconds = 20;

    @Option(names = "--plot", paramLabel = "FILE", description = "Writes an SVG chart.")
    private @Nullable Path plot;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException, SQLException, StartFailed {
        if (sizes.isEmpty()) {
            sizes = List.of(1_000, 10_000, 100_000);
        }
        if (seconds < 1 || !sizes.equals(sizes.stream().distinct().sorted().toList()) || sizes.getFirst() < 2) {
            throw new ParameterException(
                    spec.commandLine(), "OPEN must be at least 2 and ascending; --seconds must be above 0");
        }
        PrintWriter out = spec.commandLine().getOut();
        Map<String, List<Point>> lines = new LinkedHashMap<>();
        try (RunningPlatform platform = RunningPlatform.start(out);
                Load load = new Load(platform.addresses(), CLIENTS)) {
            load.place(Duration.ofSeconds(4L * seconds));
            Backlog backlog = Backlog.begin(platform.addresses());
            out.println("| open | orders/s | CPU ms per order | of which services | postgresql |");
            out.println("|---|---|---|---|---|");
            for (int open : sizes) {
                backlog.growTo(open);
                measure(platform, load, open, lines, out);
            }
        }
        if (plot != null) {
            Plot.of("open orders", "CPU ms per additional order", lines).write(plot);
        }
        return ExitCode.OK;
    }

    private void measure(RunningPlatform platform, Load load, int open, Map<String, List<Point>> lines, PrintWriter out)
            throws IOException, SQLException, InterruptedException {
        CpuTimes idle = CpuTimes.of(platform.stack(), platform.addresses());
        Instant begun = Instant.now();
        int placed = load.place(Duration.ofSeconds(seconds));
        OrdersBench.awaitOrdersEnded(platform.addresses(), begun);
        Map<String, Duration> busy = idle.until(CpuTimes.of(platform.stack(), platform.addresses()));
        double totalMillisPerOrder =
                busy.values().stream().mapToLong(Duration::toNanos).sum() / 1e6 / placed;
        lines.computeIfAbsent("all", _ -> new ArrayList<>()).add(new Point(open, totalMillisPerOrder));
        out.printf(Locale.ROOT, "| %,d | %.1f | %.1f |", open, (double) placed / seconds, totalMillisPerOrder);
        for (String part : List.of(RunningPlatform.SERVICES, "postgresql")) {
            double partMillisPerOrder = busy.getOrDefault(part, Duration.ZERO).toNanos() / 1e6 / placed;
            lines.computeIfAbsent(part, _ -> new ArrayList<>()).add(new Point(open, partMillisPerOrder));
            out.printf(Locale.ROOT, " %.1f |", partMillisPerOrder);
        }
        out.println();
        out.flush();
    }
}
