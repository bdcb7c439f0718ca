package io.yike.kit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.yike.kit.jdbc.FailoverAutoConfiguration.FollowPrimary;
import io.yike.kit.testing.Engines;
import io.yike.proxy.TcpProxy;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests that the connection pool follows a simulated change of primary. `./yike drill postgres-failover` covers a
/// real promotion.
@Timeout(120)
@Tag("extended")
class FollowPrimaryTest {

    private static final String FIRST = "jdbc:postgresql://first/db";
    private static final String SECOND = "jdbc:postgresql://second/db";

    private final FollowPrimary following = new FollowPrimary(true);
    private final HikariDataSource pool = new HikariDataSource();
    private final PrimaryWatch watch = new PrimaryWatch("jdbc:postgresql://first,second/db", new Properties());

    @AfterEach
    void close() {
        pool.close();
        following.destroy();
    }

    @Test
    void abortsAStatementOnAFrozenHostAndContinuesOnTheOther() throws SQLException {
        var database = Engines.freshDatabase();
        int port = URI.create(database.url().substring("jdbc:".length())).getPort();
        try (var first = new TcpProxy("127.0.0.1", port);
                var second = new TcpProxy("127.0.0.1", port)) {
            second.cut();
            follow(database, database.url().replace(":" + port, ":" + first.port() + ",127.0.0.1:" + second.port()));
            awaitWatch();

            try (var connection = pool.getConnection()) {
                first.hold();
                second.open();
                assertThatThrownBy(() -> execute(connection, "SELECT 1"))
                        .isInstanceOfSatisfying(
                                SQLException.class,
                                failure -> assertThat(RetryableSqlStates.is(failure))
                                        .isTrue());
            }

            try (var connection = pool.getConnection()) {
                assertThat(connection.getMetaData().getURL())
                        .contains(":" + second.port())
                        .doesNotContain(",");
            }
        }
    }

    @Test
    void abortsOldConnectionsWhenTheServerBehindOneAddressChanges() throws SQLException {
        var database = Engines.freshDatabase();
        follow(database, database.url() + "?currentSchema=public,pg_catalog");
        awaitWatch();

        try (var connection = pool.getConnection()) {
            // Shadows the built-in function, so that the watch reads timeline 2.
            assertThatThrownBy(() -> {
                        execute(connection, """
                                CREATE FUNCTION pg_walfile_name(pg_lsn) RETURNS text
                                LANGUAGE sql AS $$ SELECT '000000020000000000000001' $$""");
                        execute(connection, "SELECT pg_sleep(100)");
                    })
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            failure -> assertThat(failure.getSQLState()).startsWith("08"));
        }

        try (var connection = pool.getConnection()) {
            assertThat(connection.isValid(30)).isTrue();
        }
    }

    @Test
    void followsAPromotionWhileTheFormerPrimaryStillAcceptsWrites() {
        watch.observe(FIRST, 1);
        var term = watch.term();

        watch.observe(SECOND, 2);
        watch.observe(FIRST, 1);

        assertThat(watch.hasEnded(term)).isTrue();
        assertThat(watch.term().url()).isEqualTo(SECOND);
    }

    @Test
    void endsItsConnectionsOnlyWhenTheAddressOfThePrimaryChanges() {
        watch.observe(FIRST, 1);
        var term = watch.term();
        watch.observeAddresses(FIRST, "a to b");
        watch.observeAddresses(SECOND, "a to c");
        watch.observeAddresses(FIRST, "a to b");
        assertThat(watch.hasEnded(term)).isFalse();

        watch.observeAddresses(FIRST, "a to d");

        assertThat(watch.hasEnded(term)).isTrue();
    }

    @Test
    void neverReturnsToAFormerPrimary() {
        watch.observe(SECOND, 2);
        watch.observe(SECOND, 0);
        watch.observe(FIRST, 1);

        assertThat(watch.term().url()).isEqualTo(SECOND);
    }

    @Test
    void keepsItsConnectionsThroughAFailedPollAndBesideAnotherAddressOfTheSameServer() {
        watch.observe(FIRST, 1);
        var term = watch.term();

        watch.observe(SECOND, 1);
        watch.observe(FIRST, 0);
        watch.observe(FIRST, 1);

        assertThat(watch.hasEnded(term)).isFalse();
        assertThat(watch.term().url()).isEqualTo(FIRST);
    }

    private void follow(Engines.Database database, String url) {
        pool.setJdbcUrl(url);
        pool.setUsername(database.user());
        pool.setPassword(database.password());
        pool.setMinimumIdle(0);
        following.postProcessAfterInitialization(pool, "dataSource");
    }

    /// Waits until the primary watch has polled twice, so that it has processed its first result.
    private void awaitWatch() {
        var polls = new HashSet<String>();
        await().atMost(Duration.ofSeconds(60)).until(() -> {
            try (var connection = pool.getConnection();
                    var statement = connection.createStatement();
                    var rows = statement.executeQuery("""
                            SELECT query_start FROM pg_stat_activity
                            WHERE usename = current_user AND query LIKE 'SELECT CASE WHEN%'""")) {
                while (rows.next()) {
                    polls.add(String.valueOf(rows.getString(1)));
                }
            }
            return polls.size() > 2;
        });
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
