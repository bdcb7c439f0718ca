package io.yike.demo.city.api;

import io.yike.cli.ClientCredentials;
import io.yike.demo.city.api.ApiResult.Refused;
import io.yike.demo.city.api.ApiResult.Success;
import io.yike.demo.city.api.ApiResult.Unchanged;
import io.yike.sdk.Call;
import io.yike.sdk.ProblemException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// An API client with its own credentials, such as the points of sale of a chain. The Java SDK gets its tokens and
/// sends its requests.
///
/// Every request can be retried: one that creates something carries an idempotency key, and the others are idempotent
/// anyway. After a lost response, 429, 502, 503 or 504, the client retries for up to [#GIVE_UP_AFTER], not
/// counting the [RequestObserver#downtime()].
public final class ApiClient {

    private static final Duration GIVE_UP_AFTER = Duration.ofMinutes(3);
    private static final Duration SHORTEST_WAIT = Duration.ofMillis(250);
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(8);

    static final String IDEMPOTENCY_KEY = "Idempotency-Key";

    private final Connection connection;
    private final ClientCredentials credentials;
    private volatile io.yike.sdk.Connection sdk;

    public ApiClient(Connection connection, ClientCredentials credentials) {
        this.connection = connection;
        this.credentials = credentials;
        this.sdk = connection.sdk(credentials);
    }

    public <T> ApiResult<T> get(String path, Class<T> type) {
        return getIfChanged(path, null, type);
    }

    /// Sends a conditional GET.
    ///
    /// @param etag the ETag of the previous response; null for the first request
    public <T> ApiResult<T> getIfChanged(String path, @Nullable String etag, Class<T> type) {
        var call = new Call("GET", path);
        return exchange(path, etag == null ? call : call.header("If-None-Match", etag), type);
    }

    /// Creates or replaces a resource with PUT.
    public <T> ApiResult<T> put(String path, Object body, Class<T> type) {
        return exchange(path, json("PUT", path, body), type);
    }

    /// Replaces a resource whose `PUT` needs `If-Match`, whichever version it has now.
    public ApiResult<JsonNode> replace(String path, Object body) {
        var current = get(path, JsonNode.class);
        if (!(current instanceof Success<JsonNode>(var _, var etag)) || etag == null) {
            return current;
        }
        return replace(path, etag, body);
    }

    /// Replaces that version of a resource.
    public ApiResult<JsonNode> replace(String path, String etag, Object body) {
        return exchange(path, json("PUT", path, body).header("If-Match", etag), JsonNode.class);
    }

    /// Sends a POST that is idempotent without a key.
    public <T> ApiResult<T> post(String path, Object body, Class<T> type) {
        return exchange(path, json("POST", path, body), type);
    }

    /// Sends a POST that creates something.
    ///
    /// @param idempotencyKey unique for each intended effect
    public <T> ApiResult<T> post(String path, String idempotencyKey, Object body, Class<T> type) {
        return exchange(path, json("POST", path, body).header(IDEMPOTENCY_KEY, idempotencyKey), type);
    }

    /// Posts a text body, such as a bulk import.
    ///
    /// @param contentType e.g. `text/csv`
    public <T> ApiResult<T> postText(
            String path, String idempotencyKey, String contentType, String text, Class<T> type) {
        var call = new Call("POST", path).bytes(text.getBytes(StandardCharsets.UTF_8), contentType);
        return exchange(path, call.header(IDEMPOTENCY_KEY, idempotencyKey), type);
    }

    /// Posts a binary body. Sending it again must have no further effect.
    public <T> ApiResult<T> postBytes(String path, byte[] bytes, Class<T> type) {
        return exchange(path, new Call("POST", path).bytes(bytes, "application/octet-stream"), type);
    }

    /// Sends a call without a retry, for callers that time or inspect the response, whatever its status.
    public HttpResponse<byte[]> sendOnce(Call call, Duration timeout) throws IOException {
        return send(sdk.withTimeout(timeout), call);
    }

    /// The current access token, for callers that send their own requests.
    public String bearer() throws IOException {
        try {
            return sdk.authorization().substring("Bearer ".length());
        } catch (UncheckedIOException broken) {
            throw broken.getCause();
        }
    }

    /// Passes each message of an event stream to the listener. After a broken connection, it resumes behind the last
    /// message.
    ///
    /// @param within the longest time to listen
    public <T> void stream(String path, Class<T> type, Duration within, Listener<T> listener) {
        var until = connection.clock().instant().plus(within);
        var lines = new EventStream();
        while (connection.waits().isActive() && connection.clock().instant().isBefore(until)) {
            try (var watchdog = new Watchdog()) {
                var request = HttpRequest.newBuilder(connection.anyGateway().resolve(path))
                        .header("Accept", "text/event-stream")
                        .timeout(Duration.between(connection.clock().instant(), until)
                                .plusSeconds(1));
                lines.lastId().ifPresent(id -> request.header("Last-Event-ID", id));
                var response = openStream(request);
                try (var body = response.body()) {
                    if (response.statusCode() == 200) {
                        watchdog.closeAfter(Duration.between(connection.clock().instant(), until), body);
                        if (!lines.read(
                                body, data -> listener.on(connection.json().readValue(data, type)))) {
                            return;
                        }
                    } else if (!isTransient(response.statusCode())) {
                        throw new ApiException(path + " cannot be followed: " + response.statusCode());
                    }
                }
            } catch (IOException _) {
                // The stream broke. The next attempt resumes after the last message's id.
                connection.countRetry();
            }
            connection.waits().wait(SHORTEST_WAIT);
        }
    }

