package io.yike.cli.commands;

import io.yike.cli.commands.LogLines.Line;
import io.yike.cli.process.LogFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "logs",
        description = {
            "Shows the last log lines of one part or of all parts.",
            "The lines of all parts are sorted by time.",
            "Redis uses another log format, so its lines may be missing unless you run `logs redis`."
        })
final class LogsCommand implements Callable<Integer> {

    private static final int LINES_SHOWN = 200;
    private static final long POLL_MILLIS = 300;

    @Mixin
    private DataOption data = new DataOption();

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "SERVICE",
            description = "The part to show, such as order-service (default: all).")
    private @Nullable String part;

    @Option(names = "-f", description = "Follows the logs until Ctrl-C.")
    private boolean follow;

    @Option(names = "--warnings", description = "Shows only warnings and errors.")
    private boolean onlyWarnings;

    private final Map<String, LogLines> readers = new TreeMap<>();

    @Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException {
        var all = logs(data.folder().logs());
        if (part != null && !all.containsKey(part)) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(),
                    "there is no log of '" + part + "'"
                            + (all.isEmpty()
                                    ? "; nothing was started yet"
                                    : "; there are " + String.join(", ", all.keySet())));
        }
        var chosen = part == null ? all : Map.of(part, all.getOrDefault(part, Path.of("")));
        var offsets = new TreeMap<String, Long>();
        var last = new ArrayList<Line>();
        for (var log : chosen.entrySet()) {
            offsets.put(log.getKey(), Files.size(log.getValue()));
            last.addAll(lastLines(log.getKey(), log.getValue()));
        }
        last.sort(Comparator.comparing(Line::time));
        print(last.subList(Math.max(0, last.size() - LINES_SHOWN), last.size()));
        while (follow) {
            // The latch is only a sleep and is never counted down. Ctrl-C ends the process.
            new CountDownLatch(1).await(POLL_MILLIS, TimeUnit.MILLISECONDS);
            for (var log : chosen.entrySet()) {
                offsets.merge(log.getKey(), 0L, (from, none) -> follow(log.getKey(), log.getValue(), from));
            }
        }
        return Yike.OK;
    }

    private long follow(String name, Path log, long from) {
        try (var file = new RandomAccessFile(log.toFile(), "r")) {
            var start = file.length() < from ? 0 : from;
            file.seek(start);
            var bytes = new byte[(int) Math.min(file.length() - start, 1 << 20)];
            file.readFully(bytes);
            var end = bytes.length;
            while (end > 0 && bytes[end - 1] != '\n') {
                end--;
            }
            print(wanted(name, new String(bytes, 0, end, StandardCharsets.UTF_8).lines())
                    .toList());
            return start + end;
        } catch (IOException movedAside) {
            return 0;
        }
    }

    private Deque<Line> lastLines(String name, Path log) throws IOException {
        var last = new ArrayDeque<Line>();
        // The last warning may be anywhere in the file. This reader replaces bytes that are not UTF-8.
        try (var file = new BufferedReader(new InputStreamReader(Files.newInputStream(log), StandardCharsets.UTF_8))) {
            wanted(name, onlyWarnings ? file.lines() : LogFiles.tail(log, LINES_SHOWN).stream())
                    .forEachOrdered(line -> {
                        last.add(line);
                        if (last.size() > LINES_SHOWN) {
                            last.remove();
                        }
                    });
        }
        return last;
    }

    private Stream<Line> wanted(String name, Stream<String> texts) {
        return texts.map(readers.computeIfAbsent(name, LogLines::new)::read)
                .filter(line -> line.isWarning() || !onlyWarnings);
    }

    private void print(List<Line> lines) {
        var out = spec.commandLine().getOut();
        lines.forEach(
                line -> out.println(part == null ? "%-18s | %s".formatted(line.part(), line.text()) : line.text()));
        out.flush();
    }

    private static Map<String, Path> logs(Path folder) throws IOException {
        var found = new TreeMap<String, Path>();
        if (Files.isDirectory(folder)) {
            try (var files = Files.newDirectoryStream(folder, "*.log")) {
                for (var file : files) {
                    var name = String.valueOf(file.getFileName()).replaceFirst("\\.log$", "");
                    if (!name.matches(".*\\.\\d")) {
                        found.put(name, file);
                    }
                }
            }
        }
        return found;
    }
}
