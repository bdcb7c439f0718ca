package io.yike.platformtests.opening;

import static org.awaitility.Awaitility.await;

import io.yike.cli.DatabaseAddress;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Databases;
import io.yike.cli.stack.StartFailed;
import io.yike.platformtests.RecordingNarrator;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;

/// Lets time pass for the open offer of a running city. The services have no movable clock, so the offer's times and
/// deadlines move into the past instead.
record CityDeadlines(Map<String, DatabaseAddress> databases) {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    static CityDeadlines of(UnpackedPackage release) throws IOException, StartFailed {
        var data = new DataFolder(release.data());
        try (var databases = Databases.open(release.home(), data, Map.of(), new RecordingNarrator())) {
            return new CityDeadlines(databases.byService());
        }
    }

    /// Waits until a store has an offer, and lets this time pass without an answer.
    void passWithoutTheStore(Duration time) throws SQLException {
        String offer = awaitValue("store-service", "select id from offer where state = 'open'");
        String order = awaitValue("store-service", "select order_id from offer where state = 'open'");
        pass("store-service", offer, time, """
                update routing set placed_at = placed_at - %1$s, route_until = route_until - %1$s
                where offer_id = '%2$s';
                update offer set offered_at = offered_at - %1$s, expires_at = expires_at - %1$s where id = '%2$s';
                """.formatted(interval(time), offer));
        pass("order-service", order, time, "");
    }

    /// Waits until a courier has an offer, and lets this time pass without an answer.
    void passWithoutTheCourier(Duration time) throws SQLException {
        String offer = awaitValue("dispatch-service", "select offer_id from courier_offer where state = 'open'");
        pass("dispatch-service", offer, time, """
                update courier_offer set offered_at = offered_at - %1$s, expires_at = expires_at - %1$s
                where offer_id = '%2$s';
                """.formatted(interval(time), offer));
    }

    /// Moves the deadlines with this id, and waits until the service has run those that became due.
    private void pass(String service, String id, Duration time, String updates) throws SQLException {
        try (var connection = connect(service);
                var statement = connection.createStatement()) {
            statement.execute(
                    updates + "update deadline set due = due - %s where id = '%s'".formatted(interval(time), id));
            // Acts as another instance, so that an idle service polls again at its next heartbeat.
            statement.execute("update database_status set heartbeat = heartbeat + 1");
        }
        awaitValue(
                service,
                "select 1 where not exists (select from deadline where id = '%s' and due <= now())".formatted(id));
    }

    private String awaitValue(String service, String query) {
        return await(query)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> firstValue(service, query), value -> !value.isEmpty());
    }

    /// Returns an empty string if the query finds no row.
    private String firstValue(String service, String query) throws SQLException {
        try (var connection = connect(service);
                var statement = connection.createStatement();
                var rows = statement.executeQuery(query)) {
            return rows.next() ? Objects.requireNonNull(rows.getString(1)) : "";
        }
    }

    private Connection connect(String service) throws SQLException {
        DatabaseAddress address = Objects.requireNonNull(databases.get(service));
        return DriverManager.getConnection(address.jdbcUrl(), address.user(), address.password());
    }

    private static String interval(Duration time) {
        return "interval '%d seconds'".formatted(time.toSeconds());
    }
}
