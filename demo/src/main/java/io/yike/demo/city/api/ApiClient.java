package io.yike.demo.city.api;

import io.yike.demo.city.api.ApiResult.Refused;
import io.yike.demo.city.api.ApiResult.Success;
import io.yike.demo.city.api.ApiResult.Unchanged;
import io.yike.cli.ClientCredentials;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// An API client with its own credentials, such as the points of sale of a chain.
///
/// Every request can be retried: one that creates something carries an idempotency key, and the others are idempotent
/// anyway. After a lost response, 429, 502, 503 or 504, the client retries for up to [#GIVE_UP_AFTER], not
/// counting the [RequestObserver#downtime()].
public final class ApiClient {

    private static final Duration GIVE_UP_AFTER = Duration.ofMinutes(3);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(35);
    private static final Duration SHORTEST_WAIT = Duration.ofMillis(250);
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(8);
    private static final Duration RENEW_BEFORE_EXPIRY = Duration.ofSeconds(60);

    private static final String IDEMPOTENCY_KEY = "Idempotency-Key";

    private final Connection connection;
    private final ClientCredentials credentials;
    private @Nullable Token token;

    public ApiClient(Connection connection, ClientCredentials credentials) {
        this.connection = connection;
        this.credentials = credentials;
    }

    public <T> ApiResult<T> get(String path, Class<T> type) {
        return exchange(new Call(path, request().GET()), type);
    }

    /// Sends a conditional GET.
    ///
    /// @param etag the ETag of the previous response; null for the first request
    public <T> ApiResult<T> getIfChanged(String path, @Nullable String etag, Class<T> type) {
        var request = request().GET();
        if (etag != null) {
            request.header("If-None-Match", etag);
        }
        return exchange(new Call(path, request), type);
    }

    /// Creates or replaces a resource with PUT.
    public <T> ApiResult<T> put(String path, Object body, Class<T> type) {
        return exchange(
                new Call(
                        path,
                        request().header("Content-Type", "application/json").PUT(json(body))),
                type);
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
        var request = request().header("Content-Type", "application/json").header("If-Match", etag);
        return exchange(new Call(path, request.PUT(json(body))), JsonNode.class);
    }

    /// Sends a POST that is idempotent without a key.
    public <T> ApiResult<T> post(String path, Object body, Class<T> type) {
        return exchange(
                new Call(
                        path,
                        request().header("Content-Type", "application/json").POST(json(body))),
                type);
    }

    /// Sends a POST that creates something.
    ///
    /// @param idempotencyKey unique for each intended effect
    public <T> ApiResult<T> post(String path, String idempotencyKey, Object body, Class<T> type) {
        return exchange(
                new Call(
                        path,
                        request()
                                .header("Content-Type", "application/json")
                                .header(IDEMPOTENCY_KEY, idempotencyKey)
                                .POST(json(body))),
                type);
    }

    /// Posts a text body, such as a bulk import.
    ///
    /// @param contentType e.g. `text/csv`
    public <T> ApiResult<T> postText(
            String path, String idempotencyKey, String contentType, String text, Class<T> type) {
        return exchange(
                new Call(
                        path,
                        request()
                                .header("Content-Type", contentType)
                                .header(IDEMPOTENCY_KEY, idempotencyKey)
                                .POST(BodyPublishers.ofString(text))),
                type);
    }

    /// Posts a binary body. Sending it again must have no further effect.
    public <T> ApiResult<T> postBytes(String path, byte[] bytes, Class<T> type) {
        return exchange(
                new Call(
                        path,
                        request()
                                .header("Content-Type", "application/octet-stream")
                                .POST(BodyPublishers.ofByteArray(bytes))),
                type);
    }

