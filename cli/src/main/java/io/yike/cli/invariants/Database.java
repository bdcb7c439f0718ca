package io.yike.cli.invariants;

import io.yike.cli.DatabaseAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A read-only snapshot of a service's database.
public final class Database implements AutoCloseable {

    private final Connection connection;

    private Database(Connection connection) {
        this.connection = connection;
    }

    public static Database open(DatabaseAddress address) throws SQLException {
        var connection = DriverManager.getConnection(address.jdbcUrl(), address.user(), address.password());
        RetainedOrders.showOnly(connection);
        connection.setReadOnly(true);
        connection.setAutoCommit(false);
        connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        return new Database(connection);
    }

    public long count(String sql) throws SQLException {
        return rows(sql, row -> row.number(1)).getFirst();
    }

    public <T> List<T> rows(String sql, RowReader<T> reader) throws SQLException {
        try (var statement = connection.createStatement();
                var result = statement.executeQuery(sql)) {
            var rows = new ArrayList<T>();
            var row = new Row(result);
            while (result.next()) {
                rows.add(reader.read(row));
            }
            return rows;
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }

    /// Maps the current row to a value.
    @FunctionalInterface
    public interface RowReader<T> {
        T read(Row row) throws SQLException;
    }

    /// The current row; columns count from 1.
    public record Row(ResultSet result) {

        public String text(int column) throws SQLException {
            return Objects.requireNonNull(result.getString(column), "column " + column + " is null");
        }

        public @Nullable String textOrNull(int column) throws SQLException {
            return result.getString(column);
        }

        public long number(int column) throws SQLException {
            return result.getLong(column);
        }

        public boolean flag(int column) throws SQLException {
            return result.getBoolean(column);
        }
    }
}
