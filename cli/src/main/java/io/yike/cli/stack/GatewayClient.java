package io.yike.cli.stack;

import io.yike.cli.ClientCredentials;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.UUID;
import tools.jackson.databind.json.JsonMapper;

/// Calls the API of a stack that has just started. The gateway may need a moment to reach the services, so
/// requests are retried for half a minute.
public final class GatewayClient {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final int TRIES = 150;

    private final URI gateway;
    private final ClientCredentials client;
    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(TIMEOUT)
            .build();

    public GatewayClient(URI gateway, ClientCredentials client) {
        this.gateway = gateway;
        this.client = client;
    }

    /// A response that a retry would not change.
    public record Response(String path, int status, String body) {

        public boolean isSuccess() {
            return status == 200 || status == 201;
        }

        /// A field of a successful response.
        public String get(String field) throws StartFailed {
            requireSuccess();
            return JsonMapper.shared().readTree(body).path(field).asString("");
        }

        public void requireSuccess() throws StartFailed {
            if (!isSuccess()) {
                throw new StartFailed("POST " + path + " failed: " + status + " " + body);
            }
        }
    }

    /// Requests a token with the client's credentials.
    public Response token() throws StartFailed {
        String basic = Base64.getEncoder()
                .encodeToString((encoded(client.clientId()) + ":" + encoded(client.clientSecret()))
                        .getBytes(StandardCharsets.UTF_8));
        return send(HttpRequest.newBuilder(gateway.resolve("/oauth2/token"))
                .header("Authorization", "Basic " + basic)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString("grant_type=client_credentials")));
    }

    /// Sends the body as JSON. All retries use the same idempotency key.
    public Response post(String path, Object body) throws StartFailed {
        return send(json(path, body));
    }

    /// Sends without retries, for a request that has an effect outside the platform.
    public Response postOnce(String path, Object body) throws StartFailed {
        try {
            var response = http.send(
                    json(path, body).timeout(Duration.ofMinutes(1)).build(), HttpResponse.BodyHandlers.ofString());
            return new Response(path, response.statusCode(), response.body());
        } catch (IOException e) {
            throw new StartFailed("POST " + path + " failed: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartFailed("interrupted");
        }
    }

    private HttpRequest.Builder json(String path, Object body) throws StartFailed {
        return HttpRequest.newBuilder(gateway.resolve(path))
                .header("Authorization", "Bearer " + token().get("access_token"))
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .POST(HttpRequest.BodyPublishers.ofString(JsonMapper.shared().writeValueAsString(body)));
    }

    private Response send(HttpRequest.Builder builder) throws StartFailed {
        HttpRequest request = builder.timeout(TIMEOUT).build();
        String path = String.valueOf(request.uri().getPath());
        String reason = "";
        try {
            for (int attempt = 0; attempt < TRIES; attempt++) {
                try {
                    var response = http.send(request, HttpResponse.BodyHandlers.ofString());
                    int status = response.statusCode();
                    boolean isInProgress = status == 409 && response.body().contains("in_progress");
                    if (status < 500 && status != 404 && status != 429 && !isInProgress) {
                        return new Response(path, status, response.body());
                    }
                    reason = status + " " + response.body();
                } catch (IOException e) {
                    reason = e.toString();
                }
                Thread.sleep(PAUSE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartFailed("interrupted");
        }
        throw new StartFailed("POST " + path + " failed: " + reason);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
