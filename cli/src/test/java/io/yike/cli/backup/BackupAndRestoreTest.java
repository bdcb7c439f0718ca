package io.yike.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import io.yike.cli.DatabaseAddress;
import io.yike.cli.engine.BrokerAccounts;
import io.yike.cli.engine.PostgresEngine;
import io.yike.cli.engine.QpidEngine;
import io.yike.cli.engine.RedisEngine;
import io.yike.cli.process.PartRecords;
import io.yike.cli.process.Ports;
import io.yike.cli.process.Supervisor;
import io.yike.cli.stack.ComposeProject;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Databases;
import io.yike.cli.stack.Secrets;
import io.yike.cli.stack.SupervisorLock;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Backups of the real schemas, filled with the first release's data, on the embedded PostgreSQL.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
@Tag("release")
class BackupAndRestoreTest {

    private static final String SETTINGS = """
            city:
              name: Porto
              country: PT
              currency: EUR
              zone: Europe/Lisbon
            server:
              public-url: http://127.0.0.1:8080
            """;

    /// The tables that `after_restore()` changes.
    private static final List<String> RESET = List.of(
            "outbox_event",
            "outbox_published",
            "database_restore",
            "database_status",
            "database_gap",
            "feed",
            "index_change");

    private static final String DEFINITIONS = """
            SELECT conname || ' ' || pg_get_constraintdef(oid) FROM pg_constraint WHERE connamespace = 'public'::regnamespace
            UNION ALL SELECT indexdef FROM pg_indexes WHERE schemaname = 'public'
            UNION ALL SELECT tgname || ' ' || tgenabled::text FROM pg_trigger JOIN pg_class ON pg_class.oid = tgrelid
                      WHERE NOT tgisinternal AND relnamespace = 'public'::regnamespace
            UNION ALL SELECT sequencename || ' ' || coalesce(last_value, 0) FROM pg_sequences WHERE schemaname = 'public'
            ORDER BY 1
            """;

    private TestRelease release;
    private DataFolder city;
    private Path firstReleaseBackup;
    private Map<String, List<String>> firstReleaseContents;
    private String firstReleaseNotes;
    private Path backup;
    private String backupNotes;
    private Map<String, List<String>> contents;

    @BeforeAll
    void backUpACityBeforeAndAfterItsUpgrade(@TempDir Path folder) throws Exception {
        release = TestRelease.in(folder.resolve("release"));
        city = new DataFolder(folder.resolve("city"));
        city.create();
        try (var databases = open(city)) {
            var superuser = Secrets.in(city.of("secrets.properties")).get("postgresql");
            for (var database : databases.byService().entrySet()) {
                release.fillAsFirstRelease(database.getKey(), database.getValue(), superuser);
            }
            firstReleaseContents = contents(databases.byService(), List.of());
        }
        firstReleaseBackup = folder.resolve("first.zip");
        var notes = new Notes();
        backUp(new Activity(notes), city, firstReleaseBackup, false);
        firstReleaseNotes = notes.all();

        try (var databases = open(city)) {
            for (var database : databases.byService().entrySet()) {
                release.migrate(database.getKey(), database.getValue());
            }
            query(databases, "order-service", """
                    INSERT INTO outbox_published
                    VALUES (now(), gen_random_uuid(), 7, 0, 'order.placed.v1', 'queued', 1, now(), E'"Pão\\t面包\\\\\\\\n"')
                    RETURNING subject
                    """);
            query(databases, "order-service", "INSERT INTO database_status (seen_at) VALUES (now()) RETURNING 1");
            query(
                    databases,
                    "city-service",
                    "INSERT INTO database_status (seen_at) VALUES (now() - interval '2 days') RETURNING 1");
            contents = contents(databases.byService(), RESET);
        }
        Files.writeString(city.of("yike.yaml"), SETTINGS);
        write(city.of("map/streets.osm.pbf"), "streets");
        write(city.of("languages/es.properties"), "web.join = Unirse");
        write(city.of("objects/2026/door.jpg"), "photo");
        write(city.of("qpid/queue"), "queued later");
        backup = folder.resolve("city.zip");
        var laterNotes = new Notes();
        backUp(new Activity(laterNotes), city, backup, false);
        backupNotes = laterNotes.all();
    }

