package io.yike.cli.process;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/// Each part has one log file, which is rotated at a start if it has grown large.
public final class LogFiles {

    static final long LARGE_BYTES = 8L << 20;
    static final int MAX_ROTATED_LOGS = 3;
    private static final int TAIL_BYTES = 32 << 10;

    private LogFiles() {}

    /// Creates the folder and rotates a large log: to `name.1.log`, that one to `name.2.log`, and so on.
    public static void prepare(Path log) throws IOException {
        Files.createDirectories(log.resolveSibling(""));
        if (Files.notExists(log) || Files.size(log) < LARGE_BYTES) {
            return;
        }
        for (int older = MAX_ROTATED_LOGS - 1; older >= 1; older--) {
            if (Files.exists(rotated(log, older))) {
                Files.move(rotated(log, older), rotated(log, older + 1), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        Files.move(log, rotated(log, 1), StandardCopyOption.REPLACE_EXISTING);
    }

    /// The last lines of the log; none if it does not exist.
    public static List<String> tail(Path log, int lines) throws IOException {
        if (Files.notExists(log)) {
            return List.of();
        }
        try (var file = new RandomAccessFile(log.toFile(), "r")) {
            var from = Math.max(0, file.length() - TAIL_BYTES);
            file.seek(from);
            var bytes = new byte[(int) (file.length() - from)];
            file.readFully(bytes);
            var all = new String(bytes, StandardCharsets.UTF_8).lines().toList();
            List<String> completeLines = from > 0 && all.size() > 1 ? all.subList(1, all.size()) : all;
            return List.copyOf(completeLines.subList(Math.max(0, completeLines.size() - lines), completeLines.size()));
        }
    }

    private static Path rotated(Path log, int age) {
        var name = String.valueOf(log.getFileName());
        var stem = name.endsWith(".log") ? name.substring(0, name.length() - 4) : name;
        return log.resolveSibling(stem + "." + age + ".log");
    }
}
