package io.yike.cli.commands;

import io.yike.cli.backup.Activity;
import io.yike.cli.backup.CreateBackup;
import io.yike.cli.stack.StartFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `yike backup`.
@Command(
        name = "backup",
        description = "Writes the whole city, as of one moment, to one file. The city may be running.")
final class BackupCommand implements Callable<Integer> {

    @Mixin
    private DataOption data = new DataOption();

    @Option(names = "--out", paramLabel = "FILE", required = true, description = "The file to write, such as city.zip.")
    private Path out = Path.of("");

    @Option(names = "--overwrite", description = "Replaces FILE if it exists, once the new backup is complete.")
    private boolean overwrite;

    @Override
    public Integer call() throws IOException, SQLException, StartFailed {
        var console = new Console(System.out);
        var activity = new Activity(console);
        try (var _ = new CancelOnSignal(activity)) {
            var manifest = new CreateBackup(DataOption.checkout(), System.getenv(), activity, Clock.systemUTC())
                    .create(data.folder(), out, overwrite);
            console.line("Backed up " + manifest.summary());
            console.line("%s (%.1f MB) contains secrets and personal data. Keep a copy safely on another machine."
                    .formatted(out, Files.size(out) / 1e6));
        }
        return Yike.OK;
    }
}
