package io.yike.engines;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A Redis server for a test. It listens on 127.0.0.1, asks for no password, and keeps no data.
///
/// A city may have Redis 6.2, which is older than this one. Use only commands that 6.2 has.
public final class TemporaryRedis implements AutoCloseable {

    /// The number of logical databases.
    public static final int DATABASES = 64;

    private final TemporaryServer server;
    private final int port;

    private TemporaryRedis(TemporaryServer server, int port) {
        this.server = server;
        this.port = port;
    }

    /// Starts a server on a free port.
    public static TemporaryRedis start() {
        try {
            return start(TemporaryServer.freePort());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Starts a server on the given port, as when Redis comes back empty.
    public static TemporaryRedis start(int port) {
        try {
            var command = new ArrayList<>(List.of(program().toString(), "--port", Integer.toString(port)));
            command.addAll(List.of("--bind", "127.0.0.1", "--save", "", "--databases", Integer.toString(DATABASES)));
            return new TemporaryRedis(
                    TemporaryServer.start(command, Files.createTempDirectory("yike-redis"), "KILL"), port);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The server program, for a test that configures its own processes.
    public static Path program() throws IOException {
        return TemporaryServer.binaries().redis();
    }

    public int port() {
        return port;
    }

    @Override
    public void close() {
        server.close();
    }
}
