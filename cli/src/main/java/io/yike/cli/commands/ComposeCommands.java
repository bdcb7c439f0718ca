package io.yike.cli.commands;

import io.yike.cli.ClientCredentials;
import io.yike.cli.DatabaseAddress;
import io.yike.cli.backup.Activity;
import io.yike.cli.backup.AfterRestore;
import io.yike.cli.backup.ComposeBackups;
import io.yike.cli.backup.RestoreReport;
import io.yike.cli.stack.ComposeProject;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Databases;
import io.yike.cli.stack.GatewayClient;
import io.yike.cli.stack.StartFailed;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The commands that `deploy/compose` runs in the container `cli`. They apply those of `yike` to a city whose settings
/// are variables instead of a data folder.
@Command(name = "deploy/compose", subcommands = AfterRestoreCommand.class)
public final class ComposeCommands {

    private final ComposeProject project = new ComposeProject(Path.of("").toAbsolutePath());
    private final Map<String, String> environment = System.getenv();
    private final Console console = new Console(System.out);
    private final Activity activity = new Activity(console);
    private final Clock clock = Clock.systemUTC();
    private final ComposeBackups backups = new ComposeBackups(
            DataOption.checkout(), project, new DataFolder(Path.of("/var/lib/yike")), environment, activity, clock);

    private ComposeCommands() {}

    public static void main(String[] arguments) throws IOException {
        Locale.setDefault(Locale.ROOT);
        var commands = new ComposeCommands();
        int exit = new CommandLine(commands)
                .addSubcommand(new InitCommand(commands.project))
                .setExecutionExceptionHandler(Yike::failure)
                .execute(arguments);
        commands.handOverReports();
        System.exit(exit);
    }

    @Command(name = "invite")
    void invite() throws StartFailed {
        console.line("The city is running.");
        ServeCommand.inviteFirstOperator(console, api());
    }

    @Command(name = "login-link")
    void loginLink(@Parameters(paramLabel = "USERNAME", defaultValue = "") String username) throws StartFailed {
        console.line(LoginLinkCommand.request(api(), username));
    }

    @Command(name = "backup")
    void backUp(@Parameters(paramLabel = "FILE") Path file, @Option(names = "--overwrite") boolean overwrite)
            throws IOException, SQLException {
        try (var _ = new CancelOnSignal(activity)) {
            console.line(
                    "Backed up " + backups.create(databases(), file, overwrite).summary());
            console.line("The file contains secrets and personal data. Keep a copy safely on another machine.");
        }
    }

    @Command(name = "restore-settings")
    void restoreSettings(@Parameters(paramLabel = "FILE") Path file, @Option(names = "--replace") boolean replace)
            throws IOException {
        backups.restoreSettings(file, replace);
    }

    @Command(name = "restore")
    void restore(@Parameters(paramLabel = "FILE") Path file, @Option(names = "--replace") boolean replace)
            throws IOException, SQLException {
        try (var _ = new CancelOnSignal(activity)) {
            var manifest = backups.restoreData(databases(), file, replace);
            console.line("Restored " + manifest.summary());
            report(manifest.time());
            console.line("Start the city with: deploy/compose up");
        }
    }

    /// Prints what may be lost. The restore is already complete, so a failure is only a warning.
    private void report(Instant since) {
        Path csv = Path.of(RestoreReport.fileName(clock));
        try {
            new AfterRestore(DataOption.checkout(), environment, activity, clock)
                    .onServer(databases(), AfterRestore.Mode.REPORT, Optional.of(since))
                    .publish(console::line, console::note, csv);
        } catch (IOException | SQLException e) {
            console.line("warning: the report failed: " + e.getMessage());
            console.line("Get it with: deploy/compose after-restore --report-only");
        }
    }

    private void handOverReports() throws IOException {
        try (var reports = Files.newDirectoryStream(project.root(), "restore-report-*.csv")) {
            for (Path report : reports) {
                project.handOver(report);
            }
        }
    }

    private Map<String, DatabaseAddress> databases() throws IOException {
        return Databases.onServer("jdbc:postgresql://postgres:5432/postgres", "", Optional.empty(), environment);
    }

    private GatewayClient api() {
        return new GatewayClient(
                URI.create("http://gateway:8080"),
                new ClientCredentials("operator", environment.getOrDefault("YIKE_OPERATOR_SECRET", "")));
    }
}
