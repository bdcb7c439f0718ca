package io.yike.local.cli;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Shows the codes that the stack would have sent to people, as they come: nobody's phone rings here.
///
/// @param sandbox which takes them
/// @param key that it asks for
record SentCodePrinter(URI sandbox, String key, Consumer<String> line) {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

    /// Until it is interrupted.
    void watch() throws InterruptedException {
        Set<JsonNode> seen = new HashSet<>();
        try (var http = HttpClient.newHttpClient()) {
            while (true) {
                for (var message : messages(http)) {
                    if (seen.add(message)) {
                        line.accept("  ✉ to %s: code %s (%s)"
                                .formatted(
                                        message.path("to").asString(""),
                                        message.path("code").asString(""),
                                        message.path("purpose").asString("").replace('_', ' ')));
                    }
                }
                Thread.sleep(LOOK_AGAIN);
            }
        }
    }

    private Iterable<JsonNode> messages(HttpClient http) throws InterruptedException {
        var request = HttpRequest.newBuilder(sandbox.resolve("/messages"))
                .header("Authorization", "Bearer " + key)
                .timeout(Duration.ofSeconds(5))
                .build();
        try {
            return JsonMapper.shared()
                    .readTree(http.send(request, BodyHandlers.ofString()).body())
                    .path("messages");
        } catch (IOException away) {
            // It is started again; what it had is asked for in a moment.
            return List.of();
        }
    }
}
