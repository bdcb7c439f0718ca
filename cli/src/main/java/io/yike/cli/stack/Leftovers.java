package io.yike.cli.stack;

import io.yike.cli.process.PartRecord;
import io.yike.cli.process.StopPolicy;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Stops the processes that a killed supervisor has left behind.
public final class Leftovers {

    private static final StopPolicy POSTGRESQL = new StopPolicy("INT", Duration.ofSeconds(30));

    private Leftovers() {}

    /// Stops the recorded processes that still run, and deletes all records. The services stop before the engines,
    /// which they need to finish their requests, also if an engine was restarted after them.
    ///
    /// @return the names of the stopped parts
    public static List<String> stop(DataFolder data) throws IOException {
        var records = data.records();
        var stopped = new ArrayList<String>();
        var inOrder = records.list().reversed().stream()
                .sorted(Comparator.comparing(Leftovers::isEngine))
                .toList();
        for (var entry : inOrder) {
            var process = entry.process().find();
            if (process.isPresent()) {
                var stopPolicy = entry.part().equals("postgresql") ? POSTGRESQL : StopPolicy.GENTLE;
                stopPolicy.stop(process.get());
                stopped.add(entry.part());
            }
            records.remove(entry.part());
        }
        return List.copyOf(stopped);
    }

    private static boolean isEngine(PartRecord entry) {
        return entry.health().startsWith("tcp:");
    }
}
