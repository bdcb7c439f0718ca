package io.yike.cli.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.yike.cli.process.Part;
import io.yike.cli.process.PartRecords;
import io.yike.cli.process.ProcessIdentity;
import io.yike.cli.process.RecordedProgress;
import io.yike.cli.process.Supervisor;
import io.yike.engines.Binaries;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Runs engines under a supervisor, as a stack does.
final class RunningEngine implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    static final Binaries BINARIES = new Binaries(Path.of("target", "cache").toAbsolutePath());

    private final RecordedProgress progress = new RecordedProgress();
    private final PartRecords records;
    private final Supervisor supervisor;

    private RunningEngine(Path folder) {
        this.records = new PartRecords(folder.resolve("run"));
        this.supervisor = new Supervisor(records, progress);
    }

    /// Starts the parts one after the other.
    static RunningEngine start(Path folder, Part... parts) {
        var running = new RunningEngine(folder);
        for (var part : parts) {
            if (!running.supervisor.start(List.of(part))) {
                running.close();
                throw new AssertionError(running.progress.events());
            }
        }
        return running;
    }

    ProcessIdentity process(Part part) throws IOException {
        return records.list().stream()
                .filter(entry -> entry.part().equals(part.name()))
                .findFirst()
                .orElseThrow()
                .process();
    }

    /// Kills the part like `kill -9`, and waits until the supervisor has restarted it.
    void kill(Part part) throws IOException {
        var before = process(part);
        assertThat(before.find().orElseThrow().destroyForcibly()).isTrue();
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(progress.events()).contains(part.name() + " restarted"));
        assertThat(process(part)).isNotEqualTo(before);
    }

    List<String> events() {
        return progress.events();
    }

    void stop() {
        supervisor.stop();
    }

    @Override
    public void close() {
        stop();
    }
}
