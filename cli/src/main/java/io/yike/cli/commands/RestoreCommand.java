package io.yike.cli.commands;

import io.yike.cli.backup.Activity;
import io.yike.cli.backup.AfterRestore;
import io.yike.cli.backup.BackupFile;
import io.yike.cli.backup.Manifest;
import io.yike.cli.backup.Overrides;
import io.yike.cli.backup.RestoreBackup;
import io.yike.cli.backup.RestoreReport;
import io.yike.cli.settings.Settings;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.StartFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `yike restore`.
@Command(name = "restore", description = "Restores a backup into a data folder. The city must be stopped.")
final class RestoreCommand implements Callable<Integer> {

    @Parameters(paramLabel = "FILE", description = "A file that yike backup wrote.")
    private Path file = Path.of("");

    @Mixin
    private DataOption data = new DataOption();

    @Option(
            names = "--replace",
            description = "Moves existing data aside, and empties the city's queues and sessions in your own broker"
                    + " and Redis.")
    private boolean replace;

    @Option(
            names = "--settings",
            paramLabel = "YAML",
            description = "Uses this yike.yaml instead of the backup's, for example to name other servers.")
    private @Nullable Path settings;

    @Option(
            names = "--secrets",
            paramLabel = "PROPERTIES",
            description = "Secrets that replace the backup's of the same name, such as postgresql=PASSWORD.")
    private @Nullable Path secrets;

    @Option(names = "--check", description = "Only verifies the file's checksums and shows what it holds.")
    private boolean check;

    @Override
    public Integer call() throws IOException, SQLException, StartFailed {
        var console = new Console(System.out);
        var activity = new Activity(console);
        if (check) {
            try (var backup = BackupFile.open(file, activity)) {
                console.line("The file is intact. It holds " + backup.manifest().summary());
            }
            return Yike.OK;
        }
        try (var _ = new CancelOnSignal(activity)) {
            var folder = data.folder();
            var manifest = new RestoreBackup(DataOption.checkout(), System.getenv(), activity, Clock.systemUTC())
                    .restore(
                            file,
                            folder,
                            replace,
                            new Overrides(Optional.ofNullable(settings), Optional.ofNullable(secrets)));
            console.line("Restored " + manifest.summary());
            report(folder, manifest, activity, console);
            console.line("Start the city with: yike %s --data %s"
                    .formatted(Files.exists(folder.of(Settings.FILE)) ? "serve" : "up", folder.root()));
        }
        return Yike.OK;
    }

    /// Prints the report of what may be lost. The restore is already complete, so a failure is only a warning.
    private static void report(DataFolder folder, Manifest manifest, Activity activity, Console console) {
        var clock = Clock.systemUTC();
        try {
            new AfterRestore(DataOption.checkout(), System.getenv(), activity, clock)
                    .inFolder(folder, AfterRestore.Mode.REPORT, Optional.of(manifest.time()))
                    .publish(console::line, console::note, folder.logs().resolve(RestoreReport.fileName(clock)));
        } catch (IOException | SQLException | StartFailed e) {
            console.line("warning: the report failed: " + e.getMessage());
            console.line("Get it with: yike after-restore --report-only --data " + folder.root());
        }
    }
}
