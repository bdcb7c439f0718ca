package io.yike.cli.commands;

import io.yike.cli.process.ProcessIdentity;
import io.yike.engines.Executables;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Reads the memory use of a process.
final class Memory {

    private Memory() {}

    /// The resident set size; empty if the process has ended.
    static Optional<Long> residentMebibytes(ProcessIdentity process) {
        return process.find().flatMap(alive -> kibibytes(alive.pid())).map(size -> Long.parseLong(size) / 1024);
    }

    /// A minimal Linux has no `ps`, and macOS has no `/proc`.
    private static Optional<String> kibibytes(long pid) {
        Path status = Path.of("/proc", Long.toString(pid), "status");
        try {
            if (Files.exists(status)) {
                return Files.readAllLines(status, StandardCharsets.ISO_8859_1).stream()
                        .filter(line -> line.startsWith("VmRSS:"))
                        .map(line -> line.replaceAll("[^0-9]", ""))
                        .findFirst();
            }
            return Optional.of(Executables.run(List.of("ps", "-o", "rss=", "-p", Long.toString(pid))))
                    .filter(answer -> answer.matches("[0-9]+"));
        } catch (IOException hasEnded) {
            return Optional.empty();
        }
    }
}
