package io.yike.drills.check;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A client of the process that simulates the providers.
public final class SimulatorClient {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final URI address;
    private final String key;

    public SimulatorClient(URI address, String key) {
        this.address = address;
        this.key = key;
    }

    /// From now on, the wallets drop, repeat and delay notices, and lose responses to refunds.
    public void startFaults(long seed) throws IOException {
        call("PUT", "/faults", "{\"seed\":" + seed + "}");
    }

    /// Returns how often each kind of fault was injected.
    public Map<String, Integer> stopFaults() throws IOException {
        var counts = new LinkedHashMap<String, Integer>();
        call("DELETE", "/faults", "")
                .properties()
                .forEach(kind -> counts.put(kind.getKey(), kind.getValue().asInt()));
        return counts;
    }

    /// All `authorizations` of the token provider, or all `trades` of the wallets.
    public List<JsonNode> list(String name) throws IOException {
        return List.copyOf(call("GET", "/" + name, "").path(name).values());
    }

    private JsonNode call(String method, String path, String body) throws IOException {
        try (var http = HttpClient.newHttpClient()) {
            var response = http.send(
                    HttpRequest.newBuilder(address.resolve(path))
                            .timeout(TIMEOUT)
                            .header("Authorization", "Bearer " + key)
                            .method(method, HttpRequest.BodyPublishers.ofString(body))
                            .build(),
                    HttpResponse.BodyHandlers.ofByteArray());
            if (response.statusCode() != 200) {
                throw new IOException("the payment provider answered " + response.statusCode());
            }
            return JsonMapper.shared().readTree(response.body());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", interrupted);
        }
    }
}
