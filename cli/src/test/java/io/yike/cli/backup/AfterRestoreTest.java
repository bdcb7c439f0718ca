package io.yike.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.yike.cli.DatabaseAddress;
import io.yike.cli.backup.AfterRestore.Mode;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Databases;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The repair and its report, on the real schemas with the first release's data.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
class AfterRestoreTest {

    private static final String ORDER = "order-service";

    private TestRelease release;
    private DataFolder city;
    private Databases databases;

    @BeforeAll
    void startPostgres(@TempDir Path folder) throws Exception {
        release = TestRelease.in(folder.resolve("release"));
        city = new DataFolder(folder.resolve("city"));
        city.create();
        databases = Databases.open(release.checkout(), city, Map.of(), new Notes());
        for (var database : databases.byService().entrySet()) {
            release.fillAsFirstRelease(
                    database.getKey(), database.getValue(), city.secrets().get("postgresql"));
            release.migrate(database.getKey(), database.getValue());
        }
    }

    @AfterAll
    void stopPostgres() throws Exception {
        databases.close();
    }

    @BeforeEach
    void noticeALossOfTenMinutes() throws SQLException {
        execute(ORDER, """
                DELETE FROM database_gap;
                INSERT INTO database_gap (lost_from, cause) VALUES (now() - interval '10 minutes', 'a failover')
                """);
    }

    @Test
    void repairsOnlyAStoppedCityAndThenEndsTheWarning() throws Exception {
        execute(ORDER, """
                INSERT INTO outbox_published
                VALUES (now(), gen_random_uuid(), 7, 0, 'order.placed.v1', 'queued', 1, now(), '{}')
                """);
        assertThat(Durability.describe(databases.byService()))
                .singleElement()
                .asString()
                .contains("WARN", "a failover", "(order-service)");
        try (var _ = connectAs(ORDER)) {
            assertThatThrownBy(() -> run(Mode.REPAIR, Map.of())).hasMessageContaining("stop order-service first");
            awaitDisconnected(ORDER);
        }

        var report = run(Mode.REPAIR, Map.of());

        assertThat(texts(ORDER, "SELECT subject FROM outbox_event")).contains("queued");
        assertThat(report.notes()).anyMatch(note -> note.contains("empty the broker yourself"));
        assertThat(Durability.describe(databases.byService()))
                .singleElement()
                .asString()
                .startsWith("ok");
        assertThat(run(Mode.REPAIR, Map.of()).gap()).isEqualTo(report.gap());
    }

    @Test
    void dismissesAWarningWithoutARepair() throws Exception {
        var repairs = texts(ORDER, "SELECT id FROM database_restore");

        run(Mode.DISMISS, Map.of());

        assertThat(texts(ORDER, "SELECT cause FROM database_gap WHERE handled_at IS NULL"))
                .isEmpty();
        assertThat(texts(ORDER, "SELECT id FROM database_restore")).isEqualTo(repairs);
    }

    @Test
    void warnsOfADatabaseThatCommitsAsynchronously() throws Exception {
        execute("store-service", "ALTER DATABASE store SET synchronous_commit = off");
        try {
            assertThat(Durability.describe(databases.byService()))
                    .anyMatch(line -> line.contains("synchronous_commit is off") && line.endsWith("(store-service)"));
        } finally {
            execute("store-service", "ALTER DATABASE store RESET synchronous_commit");
        }
    }

    @Test
    void listsAConsumedEventThatItsProducerHasLost() throws Exception {
        var kept = Gap.firstIdAt(Instant.now().minusSeconds(60));
        var lost = Gap.firstIdAt(Instant.now().minusSeconds(30));
        execute(ORDER, """
                INSERT INTO outbox_published VALUES (now(), '%s', 8, 0, 'order.placed.v1', 'kept', 1, now(), '{}')
                """.formatted(kept));
        execute("store-service", """
                INSERT INTO inbox_event (event_id, type, source, subject, sequence, outcome, received_at)
                VALUES ('%s', 'order.placed.v1', '/order-service', 'kept', 1, 'applied', now()),
                       ('%s', 'order.placed.v1', '/order-service', '=lost, "really"', 1, 'applied', now())
                """.formatted(kept, lost));

        var report = run(Mode.REPORT, Map.of());

        assertThat(report.of(Finding.Kind.DISAGREEMENT))
                .extracting(Finding::reference)
                .containsExactly(lost.toString());
        assertThat(report.csv()).contains("disagreement,store-service," + lost + ",\"'=lost, \"\"really\"\"\",,");
    }