    @Test
    void restoresAComposeCityOverAnotherOnlyWhenAskedTo(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("compose.zip");
        write(folder.resolve("old/.env"), "YIKE_ORDER_DB_PASSWORD=old\nYIKE_BOOKING_CODE_KEY=old\n");
        write(folder.resolve("old/files/objects/a/photo"), "photo");
        write(folder.resolve("old/files/keys/key.pem"), "old");
        write(folder.resolve("new/.env"), "YIKE_ORDER_DB_PASSWORD=new\nYIKE_BOOKING_CODE_KEY=new\n");
        write(folder.resolve("new/files/keys/key.pem"), "new");
        Map<String, List<String>> saved;
        try (var databases = open(city)) {
            compose(folder.resolve("old")).create(databases.byService(), file, false);
            saved = contents(databases.byService(), RESET);
        }
        var target = compose(folder.resolve("new"));

        assertThatThrownBy(() -> target.restoreSettings(backup, true)).hasMessageContaining("yike restore");
        assertThatThrownBy(() -> target.restoreSettings(file, false)).hasMessageContaining("--replace");
        assertThat(folder.resolve("new/restore.unfinished")).doesNotExist();
        target.restoreSettings(file, true);
        assertThat(folder.resolve("new/restore.unfinished")).exists();
        try (var databases = open(new DataFolder(folder.resolve("server")))) {
            target.restoreData(databases.byService(), file, true);

            assertThat(contents(databases.byService(), RESET)).isEqualTo(saved);
            assertThatThrownBy(() -> target.restoreData(databases.byService(), file, false))
                    .hasMessageContaining("--replace");
        }
        assertThat(folder.resolve("new/.env")).hasContent("YIKE_ORDER_DB_PASSWORD=new\nYIKE_BOOKING_CODE_KEY=old\n");
        assertThat(folder.resolve("new")).isDirectoryContaining("glob:**/.env.replaced_*");
        assertThat(folder.resolve("new/files/objects/a/photo")).hasContent("photo");
        assertThat(folder.resolve("new/files/keys/key.pem")).hasContent("old");
        assertThat(folder.resolve("new/files/keys")).isDirectoryContaining("glob:**/key.pem.replaced_*");
        assertThat(folder.resolve("new/restore.unfinished")).doesNotExist();

        // As deploy/compose does after it has restored settings without this password.
        String completed = Files.readString(folder.resolve("new/.env")) + "\nYIKE_REDIS_PASSWORD=added\n";
        write(folder.resolve("new/.env"), completed);
        target.restoreSettings(file, false);
        assertThat(folder.resolve("new/.env")).hasContent(completed);
    }

    private ComposeBackups compose(Path project) {
        return new ComposeBackups(
                release.checkout(),
                new ComposeProject(project),
                new DataFolder(project.resolve("files")),
                Map.of(),
                new Activity(new Notes()),
                Clock.systemUTC());
    }

    @Test
    void recordsItsTimeAndWarnsOfAServiceThatHasBeenDownForLongerThanEventsAreKept() throws Exception {
        assertThat(backupNotes).contains("city-service has not run since").doesNotContain("order-service has not run");
        try (var databases = open(city)) {
            assertThat(query(databases, "store-service", "SELECT backed_up_at IS NOT NULL FROM database_status"))
                    .containsExactly("t");
        }
    }

    @Test
    void reportsOnTheSchemaOfTheFirstRelease(@TempDir Path folder) throws Exception {
        var data = new DataFolder(folder);
        var manifest = restore(firstReleaseBackup, data, false);

        var report = new AfterRestore(release.checkout(), Map.of(), new Activity(new Notes()), Clock.systemUTC())
                .inFolder(data, AfterRestore.Mode.REPORT, Optional.of(manifest.time()));

        assertThat(report.gap().from()).isBeforeOrEqualTo(manifest.time());
        assertThat(report.of(Finding.Kind.DISAGREEMENT)).isEmpty();
    }

