package io.yike.drills.chaos;

import io.yike.cli.commands.AddedCommand;
import io.yike.cli.commands.Console;
import io.yike.cli.commands.DataOption;
import io.yike.cli.commands.Supervision;
import io.yike.cli.commands.Yike;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.StartFailed;
import io.yike.demo.city.SyntheticCity;
import io.yike.demo.cli.BrokerOption;
import io.yike.drills.check.DemoChecks;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "chaos",
        description = "Injects faults under load, then checks the invariants. The exit code is 0 only if all hold.",
        footer = {
            "",
            "A run of two minutes or more is paced. The next kill or outage waits until",
            "every part is healthy and 20 more orders are confirmed, or fewer at a low",
            "rate. If a recovery takes more than three minutes, the run fails. A shorter",
            "run kills every part in the first two thirds of its time.",
            "",
            "The run needs one confirmed order for each second, but at most 300. Below one",
            "order per second, the number shrinks with the rate. A run under two minutes",
            "needs half as many.",
            "",
            "A data folder keeps the seed of its demo city, so give another seed its own",
            "folder with --data."
        })
public final class ChaosCommand implements AddedCommand {

    private static final Duration USUAL_TIME = Duration.ofMinutes(5);
    private static final Duration LONGEST_USUAL_TIME = Duration.ofMinutes(7);

    @Mixin
    private DataOption data = new DataOption();

    @Mixin
    private BrokerOption broker = new BrokerOption();

    @Option(
            names = "--minutes",
            paramLabel = "N",
            description = "Minutes of fault injection (default: 5, and up to 7 until every part has been killed and"
                    + " 300 orders are confirmed).")
    private @Nullable Double minutes;

    @Option(
            names = "--seed",
            paramLabel = "S",
            description = "Random seed for the city and faults (default: ${DEFAULT-VALUE}).")
    private long seed = 1;

    @Option(
            names = "--rate",
            paramLabel = "R",
            description = "Orders per second (default: 5, or fewer if this machine's CPUs cannot sustain that).")
    private @Nullable Double rate;

    @Option(
            names = "--instances",
            paramLabel = "1|2",
            description = "Instances of each service (default: ${DEFAULT-VALUE}). With 2, one is stopped permanently.")
    private int instances = 1;

    @Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    private final Console console = new Console(System.out);
    private final AtomicReference<@Nullable ChaosRun> started = new AtomicReference<>();

    @Override
    public Integer call() throws IOException {
        check();
        var folder = data.folder();
        return new Supervision(folder, console, this::stop).run(() -> run(folder));
    }

    private int run(DataFolder folder) throws IOException, StartFailed {
        SyntheticCity.requireSeed(folder, seed);
        console.line("Starting the chaos run; data in " + folder.root());
        var run = new ChaosRun(
                DataOption.checkout(), folder, options(), broker.environment(), console, Clock.systemUTC());
        started.set(run);
        try {
            return print(run.run());
        } catch (StartFailed failure) {
            console.line("yike: " + failure.getMessage());
            return Yike.RETRYABLE;
        }
    }

    private int print(ChaosReport report) {
        report.invariants().forEach(invariant -> DemoChecks.print(invariant, console));
        report.summary().forEach(console::line);
        return report.exitCode();
    }

    private void check() {
        if (minutes != null && !(minutes >= 0.5 && minutes <= 24 * 60)) {
            throw misuse("--minutes must be between 0.5 and 1440");
        }
        if (rate != null && !(rate > 0 && rate <= 100)) {
            throw misuse("--rate must be between 0 and 100");
        }
        if (instances != 1 && instances != 2) {
            throw misuse("--instances must be 1 or 2");
        }
    }

    private ChaosRun.Options options() {
        return minutes == null
                ? new ChaosRun.Options(USUAL_TIME, LONGEST_USUAL_TIME, seed, rate(), instances)
                : new ChaosRun.Options(Duration.ofMillis(Math.round(minutes * 60_000)), seed, rate(), instances);
    }

    private OptionalDouble rate() {
        return rate == null ? OptionalDouble.empty() : OptionalDouble.of(rate);
    }

    private CommandLine.ParameterException misuse(String message) {
        return new CommandLine.ParameterException(spec.commandLine(), message);
    }

    private void stop() {
        var run = started.getAndSet(null);
        if (run != null) {
            run.stop();
        }
    }
}