    /// Open connections with the services' names stand for the running services.
    @Test
    void listsAnOrderAboutWhichTheRunningServicesDisagree() throws Exception {
        var stuck = Gap.firstIdAt(Instant.now().minusSeconds(20));
        execute(ORDER, """
                INSERT INTO orders (id, kind, fulfilment, buyer_role, buyer_id, goods_total, delivery_fee, currency,
                    pay_by, latitude, longitude, unreachable, placed_at, updated_at, sequence, state, detail)
                VALUES ('%s', 'routed', 'delivery', 'platform', gen_random_uuid(), 1300, 400, 'CNY',
                    'provider', 31.2, 121.4, 'return', now(), now(), 1, 'placed', '{}')
                """.formatted(stuck));
        var problem = "order " + stuck + " is placed, and nothing will ever end it";
        var whileStopped = run(Mode.REPORT, Map.of());

        try (var _ = connectAs(ORDER);
                var _ = connectAs("store-service");
                var _ = connectAs("dispatch-service")) {
            var whileRunning = run(Mode.REPORT, Map.of());

            assertThat(whileRunning.of(Finding.Kind.DISAGREEMENT))
                    .extracting(Finding::problem)
                    .contains(problem);
        } finally {
            for (var service : List.of(ORDER, "store-service", "dispatch-service")) {
                awaitDisconnected(service);
            }
        }
        assertThat(whileStopped.csv()).doesNotContain(problem);
        assertThat(whileStopped.notes()).anyMatch(note -> note.contains("only while the services run"));
    }

    @Test
    void listsTheHoldsOfLostOrdersOrElseThePeriodToLookUp() throws Exception {
        var lost = UUID.randomUUID().toString();
        var captured = texts(ORDER, "SELECT order_id FROM payment WHERE method = 'provider' AND state = 'captured'")
                .getFirst();
        var provider = providerWithHolds(List.of(lost, captured, "of-another-system"));
        try {
            var url = "http://127.0.0.1:" + provider.getAddress().getPort();

            var listed = run(Mode.REPORT, Map.of("YIKE_PAYMENT_PROVIDER_URL", url, "YIKE_PAYMENT_PROVIDER_KEY", "key"));
            var refused = run(Mode.REPORT, Map.of("YIKE_PAYMENT_PROVIDER_URL", url));

            assertThat(listed.csv())
                    .contains("payment,," + lost + ",,12.50 CNY,", "payment,order-service," + captured)
                    .doesNotContain("of-another-system", "did not list");
            assertThat(refused.csv())
                    .contains(
                            "did not list its payments: HTTP 401", refused.gap().toString())
                    .doesNotContain(lost);
        } finally {
            provider.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "authorized, 0, 0, pending, 0, false",
        "captured, 900, 0, capturing, 900, false",
        "captured, 900, 0, captured, 900, false",
        "voided, 0, 0, releasing, 0, false",
        "captured, 900, 0, authorised, 0, true",
        "captured, 900, 200, captured, 900, true",
        "voided, 0, 0, authorised, 0, true",
        "unheard-of, 0, 0, authorised, 0, true"
    })
    void listsAPaymentThatNoStoredStepBringsToTheProvidersState(
            String status, long captured, long refunded, String state, long moved, boolean isListed) {
        var finding = TokenPayments.compare(
                new TokenProvider.Payment("r", status, 1000, "CNY", captured, refunded),
                new TokenPayments.Stored(ORDER, "r", "r", state, "10.00 CNY", moved, 0));

        assertThat(finding.isPresent()).isEqualTo(isListed);
    }

    @Test
    void namesAWalletsPeriodUntilItsBillShowsTheLostPayments() throws Exception {
        execute("booking-service", """
                INSERT INTO checkout (id, reference, subject_id, provider, way, state, amount, currency, description,
                                      until, created_at)
                VALUES (uuidv7(), 'ybknown', uuidv7(), 'alipay', 'alipay_wap', 'closed', 1, 'CNY', '', now(), now())
                """);
        var before = run(Mode.REPORT, Map.of());
        execute("booking-service", """
                WITH bill AS (
                    INSERT INTO checkout_bill (id, provider, day, payee, starts_at, ends_at, fetched_at)
                    VALUES (uuidv7(), 'alipay', current_date, '', now() - interval '1 day', now() + interval '1 hour', now())
                    RETURNING id)
                INSERT INTO bill_line SELECT id, 1, 'payment', 'ybknown', 1, 0, 'CNY' FROM bill
                UNION ALL SELECT id, 2, 'payment', 'yblost', 4200, 0, 'CNY' FROM bill
                """);

        var after = run(Mode.REPORT, Map.of());

        assertThat(before.csv()).contains("look_up,,alipay,", before.gap().toString());
        assertThat(after.csv())
                .contains("payment,booking-service,yblost,,42.00 CNY,")
                .doesNotContain("look_up,,alipay,", "ybknown");
    }

