package io.yike.benchmarks.orders;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class CpuTimesTest {

    @Test
    @EnabledOnOs(OS.LINUX)
    void countsAChildThatHasEnded() throws Exception {
        String script = "(i=0; while [ $i -lt 100000 ]; do i=$((i + 1)); done); echo ended; read line";
        Process parent = new ProcessBuilder("sh", "-c", script).start();
        try (var output = parent.inputReader()) {
            assertThat(output.readLine()).isEqualTo("ended");

            assertThat(CpuTimes.withEndedChildren(parent.toHandle()))
                    .isGreaterThan(parent.info().totalCpuDuration().orElseThrow());
        } finally {
            parent.destroy();
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void findsTheCompilersShareOfAJvm() {
        ProcessHandle jvm = ProcessHandle.current();

        assertThat(CpuTimes.ofCompilers(jvm)).isPositive().isLessThan(CpuTimes.withEndedChildren(jvm));
    }
}
