package io.yike.demo.city.history;

import io.yike.demo.city.api.SimulatorClient;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/// Makes a copied order's payment at the sandbox provider, so that its books match the ledger and refunds work.
final class SandboxPayments {

    private final SimulatorClient provider;

    SandboxPayments(URI provider, String key) {
        this.provider = new SimulatorClient(provider, key);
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

    private JsonNode post(UUID orderId, String path, Map<String, Object> body) throws IOException {
        return provider.post(path, orderId + path.substring(path.lastIndexOf('/')), body);
    }
}
