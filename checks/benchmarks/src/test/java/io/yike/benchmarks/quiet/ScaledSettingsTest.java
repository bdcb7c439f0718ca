package io.yike.benchmarks.quiet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ScaledSettingsTest {

    @Test
    void scalesTheDefaultsThatTheManualLists() throws IOException {
        List<String> manual = Files.readAllLines(Path.of("../../docs/operate/configuration.md"));
        for (Map<String, String> defaults : List.of(ScaledSettings.TIMEOUTS, ScaledSettings.INTERVALS)) {
            defaults.forEach((key, time) -> assertThat(manual)
                    .filteredOn(line -> line.startsWith("| `" + key + "` |"))
                    .as(key)
                    .singleElement()
                    .asString()
                    .contains("| `" + time + "` |"));
        }
    }

    @Test
    void keepsEveryTimeoutAtTwoSecondsOrMore() {
        assertThat(variables("dispatch-service"))
                .containsEntry("YIKE_DISPATCH_WAITS_NO_COURIER", "100000ms")
                .containsEntry("YIKE_DISPATCH_OFFERS_ANSWER_WITHIN", "2000ms");
    }

    private static Map<String, String> variables(String service) {
        Map<String, String> variables = new HashMap<>();
        new ScaledSettings().editVariables(service, variables);
        return variables;
    }
}
