package io.yike.engines;

import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds and runs programs on this machine.
public final class Executables {

    /// The environment for PostgreSQL and Redis, which may refuse to start in a locale that is not installed.
    public static final Map<String, String> C_LOCALE = Map.of("LC_ALL", "C");

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private Executables() {}

    /// Searches the PATH, and then the system folders that are not on every user's PATH.
    public static Optional<Path> find(String name) {
        return findAll(name).findFirst();
    }

    /// Every program of that name, in the search order of [#find].
    public static Stream<Path> findAll(String name) {
        var path = Optional.ofNullable(System.getenv("PATH")).orElse("");
        return Stream.concat(Arrays.stream(path.split(File.pathSeparator)), Stream.of("/usr/sbin", "/sbin", "/usr/bin"))
                .filter(folder -> !folder.isBlank())
                .map(folder -> Path.of(folder, name))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file));
    }

    /// Runs a command that prints at most a few lines, and returns them.
    ///
    /// @throws IOException with the output, if the command fails
    public static String run(List<String> command) throws IOException {
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(C_LOCALE);
        Process process = builder.start();
        try {
            if (!process.waitFor(TIMEOUT)) {
                throw new IOException(command.getFirst() + " timed out");
            }
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (process.exitValue() != 0) {
                throw new IOException("exit code " + process.exitValue() + ": " + output);
            }
            return output;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(command.getFirst() + " was interrupted");
        } finally {
            process.destroyForcibly();
        }
    }

    /// What the program prints for `--version`.
    public static String version(Path program) throws IOException {
        return run(List.of(program.toString(), "--version"));
    }
}
