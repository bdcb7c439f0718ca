package io.yike.demo.city.api;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A client of the process that simulates the providers.
public final class SimulatorClient {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final URI address;
    private final String key;

    public SimulatorClient(URI address, String key) {
        this.address = address;
        this.key = key;
    }

    /// From now on, the wallets drop, repeat and delay notices, and lose responses to refunds.
    public void startFaults(long seed) throws IOException {
        call(request("PUT", "/faults", "{\"seed\":" + seed + "}"));
    }

    /// Returns how often each kind of fault was injected.
    public Map<String, Integer> stopFaults() throws IOException {
        var counts = new LinkedHashMap<String, Integer>();
        call(request("DELETE", "/faults", ""))
                .properties()
                .forEach(kind -> counts.put(kind.getKey(), kind.getValue().asInt()));
        return counts;
    }

    /// All `authorizations` of the token provider, all `trades` of the wallets, or all sent `messages`.
    public List<JsonNode> list(String name) throws IOException {
        return List.copyOf(get("/" + name).path(name).values());
    }

    public JsonNode get(String path) throws IOException {
        return call(request("GET", path, ""));
    }

    public JsonNode post(String path, String idempotencyKey, Object body) throws IOException {
        return call(request("POST", path, JsonMapper.shared().writeValueAsString(body))
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", idempotencyKey));
    }

    private HttpRequest.Builder request(String method, String path, String body) {
        return HttpRequest.newBuilder(address.resolve(path))
                .timeout(TIMEOUT)
                .header("Authorization", "Bearer " + key)
                .method(method, HttpRequest.BodyPublishers.ofString(body));
    }

    private static JsonNode call(HttpRequest.Builder request) throws IOException {
        return JsonMapper.shared().readTree(PlainHttp.read(request));
    }
}
