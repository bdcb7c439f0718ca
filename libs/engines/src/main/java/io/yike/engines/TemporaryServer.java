package io.yike.engines;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.apache.commons.io.file.PathUtils;

/// A server process with a temporary folder. Both are removed by [#close], or when the JVM ends.
final class TemporaryServer implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /// PostgreSQL and Redis both log this. An open port could belong to another test's server.
    private static final String READY = "ready to accept connections";

    private final Process process;
    private final Path folder;
    private final String stopSignal;

    private TemporaryServer(Process process, Path folder, String stopSignal) {
        this.process = process;
        this.folder = folder;
        this.stopSignal = stopSignal;
    }

    /// Starts the command in the folder, and waits until it accepts connections.
    static TemporaryServer start(List<String> command, Path folder, String stopSignal) throws IOException {
        Path log = folder.resolve("server.log");
        var builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(Executables.C_LOCALE);
        var server = new TemporaryServer(builder.start(), folder, stopSignal);
        Runtime.getRuntime().addShutdownHook(new Thread(server::close));
        long begun = System.nanoTime();
        try {
            while (!read(log).toLowerCase(Locale.ROOT).contains(READY)) {
                if (server.process.waitFor(Duration.ofMillis(20)) || System.nanoTime() - begun > TIMEOUT.toNanos()) {
                    throw new IOException(String.join(" ", command) + " did not start:\n" + read(log));
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while a server was starting");
        }
        return server;
    }

    /// The programs are unpacked beside this library, in its build folder, so that all test JVMs share them.
    static Binaries binaries() {
        var library = Objects.requireNonNull(
                TemporaryServer.class.getProtectionDomain().getCodeSource());
        try {
            return new Binaries(
                    Path.of(Objects.requireNonNull(library.getLocation()).toURI())
                            .resolveSibling("unpacked"));
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private static String read(Path log) throws IOException {
        return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    }

    @Override
    public synchronized void close() {
        try {
            if (process.isAlive()) {
                Executables.run(List.of("/bin/sh", "-c", "kill -s " + stopSignal + " " + process.pid() + " || true"));
                process.onExit().join();
            }
            if (Files.exists(folder)) {
                PathUtils.deleteDirectory(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
