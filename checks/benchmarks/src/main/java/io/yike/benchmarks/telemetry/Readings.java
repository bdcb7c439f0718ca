package io.yike.benchmarks.telemetry;

import io.yike.benchmarks.telemetry.SimulatedDevices.Row;
import java.io.IOException;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.postgresql.PGConnection;

/// Direct access to the service's database. The COPY baseline writes to a copy of the readings table with the same
/// keys, indexes and checks.
final class Readings {

    private static final int BATCH = 5000;
    private static final String DEADLOCK = "40P01";
    private static final int TRIES = 5;

    private final Connection connection;

    Readings(Connection connection) {
        this.connection = connection;
    }

    void register(List<UUID> devices) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (UUID device : devices) {
                statement.addBatch("""
                        INSERT INTO recycling_point (point_id, name, latitude, longitude, registered_at)
                        VALUES ('%1$s', 'Gate', 31.2, 121.4, now())
                        """.formatted(device));
                statement.addBatch("""
                        INSERT INTO recycling_bin (bin_id, point_id, material, material_code, volume_litres)
                        VALUES ('%1$s', '%1$s', 'paper', 'paper', 240)
                        """.formatted(device));
                statement.addBatch("""
                        INSERT INTO device (device_id, bin_id, registered_at) VALUES ('%1$s', '%1$s', now())
                        """.formatted(device));
            }
            statement.executeBatch();
            statement.execute("""
                    CREATE TABLE copied (LIKE reading INCLUDING ALL);
                    ALTER TABLE copied ADD FOREIGN KEY (device_id) REFERENCES device
                    """);
        }
    }

    void clear() throws SQLException {
        try (Statement statement = connection.createStatement()) {
            truncate(statement);
            // Sent separately: statements sent together form a transaction, in which VACUUM is not allowed.
            statement.execute("VACUUM ANALYZE device");
        }
    }

    /// Retries on a deadlock, because the service's background jobs may lock the same tables in another order.
    private static void truncate(Statement statement) throws SQLException {
        for (int tries = 1; ; tries++) {
            try {
                statement.execute("TRUNCATE reading, copied, bin_state");
                return;
            } catch (SQLException failure) {
                if (tries == TRIES || !DEADLOCK.equals(failure.getSQLState())) {
                    throw failure;
                }
            }
        }
    }

    /// Copies the rows in batches, and commits each batch.
    ///
    /// @return the elapsed seconds
    double copy(List<Row> rows) throws SQLException, IOException {
        List<String> batches = new ArrayList<>();
        for (int from = 0; from < rows.size(); from += BATCH) {
            batches.add(csv(rows.subList(from, Math.min(rows.size(), from + BATCH))));
        }
        var copies = connection.unwrap(PGConnection.class).getCopyAPI();
        long begun = System.nanoTime();
        for (String batch : batches) {
            copies.copyIn("""
                    COPY copied (device_id, device_time, bin_id, measured_at, received_at, fill_percent, weight_grams,
                        temperature_celsius, tilt_degrees, battery_percent, door_open) FROM STDIN (FORMAT csv)
                    """, new StringReader(batch));
        }
        return (System.nanoTime() - begun) / 1e9;
    }

    private static String csv(List<Row> rows) {
        StringBuilder text = new StringBuilder();
        for (Row row : rows) {
            text.append(row.device())
                    .append(',')
                    .append(row.at())
                    .append(',')
                    .append(row.device())
                    .append(',')
                    .append(row.at())
                    .append(",now,")
                    .append(row.fill())
                    .append(',')
                    .append(row.grams())
                    .append(',')
                    .append(row.celsius())
                    .append(',')
                    .append(row.tilt())
                    .append(',')
                    .append(row.battery())
                    .append(",false\n");
        }
        return text.toString();
    }

    long storedCount() throws SQLException {
        return number("SELECT count(*) FROM reading");
    }

    /// Counts the rows that differ between the service's table and the baseline's.
    long differences() throws SQLException {
        String select =
                "SELECT device_id, device_time, bin_id, measured_at, fill_percent, weight_grams, temperature_celsius,"
                        + " tilt_degrees, battery_percent, door_open FROM ";
        return number("SELECT count(*) FROM ((" + select + "copied EXCEPT " + select + "reading) UNION ALL (" + select
                + "reading EXCEPT " + select + "copied)) AS different");
    }

    private long number(String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(query)) {
            result.next();
            return result.getLong(1);
        }
    }
}
