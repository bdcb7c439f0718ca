package io.yike.cli.backup;

import io.yike.cli.engine.Folders;
import io.yike.cli.settings.Settings;
import io.yike.cli.stack.BuildVersion;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Databases;
import io.yike.cli.stack.Leftovers;
import io.yike.cli.stack.ServiceMigrations;
import io.yike.cli.stack.StartFailed;
import io.yike.cli.stack.SupervisorLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Restores a backup into a data folder.
///
/// The city is built in a subfolder and then moved into place, so a failure leaves the old data as it was. From
/// the first change outside that subfolder until the end, a marker file keeps the city from starting.
///
/// @param checkout the checkout or unpacked package
public record RestoreBackup(Path checkout, Map<String, String> environment, Activity activity, Clock clock) {

    private static final String STAGING = "restoring";
    static final String MARKER = "restore.unfinished";
    private static final String POSTGRESQL = "postgresql";
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuuMMdd_HHmmss_SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    /// The folders of the city's own Redis and broker.
    static final List<String> REDIS_AND_BROKER = List.of("redis", "rabbitmq", "rabbitmq-epmd", "qpid");

    /// The entries of a data folder that a restore replaces. The broker and Redis start empty, because their state
    /// is newer than the backup.
    private static final List<String> REPLACED_ENTRIES = Stream.of(
                    CityFiles.NAMES, List.of(POSTGRESQL), REDIS_AND_BROKER)
            .flatMap(List::stream)
            .toList();

    /// The entries that `yike init` writes. A folder with only these has settings, but no data.
    private static final List<String> INIT_ENTRIES =
            List.of(Settings.FILE, CityFiles.SECRETS, "folder.properties", "map");

    /// Fails if a restore into the folder did not finish. Every command that uses a folder's data calls this
    /// first.
    public static void refuseUnfinished(DataFolder data) throws IOException {
        if (Files.exists(data.of(MARKER))) {
            throw new IOException("a restore into " + data.root() + " did not finish; run yike restore again");
        }
    }

    /// Restores the file and returns its manifest.
    ///
    /// @param replace whether existing data may be moved aside
    public Manifest restore(Path file, DataFolder data, boolean replace, Overrides overrides)
            throws IOException, SQLException, StartFailed {
        overrides.requireFiles();
        try (var backup = BackupFile.open(file, activity);
                var lock = SupervisorLock.take(data)
                        .orElseThrow(() ->
                                new IOException("the city in %s is running; stop it first with: yike down --data %s"
                                        .formatted(data.root(), data.root())))) {
            activity.note("the backup holds " + backup.manifest().summary());
            if (ComposeBackups.isOfCompose(backup.manifest())) {
                throw new IOException("this is a backup of a Compose city; restore it with: deploy/compose restore");
            }
            boolean mayReplace = replace || Files.exists(data.of(MARKER));
            boolean isPrepared = !replace
                    && existingEntries(data).contains(Settings.FILE)
                    && INIT_ENTRIES.containsAll(existingEntries(data));
            if (!mayReplace && !isPrepared && !existingEntries(data).isEmpty()) {
                throw new IOException(data.root() + " has data (" + String.join(", ", existingEntries(data))
                        + "); choose an empty folder, or add --replace to move that data aside");
            }
            lock.recordHolder(data);
            var staging = new DataFolder(data.of(STAGING));
            discard(staging);
            try {
                var replacedName = replacedName();
                activity.begin("unpacking settings, secrets, map and photos");
                staging.create();
                CityFiles.extract(backup.read(CityFiles.ENTRY), staging);
                if (isPrepared) {
                    activity.note("keeping the settings and server passwords that are in " + data.root());
                    Overrides.keep(data, staging);
                }
                overrides.apply(staging, backup.manifest(), environment);
                load(backup, data, staging, mayReplace, replacedName);
                moveIntoPlace(staging, data, replacedName);
            } finally {
                discard(staging);
            }
            return backup.manifest();
        }
    }

    private void load(BackupFile backup, DataFolder data, DataFolder staging, boolean mayReplace, String replacedName)
            throws IOException, SQLException, StartFailed {
        var manifest = backup.manifest();
        var scripts = ServiceMigrations.read(checkout, staging);
        requireKnownMigrations(manifest, scripts);
        var engines = ExternalEngines.of(staging, environment);
        var leftInEngines = engines.contents(scripts.keySet());
        try (var databases = Databases.open(checkout, staging, environment, activity.narrator());
                var sessions = Sessions.open(databases.byService())) {
            requireUnused(sessions, leftInEngines, mayReplace);
            boolean external = Files.notExists(staging.of(POSTGRESQL));
            loadDatabases(backup, sessions, scripts, replacedName, external ? Optional.of(data) : Optional.empty());
        }
        activity.checkCancelled();
        Leftovers.stop(data)
                .forEach(part -> activity.note(part + " was left running by an earlier run and is stopped"));
        markUnfinished(data);
        engines.clear(scripts.keySet()).forEach(what -> activity.note("deleted " + what));
    }

