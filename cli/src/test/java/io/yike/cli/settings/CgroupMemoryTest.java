package io.yike.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CgroupMemoryTest {

    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource({"2000, max, max, 2000", "max, 3000, 4000, 3000", "9000, 3000, 1000, 1000"})
    void takesTheLowestLimitAlongThePath(String container, String slice, String unit, long lowest) throws IOException {
        write("proc/self", "cgroup", "0::/system.slice/yike.service");
        write("sys/fs/cgroup", "memory.max", container);
        write("sys/fs/cgroup/system.slice", "memory.max", slice);
        write("sys/fs/cgroup/system.slice/yike.service", "memory.max", unit);
        write("sys/fs/cgroup/system.slice/other.service", "memory.max", "1");

        assertThat(CgroupMemory.limitBytes(root)).hasValue(lowest);
    }

    @Test
    void findsNoLimitWithoutCgroupsOrWithAnUnlimitedOne() throws IOException {
        assertThat(CgroupMemory.limitBytes(root)).isEmpty();

        write("proc/self", "cgroup", "4:memory:/docker\n0::/");
        write("sys/fs/cgroup", "memory.max", "max");

        assertThat(CgroupMemory.limitBytes(root)).isEmpty();
    }

    private void write(String folder, String file, String text) throws IOException {
        Files.writeString(Files.createDirectories(root.resolve(folder)).resolve(file), text + "\n");
    }
}
