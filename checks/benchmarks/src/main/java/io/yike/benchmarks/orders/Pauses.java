package io.yike.benchmarks.orders;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;

/// Reads from a JVM's log how long all its threads were stopped, for garbage collection or any other reason.
final class Pauses {

    private static final Pattern SAFEPOINT = Pattern.compile("\\[(\\d+)ms] Safepoint .* Total: (\\d+) ns");

    private Pauses() {}

    /// The option that makes each JVM write such a log into the folder.
    static String option(Path folder) {
        return "-Xlog:gc,safepoint:file=" + folder.resolve("pauses-%p.log") + ":timemillis";
    }

    static Duration longest(Path folder, long pid, Instant since) throws IOException {
        return Duration.ofNanos(SAFEPOINT
                .matcher(Files.readString(folder.resolve("pauses-" + pid + ".log")))
                .results()
                .filter(pause -> Long.parseLong(String.valueOf(pause.group(1))) >= since.toEpochMilli())
                .mapToLong(pause -> Long.parseLong(String.valueOf(pause.group(2))))
                .max()
                .orElse(0));
    }
}
