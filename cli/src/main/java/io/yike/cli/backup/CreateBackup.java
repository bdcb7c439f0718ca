package io.yike.cli.backup;

import io.yike.cli.DatabaseAddress;
import io.yike.cli.settings.Settings;
import io.yike.cli.stack.BuildVersion;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Databases;
import io.yike.cli.stack.FolderKind;
import io.yike.cli.stack.StartFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Backs up a city, running or stopped.
///
/// @param checkout the checkout or unpacked package
public record CreateBackup(Path checkout, Map<String, String> environment, Activity activity, Clock clock) {

    private static final Duration GIVE_UP_AFTER = Duration.ofMinutes(5);

    /// Writes the backup and returns its manifest.
    ///
    /// @param overwrite whether an existing file may be replaced, once the new one is complete
    public Manifest create(DataFolder data, Path out, boolean overwrite) throws IOException, SQLException, StartFailed {
        var target = out.toAbsolutePath().normalize();
        check(data, target, overwrite);
        Optional<Settings> settings = Files.exists(data.of(Settings.FILE))
                ? Optional.of(Settings.read(data.root(), environment))
                : Optional.empty();
        settings.flatMap(Settings::streets)
                .filter(streets -> !CityFiles.includes(data, streets))
                .ifPresent(streets -> activity.note("warning: " + streets + " is outside map/ and is not backed up"));
        if (environment.containsKey("YIKE_OBJECTS_DIR")) {
            activity.note("warning: photos in YIKE_OBJECTS_DIR are not backed up; copy that folder yourself");
        }
        try (var backup = new BackupWriter(target, activity);
                var databases = Databases.open(checkout, data, environment, activity.narrator())) {
            var city = settings.map(Settings::city);
            return complete(
                    backup,
                    databases.byService(),
                    new CityFiles(data),
                    city.map(facts -> facts.name())
                            .orElse(FolderKind.of(data) == FolderKind.DEMO ? "demo city" : "unnamed city"),
                    city.map(facts -> facts.currency().getCurrencyCode())
                            .orElse(FolderKind.currency(data).orElse("CNY")));
        }
    }

    /// Adds the databases and the files, and finishes the backup.
    Manifest complete(
            BackupWriter backup, Map<String, DatabaseAddress> databases, CityFiles files, String city, String currency)
            throws IOException, SQLException {
        var written = new TreeMap<String, Manifest.Database>();
        var time = clock.instant();
        try (var readers = Sessions.open(databases)) {
            activity.begin("taking one snapshot of all databases");
            new PointInTime(databases, activity, files::markAppendOnlyFiles).enter(readers, GIVE_UP_AFTER);
            time = clock.instant();
            write(readers, backup, written);
        }
        // Files are copied after the snapshot, so that every photo that a row refers to has been
        // written.
        activity.begin("copying settings, secrets, map and photos");
        files.write(backup.entry(CityFiles.ENTRY));
        var manifest = new Manifest(
                Manifest.FORMAT,
                BuildVersion.version(),
                time.truncatedTo(ChronoUnit.MILLIS),
                city,
                currency,
                written,
                backup.entries());
        backup.finish(manifest);
        recordSuccess(databases, manifest.time());
        return manifest;
    }

    /// Records the backup's time for the services' last-backup metric. The backup is already complete, so a
    /// failure is only a warning.
    private void recordSuccess(Map<String, DatabaseAddress> databases, Instant time) {
        try (var sessions = Sessions.open(databases)) {
            for (var session : sessions.byService().values()) {
                if (session.has("database_status")) {
                    session.texts("SELECT 1 FROM record_backup(?)", time.atOffset(ZoneOffset.UTC));
                    session.commit();
                }
            }
        } catch (SQLException e) {
            activity.note("warning: updating the metric of the last backup failed: " + e.getMessage());
        }
    }

    /// Warns of each service that has been stopped for over a day. Its pending events are missing from the backup:
    /// they wait in the broker, and their producers keep them for only a day.
    private void warnOfStoppedServices(Sessions readers) throws SQLException {
        var lastSeen = new TreeMap<String, Instant>();
        for (var reader : readers.byService().entrySet()) {
            if (reader.getValue().has("database_status")) {
                reader.getValue()
                        .rows("SELECT seen_at FROM database_status WHERE seen_at IS NOT NULL", row -> row.instant(1))
                        .forEach(seen -> lastSeen.put(reader.getKey(), seen));
            }
        }
        var latest = lastSeen.values().stream().max(Instant::compareTo).orElse(Instant.EPOCH);
        lastSeen.forEach((service, seen) -> {
            if (seen.plus(LostEvents.EVENT_RETENTION).isBefore(latest)) {
                activity.note(("warning: %s has not run since %s. Events that have waited for it longer than"
                                + " yike.events.keep-published-for are not in this backup; start it and back up again")
                        .formatted(service, seen.truncatedTo(ChronoUnit.SECONDS)));
            }
        });
    }

    private static void check(DataFolder data, Path target, boolean overwrite) throws IOException {
        RestoreBackup.refuseUnfinished(data);
        if (Files.notExists(data.of(CityFiles.SECRETS))) {
            throw new IOException("there is no city in " + data.root() + "; name its folder with --data");
        }
        checkTarget(data, target, overwrite);
    }

    static void checkTarget(DataFolder data, Path target, boolean overwrite) throws IOException {
        if (Files.isDirectory(target)) {
            throw new IOException(target + " is a folder; --out needs the name of a file");
        }
        if (!Files.isDirectory(target.resolveSibling("")) || !Files.isWritable(target.resolveSibling(""))) {
            throw new IOException(target.resolveSibling("") + " is not a folder that you can write to");
        }
        if (CityFiles.includes(data, target)) {
            throw new IOException(target + " is among the files that are backed up; choose another place");
        }
        if (Files.exists(target) && !overwrite) {
            throw new IOException(target + " exists; choose another name, or add --overwrite");
        }
    }

    private void write(Sessions readers, BackupWriter backup, Map<String, Manifest.Database> written)
            throws SQLException, IOException {
        var dumps = new ArrayList<DatabaseDump>();
        for (var reader : readers.byService().entrySet()) {
            dumps.add(DatabaseDump.prepare(reader.getKey(), reader.getValue()));
        }
        if (dumps.stream().anyMatch(DatabaseDump::lacksPublishedEvents)) {
            activity.note("warning: this city last ran on a release that kept no published events, so events that"
                    + " still wait in the broker are not in this backup");
        }
        warnOfStoppedServices(readers);
        for (var dump : dumps) {
            activity.begin("copying the database of " + dump.service());
            written.put(dump.service(), dump.write(backup));
        }
    }
}
