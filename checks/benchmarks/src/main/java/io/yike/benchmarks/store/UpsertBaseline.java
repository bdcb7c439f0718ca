package io.yike.benchmarks.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.postgresql.PGConnection;

/// The import baseline without a service: one COPY and one upsert into a table with the same keys, indexes and checks
/// as the service's.
final class UpsertBaseline {

    private final Connection connection;

    UpsertBaseline(Connection connection) throws SQLException {
        this.connection = connection;
        try (Statement statement = connection.createStatement()) {
            statement.execute("""
                    CREATE SCHEMA bench;
                    CREATE TABLE bench.item (LIKE public.item INCLUDING ALL);
                    CREATE TABLE bench.line (sku text, name text, price bigint, on_hand integer)
                    """);
        }
    }

    /// Imports the whole file.
    ///
    /// @return the elapsed seconds
    double measure(Path file) throws SQLException, IOException {
        long begun = System.nanoTime();
        try (Statement statement = connection.createStatement();
                InputStream lines = Files.newInputStream(file)) {
            statement.execute("TRUNCATE bench.line");
            connection
                    .unwrap(PGConnection.class)
                    .getCopyAPI()
                    .copyIn("COPY bench.line FROM STDIN (FORMAT csv, HEADER)", lines);
            statement.execute("""
                    INSERT INTO bench.item (store_id, sku, name, price_amount, price_currency, on_hand, reserved, shortage,
                                            counted_at, updated_at)
                    SELECT '00000000-0000-0000-0000-000000000001', sku, name, price, 'CNY', on_hand, 0, 0, now(), now()
                      FROM bench.line
                    ON CONFLICT (store_id, sku) DO UPDATE
                       SET name = excluded.name, price_amount = excluded.price_amount, on_hand = excluded.on_hand,
                           counted_at = excluded.counted_at, updated_at = excluded.updated_at
                    """);
        }
        return (System.nanoTime() - begun) / 1e9;
    }
}
