package io.yike.drills.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Measures the memory of a process on Linux. A page that several processes share is divided among them.
public final class ProcessMemory {

    private ProcessMemory() {}

    /// The proportional set size; zero if the process has ended.
    public static long kibibytes(ProcessHandle process) {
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
