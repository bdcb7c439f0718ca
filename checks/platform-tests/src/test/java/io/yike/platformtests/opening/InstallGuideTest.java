package io.yike.platformtests.opening;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.platformtests.opening.InstallGuide.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class InstallGuideTest {

    @Test
    void hasNoCommandThatTheTestsOverlook() throws IOException {
        var guide = new InstallGuide();
        var others = new TreeMap<>(guide.commands());
        for (Step step : Step.values()) {
            assertThat(guide.script(step, Path.of("home"), Path.of("data"))).doesNotContain("sudo", "systemctl");
            others.remove(step.heading());
        }

        assertThat(others)
                .as("commands that OpenCityIT does not run; InitCommandTest runs the adoption")
                .isEqualTo(Map.of("Adopt data of `yike up`", List.of("yike init --adopt --data DIR")));
    }
}
