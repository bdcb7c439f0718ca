package io.yike.benchmarks.orders;

import io.yike.cli.DatabaseAddress;
import io.yike.cli.stack.Secrets;
import io.yike.demo.StackAddresses;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/// Counts the SQL that the services send, with PostgreSQL's `pg_stat_statements`.
final class SqlCounter {

    private static final String SUPERUSER = "postgres";
    private static final Duration RESTARTS_WITHIN = Duration.ofMinutes(1);

    private final String url;
    private final String password;

    private SqlCounter(String url, String password) {
        this.url = url;
        this.password = password;
    }

    /// Loads the extension into the platform's PostgreSQL, which restarts for that.
    static SqlCounter in(RunningPlatform platform) throws IOException, SQLException, InterruptedException {
        var counter = new SqlCounter(
                platform.addresses().database("order-service").jdbcUrl().replaceFirst("(//[^/]+/)\\w+", "$1postgres"),
                Secrets.in(platform.data().of("secrets.properties")).get("postgresql"));
        counter.execute("ALTER SYSTEM SET shared_preload_libraries = 'pg_stat_statements'");
        platform.stack().restart("postgresql");
        long deadlineNanos = System.nanoTime() + RESTARTS_WITHIN.toNanos();
        while (true) {
            try {
                counter.execute("CREATE EXTENSION pg_stat_statements");
                return counter;
            } catch (SQLException starting) {
                if (System.nanoTime() > deadlineNanos) {
                    throw starting;
                }
                Thread.sleep(200);
            }
        }
    }

    /// Counts in a server that was started with the extension's library.
    ///
    /// @param address `host:port`
    static SqlCounter preloadedAt(String address, String superuserPassword) throws SQLException {
        var counter = new SqlCounter("jdbc:postgresql://" + address + "/postgres", superuserPassword);
        counter.execute("CREATE EXTENSION pg_stat_statements");
        return counter;
    }

    void reset() throws SQLException {
        execute("SELECT pg_stat_statements_reset()");
    }

    /// Returns the addresses with a database role whose statements are not counted, for the benchmark's own polls.
    StackAddresses uncounted(StackAddresses addresses) {
        var databases = new HashMap<>(addresses.databases());
        databases.replaceAll((_, database) -> new DatabaseAddress(database.jdbcUrl(), SUPERUSER, password));
        return new StackAddresses(
                addresses.gateways(),
                addresses.operator(),
                addresses.platform(),
                databases,
                addresses.services(),
                addresses.paymentProvider(),
                addresses.demoFolder());
    }

    /// The services' statements since the last reset.
    SqlCounts read() throws SQLException {
        var statements = new ArrayList<SqlCounts.Statement>();
        try (var connection = connect();
                var query = connection.createStatement();
                var rows = query.executeQuery("""
                        SELECT datname, query, calls, rows, total_exec_time
                        FROM pg_stat_statements JOIN pg_database ON pg_database.oid = dbid
                        WHERE toplevel AND userid <> CAST(current_user AS regrole)
                        """)) {
            while (rows.next()) {
                statements.add(new SqlCounts.Statement(
                        String.valueOf(rows.getString("datname")),
                        String.valueOf(rows.getString("query")),
                        rows.getLong("calls"),
                        rows.getLong("rows"),
                        rows.getDouble("total_exec_time")));
            }
        }
        return new SqlCounts(List.copyOf(statements));
    }

    private void execute(String sql) throws SQLException {
        try (var connection = connect();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private Connection connect() throws SQLException {
        return DriverManager.getConnection(url, SUPERUSER, password);
    }
}
