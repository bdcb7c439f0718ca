package io.yike.cli.backup;

import io.yike.cli.DatabaseAddress;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.ServiceMigrations;
import io.yike.engines.Binaries;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipInputStream;

/// A checkout whose service jars hold only the real migrations, since this module is built before the services.
record TestRelease(Path checkout, Map<String, Map<String, String>> migrations) {

    private static final Path CACHE = Path.of("target", "cache").toAbsolutePath();
    private static final Path SOURCES = Path.of("..");

    static final Binaries BINARIES = new Binaries(CACHE);

    static TestRelease in(Path folder) throws IOException {
        var target = Files.createDirectories(folder.resolve("cli/target"));
        Files.createSymbolicLink(target.resolve("cache"), Files.createDirectories(CACHE));
        for (var name : List.of("identity", "order", "store", "dispatch", "webhook", "booking", "recycling", "city")) {
            var service = name + "-service";
            var jar =
                    Files.createDirectories(folder.resolve(service + "/target")).resolve(service + "-0.jar");
            var manifest = new java.util.jar.Manifest();
            manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
            manifest.getMainAttributes().putValue("Start-Class", "none");
            try (var out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
                add(out, "BOOT-INF/classes/", service, "db/migration");
                var configuration = Files.readString(SOURCES.resolve(service + "/src/main/resources/application.yaml"));
                for (var location : List.of("db/payments", "db/tariff")) {
                    if (configuration.contains("classpath:" + location)) {
                        add(out, "BOOT-INF/classes/", "libs/payments", location);
                    }
                }
                var library = Files.createTempFile(folder, "kit", ".jar");
                try (var kit = new JarOutputStream(Files.newOutputStream(library))) {
                    add(kit, "", "libs/service-kit", "db/kit");
                }
                out.putNextEntry(new JarEntry("BOOT-INF/lib/migrations-of-the-kit.jar"));
                Files.copy(library, out);
            }
        }
        return new TestRelease(folder, ServiceMigrations.read(folder, new DataFolder(folder.resolve("scratch"))));
    }

    private static void add(JarOutputStream jar, String prefix, String module, String folder) throws IOException {
        try (var files = Files.list(SOURCES.resolve(module + "/src/main/resources/" + folder))) {
            for (var file : files.sorted().toList()) {
                var entry = new JarEntry(prefix + folder + "/" + file.getFileName());
                entry.setTime(0);
                jar.putNextEntry(entry);
                Files.copy(file, jar);
            }
        }
    }

    /// Fills an empty database with what the first release stored in the middle of a day, if it had this service.
    void fillAsFirstRelease(String service, DatabaseAddress owner, String superuserPassword)
            throws IOException, SQLException {
        var stored = SOURCES.resolve(service + "/src/test/resources/stored-data/format-1.zip");
        if (Files.notExists(stored)) {
            return;
        }
        var tables = new TreeMap<String, String>();
        try (var zip = new ZipInputStream(Files.newInputStream(stored))) {
            for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                tables.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        try (var session = Session.open(owner)) {
            session.execute(DatabaseLoad.CREATE_HISTORY);
            for (var name : names(service)) {
                if (tables.getOrDefault(Session.HISTORY, "").contains(name)) {
                    session.execute(script(service, name));
                }
            }
            session.commit();
        }
        try (var session = Session.open(new DatabaseAddress(owner.jdbcUrl(), "postgres", superuserPassword))) {
            session.execute("SET session_replication_role = replica");
            for (var table : tables.entrySet()) {
                var columnsAndRows = table.getValue().split("\n", 2);
                session.execute("DELETE FROM " + table.getKey());
                session.copy()
                        .copyIn(
                                "COPY %s (%s) FROM STDIN".formatted(table.getKey(), columnsAndRows[0]),
                                new StringReader(columnsAndRows[1]));
            }
            session.texts("SELECT setval(oid, 1000000) FROM pg_class WHERE relkind = 'S'");
            session.commit();
        }
    }

    /// Applies the migrations that the database lacks, as the start of the service does.
    void migrate(String service, DatabaseAddress database) throws SQLException {
        try (var session = Session.open(database)) {
            if (session.tables().isEmpty()) {
                session.execute(DatabaseLoad.CREATE_HISTORY);
            }
            var applied = session.texts("SELECT script FROM flyway_schema_history");
            for (var name : names(service)) {
                if (!applied.contains(name)) {
                    session.execute(script(service, name));
                    session.texts("""
                            INSERT INTO flyway_schema_history
                                (installed_rank, description, type, script, installed_by, execution_time, success)
                            SELECT coalesce(max(installed_rank), 0) + 1, '', 'SQL', ?, 'test', 0, true
                            FROM flyway_schema_history RETURNING script
                            """, name);
                    session.commit();
                }
            }
        }
    }

    private String script(String service, String name) {
        return DatabaseLoad.inTransaction(Objects.requireNonNull(
                migrations.getOrDefault(service, Map.of()).get(name)));
    }

    private List<String> names(String service) {
        return migrations.getOrDefault(service, Map.of()).keySet().stream()
                .sorted((one, other) -> Arrays.compare(version(one), version(other)))
                .toList();
    }

    private static int[] version(String name) {
        return Arrays.stream(name.substring(1, name.indexOf("__")).split("\\.", -1))
                .mapToInt(Integer::parseInt)
                .toArray();
    }
}
