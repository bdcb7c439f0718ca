package io.yike.messages;

import java.net.ConnectException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLHandshakeException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Calls a provider's JSON API.
///
/// URLs contain secrets, phone numbers and verification codes. This class therefore uses the JDK's client,
/// which is not traced, and reports only the type of an exception. That client never repeats a POST.
final class JsonCalls implements AutoCloseable {

    private static final int MAX_RESPONSE_BYTES = 64 * 1024;

    private final HttpClient client;
    private final Duration timeout;
    private final int maxResponseBytes;

    JsonCalls(Duration timeout) {
        this(timeout, MAX_RESPONSE_BYTES);
    }

    JsonCalls(Duration timeout, int maxResponseBytes) {
        this.maxResponseBytes = maxResponseBytes;
        this.timeout = timeout;
        this.client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(timeout.dividedBy(2))
                .build();
    }

    sealed interface Outcome {}

    record Response(int status, JsonNode body) implements Outcome {}

    /// No JSON response arrived.
    ///
    /// @param failure `Later` if the request was certainly not sent, otherwise `Unknown`
    record NoResponse(SendResult.Failure failure) implements Outcome {}

    Outcome call(HttpRequest request) {
        var pending = client.sendAsync(
                request, HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofByteArray(), maxResponseBytes));
        try {
            return parse(pending.get(timeout.toMillis(), TimeUnit.MILLISECONDS));
        } catch (ExecutionException failed) {
            Throwable cause = Objects.requireNonNullElse(failed.getCause(), failed);
            String type = cause.getClass().getSimpleName();
            return cause instanceof ConnectException
                            || cause instanceof HttpConnectTimeoutException
                            || cause instanceof SSLHandshakeException
                    ? new NoResponse(new SendResult.Later(
                            "No connection to " + request.uri().getHost() + ": " + type))
                    : unknown("The connection failed: " + type);
        } catch (TimeoutException slow) {
            return unknown("No response within " + timeout.toMillis() + " ms");
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return unknown("Interrupted while waiting for the response");
        } finally {
            pending.cancel(true);
        }
    }

    /// Percent-encodes everything except the unreserved characters of RFC 3986.
    static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%7E", "~");
    }

    @Override
    public void close() {
        client.shutdownNow();
    }

    private static Outcome parse(HttpResponse<byte[]> response) {
        try {
            return new Response(response.statusCode(), JsonMapper.shared().readTree(response.body()));
        } catch (JacksonException malformed) {
            return unknown("HTTP " + response.statusCode() + " without JSON");
        }
    }

    private static Outcome unknown(String error) {
        return new NoResponse(new SendResult.Unknown(error));
    }
}
