package io.yike.benchmarks.screens;

import io.yike.demo.city.api.PlainHttp;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The links that a resident opens in a running demo, and the session of the demo's resident.
///
/// @param cookie as `name=value`
record DemoLinks(String cookie, URI home, URI poster, URI tracking) {

    /// Logs in, and places a pickup order if the resident has none to track. The poster is that of the store with the
    /// best seller.
    static DemoLinks of(URI gateway) throws IOException, InterruptedException {
        JsonNode city = json(HttpRequest.newBuilder(gateway.resolve("/city.json")));
        if (!city.has("demoUrl")) {
            throw new IOException(gateway + " is not a demo of yike up");
        }
        URI login = URI.create(city.path("demoUrl").asString()).resolve("/resident?tour");
        String cookie = send(HttpRequest.newBuilder(login))
                .headers()
                .firstValue("Set-Cookie")
                .orElseThrow(() -> new IOException(login + " did not log in"))
                .replaceFirst(";.*", "");
        JsonNode centre = city.path("centre");
        JsonNode item = json(HttpRequest.newBuilder(gateway.resolve("/v1/products?lat=%s&lng=%s&sort=popular&limit=1"
                        .formatted(centre.path("lat"), centre.path("lng")))))
                .at("/items/0/sizes/0");
        if (item.isMissingNode()) {
            throw new IOException(gateway + " sells nothing at the city's centre");
        }
        List<String> links = json(HttpRequest.newBuilder(gateway.resolve("/v1/orders?limit=20"))
                        .header("Cookie", cookie))
                .findValuesAsString("trackingUrl");
        URI tracking = URI.create(
                links.isEmpty()
                        ? placeOrder(gateway, cookie, centre, item)
                                .path("trackingUrl")
                                .asString()
                        : links.getFirst());
        return new DemoLinks(
                cookie,
                tracking.resolve("/resident/"),
                tracking.resolve("/s/" + shortCode(item.path("storeId").asString())),
                tracking);
    }

    private static JsonNode placeOrder(URI gateway, String cookie, JsonNode point, JsonNode item)
            throws IOException, InterruptedException {
        Map<String, Object> order = Map.of(
                "fulfilment", "pickup",
                "destination", Map.of("point", point),
                "recipient", Map.of("name", "Lin", "phone", "+8613800000000"),
                "lines", List.of(Map.of("sku", item.path("sku"), "quantity", 1)),
                "payment", Map.of("method", "cash"));
        return json(HttpRequest.newBuilder(gateway.resolve("/v1/orders"))
                .headers("Cookie", cookie, "X-Yike-Page", "1", "Content-Type", "application/json")
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .POST(BodyPublishers.ofString(JsonMapper.shared().writeValueAsString(order))));
    }

    private static String shortCode(String storeId) {
        UUID id = UUID.fromString(storeId);
        byte[] bytes = ByteBuffer.allocate(16)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array();
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static JsonNode json(HttpRequest.Builder request) throws IOException, InterruptedException {
        return JsonMapper.shared().readTree(send(request).body());
    }

    private static HttpResponse<String> send(HttpRequest.Builder builder) throws IOException, InterruptedException {
        HttpRequest request = builder.timeout(Duration.ofMinutes(1)).build();
        try {
            HttpResponse<String> response = PlainHttp.send(builder, BodyHandlers.ofString());
            if (response.statusCode() >= 300) {
                throw new IOException(request.uri() + " returned " + response.statusCode() + ": "
                        + response.body().lines().findFirst().orElse(""));
            }
            return response;
        } catch (ConnectException e) {
            throw new IOException("cannot connect to " + request.uri() + "; start the demo with ./yike up", e);
        }
    }
}
