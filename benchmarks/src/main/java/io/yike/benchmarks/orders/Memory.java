package io.yike.benchmarks.orders;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Measures the memory of a running platform, including PostgreSQL, Redis and the broker, on Linux.
final class Memory {

    private Memory() {}

    /// The sum of the proportional set sizes, so pages that PostgreSQL's processes share count once.
    ///
    /// @return zero on other systems than Linux
    static long mebibytes(RunningPlatform platform) throws IOException {
        return CpuTimes.processes(platform.stack(), platform.addresses()).values().stream()
                        .flatMap(List::stream)
                        .mapToLong(Memory::kibibytes)
                        .sum()
                / 1024;
    }

    /// The proportional set size; zero if the process has ended.
    static long kibibytes(ProcessHandle process) {
        try {
            return Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "smaps_rollup")).stream()
                    .filter(line -> line.startsWith("Pss:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
                    .sum();
        } catch (IOException endedOrNotLinux) {
            return 0;
        }
    }
}
