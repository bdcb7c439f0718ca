package io.yike.demo.city.history;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Makes a copied order's payment at the sandbox provider, so that its books match the ledger and refunds work.
final class SandboxPayments implements AutoCloseable {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final URI provider;
    private final String key;

    SandboxPayments(URI provider, String key) {
        this.provider = provider;
        this.key = key;
    }

    /// Authorises the same amount as the original, and captures or releases it likewise. Repeating it
    /// for the same order has no second effect.
    ///
    /// @param payment the original's row of the table `payment`
    /// @return the id of the authorisation
    String repeat(JsonNode payment, UUID orderId) throws IOException, InterruptedException {
        var id = post(
                        orderId,
                        "/authorizations",
                        Map.of(
                                "reference",
                                orderId,
                                "amount",
                                payment.path("amount"),
                                "currency",
                                payment.path("currency"),
                                "token",
                                "tok_ok"))
                .path("id")
                .asString();
        if (payment.hasNonNull("moved")) {
            post(orderId, "/authorizations/" + id + "/captures", Map.of("amount", payment.path("moved")));
        } else {
            post(orderId, "/authorizations/" + id + "/void", Map.of());
        }
        return id;
    }

    private JsonNode post(UUID orderId, String path, Map<String, Object> body)
            throws IOException, InterruptedException {
        var response = http.send(
                HttpRequest.newBuilder(provider.resolve(path))
                        .timeout(TIMEOUT)
                        .header("Authorization", "Bearer " + key)
                        .header("Content-Type", "application/json")
                        .header("Idempotency-Key", orderId + path.substring(path.lastIndexOf('/')))
                        .POST(BodyPublishers.ofString(JSON.writeValueAsString(body)))
                        .build(),
                BodyHandlers.ofString());
        if (response.statusCode() >= 300) {
            throw new IOException("the payment provider returned " + response.statusCode() + " for " + path);
        }
        return JSON.readTree(response.body());
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
