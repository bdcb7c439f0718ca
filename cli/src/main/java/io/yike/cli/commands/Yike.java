package io.yike.cli.commands;

import io.yike.cli.stack.BuildVersion;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/// The main class of the `yike` command.
@Command(
        name = "yike",
        description = "Runs Yike on this machine: a demo (up), or a real city (init, serve).",
        synopsisSubcommandLabel = "COMMAND",
        mixinStandardHelpOptions = true,
        versionProvider = Yike.Version.class,
        sortOptions = false,
        footer = {
            "In a checkout only:",
            "  bench   Runs benchmarks against baseline implementations (./yike bench --help).",
            "  test    Runs one test, or those that a change affects (./yike test --help)."
        })
public final class Yike implements Runnable {

    public static final int OK = 0;
    public static final int FAILED = 1;
    public static final int MISUSED = 2;

    /// Chaos or a drill only failed to start, or missed a time goal. The value is `EX_TEMPFAIL` of `sysexits.h`.
    public static final int RETRYABLE = 75;

    /// The commands in the order of the help. An [AddedCommand] that is not listed here follows them.
    private static final List<String> HELP_ORDER = List.of(
            "up",
            "init",
            "serve",
            "try-payment",
            "try-message",
            "login-link",
            "backup",
            "restore",
            "after-restore",
            "down",
            "status",
            "logs",
            "doctor",
            "package",
            "city",
            "help");

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    private Yike() {}

    /// The output of `--version`.
    static final class Version implements CommandLine.IVersionProvider {

        @Override
        public String[] getVersion() throws IOException {
            return new String[] {
                "yike %s (commit %s)".formatted(BuildVersion.version(), BuildVersion.commit(DataOption.checkout()))
            };
        }
    }

    public static void main(String[] arguments) {
        var exit = commandLine().execute(arguments);
        System.exit(exit);
    }

    /// Builds the command line. It sets the root locale, because programs also read the numbers that it writes.
    public static CommandLine commandLine() {
        Locale.setDefault(Locale.ROOT);
        var yike = new CommandLine(new Yike());
        subcommands().forEach(yike::addSubcommand);
        yike.getSubcommands().forEach((name, command) -> {
            if (!name.equals("help")) {
                command.getCommandSpec()
                        .addOption(OptionSpec.builder("-h", "--help")
                                .usageHelp(true)
                                .description("Shows this help.")
                                .build());
            }
        });
        return yike.setParameterExceptionHandler(Yike::misuse)
                .setExecutionExceptionHandler(Yike::failure)
                .setUsageHelpAutoWidth(true);
    }

    /// The operator's commands, and those that the demo and the drills add if they are on the class path.
    private static List<CommandLine> subcommands() {
        Stream<Object> own = Stream.of(
                new InitCommand(),
                new ServeCommand(),
                new TryPaymentCommand(),
                new TryMessageCommand(),
                new LoginLinkCommand(),
                new BackupCommand(),
                new RestoreCommand(),
                new AfterRestoreCommand(),
                new DownCommand(),
                new StatusCommand(),
                new LogsCommand(),
                new DoctorCommand(),
                new PackageCommand(),
                new HelpCommand());
        return Stream.concat(own.map(command -> new CommandLine(command)), addedCommands().stream())
                .sorted(Comparator.comparingInt(Yike::positionInHelp))
                .toList();
    }

    private static List<CommandLine> addedCommands() {
        return ServiceLoader.load(AddedCommand.class).stream()
                .map(provider -> new CommandLine(provider.get()))
                .toList();
    }

    private static int positionInHelp(CommandLine command) {
        int position = HELP_ORDER.indexOf(command.getCommandName());
        return position < 0 ? HELP_ORDER.size() : position;
    }

    /// Prints the usage if no command is given.
    @Override
    public void run() {
        spec.commandLine().usage(spec.commandLine().getOut());
    }

    private static int misuse(ParameterException mistake, String[] arguments) {
        var message = String.valueOf(mistake.getMessage()).lines().findFirst().orElse("invalid arguments");
        mistake.getCommandLine().getErr().println("yike: " + message + " (see ./yike help)");
        mistake.getCommandLine().getErr().flush();
        return MISUSED;
    }

    static int failure(Exception failure, CommandLine command, CommandLine.ParseResult parsed) {
        PrintWriter err = command.getErr();
        err.println("yike: " + (failure.getMessage() == null ? failure.toString() : failure.getMessage()));
        err.flush();
        return FAILED;
    }
}
