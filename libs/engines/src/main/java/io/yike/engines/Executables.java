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
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds and runs programs on this machine.
public final class Executables {

    /// The environment for PostgreSQL and Redis, which may refuse to start in a locale that is not installed.
    public static final Map<String, String> C_LOCALE = Map.of("LC_ALL", "C");

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /// ETXTBSY in the JDK's message. The text that follows the number depends on the locale.
    private static final Pattern FILE_IS_BUSY = Pattern.compile("error(?:=|: )26\\b");

    private static final Duration BUSY_PAUSE = Duration.ofMillis(50);
    private static final int BUSY_ATTEMPTS = 200;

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
        Process process = startWhenClosed(builder);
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

    /// Linux does not run a file that is open for writing. A program that was just unpacked can still be open in a
    /// child process that another thread was starting at that moment.
    private static Process startWhenClosed(ProcessBuilder builder) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return builder.start();
            } catch (IOException e) {
                if (attempt == BUSY_ATTEMPTS
                        || !FILE_IS_BUSY.matcher(e.toString()).find()) {
                    throw e;
                }
                LockSupport.parkNanos(BUSY_PAUSE.toNanos());
            }
        }
    }

    /// What the program prints for `--version`.
    public static String version(Path program) throws IOException {
        return run(List.of(program.toString(), "--version"));
    }
}
