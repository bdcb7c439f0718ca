package io.yike.drills.drill;

import io.yike.cli.commands.Console;
import io.yike.cli.commands.Yike;
import io.yike.cli.engine.Folders;
import io.yike.cli.stack.DataFolder;
import io.yike.drills.check.DemoChecks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Runs drills: checks what they need, gives each a folder, prints its report and leaves no process behind.
final class DrillRunner {

    private static final Set<String> LAUNCHER_VARIABLES = Set.of("YIKE_HOME", "YIKE_BEGUN_AT");

    private final DrillOptions options;
    private final Console console = new Console(System.out);
    private volatile boolean isInterrupted;

    DrillRunner(DrillOptions options) {
        this.options = options;
    }

    /// Runs one drill and returns the exit code.
    int runOne(String name, Drill drill) throws IOException {
        if (!canRun(List.of(drill))) {
            return Yike.FAILED;
        }
        return run(name, drill, "").exitCode();
    }

    /// Runs each drill, also after one has failed, and returns the exit code.
    int runAll(Map<String, Drill> drills) throws IOException {
        if (!canRun(drills.values())) {
            return Yike.FAILED;
        }
        var reports = new ArrayList<DrillReport>();
        for (var drill : drills.entrySet()) {
            reports.add(run(drill.getKey(), drill.getValue(), drill.getKey().replaceAll("\\W+", "-")));
            if (isInterrupted) {
                return Yike.FAILED;
            }
            console.line("");
        }
        DrillReport.table(reports).forEach(console::line);
        return DrillReport.exitCodeOfAll(reports);
    }

    private boolean canRun(Collection<Drill> drills) throws IOException {
        var obstacles = new ArrayList<>(Program.installationAdvice(
                drills.stream().flatMap(drill -> drill.programs().stream()).toList()));
        var inherited = settingsIn(System.getenv().keySet());
        if (!inherited.isEmpty()) {
            obstacles.add("unset " + String.join(", ", inherited)
                    + ": the drill's services would inherit these settings and might reach a real city's servers.");
        }
        if (options.data().isPresent() && !isNewOrEmpty(options.data().get())) {
            obstacles.add(options.data().get() + " is not empty. A drill destroys data: --data must be a new folder.");
        }
        obstacles.forEach(obstacle -> console.line("yike: " + obstacle));
        return obstacles.isEmpty();
    }

    /// The variables that configure a service.
    static List<String> settingsIn(Set<String> variables) {
        return variables.stream()
                .filter(name -> name.matches("(\\w+__)?(YIKE|SPRING)_.*") && !LAUNCHER_VARIABLES.contains(name))
                .sorted()
                .toList();
    }

    private static boolean isNewOrEmpty(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return Files.notExists(folder);
        }
        try (var entries = Files.list(folder)) {
            return entries.findAny().isEmpty();
        }
    }

    private DrillReport run(String name, Drill drill, String subfolder) throws IOException {
        boolean isTemporary = options.data().isEmpty();
        var data = new DataFolder(
                isTemporary
                        ? Files.createTempDirectory("yike-drill-")
                        : options.data().get().resolve(subfolder));
        data.create();
        console.line("Starting the drill " + name + "; data in " + data.root());
        var run = new DrillRun(data, options, console);
        var onSignal = new Thread(
                () -> {
                    isInterrupted = true;
                    run.stop();
                    if (isTemporary) {
                        delete(data);
                    }
                },
                "stop");
        Runtime.getRuntime().addShutdownHook(onSignal);
        try {
            drill.run(run);
            run.checkInvariants();
        } catch (Exception failure) {
            run.recordAbort(failure);
        } finally {
            run.stop();
        }
        var report = run.report(name, drill.mustLoseOrders());
        try {
            Runtime.getRuntime().removeShutdownHook(onSignal);
        } catch (IllegalStateException shuttingDown) {
            isInterrupted = true;
            return report;
        }
        report.invariants().forEach(invariant -> DemoChecks.print(invariant, console));
        report.summary().forEach(console::line);
        if (isTemporary && report.isAsExpected()) {
            delete(data);
        } else {
            console.line("The data and logs are in " + data.root());
        }
        return report;
    }

    private void delete(DataFolder data) {
        try {
            Folders.delete(data.root());
        } catch (IOException failure) {
            console.note("cannot delete " + data.root() + ": " + failure.getMessage());
        }
    }
}
