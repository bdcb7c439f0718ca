package io.yike.cli.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.yike.cli.DatabaseAddress;
import io.yike.cli.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
class PostgresEngineTest {

    @TempDir
    Path folder;

    @Test
    void keepsCommittedRowsWhenItIsKilled() throws Exception {
        var engine = engine();
        try (var running = RunningEngine.start(folder, engine)) {
            var orders = engine.database("order", "secret-1");
            execute(orders, "CREATE TABLE bag (id int PRIMARY KEY)");
            execute(orders, "INSERT INTO bag VALUES (1)");

            running.kill(engine);

            assertThat(count(orders)).isEqualTo(1);
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void deletesAPidFileOnlyIfItNamesTheServerOfAnotherFolder() throws Exception {
        var engine = engine();
        var crashed = new PostgresEngine(
                RunningEngine.BINARIES, folder.resolve("crashed"), folder.resolve("crashed.log"), 1, "superuser", 50);
        try (var running = RunningEngine.start(folder, engine)) {
            Path stale = Files.writeString(
                    Files.createDirectories(crashed.folder().resolve("data")).resolve("postmaster.pid"),
                    running.process(engine).pid() + "\n");

            var _ = crashed.prepare();
            var _ = engine.prepare();

            assertThat(stale).doesNotExist();
            assertThat(engine.folder().resolve("data/postmaster.pid")).exists();
        }
    }

    @Test
    void looksForThePrimaryAmongSeveralHosts() {
        var several = new PostgresServer("jdbc:postgresql://a:5432,b:5432/postgres?ssl=true", "admin", "secret");
        var one = new PostgresServer("jdbc:postgresql://a:5432/postgres", "admin", "secret");

        assertThat(several.address("order", "x").jdbcUrl())
                .isEqualTo("jdbc:postgresql://a:5432,b:5432/order?ssl=true&targetServerType=primary");
        assertThat(one.address("order", "x").jdbcUrl()).isEqualTo("jdbc:postgresql://a:5432/order");
    }

    @Test
    void keepsItsDataAcrossARestartAndAcceptsNewPasswords() throws Exception {
        var engine = engine();
        try (var running = RunningEngine.start(folder, engine)) {
            execute(engine.database("order", "old"), "CREATE TABLE bag (id int PRIMARY KEY)");
            assertThat(running.events()).containsExactly("postgresql healthy");
        }

        var later = new PostgresEngine(
                RunningEngine.BINARIES, engine.folder(), engine.log(), new Ports().take(0), "superuser", 50);
        try (var running = RunningEngine.start(folder, later)) {
            var orders = later.database("order", "new");

            assertThat(count(orders)).isZero();
            assertThat(running.events()).containsExactly("postgresql healthy");
            assertThatThrownBy(() -> connect(new DatabaseAddress(orders.jdbcUrl(), orders.user(), "old")))
                    .isInstanceOf(SQLException.class);
        }
    }

    @Test
    void keepsTheRolesApartAndIsDurable() throws Exception {
        var engine = engine();
        try (var running = RunningEngine.start(folder, engine)) {
            var orders = engine.database("order", "one");
            var stores = engine.database("store", "two");

            assertThatThrownBy(() -> connect(new DatabaseAddress(stores.jdbcUrl(), orders.user(), orders.password())))
                    .hasMessageContaining("permission denied");
            assertThat(setting(orders, "fsync")).isEqualTo("on");
            assertThat(setting(orders, "max_connections")).isEqualTo("50");
            assertThat(running.events()).containsExactly("postgresql healthy");
        }
    }

    @Test
    void usesOnlyUtf8DatabasesWhateverTheServersDefault() throws Exception {
        var engine = engine();
        try (var _ = RunningEngine.start(folder, engine)) {
            var server = engine.server();
            var admin = new DatabaseAddress(server.url(), server.user(), server.password());
            execute(admin, "ALTER DATABASE template1 RENAME TO unused");
            execute(
                    admin,
                    "CREATE DATABASE template1 TEMPLATE template0 ENCODING 'SQL_ASCII' LOCALE_PROVIDER libc LOCALE 'C'");
            execute(admin, "CREATE DATABASE store");

            assertThat(setting(server.database("order", "one", true), "server_encoding"))
                    .isEqualTo("UTF8");
            assertThatThrownBy(() -> server.database("store", "two", true))
                    .hasMessageContaining("store exists, but its encoding is not UTF8");
        }
    }

    @Test
    void stopsByItselfAlthoughAClientIsConnected() throws Exception {
        var engine = engine();
        try (var running = RunningEngine.start(folder, engine);
                var connection = connect(engine.database("order", "one"))) {
            assertThat(connection.isValid(3)).isTrue();

            running.stop();

            assertThat(running.events()).containsExactly("postgresql healthy", "postgresql stopped");
        }
    }

    private PostgresEngine engine() throws IOException {
        return new PostgresEngine(
                RunningEngine.BINARIES,
                folder.resolve("postgresql"),
                folder.resolve("postgresql.log"),
                new Ports().take(0),
                "superuser",
                50);
    }

    private static Connection connect(DatabaseAddress address) throws SQLException {
        return DriverManager.getConnection(address.jdbcUrl(), address.user(), address.password());
    }

    private static void execute(DatabaseAddress address, String sql) throws SQLException {
        try (var connection = connect(address);
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static int count(DatabaseAddress address) throws SQLException {
        try (var connection = connect(address);
                var statement = connection.createStatement();
                var rows = statement.executeQuery("SELECT count(*) FROM bag")) {
            rows.next();
            return rows.getInt(1);
        }
    }

    private static String setting(DatabaseAddress address, String name) throws SQLException {
        try (var connection = connect(address);
                var statement = connection.prepareStatement("SELECT current_setting(?)")) {
            statement.setString(1, name);
            var rows = statement.executeQuery();
            rows.next();
            return String.valueOf(rows.getString(1));
        }
    }
}
