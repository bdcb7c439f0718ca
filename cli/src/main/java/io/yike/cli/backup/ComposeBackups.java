package io.yike.cli.backup;

import io.yike.cli.DatabaseAddress;
import io.yike.cli.engine.Folders;
import io.yike.cli.stack.ComposeProject;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.ServiceMigrations;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Backs up and restores a city of Docker Compose. Its backup holds `.env` instead of a data folder's settings.
///
/// A restore has two steps, because Compose needs the settings to start the database.
///
/// @param checkout the unpacked package
/// @param files the folder in which the photos, map, keys and languages are mounted
public record ComposeBackups(
        Path checkout,
        ComposeProject project,
        DataFolder files,
        Map<String, String> environment,
        Activity activity,
        Clock clock) {

    private static final String PREFIX = "compose/";
    private static final Pattern DATABASE_PASSWORD =
            Pattern.compile("(?m)^(?:export )?(YIKE_(?:POSTGRES|\\w+_DB)_PASSWORD)=.*$");
    private static final Pattern REDIS_PASSWORD = Pattern.compile("(?m)^(?:export )?YIKE_REDIS_PASSWORD=.+$");

    static boolean isOfCompose(Manifest manifest) {
        return manifest.entries().containsKey(PREFIX + ComposeProject.ENV);
    }

    /// Writes the backup to an absolute path, and returns its manifest.
    public Manifest create(Map<String, DatabaseAddress> databases, Path target, boolean overwrite)
            throws IOException, SQLException {
        CreateBackup.checkTarget(files, target, overwrite);
        try (var backup = new BackupWriter(target, activity)) {
            for (Path file : settingsFiles()) {
                try (var entry = backup.entry(PREFIX + project.root().relativize(file))) {
                    Files.copy(file, entry);
                }
            }
            var manifest = new CreateBackup(checkout, environment, activity, clock)
                    .complete(
                            backup,
                            databases,
                            new CityFiles(files),
                            environment.getOrDefault("YIKE_CITY_NAME", ""),
                            environment.getOrDefault("YIKE_CURRENCY", "CNY"));
            project.handOver(target);
            return manifest;
        }
    }

    private List<Path> settingsFiles() {
        return Stream.of(
                        project.root().resolve(ComposeProject.ENV),
                        project.root().resolve("docker-compose.override.yml"),
                        fileNamedBy("YIKE_SETTINGS"),
                        fileNamedBy("YIKE_TEMPLATES"))
                .filter(file -> file.startsWith(project.root()) && Files.isRegularFile(file))
                .distinct()
                .toList();
    }

    private Path fileNamedBy(String variable) {
        Path file =
                project.root().resolve(environment.getOrDefault(variable, "")).normalize();
        if (!file.startsWith(project.root())) {
            activity.note("warning: " + variable + " is not a relative path inside the checkout, and is not backed up");
        }
        return file;
    }

    /// Checks that this release can restore the backup, and writes its settings.
    ///
    /// @param replace whether different settings may be moved aside
    public void restoreSettings(Path file, boolean replace) throws IOException {
        try (var backup = BackupFile.open(file, activity)) {
            if (!isOfCompose(backup.manifest())) {
                throw new IOException("this is a backup of a data folder; restore it with: yike restore");
            }
            RestoreBackup.requireKnownMigrations(backup.manifest(), migrations());
            var changed = changedSettings(backup);
            var existing = changed.keySet().stream()
                    .filter(name -> Files.exists(project.root().resolve(name)))
                    .toList();
            if (!existing.isEmpty() && !replace) {
                throw new IOException("the backup has other settings in " + String.join(", ", existing)
                        + "; add --replace to move yours aside");
            }
            if (!existing.isEmpty() || changed.containsKey(ComposeProject.ENV)) {
                // The new settings must not start on the old data, or on none.
                RestoreBackup.markUnfinished(new DataFolder(project.root()));
            }
            for (String name : existing) {
                String aside = name + "." + steps().replacedName();
                project.write(aside, Files.readString(project.root().resolve(name)));
                activity.note("your " + name + " is now " + aside);
            }
            for (var settings : changed.entrySet()) {
                project.write(settings.getKey(), settings.getValue());
            }
        }
    }

    /// The contents of the backup's settings files that the project lacks or has in another form, by name.
    private Map<String, String> changedSettings(BackupFile backup) throws IOException {
        var changed = new TreeMap<String, String>();
        for (String entry : backup.manifest().entries().keySet()) {
            if (!entry.startsWith(PREFIX)) {
                continue;
            }
            String name = entry.substring(PREFIX.length());
            Path target = project.root().resolve(name).normalize();
            if (!target.startsWith(project.root())) {
                throw new IOException("the backup contains " + name + ", which is outside the checkout");
            }
            String current = Files.exists(target) ? Files.readString(target) : "";
            try (var in = backup.read(entry)) {
                String saved = withDatabasePasswordsOf(current, new String(in.readAllBytes(), StandardCharsets.UTF_8));
                if (Files.notExists(target)
                        || !withRedisPasswordOf(current, saved).equals(current)) {
                    changed.put(name, saved);
                }
            }
        }
        return changed;
    }

    /// `deploy/compose` adds a password to restored settings that lack one. A repeated restore must accept it.
    private static String withRedisPasswordOf(String current, String saved) {
        Matcher added = REDIS_PASSWORD.matcher(current);
        return !REDIS_PASSWORD.matcher(saved).find() && added.find() ? saved + "\n" + added.group() + "\n" : saved;
    }

    /// PostgreSQL's volume keeps the passwords with which it was created.
    private static String withDatabasePasswordsOf(String current, String saved) {
        var lines = new HashMap<String, String>();
        DATABASE_PASSWORD
                .matcher(current)
                .results()
                .forEach(line -> lines.put(String.valueOf(line.group(1)), line.group()));
        return DATABASE_PASSWORD
                .matcher(saved)
                .replaceAll(line ->
                        Matcher.quoteReplacement(lines.getOrDefault(String.valueOf(line.group(1)), line.group())));
    }

    /// Restores the databases and files, empties the broker and Redis, and returns the backup's manifest.
    ///
    /// @param replace whether existing data may be moved aside
    public Manifest restoreData(Map<String, DatabaseAddress> databases, Path file, boolean replace)
            throws IOException, SQLException {
        var marked = new DataFolder(project.root());
        var staging = new DataFolder(Files.createTempDirectory("yike-restore"));
        try (var backup = BackupFile.open(file, activity);
                var sessions = Sessions.open(databases)) {
            requireUnused(sessions, replace || Files.exists(marked.of(RestoreBackup.MARKER)));
            activity.begin("unpacking map, keys and photos");
            CityFiles.extract(backup.read(CityFiles.ENTRY), staging);
            String replacedName = steps().replacedName();
            steps().loadDatabases(backup, sessions, migrations(), replacedName, Optional.of(marked));
            ExternalEngines.named(environment)
                    .clear(databases.keySet())
                    .forEach(what -> activity.note("deleted " + what));
            copyIntoPlace(staging, replacedName);
            Files.delete(marked.of(RestoreBackup.MARKER));
            return backup.manifest();
        } finally {
            Folders.delete(staging.root());
        }
    }

    private void requireUnused(Sessions sessions, boolean mayReplace) throws IOException, SQLException {
        for (var each : sessions.byService().entrySet()) {
            var database = new DatabaseLoad(each.getKey(), each.getValue(), activity);
            if (database.isInUse() || (database.hasData() && !mayReplace)) {
                throw new IOException("the database of " + each.getKey()
                        + " is in use or has data; add --replace to stop the city and move its data aside");
            }
        }
    }

    /// The targets are mount points, so they are filled instead of renamed.
    private void copyIntoPlace(DataFolder staging, String replacedName) throws IOException {
        try (var sources = Files.walk(staging.root())) {
            for (Path source : (Iterable<Path>) sources::iterator) {
                Path target = files.root().resolve(staging.root().relativize(source));
                if (Files.isRegularFile(target) && Files.mismatch(source, target) >= 0) {
                    Files.move(target, target.resolveSibling(target.getFileName() + "." + replacedName));
                }
                if (Files.notExists(target)) {
                    CityFiles.sync(Files.copy(source, target));
                }
                if (!target.equals(files.root()) && !target.equals(files.of("keys"))) {
                    grantAccess(target);
                }
            }
        }
    }

    /// Photos and keys are private to the services' user, who owns the folder of the mounts. The operator owns the
    /// rest.
    private void grantAccess(Path file) throws IOException {
        if (file.startsWith(files.of("objects")) || file.startsWith(files.of("keys"))) {
            Files.setOwner(file, Files.getOwner(files.root()));
        } else {
            project.handOver(file);
            Files.setPosixFilePermissions(
                    file, PosixFilePermissions.fromString(Files.isDirectory(file) ? "rwxr-xr-x" : "rw-r--r--"));
        }
    }

    private Map<String, Map<String, String>> migrations() throws IOException {
        Path scratch = Files.createTempDirectory("yike-migrations");
        try {
            return ServiceMigrations.read(checkout, new DataFolder(scratch));
        } finally {
            Folders.delete(scratch);
        }
    }

    private RestoreBackup steps() {
        return new RestoreBackup(checkout, environment, activity, clock);
    }
}