    @Test
    void restoresEveryRowDefinitionAndFileAndQueuesPublishedEventsAgain(@TempDir Path folder) throws Exception {
        var copy = new DataFolder(folder.resolve("copy"));

        var manifest = restore(backup, copy, false);

        assertThat(manifest.summary()).startsWith("Porto (EUR) as of ").endsWith("in 8 databases");
        assertThat(List.of(backup, copy.of("secrets.properties")))
                .allSatisfy(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                        .isEqualTo("rw-------"));
        for (var file : List.of(
                "yike.yaml",
                "secrets.properties",
                "map/streets.osm.pbf",
                "languages/es.properties",
                "objects/2026/door.jpg")) {
            assertThat(copy.of(file)).hasSameBinaryContentAs(city.of(file));
        }
        assertThat(names(copy.root())).doesNotContain("qpid", "restoring", "restore.unfinished");
        try (var databases = open(copy)) {
            assertThat(contents(databases.byService(), RESET)).isEqualTo(contents);
            assertThat(query(databases, "order-service", "SELECT data FROM outbox_event WHERE subject = 'queued'"))
                    .containsExactly("\"Pão\t面包\\\\n\"");
            assertThat(query(databases, "order-service", "SELECT id FROM orders"))
                    .isNotEmpty();
            assertThat(query(databases, "store-service", "SELECT xid FROM index_change"))
                    .isEmpty();
            assertThat(query(databases, "webhook-service", "SELECT isempty(lost) FROM feed"))
                    .containsExactly("f");
        }
    }

    @Test
    void replacesACityWithTheBackupOfAnEarlierReleaseAlsoAfterAnInterruption(@TempDir Path folder) throws Exception {
        var data = new DataFolder(folder);
        for (var file : List.of("postgresql/old", "qpid/old", "redis/old", "objects/old", "notes.txt")) {
            write(data.of(file), "old");
        }
        assertThatThrownBy(() -> restore(firstReleaseBackup, data, false)).hasMessageContaining("--replace");
        var interrupted = new RestoreBackup(
                release.checkout(), Map.of(), new Notes().cancelledAt("database of order"), Clock.systemUTC());
        assertThatThrownBy(() -> interrupted.restore(firstReleaseBackup, data, true, Overrides.NONE))
                .hasMessageContaining("cancelled");
        assertThat(data.of("postgresql/old")).exists();
        assertThat(names(folder)).doesNotContain("restoring", "restore.unfinished");

        restore(firstReleaseBackup, data, true);

        var aside = names(folder).stream()
                .filter(name -> name.startsWith("replaced_"))
                .toList();
        assertThat(aside).hasSize(1);
        assertThat(names(folder.resolve(aside.getFirst())))
                .containsExactlyInAnyOrder("postgresql", "qpid", "redis", "objects");
        assertThat(names(folder)).contains("notes.txt").doesNotContain("qpid", "redis", "objects");
        assertThat(firstReleaseNotes).contains("kept no published events");
        try (var databases = open(data)) {
            assertThat(contents(databases.byService(), List.of())).isEqualTo(firstReleaseContents);
            for (var database : databases.byService().entrySet()) {
                release.migrate(database.getKey(), database.getValue());
            }
        }
    }

