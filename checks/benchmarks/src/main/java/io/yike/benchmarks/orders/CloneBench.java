package io.yike.benchmarks.orders;

import io.yike.cli.engine.Folders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `clone`: how long a newcomer waits for the two commands of the README.
@Command(
        name = "clone",
        description = "Time from a clean clone of the last commit to the first delivered order of ./yike up.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class CloneBench implements Callable<Integer> {

    /// The line of `yike up` that ends a delivered order.
    private static final Pattern COMPLETED = Pattern.compile("\\d s +completed ");

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    @Option(names = "--against", paramLabel = "COMMIT", description = "Another commit, which is measured in turn.")
    private @Nullable String against;

    @Option(names = "--verify", description = "Time ./mvnw verify instead.")
    private boolean verifies;

    @Mixin
    private PairedRuns runs = new PairedRuns();

    @Override
    public Integer call() throws IOException, InterruptedException {
        runs.compare(Stream.concat(Stream.of("HEAD"), Optional.ofNullable(against).stream())
                .map(commit -> new Commit(commit, verifies))
                .toList());
        return ExitCode.OK;
    }

    private record Commit(String name, boolean verifies) implements PairedRuns.Version {

        /// The clone and its log are kept if a command fails.
        @Override
        public Duration time() throws IOException, InterruptedException {
            Path folder = Files.createTempDirectory("yike-bench");
            // Under root, PostgreSQL runs as another user.
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
            Path clone = Files.createDirectory(folder.resolve("yike"));
            run(clone, "git", "clone", "-q", ServedCity.thisCheckout().toString(), ".");
            run(clone, "git", "checkout", "-q", "--detach", name);
            Instant begun = Instant.now();
            Instant ended = verifies ? run(clone, "./mvnw", "verify") : awaitFirstOrder(clone);
            Folders.delete(folder);
            return Duration.between(begun, ended);
        }
    }

    private static Instant awaitFirstOrder(Path clone) throws IOException, InterruptedException {
        Process up = start(clone, "./yike", "up", "--data", "../data");
        try {
            while (!up.waitFor(POLL_INTERVAL)) {
                String output = Files.readString(log(clone), StandardCharsets.ISO_8859_1);
                if (COMPLETED.matcher(output).find()) {
                    return Instant.now();
                } else if (output.contains("the first order has ended")) {
                    break;
                }
            }
            throw new IOException("./yike up delivered no order; see " + log(clone));
        } finally {
            up.destroy();
            up.waitFor();
        }
    }

    /// Runs a command, and returns when it ended.
    private static Instant run(Path clone, String... command) throws IOException, InterruptedException {
        if (start(clone, command).waitFor() != 0) {
            throw new IOException(String.join(" ", command) + " failed; see " + log(clone));
        }
        return Instant.now();
    }

    private static Process start(Path clone, String... command) throws IOException {
        var process = new ProcessBuilder(command)
                .directory(clone.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log(clone).toFile());
        process.environment().keySet().removeIf(name -> name.startsWith("YIKE_"));
        return process.start();
    }

    private static Path log(Path clone) {
        return clone.resolveSibling("output.log");
    }
}
