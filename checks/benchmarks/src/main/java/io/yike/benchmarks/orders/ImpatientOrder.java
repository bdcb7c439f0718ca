package io.yike.benchmarks.orders;

import io.yike.demo.city.api.ApiClient;
import io.yike.sdk.Call;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// One order whose buyer and store repeat each request twice a second, so that no backoff adds to a measured outage.
record ImpatientOrder(String body, ApiClient buyer, String storeId, ApiClient store) {

    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final Duration GIVE_UP_AFTER = Duration.ofMinutes(6);
    private static final Set<String> BEFORE_ACCEPTANCE = Set.of("placed", "offered");

    /// Places the order, accepts it as the store, and returns when the buyer sees that.
    void awaitAcceptance() throws IOException, InterruptedException {
        JsonNode order = send(buyer, post("/v1/orders", body));
        String path = "/v1/orders/" + order.path("orderId").asString();
        while (BEFORE_ACCEPTANCE.contains(order.path("state").asString())) {
            JsonNode offers = send(store, new Call("GET", "/v1/stores/" + storeId + "/offers?state=open"));
            for (JsonNode offer : offers.path("items")) {
                send(store, post("/v1/offers/" + offer.path("id").asString() + "/accept", "{}"));
            }
            Thread.sleep(PAUSE);
            order = send(buyer, new Call("GET", path));
        }
        if (!order.has("storeId") || order.has("reason")) {
            throw new IOException("the order was not accepted: " + order);
        }
    }

    private static Call post(String path, String json) {
        return new Call("POST", path)
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .bytes(json.getBytes(StandardCharsets.UTF_8), "application/json");
    }

    /// Repeats a request after a broken connection, or a 503 with `Retry-After`. A conflict is no failure, because the
    /// store's usual client may have accepted first.
    private static JsonNode send(ApiClient caller, Call call) throws IOException, InterruptedException {
        Instant deadline = Instant.now().plus(GIVE_UP_AFTER);
        while (Instant.now().isBefore(deadline)) {
            var response = tryToSend(caller, call)
                    .filter(each -> each.headers().firstValue("Retry-After").isEmpty());
            if (response.isPresent()) {
                int status = response.get().statusCode();
                if (status >= 300 && status != 409) {
                    throw new IOException(
                            response.get() + ": " + new String(response.get().body(), StandardCharsets.UTF_8));
                }
                return JsonMapper.shared().readTree(response.get().body());
            }
            Thread.sleep(PAUSE);
        }
        throw new IOException("the platform is not back after " + GIVE_UP_AFTER.toMinutes() + " min");
    }

    private static Optional<HttpResponse<byte[]>> tryToSend(ApiClient caller, Call call) {
        try {
            return Optional.of(caller.sendOnce(call, GIVE_UP_AFTER));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