    @Test
    void restoresToAndBacksUpFromTheOperatorsServersWithoutASuperuser(@TempDir Path folder) throws Exception {
        var ports = Ports.random();
        var postgres = new PostgresEngine(
                TestRelease.BINARIES, folder.resolve("pg"), folder.resolve("pg.log"), ports.take(15433), "pw", 50);
        var redis = new RedisEngine(
                TestRelease.BINARIES, folder.resolve("redis"), folder.resolve("redis.log"), ports.take(16379), "pw");
        var broker = new QpidEngine(
                folder.resolve("qpid"), folder.resolve("qpid.log"), ports.take(15673), new BrokerAccounts("pw", "pw2"));
        var supervisor = new Supervisor(new PartRecords(folder.resolve("run")), new Notes());
        try {
            assertThat(supervisor.start(List.of(postgres, redis, broker))).isTrue();
            var url = "jdbc:postgresql://" + postgres.address() + "/postgres";
            try (var connection = DriverManager.getConnection(url, "postgres", "pw");
                    var statement = connection.createStatement()) {
                statement.execute("CREATE ROLE admin LOGIN CREATEDB CREATEROLE PASSWORD 'admins'");
            }
            var yaml = Optional.of(write(
                    folder.resolve("other.yaml"),
                    SETTINGS
                            + """
                    postgresql:
                      url: %s
                      user: admin
                    redis:
                      url: %s
                    rabbitmq:
                      addresses: %s
                      user: %s
                    """.formatted(
                                            url,
                                            redis.uri(),
                                            broker.amqp().addresses(),
                                            broker.amqp().user())));
            var passwords = write(folder.resolve("other.properties"), "postgresql=admins\namqp=pw\n");
            var settings = new Overrides(yaml, Optional.of(passwords));
            var data = new DataFolder(folder.resolve("data"));
            var notes = new Notes();
            var interrupted = new RestoreBackup(
                    release.checkout(), Map.of(), notes.cancelledAt("database of order"), Clock.systemUTC());
            var restore = new RestoreBackup(release.checkout(), Map.of(), new Activity(notes), Clock.systemUTC());

            assertThatThrownBy(() -> interrupted.restore(backup, data, false, settings))
                    .hasMessageContaining("cancelled");
            assertThatThrownBy(() -> RestoreBackup.refuseUnfinished(data)).hasMessageContaining("did not finish");
            restore.restore(backup, data, false, settings);

            var again = folder.resolve("again.zip");
            backUp(new Activity(notes), data, again, false);
            var other = new DataFolder(folder.resolve("other"));
            var amqp = new ConnectionFactory();
            amqp.setUsername(broker.amqp().user());
            amqp.setPassword("pw");
            try (var databases = open(data);
                    var connection = amqp.newConnection(
                            Address.parseAddresses(broker.amqp().addresses()))) {
                var orders = Objects.requireNonNull(databases.byService().get("order-service"));
                try (var _ = DriverManager.getConnection(orders.jdbcUrl(), orders.user(), orders.password())) {
                    assertThatThrownBy(() -> restore.restore(again, other, true, Overrides.NONE))
                            .hasMessageContaining("a running city is connected");
                }
                var queue = "yike.events.store-service";
                var channel = connection.createChannel();
                channel.queueDeclare(queue, true, false, false, Map.of());
                channel.confirmSelect();
                channel.basicPublish("", queue, null, "later".getBytes(StandardCharsets.UTF_8));
                channel.waitForConfirmsOrDie(30_000);
                assertThat(redis(redis, "MSET session:later 1 other-program 1")).isEqualTo("+OK");
                assertThatThrownBy(() -> restore.restore(again, other, false, Overrides.NONE))
                        .hasMessageContainingAll("in your PostgreSQL", "1 queued events", "1 keys", "--replace");

                restore.restore(again, other, true, Overrides.NONE);

                assertThat(channel.queueDeclarePassive(queue).getMessageCount()).isZero();
                assertThat(redis(redis, "EXISTS session:later")).isEqualTo(":0");
                assertThat(redis(redis, "EXISTS other-program")).isEqualTo(":1");
                assertThat(query(databases, "order-service", """
                                SELECT schemaname FROM pg_tables WHERE tablename = 'orders' ORDER BY 1
                                """)).hasSize(2).startsWith("public");
                // Dropping the old tables, as the manual instructs, must not affect the restored
                // tables.
                for (var service : databases.byService().keySet()) {
                    var old = "SELECT nspname FROM pg_namespace WHERE nspname LIKE 'replaced%'";
                    for (var schema : query(databases, service, old)) {
                        try (var session = Session.open(
                                Objects.requireNonNull(databases.byService().get(service)))) {
                            session.execute("DROP SCHEMA " + schema + " CASCADE");
                            session.commit();
                        }
                    }
                }
                assertThat(contents(databases.byService(), RESET)).isEqualTo(contents);
            }
        } finally {
            supervisor.stop();
        }
    }

