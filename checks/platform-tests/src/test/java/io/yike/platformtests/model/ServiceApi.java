package io.yike.platformtests.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Calls one service as a role or a party. A server error fails the history.
record ServiceApi(URI base, HttpClient http, OtherServices issuer, String databaseUrl, Sql sql) {

    record Response(String request, int status, JsonNode body) {

        JsonNode ok() {
            assertThat(status).as("%s: %s", request, body).isLessThan(300);
            return body;
        }

        /// Whether the request was refused with one of these codes. Any other refusal fails the history.
        boolean isRefused(String... codes) {
            if (status >= 300) {
                assertThat(code()).as("%s: %s", request, body).isIn(List.of(codes));
            }
            return status >= 300;
        }

        String code() {
            return body.path("code").asString("");
        }
    }

    Response get(String caller, String path) {
        return send(caller, "GET", path, null, Map.of());
    }

    Response post(String caller, String path, @Nullable Object body) {
        return send(
                caller,
                "POST",
                path,
                body,
                Map.of("Idempotency-Key", UUID.randomUUID().toString()));
    }

    Response put(String caller, String path, Object body) {
        return send(caller, "PUT", path, body, Map.of());
    }

    Response send(String caller, String method, String path, @Nullable Object body, Map<String, String> headers) {
        String json = body == null ? "" : JsonMapper.shared().writeValueAsString(body);
        var request = HttpRequest.newBuilder(base.resolve(path))
                .header("Authorization", "Bearer " + issuer.token(caller))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json));
        headers.forEach(request::header);
        var response = http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
        String sent = String.join(" ", method, path, json);
        assertThat(response.statusCode()).as("%s: %s", sent, response.body()).isLessThan(500);
        return new Response(sent, response.statusCode(), JsonMapper.shared().readTree(response.body()));
    }
}
