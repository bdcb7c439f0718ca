package io.yike.cli.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// Reads the memory limit of this process under cgroup v2. The JDK reads only the process's own cgroup,
/// but a limit on any parent applies too, as in an LXC container or a systemd slice.
final class CgroupMemory {

    /// The start of the line in `/proc/self/cgroup` that has the path under cgroup v2.
    private static final String UNIFIED = "0::/";

    private CgroupMemory() {}

    /// The lowest `memory.max` from the process's cgroup up to the top; empty if there is none.
    ///
    /// @param root the root of the file system
    static OptionalLong limitBytes(Path root) {
        Path top = root.resolve("sys/fs/cgroup");
        return lines(root.resolve("proc/self/cgroup")).stream()
                .filter(line -> line.startsWith(UNIFIED))
                .map(line -> top.resolve(line.substring(UNIFIED.length())).normalize())
                .flatMap(own -> Stream.iterate(
                        own,
                        group -> group.startsWith(top),
                        group -> group.resolve("..").normalize()))
                .flatMap(group -> lines(group.resolve("memory.max")).stream())
                .filter(limit -> limit.matches("\\d{1,18}"))
                .mapToLong(Long::parseLong)
                .min();
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException noSuchLimit) {
            return List.of();
        }
    }
}