    @Test
    void refusesADamagedFileBeforeItTouchesTheFolder(@TempDir Path folder) throws Exception {
        var bytes = Files.readAllBytes(backup);
        var truncated = Files.write(folder.resolve("truncated.zip"), Arrays.copyOf(bytes, bytes.length - 100));
        var files = List.of(
                truncated,
                write(folder.resolve("text.zip"), "no backup"),
                edited(folder, "databases/order-service/orders.copy", rows -> rows.replaceFirst("CNY", "EUR")),
                edited(folder, "manifest.json", _ -> "{}"));
        var data = new DataFolder(folder.resolve("data"));

        for (var file : files) {
            assertThatThrownBy(() -> restore(file, data, true)).hasMessageContaining("is damaged");
        }

        assertThat(data.root()).doesNotExist();
    }

    @Test
    void refusesTheBackupOfANewerRelease(@TempDir Path folder) throws Exception {
        var format = edited(folder, "manifest.json", json -> json.replaceFirst("\"format\" : 1", "\"format\" : 2"));
        var rolledBack = edited(folder, "manifest.json", json -> json.replace("V001__orders", "V999__future"));
        var migration = edited(
                folder,
                "manifest.json",
                json -> json.replace("V001__orders", "V999__future")
                        .replaceFirst("\"release\" : \"[^\"]*", "\"release\" : \"99.0"));
        var data = new DataFolder(folder.resolve("data"));

        assertThatThrownBy(() -> restore(format, data, false)).hasMessageContaining("newer format");
        assertThatThrownBy(() -> restore(migration, data, false))
                .hasMessageContainingAll("newer release", "V999__future.sql", "with release 99.0 or later");
        assertThatThrownBy(() -> restore(rolledBack, data, false))
                .hasMessageEndingWith("with the release from which the city was rolled back");
    }

    @Test
    void keepsTheSettingsAndServerPasswordsOfAPreparedFolder(@TempDir Path folder) throws Exception {
        var data = new DataFolder(folder);
        var settings = SETTINGS.replace("8080", "9090");
        write(data.of("yike.yaml"), settings);
        write(data.of("secrets.properties"), "postgresql=new\norder-database=new\n");

        restore(backup, data, false);

        assertThat(data.of("yike.yaml")).hasContent(settings);
        assertThat(data.secrets().get("postgresql")).isEqualTo("new");
        assertThat(data.secrets().get("order-database"))
                .isEqualTo(city.secrets().get("order-database"));
    }

    @Test
    void refusesSettingsWithAnotherCurrency(@TempDir Path folder) throws Exception {
        var yaml = write(folder.resolve("yen.yaml"), SETTINGS.replace("EUR", "JPY"));
        var restore = new RestoreBackup(release.checkout(), Map.of(), new Activity(new Notes()), Clock.systemUTC());
        var overrides = new Overrides(Optional.of(yaml), Optional.empty());

        assertThatThrownBy(() -> restore.restore(backup, new DataFolder(folder.resolve("data")), false, overrides))
                .hasMessageContainingAll("JPY", "EUR");
    }

    @Test
    void refusesToRestoreIntoARunningCity(@TempDir Path folder) throws Exception {
        var data = new DataFolder(folder);
        try (var _ = SupervisorLock.take(data).orElseThrow()) {
            assertThatThrownBy(() -> restore(backup, data, true)).hasMessageContaining("is running");
        }
    }

