package io.yike.cli.commands;

import io.yike.cli.backup.Activity;
import io.yike.cli.backup.AfterRestore;
import io.yike.cli.backup.RestoreReport;
import io.yike.cli.stack.StartFailed;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.OffsetDateTime;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `yike after-restore`.
@Command(
        name = "after-restore",
        description = "Repairs a stopped city after a restore of PostgreSQL or a failover that lost commits, and"
                + " lists the payments and orders to check.")
final class AfterRestoreCommand implements Callable<Integer> {

    @Mixin
    private DataOption data = new DataOption();

    @Mixin
    private ServerOptions server = new ServerOptions();

    @Option(names = "--report-only", description = "Changes nothing. The city may be running.")
    private boolean reportOnly;

    @Option(
            names = "--dismiss",
            description = "Only clears the alert about lost transactions, after a switchover that lost nothing. The"
                    + " city may be running.")
    private boolean dismiss;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "The start of the lost period, such as 2026-12-24T03:00:00+08:00 (default: the last"
                    + " heartbeat that the databases kept).")
    private @Nullable OffsetDateTime since;

    @Option(
            names = "--csv",
            paramLabel = "FILE",
            description = "The report's file (default: restore-report-TIME.csv in the data folder's logs, or with"
                    + " --postgresql in the current folder).")
    private @Nullable Path csv;

    @Override
    public Integer call() throws IOException, SQLException, StartFailed {
        var clock = Clock.systemUTC();
        var from = Optional.ofNullable(since).map(OffsetDateTime::toInstant);
        if (from.filter(clock.instant()::isBefore).isPresent()) {
            throw new IOException("--since is in the future");
        }
        if (reportOnly && dismiss) {
            throw new IOException("--report-only and --dismiss exclude each other");
        }
        var mode =
                reportOnly ? AfterRestore.Mode.REPORT : dismiss ? AfterRestore.Mode.DISMISS : AfterRestore.Mode.REPAIR;
        var console = new Console(System.out);
        var activity = new Activity(console);
        try (var _ = new CancelOnSignal(activity)) {
            var steps = new AfterRestore(DataOption.checkout(), System.getenv(), activity, clock);
            var serverDatabases = server.databases(System.getenv());
            var report = serverDatabases.isPresent()
                    ? steps.onServer(serverDatabases.get(), mode, from)
                    : steps.inFolder(data.folder(), mode, from);
            var folder =
                    serverDatabases.isPresent() ? Path.of("") : data.folder().logs();
            report.publish(
                    console::line,
                    console::note,
                    Objects.requireNonNullElse(csv, folder.resolve(RestoreReport.fileName(clock))));
        }
        return Yike.OK;
    }
}
