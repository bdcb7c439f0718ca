package io.yike.benchmarks;

import io.yike.benchmarks.addresses.AddressesBench;
import io.yike.benchmarks.bins.BinsBench;
import io.yike.benchmarks.booking.AvailabilityBench;
import io.yike.benchmarks.collection.CollectionBench;
import io.yike.benchmarks.dispatch.CouriersBench;
import io.yike.benchmarks.dispatch.MealDeliveryBench;
import io.yike.benchmarks.gaps.GapsBench;
import io.yike.benchmarks.orders.BacklogBench;
import io.yike.benchmarks.orders.CloneBench;
import io.yike.benchmarks.orders.DistrictBench;
import io.yike.benchmarks.orders.OrdersBench;
import io.yike.benchmarks.orders.PeakBench;
import io.yike.benchmarks.orders.RestartBench;
import io.yike.benchmarks.orders.WideBench;
import io.yike.benchmarks.quiet.QuietDayBench;
import io.yike.benchmarks.roads.RoadsBench;
import io.yike.benchmarks.routes.RoutesBench;
import io.yike.benchmarks.screens.FirstScreenBench;
import io.yike.benchmarks.sites.SitesBench;
import io.yike.benchmarks.store.AssortmentBench;
import io.yike.benchmarks.store.ImportBench;
import io.yike.benchmarks.store.PausesBench;
import io.yike.benchmarks.store.RankingBench;
import io.yike.benchmarks.store.StoresBench;
import io.yike.benchmarks.telemetry.IngestionBench;
import java.util.Locale;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/// The `yike bench` command line. Each benchmark is a subcommand; without one, it lists them all.
@Command(
        name = "yike bench",
        description = "Measures speed and solution quality, each against a baseline in the same run.",
        synopsisSubcommandLabel = "NAME",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        subcommands = {
            RankingBench.class,
            StoresBench.class,
            AssortmentBench.class,
            MealDeliveryBench.class,
            CouriersBench.class,
            RoadsBench.class,
            RoutesBench.class,
            CollectionBench.class,
            BinsBench.class,
            SitesBench.class,
            GapsBench.class,
            AddressesBench.class,
            AvailabilityBench.class,
            IngestionBench.class,
            OrdersBench.class,
            BacklogBench.class,
            DistrictBench.class,
            PeakBench.class,
            WideBench.class,
            RestartBench.class,
            CloneBench.class,
            PausesBench.class,
            ImportBench.class,
            QuietDayBench.class,
            FirstScreenBench.class,
            HelpCommand.class
        },
        footer = {
            "",
            "Exit code 0: success; 1: a plan breaks the rules of its task, or a measurement failed;",
            "2: invalid arguments or an invalid input file."
        })
public final class Benchmarks implements Runnable {

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    private Benchmarks() {}

    public static void main(String[] arguments) {
        // Results are compared between machines, so their numbers must read the same everywhere.
        Locale.setDefault(Locale.ROOT);
        System.exit(commandLine().execute(arguments));
    }

    static CommandLine commandLine() {
        return new CommandLine(new Benchmarks())
                .setParameterExceptionHandler(Benchmarks::handleUsageError)
                .setExecutionExceptionHandler(Benchmarks::handleFailure)
                .setUsageHelpAutoWidth(true);
    }

    @Override
    public void run() {
        spec.commandLine().usage(spec.commandLine().getOut());
    }

    private static int handleUsageError(ParameterException error, String[] arguments) {
        CommandLine command = error.getCommandLine();
        String message = Objects.requireNonNullElse(error.getMessage(), "not understood")
                .lines()
                .findFirst()
                .orElse("not understood");
        if (command.getParent() == null
                && error instanceof UnmatchedArgumentException unmatched
                && !unmatched.getUnmatched().getFirst().startsWith("-")) {
            message = "unknown name '" + unmatched.getUnmatched().getFirst() + "' (there are: "
                    + String.join(" ", command.getSubcommands().keySet()) + ")";
        }
        printError(command, message + " (see ./" + command.getCommandSpec().qualifiedName() + " --help)");
        return ExitCode.USAGE;
    }

    /// Prints the failure in one line, without a stack trace, and returns the exit code.
    public static int handleFailure(Exception failure, CommandLine command, CommandLine.ParseResult parsed) {
        printError(command, failure.getMessage() == null ? failure.toString() : failure.getMessage());
        return failure instanceof InvalidInputException ? ExitCode.USAGE : ExitCode.SOFTWARE;
    }

    private static void printError(CommandLine command, String message) {
        command.getOut().flush();
        command.getErr().println(command.getCommandSpec().qualifiedName() + ": " + message);
        command.getErr().flush();
    }
}
