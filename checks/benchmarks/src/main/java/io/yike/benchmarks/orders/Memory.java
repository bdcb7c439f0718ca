package io.yike.benchmarks.orders;

import io.yike.drills.check.ProcessMemory;
import java.io.IOException;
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
                        .mapToLong(ProcessMemory::kibibytes)
                        .sum()
                / 1024;
    }
}
