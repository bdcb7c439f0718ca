package io.yike.platformtests.pages;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.ObjectMapper;

/// A bin's device, which calls the API with its own client.
record Device(URI gateway, String id, String token) {

    private static final ObjectMapper JSON = new ObjectMapper();

    /// Registers a new device in the point's bin for plastic.
    static Device in(Page operator, String pointId) {
        var id = Api.post(operator, "/v1/recycling-points/" + pointId + "/devices", Map.of("material", "plastic"))
                .get("deviceId")
                .asString();
        var client = Api.post(
                operator,
                "/v1/clients",
                Map.of("name", "Bin", "roles", List.of("device"), "parties", List.of("device:" + id)));
        var gateway =
                URI.create("http://localhost:" + URI.create(operator.url()).getPort());
        var secret = client.get("clientId").asString() + ":"
                + client.get("clientSecret").asString();
        var basic = Base64.getEncoder().encodeToString(secret.getBytes(StandardCharsets.UTF_8));
        var answer = send(HttpRequest.newBuilder(gateway.resolve("/oauth2/token"))
                .header("Authorization", "Basic " + basic)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString("grant_type=client_credentials")));
        return new Device(gateway, id, JSON.readTree(answer).get("access_token").asString());
    }

    /// Reports the bin's tilt.
    void tilted(int degrees) {
        var now = Instant.now().toString();
        report(
                "readings",
                Map.of("sentAt", now, "readings", List.of(Map.of("measuredAt", now, "tiltDegrees", degrees))));
    }

    void report(String what, Map<String, Object> body) {
        send(HttpRequest.newBuilder(gateway.resolve("/v1/devices/" + id + "/" + what))
                .header("Authorization", "Bearer " + token)
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body))));
    }

    private static String send(HttpRequest.Builder request) {
        try (var http = HttpClient.newHttpClient()) {
            var answer = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (answer.statusCode() >= 300) {
                throw new IllegalStateException(answer + " " + answer.body());
            }
            return answer.body();
        } catch (IOException broken) {
            throw new IllegalStateException("the platform does not answer", broken);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("stopped", stopped);
        }
    }
}
