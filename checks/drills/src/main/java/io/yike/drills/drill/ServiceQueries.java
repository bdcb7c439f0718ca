package io.yike.drills.drill;

import io.yike.cli.DatabaseAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/// Single queries of a drill, each on a new connection, so that they outlast a restart of PostgreSQL.
final class ServiceQueries {

    private ServiceQueries() {}

    static Connection connect(DatabaseAddress database) throws SQLException {
        return DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
    }

    /// The first column of each row.
    static Set<String> read(DatabaseAddress database, String query) throws SQLException {
        try (var connection = connect(database);
                var statement = connection.createStatement();
                var rows = statement.executeQuery(query)) {
            var texts = new HashSet<String>();
            while (rows.next()) {
                texts.add(String.valueOf(rows.getString(1)));
            }
            return texts;
        }
    }

    /// Waits until no event has waited in an outbox or for its predecessor for more than five seconds.
    static void awaitBacklog(DrillRun run) throws Exception {
        var waiting = """
                SELECT id FROM outbox_event WHERE occurred_at < now() - interval '5 s'
                UNION ALL
                SELECT event_id FROM inbox_event WHERE outcome = 'parked' AND received_at < now() - interval '5 s'
                """;
        run.await("the backlog of events is processed", Duration.ofMinutes(5), () -> {
            run.sleep(Duration.ofSeconds(2));
            return readAll(run, waiting).isEmpty();
        });
    }

    /// The rows of all services' databases.
    static Set<String> readAll(DrillRun run, String query) throws SQLException {
        var texts = new HashSet<String>();
        for (var database : run.addresses().databases().values()) {
            texts.addAll(read(database, query));
        }
        return texts;
    }
}
