package io.yike.drills.fuzz;

import io.yike.cli.commands.AddedCommand;
import io.yike.cli.commands.Console;
import io.yike.cli.commands.DataOption;
import io.yike.cli.commands.Supervision;
import io.yike.cli.commands.Yike;
import io.yike.cli.engine.Folders;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Layout;
import io.yike.cli.stack.StartFailed;
import io.yike.cli.stack.Wiring;
import io.yike.demo.city.SyntheticCity;
import io.yike.demo.stack.LocalStack;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "fuzz",
        description = {
            "Sends invalid requests to every operation, and checks each response against its contract.",
            "Starts the platform and sends generated requests through the gateway. The exit code is 0 only if every",
            "response matches its contract and none is a 5xx other than a documented 503. Test data is not removed:",
            "use a separate data folder."
        })
public final class FuzzCommand implements AddedCommand {

    @Mixin
    private DataOption data = new DataOption();

    @Option(names = "--requests", paramLabel = "N", description = "Number of requests (default: ${DEFAULT-VALUE}).")
    private int requests = 3_000;

    @Option(names = "--seconds", paramLabel = "N", description = "Time limit in seconds (default: ${DEFAULT-VALUE}).")
    private int seconds = 90;

    @Option(
            names = "--seed",
            paramLabel = "S",
            description = "Random seed for the city and requests (default: ${DEFAULT-VALUE}).")
    private long seed = 1;

    @Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    private final Console console = new Console(System.out);
    private final AtomicReference<@Nullable LocalStack> started = new AtomicReference<>();

    @Override
    public Integer call() throws IOException {
        if (requests < 1 || seconds < 1) {
            throw new CommandLine.ParameterException(spec.commandLine(), "--requests and --seconds must be at least 1");
        }
        var folder = data.folder();
        return new Supervision(folder, console, this::stop).run(() -> print(run(folder), folder));
    }

    private FuzzReport run(DataFolder folder) throws IOException, StartFailed {
        SyntheticCity.requireSeed(folder, seed);
        console.line("Starting Yike; data in " + folder.root());
        var stack =
                new LocalStack(DataOption.checkout(), folder, Layout.QUICK, System.getenv(), console, Wiring.DIRECT);
        started.set(stack);
        var addresses = stack.start();
        try (var city = new SyntheticCity(addresses, seed, Clock.systemUTC())) {
            console.note("demo city: " + city.load());
            city.open();
            // Creates an order, a delivery and an offer, whose ids the requests can use.
            if (!city.showOneOrder(console::note)) {
                console.note("the order was not delivered; fuzzing uses it in its current state");
            }
        }
        console.line("Hostile requests:");
        var options = new FuzzRun.Options(seed, requests, Duration.ofSeconds(seconds));
        return new FuzzRun(addresses.gateway(), options, RoleTokens.create(addresses), Clock.systemUTC()).run();
    }

    private int print(FuzzReport report, DataFolder folder) throws IOException {
        report.summary().forEach(line -> console.line("  " + line));
        if (!report.passed()) {
            var file = Folders.createPrivate(folder.of("fuzz")).resolve("findings.txt");
            Folders.writePrivate(
                    file,
                    Stream.concat(report.crashes().stream(), report.breaches().stream())
                            .map(FuzzReport.Finding::toString)
                            .collect(Collectors.joining(System.lineSeparator())));
            console.line("  all of them: " + file);
        }
        return report.passed() ? Yike.OK : Yike.FAILED;
    }

    private void stop() {
        var stack = started.get();
        if (stack != null) {
            stack.stop();
        }
    }
}