    /// Loads and commits each database.
    ///
    /// @param marked the folder to mark as unfinished before the first commit
    void loadDatabases(
            BackupFile backup,
            Sessions sessions,
            Map<String, Map<String, String>> scripts,
            String replacedName,
            Optional<DataFolder> marked)
            throws IOException, SQLException {
        long events = 0;
        for (var each : sessions.byService().entrySet()) {
            var service = each.getKey();
            activity.begin("restoring the database of " + service);
            var database = new DatabaseLoad(service, each.getValue(), activity);
            if (database.hasData()) {
                database.moveAside(replacedName);
                activity.note("its old tables move to the schema " + replacedName);
            }
            // A service that is newer than the backup starts with an empty database.
            var saved = backup.manifest().databases().get(service);
            if (saved != null) {
                events += database.load(saved, scripts.getOrDefault(service, Map.of()), backup);
            }
            if (marked.isPresent()) {
                markUnfinished(marked.get());
            }
            each.getValue().commit();
        }
        activity.note(events + " events will be published again at the next start; services ignore repeats");
    }

    /// The name under which old data is moved aside.
    String replacedName() {
        return "replaced_" + STAMP.format(clock.instant());
    }

    static void requireKnownMigrations(Manifest manifest, Map<String, Map<String, String>> scripts) throws IOException {
        for (var database : manifest.databases().entrySet()) {
            var knownMigrations = scripts.getOrDefault(database.getKey(), Map.of());
            for (var migration : database.getValue().migrations()) {
                if (!knownMigrations.containsKey(migration)) {
                    // After a rollback, this release backs up databases that a newer one has migrated.
                    String needed = manifest.release().equals(BuildVersion.version())
                            ? "the release from which the city was rolled back"
                            : "release " + manifest.release() + " or later";
                    throw new IOException(
                            "the backup is of a newer release: %s had the migration %s; restore it with %s"
                                    .formatted(database.getKey(), migration, needed));
                }
            }
        }
    }

    /// Fails if the target servers are in use, or hold data that may not be replaced. The settings in a backup may
    /// still name the servers of the original city.
    private void requireUnused(Sessions sessions, List<String> leftInEngines, boolean mayReplace)
            throws SQLException, IOException {
        var servicesWithData = new ArrayList<String>();
        for (var each : sessions.byService().entrySet()) {
            var database = new DatabaseLoad(each.getKey(), each.getValue(), activity);
            if (database.isInUse()) {
                throw new IOException("a running city is connected to the database of " + each.getKey()
                        + "; stop it first, or name other servers with --settings");
            }
            if (database.hasData()) {
                servicesWithData.add(each.getKey());
            }
        }
        var found = new ArrayList<>(leftInEngines);
        if (!servicesWithData.isEmpty()) {
            found.addFirst("tables of " + String.join(", ", servicesWithData) + " in your PostgreSQL");
        }
        if (!mayReplace && !found.isEmpty()) {
            throw new IOException("the servers that the settings name have data: " + String.join("; ", found)
                    + ". Name other servers with --settings, or add --replace");
        }
    }

    private void moveIntoPlace(DataFolder staging, DataFolder data, String replacedName) throws IOException {
        var old = existingEntries(data);
        if (!old.isEmpty()) {
            var folder = Folders.createPrivate(data.of(replacedName));
            for (var name : old) {
                Files.move(data.of(name), folder.resolve(name));
            }
            activity.note("the old data is now in " + folder + "; delete it when you no longer need it");
        }
        for (var name : existingEntries(staging)) {
            Files.move(staging.of(name), data.of(name));
        }
        CityFiles.sync(data.root());
        Files.delete(data.of(MARKER));
        CityFiles.sync(data.root());
    }

    static void markUnfinished(DataFolder data) throws IOException {
        Folders.writePrivate(data.of(MARKER), "A restore did not finish. Run yike restore again.\n");
        CityFiles.sync(data.root());
    }

    private static List<String> existingEntries(DataFolder data) {
        return REPLACED_ENTRIES.stream()
                .filter(name -> Files.exists(data.of(name), LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    /// Deletes the staging folder, after stopping the PostgreSQL that a killed restore may have left running in
    /// it.
    private static void discard(DataFolder staging) throws IOException {
        Leftovers.stop(staging);
        Folders.delete(staging.root());
    }
}
