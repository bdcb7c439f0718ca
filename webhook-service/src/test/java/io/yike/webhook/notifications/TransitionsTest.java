package io.yike.webhook.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.webhook.notifications.domain.Moment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Walks the state tables in the services' READMEs. Each transition needs a line in `transitions.txt` that names its
/// notifications, or the reason why it has none.
class TransitionsTest {

    private static final String NONE = "none: ";

    @ParameterizedTest
    @ValueSource(strings = {"order", "store", "dispatch", "booking", "recycling", "identity", "city", "webhook"})
    void everyTransitionHasANotificationOrAReasonForNone(String service) throws IOException {
        assertThat(transitions(service))
                .as("Add the missing transitions to webhook-service/src/test/resources/transitions.txt")
                .isNotEmpty()
                .isSubsetOf(decisions().keySet());
    }

    @Test
    void everyLineNamesExistingNotificationsOrAReason() throws IOException {
        List<String> moments = Arrays.stream(Moment.values()).map(Moment::name).toList();

        assertThat(decisions().values()).allSatisfy(decision -> {
            if (decision.startsWith(NONE)) {
                assertThat(decision.substring(NONE.length())).isNotBlank();
            } else {
                assertThat(decision.split(", ", -1)).isSubsetOf(moments);
            }
        });
    }

    /// Returns each row of a service's state tables as `service | trigger | new state`.
    private static List<String> transitions(String service) throws IOException {
        List<String> transitions = new ArrayList<>();
        boolean isInTable = false;
        for (String line : Files.readAllLines(Path.of("..", service + "-service", "README.md"))) {
            if (isInTable && line.startsWith("| ")) {
                String[] cells = line.replace("`", "").split("\\|", -1);
                transitions.add(String.join(" | ", service, cells[2].strip(), cells[3].strip()));
            }
            isInTable = line.startsWith("| from | trigger | to |") || (isInTable && line.startsWith("|"));
        }
        return transitions;
    }

    /// Returns the notifications or the reason for each transition.
    private static Map<String, String> decisions() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/transitions.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .collect(Collectors.toMap(
                        line -> line.substring(0, line.lastIndexOf(" | ")),
                        line -> line.substring(line.lastIndexOf(" | ") + " | ".length())));
    }
}
