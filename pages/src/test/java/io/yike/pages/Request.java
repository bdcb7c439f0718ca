package io.yike.pages;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// A request that a page has sent to the [FakePlatform].
record Request(String method, URI uri, Headers headers, String text) {

    static Request read(HttpExchange exchange) throws IOException {
        String text = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        return new Request(exchange.getRequestMethod(), exchange.getRequestURI(), exchange.getRequestHeaders(), text);
    }

    String path() {
        return Objects.requireNonNull(uri.getPath());
    }

    String rawPath() {
        return Objects.requireNonNull(uri.getRawPath());
    }

    /// Returns the decoded query, or an empty string.
    String query() {
        return Objects.requireNonNullElse(uri.getQuery(), "");
    }

    @Nullable String header(String name) {
        return headers.getFirst(name);
    }

    /// Returns the fields of a JSON body. Any other body has none.
    Map<String, Object> body() {
        boolean isJson = "application/json".equals(header("Content-Type")) && !text.isEmpty();
        return isJson ? JsonMapper.shared().readValue(text, new TypeReference<>() {}) : Map.of();
    }

    @Override
    public String toString() {
        return method + " " + uri;
    }
}