    /// Passes each message of an event stream to the listener. After a broken connection, it resumes behind the last
    /// message.
    ///
    /// @param within the longest time to listen
    public <T> void stream(String path, Class<T> type, Duration within, Listener<T> listener) {
        var until = connection.clock().instant().plus(within);
        var lines = new EventStream();
        while (connection.waits().isActive() && connection.clock().instant().isBefore(until)) {
            var request = request().GET().setHeader("Accept", "text/event-stream");
            lines.lastId().ifPresent(id -> request.setHeader("Last-Event-ID", id));
            try (var watchdog = new Watchdog()) {
                request.timeout(
                        Duration.between(connection.clock().instant(), until).plusSeconds(1));
                var response = send(new Call(path, request), BodyHandlers.ofInputStream());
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

    private <T> ApiResult<T> exchange(Call call, Class<T> type) {
        var giveUpAt = healthyTime().plus(GIVE_UP_AFTER);
        String last = "";
        for (int attempt = 0; connection.waits().isActive(); attempt++) {
            Duration wait = backOff(attempt);
            try {
                var response = send(call, BodyHandlers.ofByteArray());
                if (!isRetried(response.statusCode(), response.body())) {
                    return read(response, type);
                }
                last = response.request().uri().getPath() + " answered " + response.statusCode();
                var retryAfter = retryAfter(response);
                wait = retryAfter.compareTo(wait) > 0 ? retryAfter : wait;
            } catch (IOException broken) {
                last = broken.toString();
            }
            connection.countRetry();
            if (healthyTime().plus(wait).isAfter(giveUpAt)) {
                connection.observer().gaveUp(call.path(), last);
                throw new ApiException("gave up after " + GIVE_UP_AFTER.toSeconds() + " s: " + last);
            }
            connection.waits().wait(wait);
        }
        throw new ApiException("the city is closing");
    }

    private Instant healthyTime() {
        return connection.clock().instant().minus(connection.observer().downtime());
    }

    private <T> HttpResponse<T> send(Call call, BodyHandler<T> handler) throws IOException {
        var response = sendOnce(call, handler);
        if (response.statusCode() == 401) {
            discardToken();
            response = sendOnce(call, handler);
        }
        return response;
    }

    /// Sends the request to the next gateway in turn, so that a retry goes to another one.
    private <T> HttpResponse<T> sendOnce(Call call, BodyHandler<T> handler) throws IOException {
        try {
            var request = call.request()
                    .copy()
                    .uri(resolve(call.path()))
                    .setHeader("Authorization", "Bearer " + bearer())
                    .build();
            var attempt = connection
                    .observer()
                    .sent(
                            credentials.clientId(),
                            request.method(),
                            call.path(),
                            request.headers().firstValue(IDEMPOTENCY_KEY).orElse(null));
            return sendObserved(attempt, request, handler);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ApiException("interrupted", interrupted);
        }
    }

    private <T> HttpResponse<T> sendObserved(
            RequestObserver.Attempt attempt, HttpRequest request, BodyHandler<T> handler)
            throws IOException, InterruptedException {
        try {
            var response = connection.http().send(request, handler);
            attempt.answered(response.statusCode(), response.body() instanceof byte[] body ? body : new byte[0]);
            return response;
        } catch (IOException broken) {
            attempt.unanswered(broken);
            throw broken;
        } catch (InterruptedException interrupted) {
            attempt.unanswered(new InterruptedIOException("interrupted"));
            throw interrupted;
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

    private static HttpRequest.Builder request() {
        return HttpRequest.newBuilder().timeout(RESPONSE_TIMEOUT).header("Accept", "application/json");
    }

    private URI resolve(String path) {
        return connection.gateway().resolve(path);
    }

    private BodyPublisher json(Object body) {
        return BodyPublishers.ofString(connection.write(body));
    }

    private synchronized void discardToken() {
        token = null;
    }

    /// The current access token, for callers that send their own requests.
    public synchronized String bearer() throws IOException, InterruptedException {
        var now = connection.clock().instant();
        var current = token;
        if (current == null || current.renewAt().isBefore(now)) {
            current = newToken(now);
            token = current;
        }
        return current.value();
    }

    private Token newToken(Instant now) throws IOException, InterruptedException {
        var response = connection
                .http()
                .send(
                        HttpRequest.newBuilder(resolve("/oauth2/token"))
                                .timeout(RESPONSE_TIMEOUT)
                                .header("Authorization", basic())
                                .header("Content-Type", "application/x-www-form-urlencoded")
                                .POST(BodyPublishers.ofString("grant_type=client_credentials"))
                                .build(),
                        BodyHandlers.ofByteArray());
        if (isTransient(response.statusCode())) {
            throw new IOException("the token request failed: " + response.statusCode());
        }
        if (response.statusCode() != 200) {
            connection.observer().gaveUp("/oauth2/token", "status " + response.statusCode());
            throw new ApiException("no token for " + credentials.clientId() + ": " + response.statusCode());
        }
        var body = connection.json().readTree(response.body());
        return new Token(
                body.path("access_token").asString(),
                now.plusSeconds(body.path("expires_in").asLong()).minus(RENEW_BEFORE_EXPIRY));
    }

    /// The HTTP Basic header value. Id and secret are form-encoded before they are joined (RFC 6749, 2.3.1).
    private String basic() {
        String pair = URLEncoder.encode(credentials.clientId(), StandardCharsets.UTF_8)
                + ":"
                + URLEncoder.encode(credentials.clientSecret(), StandardCharsets.UTF_8);
        return "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
    }

    /// A request whose gateway has not been chosen yet.
    private record Call(String path, HttpRequest.Builder request) {}

    private record Token(String value, Instant renewAt) {}
}
