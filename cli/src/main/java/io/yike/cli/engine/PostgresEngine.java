package io.yike.cli.engine;

import io.yike.cli.DatabaseAddress;
import io.yike.cli.process.Health;
import io.yike.cli.process.Launch;
import io.yike.cli.process.LogFiles;
import io.yike.cli.process.Part;
import io.yike.cli.process.StopPolicy;
import io.yike.engines.Binaries;
import io.yike.engines.Executables;
import io.yike.engines.OrdinaryUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A durable PostgreSQL server on the loopback interface, with its data in a folder.
///
/// @param maxConnections the limit for the connection pools of all services together
/// @param bufferMebibytes `shared_buffers`
public record PostgresEngine(
        Binaries binaries,
        Path folder,
        Path log,
        int port,
        String superuserPassword,
        int maxConnections,
        int bufferMebibytes)
        implements Part {

    private static final String SUPERUSER = "postgres";

    /// SCRAM iterations per password hash. More would slow down guessing, but also every connection. The passwords are
    /// long and random, so one is enough.
    private static final String ITERATIONS = "1";

    /// A server with PostgreSQL's default buffer cache.
    public PostgresEngine(
            Binaries binaries, Path folder, Path log, int port, String superuserPassword, int maxConnections) {
        this(binaries, folder, log, port, superuserPassword, maxConnections, 128);
    }

    public PostgresEngine withBuffers(int mebibytes) {
        return new PostgresEngine(binaries, folder, log, port, superuserPassword, maxConnections, mebibytes);
    }

    @Override
    public String name() {
        return "postgresql";
    }

    @Override
    public String address() {
        return "127.0.0.1:" + port;
    }

    @Override
    public String healthAddress() {
        return "tcp:" + port;
    }

    @Override
    public Launch prepare() throws IOException {
        var user = OrdinaryUser.find();
        var data = folder.resolve("data");
        if (Files.notExists(data)) {
            initialise(user, data);
        }
        user.takeOwnership(folder);
        deleteStalePidFile(data.resolve("postmaster.pid"));
        var command = new ArrayList<>(user.prefix());
        command.addAll(List.of(
                binaries.postgres().resolve("bin/postgres").toString(),
                "-D",
                data.toString(),
                "-p",
                Integer.toString(port)));
        settings().forEach((name, value) -> command.addAll(List.of("-c", name + "=" + value)));
        return new Launch(command, Executables.C_LOCALE, folder, log);
    }

    private Map<String, String> settings() {
        return Map.of(
                "listen_addresses", "127.0.0.1",
                // No Unix socket: its path has a length limit that a deep data folder would exceed.
                "unix_socket_directories", "",
                "max_connections", Integer.toString(maxConnections),
                "shared_buffers", bufferMebibytes + "MB",
                "max_wal_size", "512MB",
                "scram_iterations", ITERATIONS,
                "timezone", "UTC",
                "log_timezone", "UTC");
    }

    @Override
    public Health health() {
        try {
            server().check();
            return Health.UP;
        } catch (SQLException e) {
            return Health.down(String.valueOf(e.getMessage()));
        }
    }

    /// `INT` is PostgreSQL's fast shutdown: it does not wait for clients to leave.
    @Override
    public StopPolicy stopPolicy() {
        return new StopPolicy("INT", Duration.ofSeconds(30));
    }

    /// Creates the database and its owner role unless they exist, and sets the role's password.
    public DatabaseAddress database(String name, String password) throws SQLException {
        return server().database(name, password, false);
    }

    public PostgresServer server() {
        return new PostgresServer("jdbc:postgresql://" + address() + "/postgres", SUPERUSER, superuserPassword);
    }

    /// Runs `initdb` in a temporary folder, so that the data folder appears only when it is complete.
    private void initialise(OrdinaryUser user, Path data) throws IOException {
        Folders.createPrivate(folder);
        var unfinished = folder.resolve("data.new");
        Folders.delete(unfinished);
        Folders.createPrivate(unfinished);
        var password = folder.resolve("password.new");
        Folders.writePrivate(password, superuserPassword + "\n");
        user.takeOwnership(folder);
        user.takeOwnership(unfinished);
        user.takeOwnership(password);
        try {
            var command = new ArrayList<>(user.prefix());
            command.addAll(List.of(
                    binaries.postgres().resolve("bin/initdb").toString(),
                    "--pgdata=" + unfinished,
                    "--username=" + SUPERUSER,
                    "--auth=scram-sha-256",
                    "--set=scram_iterations=" + ITERATIONS,
                    "--pwfile=" + password,
                    "--encoding=UTF8",
                    "--locale=C",
                    "--no-instructions"));
            run(new Launch(command, Executables.C_LOCALE, folder, log));
            Files.move(unfinished, data, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.delete(password);
        }
    }

    private static void run(Launch launch) throws IOException {
        try {
            var process = launch.start();
            if (!process.waitFor(Duration.ofMinutes(2))) {
                process.destroyForcibly();
                throw new IOException("initdb did not end within two minutes");
            }
            if (process.exitValue() != 0) {
                throw new IOException("initdb failed: " + String.join(" | ", LogFiles.tail(launch.log(), 5)));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("initdb was interrupted", e);
        }
    }

    /// Deletes the pid file of a killed server if another program now has that pid, because PostgreSQL would take it
    /// for a running server. After a reboot, that may be another city's PostgreSQL. If the process may belong to
    /// this data folder, PostgreSQL decides itself.
    private static void deleteStalePidFile(Path file) throws IOException {
        if (Files.notExists(file)) {
            return;
        }
        var pid = Files.readString(file).lines().findFirst().map(String::strip).orElse("");
        var foreign = pid.matches("\\d+")
                && ProcessHandle.of(Long.parseLong(pid))
                        .filter(process -> !process.info().command().orElse("").contains("postgres")
                                || worksElsewhere(process, file.resolveSibling("")))
                        .isPresent();
        if (foreign) {
            Files.delete(file);
        }
    }

    /// Every process of a server has its data folder as the working directory. Only Linux shows that directory.
    private static boolean worksElsewhere(ProcessHandle process, Path data) {
        try {
            return !Files.isSameFile(Path.of("/proc", Long.toString(process.pid()), "cwd"), data);
        } catch (IOException unknown) {
            return false;
        }
    }

    /// Leaves out the password.
    @Override
    public String toString() {
        return "PostgresEngine[" + address() + "]";
    }
}
