package io.yike.cli.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Identifies a process even after its pid has been reused.
///
/// @param start its start time; on Linux the boot id and the kernel's start ticks, which a clock change does not affect
public record ProcessIdentity(long pid, String start) {

    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    /// The identity of a running process; empty if it has already ended.
    public static Optional<ProcessIdentity> of(ProcessHandle process) {
        return startOf(process).map(start -> new ProcessIdentity(process.pid(), start));
    }

    /// The process, if it still runs and its pid has not been reused.
    public Optional<ProcessHandle> find() {
        return ProcessHandle.of(pid)
                .filter(ProcessHandle::isAlive)
                .filter(process -> startOf(process).filter(start::equals).isPresent());
    }

    private static Optional<String> startOf(ProcessHandle process) {
        var stat = Path.of("/proc", Long.toString(process.pid()), "stat");
        if (!Files.isReadable(BOOT_ID)) {
            return process.info().startInstant().map(at -> "at " + at);
        }
        try {
            var line = Files.readString(stat);
            // The second field is the command in parentheses and may hold spaces; the 22nd is the start in clock ticks.
            var fields = line.substring(line.lastIndexOf(')') + 2).split(" ", -1);
            return fields[0].equals("Z")
                    ? Optional.empty()
                    : Optional.of(Files.readString(BOOT_ID).strip() + " " + fields[19]);
        } catch (IOException ended) {
            return Optional.empty();
        }
    }
}
