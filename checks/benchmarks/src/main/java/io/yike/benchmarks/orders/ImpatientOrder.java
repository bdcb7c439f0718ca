package io.yike.benchmarks.orders;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// One order whose buyer and store repeat each request twice a second, so that no backoff adds to a measured outage.
record ImpatientOrder(URI gateway, String body, String buyerToken, String storeId, String storeToken) {

    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final Duration GIVE_UP_AFTER = Duration.ofMinutes(6);
    private static final Set<String> BEFORE_ACCEPTANCE = Set.of("placed", "offered");

    /// Places the order, accepts it as the store, and returns when the buyer sees that.
    void awaitAcceptance() throws IOException, InterruptedException {
        try (var http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            JsonNode order = send(http, post("/v1/orders", buyerToken, body));
            String path = "/v1/orders/" + order.path("orderId").asString();
            while (BEFORE_ACCEPTANCE.contains(order.path("state").asString())) {
                JsonNode offers = send(http, request("/v1/stores/" + storeId + "/offers?state=open", storeToken));
                for (JsonNode offer : offers.path("items")) {
                    send(http, post("/v1/offers/" + offer.path("id").asString() + "/accept", storeToken, "{}"));
                }
                Thread.sleep(PAUSE);
                order = send(http, request(path, buyerToken));
            }
            if (!order.has("storeId") || order.has("reason")) {
                throw new IOException("the order was not accepted: " + order);
            }
        }
    }

    private HttpRequest.Builder request(String path, String token) {
        return HttpRequest.newBuilder(gateway.resolve(path)).header("Authorization", "Bearer " + token);
    }

    private HttpRequest.Builder post(String path, String token, String json) {
        return request(path, token)
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .POST(BodyPublishers.ofString(json));
    }

    /// Repeats a request after a broken connection, or a 503 with `Retry-After`. A conflict is no failure, because the
    /// store's usual client may have accepted first.
    private static JsonNode send(HttpClient http, HttpRequest.Builder request)
            throws IOException, InterruptedException {
        Instant deadline = Instant.now().plus(GIVE_UP_AFTER);
        while (Instant.now().isBefore(deadline)) {
            var response = http.sendAsync(request.build(), BodyHandlers.ofString())
                    .thenApply(Optional::of)
                    .exceptionally(_ -> Optional.empty())
                    .join()
                    .filter(each -> each.headers().firstValue("Retry-After").isEmpty());
            if (response.isPresent()) {
                int status = response.get().statusCode();
                if (status >= 300 && status != 409) {
                    throw new IOException(response.get() + ": " + response.get().body());
                }
                return JsonMapper.shared().readTree(response.get().body());
            }
            Thread.sleep(PAUSE);
        }
        throw new IOException("the platform is not back after " + GIVE_UP_AFTER.toMinutes() + " min");
    }
}
