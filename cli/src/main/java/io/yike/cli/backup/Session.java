package io.yike.cli.backup;

import io.yike.cli.DatabaseAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Collectors;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/// A connection to one service's database, without auto-commit. Closing it rolls back.
final class Session implements AutoCloseable {

    static final String APPLICATION = "yike-backup";
    static final String HISTORY = "flyway_schema_history";

    /// A subquery for the OID of the schema that holds the service's tables.
    static final String SCHEMA = "(SELECT oid FROM pg_namespace WHERE nspname = current_schema())";

    private final Connection connection;

    private Session(Connection connection) {
        this.connection = connection;
    }

    static Session open(DatabaseAddress address) throws SQLException {
        var properties = new Properties();
        properties.setProperty("user", address.user());
        properties.setProperty("password", address.password());
        properties.setProperty("ApplicationName", APPLICATION);
        properties.setProperty("tcpKeepAlive", "true");
        var session = new Session(DriverManager.getConnection(address.jdbcUrl(), properties));
        // Overrides the server's timeouts, which would end a long backup, and its output formats, which
        // another server might not read.
        session.execute("""
                SET statement_timeout = 0; SET transaction_timeout = 0; SET idle_in_transaction_session_timeout = 0;
                SET lock_timeout = '1min'; SET IntervalStyle = postgres; SET extra_float_digits = 3; SET row_security = off
                """);
        session.connection.setAutoCommit(false);
        return session;
    }

    static String quote(String identifier) {
        return '"' + identifier.replace("\"", "\"\"") + '"';
    }

    static String quote(List<String> identifiers) {
        return identifiers.stream().map(Session::quote).collect(Collectors.joining(", "));
    }

    void execute(String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            statement.execute(sql);
        }
    }

    /// The first column of each row.
    List<String> texts(String query, Object... parameters) throws SQLException {
        return rows(query, row -> row.text(1), parameters);
    }

    /// Maps the current row of a result.
    interface RowMapper<T> {
        T map(Row row) throws SQLException;
    }

    /// The current row of a result without nulls. Columns count from 1.
    record Row(ResultSet result) {

        String text(int column) throws SQLException {
            return Objects.requireNonNull(result.getString(column));
        }

        Instant instant(int column) throws SQLException {
            return Objects.requireNonNull(result.getTimestamp(column)).toInstant();
        }

        long number(int column) throws SQLException {
            return result.getLong(column);
        }

        boolean flag(int column) throws SQLException {
            return result.getBoolean(column);
        }
    }

    <T> List<T> rows(String query, RowMapper<T> mapper, Object... parameters) throws SQLException {
        try (var statement = connection.prepareStatement(query)) {
            for (int index = 0; index < parameters.length; index++) {
                statement.setObject(index + 1, parameters[index]);
            }
            var mapped = new ArrayList<T>();
            try (var rows = statement.executeQuery()) {
                while (rows.next()) {
                    mapped.add(mapper.map(new Row(rows)));
                }
            }
            return mapped;
        }
    }

    /// Whether the table exists. A database of an earlier release may lack it.
    boolean has(String table) throws SQLException {
        return !texts("SELECT 1 WHERE to_regclass(?) IS NOT NULL", table).isEmpty();
    }

    /// Calls `after_restore()`, if the database's release has it.
    ///
    /// @return how many events the service will publish again
    long afterRestore() throws SQLException {
        return has("outbox_published")
                ? Long.parseLong(texts("SELECT after_restore()").getFirst())
                : 0;
    }

    List<String> tables() throws SQLException {
        return texts("SELECT relname FROM pg_class WHERE relkind = 'r' AND relnamespace = " + SCHEMA + " ORDER BY 1");
    }

    CopyManager copy() throws SQLException {
        return connection.unwrap(PGConnection.class).getCopyAPI();
    }

    void commit() throws SQLException {
        connection.commit();
    }

    void rollback() throws SQLException {
        connection.rollback();
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