    /// Receives the messages of an event stream.
    @FunctionalInterface
    public interface Listener<T> {
        /// Receives one message.
        ///
        /// @return whether to keep listening
        boolean on(T message);
    }

    private <T> ApiResult<T> exchange(String path, Call call, Class<T> type) {
        var giveUpAt = healthyTime().plus(GIVE_UP_AFTER);
        String last = "";
        for (int attempt = 0; connection.waits().isActive(); attempt++) {
            Duration wait = backOff(attempt);
            try {
                var response = send(sdk, call);
                if (!isRetried(response.statusCode(), response.body())) {
                    return read(response, type);
                }
                last = response.request().uri().getPath() + " answered " + response.statusCode();
                var retryAfter = retryAfter(response);
                wait = retryAfter.compareTo(wait) > 0 ? retryAfter : wait;
            } catch (IOException broken) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new ApiException("interrupted", broken);
                }
                last = broken.toString();
            }
            connection.countRetry();
            if (healthyTime().plus(wait).isAfter(giveUpAt)) {
                connection.observer().gaveUp(path, last);
                throw new ApiException("gave up after " + GIVE_UP_AFTER.toSeconds() + " s: " + last);
            }
            connection.waits().wait(wait);
        }
        throw new ApiException("the city is closing");
    }

    private Instant healthyTime() {
        return connection.clock().instant().minus(connection.observer().downtime());
    }

    private static HttpResponse<byte[]> send(io.yike.sdk.Connection sdk, Call call) throws IOException {
        try {
            return sdk.send(call);
        } catch (ProblemException refused) {
            return refused.response();
        } catch (UncheckedIOException broken) {
            throw broken.getCause();
        }
    }

    /// Opens an event stream, with a new token if the present one is refused.
    private HttpResponse<InputStream> openStream(HttpRequest.Builder request) throws IOException {
        try {
            for (boolean isRenewed = false; ; isRenewed = true) {
                request.setHeader("Authorization", "Bearer " + bearer());
                var response = connection.send(credentials, request.build(), BodyHandlers.ofInputStream());
                if (response.statusCode() != 401 || isRenewed) {
                    return response;
                }
                response.body().close();
                sdk = connection.sdk(credentials);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ApiException("interrupted", interrupted);
        }
    }

    private <T> ApiResult<T> read(HttpResponse<byte[]> response, Class<T> type) {
        if (response.statusCode() == 304) {
            return new Unchanged<>();
        }
        try {
            if (response.statusCode() < 300) {
                return new Success<>(
                        type == JsonNode.class
                                ? type.cast(connection.json().readTree(response.body()))
                                : connection.json().readValue(response.body(), type),
                        response.headers().firstValue("ETag").orElse(null));
            }
            var problem = connection.json().readTree(response.body());
            return new Refused<>(
                    response.statusCode(),
                    problem.path("code").asString(""),
                    problem.path("title").asString("") + " "
                            + problem.path("detail").asString("") + " " + problem.path("fields"));
        } catch (JacksonException unreadable) {
            throw new ApiException(
                    response.request().uri().getPath() + " answered " + response.statusCode()
                            + " with what cannot be read",
                    unreadable);
        }
    }

    /// Whether a client retries after this response. After a timeout, its first attempt may still be in progress.
    public static boolean isRetried(int status, byte[] body) {
        return isTransient(status)
                || (status == 409 && new String(body, StandardCharsets.UTF_8).contains("idempotency_key_in_progress"));
    }

    /// Whether a client retries after this status.
    public static boolean isTransient(int status) {
        return status == 429 || status == 502 || status == 503 || status == 504;
    }

    /// Exponential backoff with jitter, so that the retries do not overload a service that has just restarted.
    private static Duration backOff(int attempt) {
        var longest = Math.min(SHORTEST_WAIT.toMillis() << Math.min(attempt, 10), LONGEST_WAIT.toMillis());
        return Duration.ofMillis(ThreadLocalRandom.current().nextLong(longest / 2, longest + 1));
    }

    private static Duration retryAfter(HttpResponse<?> response) {
        return response.headers()
                .firstValue("Retry-After")
                .filter(value -> value.matches("[0-9]{1,5}"))
                .map(value -> Duration.ofSeconds(Long.parseLong(value)))
                .map(value -> value.compareTo(SHORTEST_WAIT) < 0 ? SHORTEST_WAIT : value)
                .map(value -> value.compareTo(LONGEST_WAIT) > 0 ? LONGEST_WAIT : value)
                .orElse(SHORTEST_WAIT.multipliedBy(4));
    }

    private Call json(String method, String path, Object body) {
        return new Call(method, path).bytes(connection.json().writeValueAsBytes(body), "application/json");
    }
}
