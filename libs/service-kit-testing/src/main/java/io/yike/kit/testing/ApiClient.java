package io.yike.kit.testing;

import io.yike.kit.security.Caller;
import io.yike.openapi.Contract;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// An HTTP client for the service under test. It validates every response, and the body of every accepted request,
/// against the OpenAPI contract. It records the statuses for [ContractCoverage].
public final class ApiClient {

    private static final HttpClient HTTP =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(5)).build();
    private static final JsonMapper MAPPER = JsonMapper.shared();

    private final String service;
    private final Contract contract;
    private final URI base;
    private final Map<String, String> headers;

    private ApiClient(String service, Contract contract, URI base, Map<String, String> headers) {
        this.service = service;
        this.contract = contract;
        this.base = base;
        this.headers = headers;
    }

    /// Creates a client without a token.
    public static ApiClient of(String service, URI base) {
        return new ApiClient(service, Contract.of(service), base, Map.of());
    }

    public ApiClient as(Caller caller) {
        return withHeader("Authorization", "Bearer " + Tokens.get().of(caller));
    }

    public ApiClient anonymous() {
        Map<String, String> remainingHeaders = new LinkedHashMap<>(headers);
        remainingHeaders.remove("Authorization");
        return new ApiClient(service, contract, base, remainingHeaders);
    }

    public ApiClient withHeader(String name, String value) {
        Map<String, String> extendedHeaders = new LinkedHashMap<>(headers);
        extendedHeaders.put(name, value);
        return new ApiClient(service, contract, base, extendedHeaders);
    }

    /// Returns a copy of this client for another instance of the service.
    public ApiClient at(URI other) {
        return new ApiClient(service, contract, other, headers);
    }

    /// Returns a copy that checks its calls against a contract which all services share.
    ApiClient inContract(String name) {
        return new ApiClient(name, Contract.of(name), base, headers);
    }

    public String service() {
        return service;
    }

    public URI base() {
        return base;
    }

    public Contract contract() {
        return contract;
    }

    public ApiResponse get(String path) {
        return send("GET", path, null, "application/json");
    }

    public ApiResponse delete(String path) {
        return send("DELETE", path, null, "application/json");
    }

    /// Sends a PUT request.
    ///
    /// @param body serialised as JSON; a string is sent unchanged
    public ApiResponse put(String path, Object body) {
        return send("PUT", path, json(body), "application/json");
    }

    /// Sends a POST request with a new idempotency key, unless [#withHeader] set one.
    ///
    /// @param body serialised as JSON; a string is sent unchanged
    public ApiResponse post(String path, Object body) {
        return send("POST", path, json(body), "application/json");
    }

    /// Sends a POST request with a new idempotency key and no body.
    public ApiResponse post(String path) {
        return send("POST", path, null, "application/json");
    }

    public ApiResponse post(String path, String body, String contentType) {
        return send("POST", path, BodyPublishers.ofString(body), contentType);
    }

    public ApiResponse post(String path, byte[] body, String contentType) {
        return send("POST", path, BodyPublishers.ofByteArray(body), contentType);
    }

    public ApiResponse put(String path, byte[] body, String contentType) {
        return send("PUT", path, BodyPublishers.ofByteArray(body), contentType);
    }

    ApiResponse send(String method, String path, @Nullable BodyPublisher body, String contentType) {
        HttpRequest.Builder request = HttpRequest.newBuilder(base.resolve(path)).timeout(Duration.ofSeconds(60));
        request.method(method, body == null ? BodyPublishers.noBody() : body);
        if (body != null) {
            request.setHeader("Content-Type", contentType);
        }
        if (method.equals("POST")) {
            request.setHeader("Idempotency-Key", UUID.randomUUID().toString());
        }
        headers.forEach(request::setHeader);
        HttpResponse<String> response;
        try {
            response = HTTP.send(request.build(), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(method + " " + path, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
        check(method, path, body, contentType, response);
        return new ApiResponse(response.statusCode(), response.headers(), response.body());
    }

    private void check(
            String method,
            String path,
            @Nullable BodyPublisher body,
            String contentType,
            HttpResponse<String> response) {
        Optional<Contract.Operation> matchedOperation = contract.find(method, path.split("\\?", 2)[0]);
        if (matchedOperation.isEmpty()) {
            return;
        }
        Contract.Operation operation = matchedOperation.get();
        int status = response.statusCode();
        List<String> faults = operation.responseViolations(
                status, response.headers().firstValue("Content-Type").orElse(null), response.body());
        if (!faults.isEmpty()) {
            throw new AssertionError("%s answered %d against its contract: %s%n%s"
                    .formatted(operation, status, faults, response.body()));
        }
        if (status < 300 && body instanceof JsonBody json && contentType.equals("application/json")) {
            List<String> requestViolations = operation.requestViolations(json.text());
            if (!requestViolations.isEmpty()) {
                throw new AssertionError("%s accepted (%d) a body that its contract refuses: %s%n%s"
                        .formatted(operation, status, requestViolations, json.text()));
            }
        }
        ContractCoverage.record(service, operation.id(), status);
    }

    static BodyPublisher json(Object body) {
        return new JsonBody(body instanceof String text ? text : MAPPER.writeValueAsString(body));
    }

    /// A request body that keeps its JSON text, so that it can be validated after the response.
    private record JsonBody(String text, BodyPublisher publisher) implements BodyPublisher {

        JsonBody(String text) {
            this(text, BodyPublishers.ofString(text));
        }

        @Override
        public long contentLength() {
            return publisher.contentLength();
        }

        @Override
        public void subscribe(Flow.Subscriber<? super ByteBuffer> subscriber) {
            publisher.subscribe(subscriber);
        }
    }
}