    @Test
    void keepsThePreviousFileAndLeavesNoPartWhenABackupIsCancelled(@TempDir Path folder) throws Exception {
        var out = write(folder.resolve("nightly.zip"), "yesterday");
        var activity = new Notes().cancelledAt("database of order");

        assertThatThrownBy(() -> backUp(activity, city, out, true)).hasMessageContaining("cancelled");

        assertThat(out).hasContent("yesterday");
        assertThat(names(folder)).containsExactly("nightly.zip");
    }

    @Test
    void explainsWhatIsWrongWithTheFolderOrTheFile(@TempDir Path folder) {
        var activity = new Activity(new Notes());

        assertThatThrownBy(() -> backUp(activity, new DataFolder(folder), folder.resolve("a.zip"), false))
                .hasMessageContaining("there is no city");
        assertThatThrownBy(() -> backUp(activity, city, backup, false)).hasMessageContaining("--overwrite");
        assertThatThrownBy(() -> backUp(activity, city, folder, true)).hasMessageContaining("is a folder");
        assertThatThrownBy(() -> backUp(activity, city, folder.resolve("missing/a.zip"), false))
                .hasMessageContaining("not a folder that you can write to");
        assertThatThrownBy(() -> backUp(activity, city, city.of("map/a.zip"), false))
                .hasMessageContaining("among the files that are backed up");
    }

    private Databases open(DataFolder data) throws Exception {
        return Databases.open(release.checkout(), data, Map.of(), new Notes());
    }

    private void backUp(Activity activity, DataFolder data, Path out, boolean overwrite) throws Exception {
        new CreateBackup(release.checkout(), Map.of(), activity, Clock.systemUTC()).create(data, out, overwrite);
    }

    private Manifest restore(Path file, DataFolder data, boolean replace) throws Exception {
        return new RestoreBackup(release.checkout(), Map.of(), new Activity(new Notes()), Clock.systemUTC())
                .restore(file, data, replace, Overrides.NONE);
    }

    /// A copy of the backup that is a valid ZIP file, with one entry changed.
    private Path edited(Path folder, String entry, UnaryOperator<String> change) throws IOException {
        var copy = Files.write(Files.createTempFile(folder, "edited", ".zip"), Files.readAllBytes(backup));
        try (var zip = FileSystems.newFileSystem(copy)) {
            Files.writeString(zip.getPath(entry), change.apply(Files.readString(zip.getPath(entry))));
        }
        return copy;
    }

    /// A checksum of each table's rows, and the definitions of constraints, indexes, triggers and sequences.
    private static Map<String, List<String>> contents(Map<String, DatabaseAddress> databases, List<String> except)
            throws SQLException {
        var contents = new TreeMap<String, List<String>>();
        try (var sessions = Sessions.open(databases)) {
            for (var each : sessions.byService().entrySet()) {
                var session = each.getValue();
                contents.put(each.getKey(), session.texts(DEFINITIONS));
                for (var table : session.tables()) {
                    if (!except.contains(table)) {
                        contents.put(each.getKey() + " " + table, session.texts("""
                                SELECT md5(coalesce(string_agg(to_jsonb(whole_row)::text, '' ORDER BY to_jsonb(whole_row)::text), ''))
                                FROM %s AS whole_row
                                """.formatted(Session.quote(table))));
                    }
                }
            }
        }
        return contents;
    }

    private static List<String> query(Databases databases, String service, String sql) throws SQLException {
        try (var session =
                Session.open(Objects.requireNonNull(databases.byService().get(service)))) {
            var texts = session.texts(sql);
            session.commit();
            return texts;
        }
    }

    private static String redis(RedisEngine redis, String command) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), redis.port())) {
            socket.getOutputStream().write(("AUTH pw\r\n" + command + "\r\n").getBytes(StandardCharsets.UTF_8));
            var replies = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            assertThat(replies.readLine()).isEqualTo("+OK");
            return String.valueOf(replies.readLine());
        }
    }

    private static Path write(Path file, String content) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, content);
    }

    private static List<String> names(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            return files.map(file -> String.valueOf(file.getFileName())).toList();
        }
    }
}
