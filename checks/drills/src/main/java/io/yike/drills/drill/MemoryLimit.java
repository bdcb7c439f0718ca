package io.yike.drills.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// A memory cgroup (v1) for a drill's processes. It lies inside the drill's own cgroup, whose limits still apply.
record MemoryLimit(Path folder, long mebibytes) implements AutoCloseable {

    private static final Path HIERARCHY = Path.of("/sys/fs/cgroup/memory");
    private static final String CONTROLLER = ":memory:";
    private static final String KILLS = "oom_kill ";

    /// Empty if this machine has no such hierarchy, or this user may not add to it.
    static Optional<MemoryLimit> create(long mebibytes) throws IOException {
        if (!Files.isDirectory(HIERARCHY)) {
            return Optional.empty();
        }
        Optional<Path> own = Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                .filter(line -> line.contains(CONTROLLER))
                .map(line -> Path.of(HIERARCHY + line.substring(line.indexOf(CONTROLLER) + CONTROLLER.length())))
                .filter(Files::isWritable)
                .findFirst();
        if (own.isEmpty()) {
            return Optional.empty();
        }
        Path folder = Files.createDirectory(
                own.get().resolve("yike-drill-" + ProcessHandle.current().pid()));
        Files.writeString(folder.resolve("memory.limit_in_bytes"), Long.toString(mebibytes << 20));
        return Optional.of(new MemoryLimit(folder, mebibytes));
    }

    /// The arguments to put before a command that must run within the limit.
    List<String> prefix() {
        return List.of(
                "sh",
                "-ec",
                "echo $$ >\"$0\"; exec \"$@\"",
                folder.resolve("cgroup.procs").toString());
    }

    /// How many processes the kernel has killed for lack of memory.
    long kills() throws IOException {
        return Files.readAllLines(folder.resolve("memory.oom_control")).stream()
                .filter(line -> line.startsWith(KILLS))
                .mapToLong(line -> Long.parseLong(line.substring(KILLS.length())))
                .sum();
    }

    /// Fails while one of its processes still runs.
    @Override
    public void close() throws IOException {
        Files.delete(folder);
    }
}
