package io.yike.cli.stack;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.cli.process.PartRecord;
import io.yike.cli.process.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeftoversTest {

    @TempDir
    Path root;

    @Test
    void stopsTheServicesBeforeAnEngineThatWasRestartedAfterThem() throws Exception {
        var processes = List.of(
                leave("redis", "tcp:1"), leave("services", "gateway=http://127.0.0.1:2/"), leave("qpid", "tcp:3"));

        assertThat(Leftovers.stop(new DataFolder(root))).containsExactly("services", "qpid", "redis");

        assertThat(processes).allMatch(process -> process.find().isEmpty());
        assertThat(new DataFolder(root).records().list()).isEmpty();
    }

    private ProcessIdentity leave(String part, String health) throws IOException {
        var process = ProcessIdentity.of(
                        new ProcessBuilder("sleep", "60").start().toHandle())
                .orElseThrow();
        new DataFolder(root).records().write(new PartRecord(part, process, "", health));
        return process;
    }
}
