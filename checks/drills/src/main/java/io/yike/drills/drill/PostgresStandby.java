package io.yike.drills.drill;

import io.yike.cli.engine.PostgresEngine;
import io.yike.cli.engine.RedisEngine;
import io.yike.cli.stack.StartFailed;
import io.yike.demo.stack.StackOverrides;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Gives the stack's PostgreSQL a streaming standby, and the services both hosts.
final class PostgresStandby implements StackOverrides {

    private static final String SETTINGS = "postgresql.auto.conf";
    private static final String NAME = "postgresql-standby";

    private final DrillRun run;
    private final boolean isSynchronous;
    private @Nullable PostgresEngine primary;
    private @Nullable PostgresEngine standby;

    PostgresStandby(DrillRun run, boolean isSynchronous) {
        this.run = run;
        this.isSynchronous = isSynchronous;
    }

    /// Creates the standby by copying the new primary's folder before its start, because the embedded PostgreSQL
    /// has no `pg_basebackup`.
    @Override
    public void beforeEngines(PostgresEngine postgres, RedisEngine redis) throws IOException, StartFailed {
        var _ = postgres.prepare();
        var copy = new PostgresEngine(
                postgres.binaries(),
                run.data().of(NAME),
                run.data().log(NAME),
                run.freePort(),
                postgres.superuserPassword(),
                postgres.maxConnections());
        primary = postgres;
        standby = copy;
        Path original = postgres.folder().resolve("data");
        Path data = Files.createDirectories(copy.folder()).resolve("data");
        CustomEngine.append(original.resolve(SETTINGS), "wal_keep_size = 512MB\nwal_retrieve_retry_interval = 500ms\n");
        try (var files = Files.walk(original)) {
            for (Path file : files.toList()) {
                Files.copy(file, data.resolve(original.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        Files.createFile(data.resolve("standby.signal"));
        CustomEngine.append(
                data.resolve(SETTINGS),
                "primary_conninfo = 'host=127.0.0.1 port=%d user=%s password=%s'\n"
                        .formatted(postgres.port(), postgres.server().user(), postgres.superuserPassword()));
        if (isSynchronous) {
            CustomEngine.append(original.resolve(SETTINGS), "synchronous_standby_names = 'ANY 1 (*)'\n");
        }
        run.processes().start(List.of(new CustomEngine(NAME, copy, usual -> usual)));
    }

    @Override
    public void editVariables(String instance, Map<String, String> variables) {
        String hosts = Objects.requireNonNull(primary).address() + "," + address();
        variables.computeIfPresent(
                "YIKE_DB_URL",
                (_, url) -> url.replaceFirst("//[^/]+/", "//" + hosts + "/") + "?targetServerType=primary");
    }

    String address() {
        return Objects.requireNonNull(standby).address();
    }

    /// The standby's state as the primary reports it: `quorum`, `async`, or empty if no standby is streaming.
    String syncState() throws SQLException {
        return query(primary, "SELECT max(sync_state) FROM pg_stat_replication WHERE state = 'streaming'");
    }

    /// Disconnects the standby, so that it falls behind.
    void stopReplication() throws SQLException {
        var _ = query(standby, "ALTER SYSTEM SET primary_conninfo = ''");
        var _ = query(standby, "SELECT pg_reload_conf()");
    }

    /// Promotes the standby, and returns when it accepts writes.
    void promote() throws SQLException {
        if (!query(standby, "SELECT pg_promote(true, 120)").equals("t")) {
            throw new SQLException("the standby was not promoted within 120 s");
        }
    }

    private static String query(@Nullable PostgresEngine engine, String sql) throws SQLException {
        var server = Objects.requireNonNull(engine).server();
        try (var connection = DriverManager.getConnection(server.url(), server.user(), server.password());
                var statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return "";
            }
            var row = statement.getResultSet();
            return row.next() ? Objects.toString(row.getString(1), "") : "";
        }
    }
}
