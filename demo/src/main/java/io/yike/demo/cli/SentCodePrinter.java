package io.yike.demo.cli;

import io.yike.demo.city.api.SimulatorClient;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/// Prints the verification codes that the sandbox provider receives, because the demo sends no real messages.
///
/// @param sandbox the sandbox provider's URL
/// @param key its API key
record SentCodePrinter(URI sandbox, String key, Consumer<String> line) {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /// Polls until the thread is interrupted.
    void watch() throws InterruptedException {
        Set<JsonNode> seen = new HashSet<>();
        while (true) {
            for (var message : messages()) {
                if (seen.add(message)) {
                    line.accept("  ✉ to %s: code %s (%s)"
                            .formatted(
                                    message.path("to").asString(""),
                                    message.path("code").asString(""),
                                    message.path("purpose").asString("").replace('_', ' ')));
                }
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private List<JsonNode> messages() {
        try {
            return new SimulatorClient(sandbox, key).list("messages");
        } catch (IOException unavailable) {
            // The provider is restarting. The next poll gets its messages.
            return List.of();
        }
    }
}