    @Test
    void emptiesTheOwnBrokerAndRedisOfAFolderAndKeepsThePhotos(@TempDir Path folder) throws Exception {
        var data = new DataFolder(folder);
        var steps = new AfterRestore(release.checkout(), Map.of(), new Activity(new Notes()), Clock.systemUTC());
        var since = Optional.of(Instant.now().minusSeconds(60));
        assertThatThrownBy(() -> steps.inFolder(data, Mode.REPAIR, since)).hasMessageContaining("there is no city");
        assertThatThrownBy(() -> steps.inFolder(city, Mode.REPAIR, since)).hasMessageContaining("stop the city");
        data.secrets().get("postgresql");
        for (var name : List.of("qpid", "redis", "objects")) {
            Files.createDirectories(data.of(name));
        }

        steps.inFolder(data, Mode.REPAIR, since);

        assertThat(data.of("qpid")).doesNotExist();
        assertThat(data.of("redis")).doesNotExist();
        assertThat(data.of("objects")).exists();
    }

    @Test
    void namesThePasswordThatIsMissing() {
        var url = "jdbc:postgresql://127.0.0.1:1/postgres";

        assertThatThrownBy(() -> Databases.onServer(url, "", Optional.empty(), Map.of()))
                .hasMessageContaining("YIKE_IDENTITY_DB_PASSWORD");
        assertThatThrownBy(() -> Databases.onServer(url, "", Optional.of("admin"), Map.of()))
                .hasMessageContaining("YIKE_POSTGRES_PASSWORD");
    }

    /// Runs the after-restore steps as the superuser, like the options `--postgresql` and `--user`.
    private RestoreReport run(Mode mode, Map<String, String> environment) throws Exception {
        var addresses = Databases.onServer(
                address(ORDER).jdbcUrl(),
                "",
                Optional.of("postgres"),
                Map.of("YIKE_POSTGRES_PASSWORD", city.secrets().get("postgresql")));
        return new AfterRestore(release.checkout(), environment, new Activity(new Notes()), Clock.systemUTC())
                .onServer(addresses, mode, Optional.empty());
    }

    /// A provider that requires the key `key`, and lists a hold for each reference. The holds were made just now.
    private static HttpServer providerWithHolds(List<String> references) throws IOException {
        var heldAt = Instant.now();
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/authorizations", exchange -> {
            try (exchange) {
                var since = Instant.parse(
                        String.valueOf(exchange.getRequestURI().getQuery()).replaceFirst("^since=", ""));
                var body = references.stream()
                        .filter(_ -> !heldAt.isBefore(since))
                        .map(reference -> """
                                {"reference": "%s", "status": "authorized", "amount": 1250, "currency": "CNY"}
                                """.formatted(reference))
                        .collect(Collectors.joining(",", "{\"authorizations\": [", "]}"))
                        .getBytes(StandardCharsets.UTF_8);
                boolean hasKey =
                        "Bearer key".equals(exchange.getRequestHeaders().getFirst("Authorization"));
                exchange.sendResponseHeaders(hasKey ? 200 : 401, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
        return server;
    }

    private Connection connectAs(String service) throws SQLException {
        var database = address(service);
        return DriverManager.getConnection(
                database.jdbcUrl() + "?ApplicationName=" + service, database.user(), database.password());
    }

    private void awaitDisconnected(String service) throws SQLException {
        execute(
                service,
                "SELECT pg_terminate_backend(pid, 30000) FROM pg_stat_activity WHERE application_name = '" + service
                        + "'");
    }

    private DatabaseAddress address(String service) {
        return Objects.requireNonNull(databases.byService().get(service));
    }

    private void execute(String service, String sql) throws SQLException {
        try (var session = Session.open(address(service))) {
            session.execute(sql);
            session.commit();
        }
    }

    private List<String> texts(String service, String query) throws SQLException {
        try (var session = Session.open(address(service))) {
            return session.texts(query);
        }
    }
}
