package io.yike.sdk;

import io.yike.sdk.model.Problem;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Sends calls and retries those that are safe to repeat, after 429, 503 or a lost connection. It honours Retry-After.
 *
 * @param headers added to every call
 */
record Sender(URI platform, Transport transport, Duration timeout, Retries retries, Map<String, String> headers) {

    static final String KEY = "Idempotency-Key";

    /** Supplies the {@code Authorization} header. */
    interface Authorizer {

        String authorization();

        /** Reports a refused header value, and returns whether a new one may be available. */
        boolean renews(String refused);
    }

    HttpResponse<byte[]> send(Call call, Authorizer authorizer) {
        if (call.isKeyed() && !headers.containsKey(KEY)) {
            call.header(KEY, UUID.randomUUID().toString());
        }
        boolean isRepeatable = call.isKeyed() || call.isIdempotent();
        Retries.Attempts attempts = retries.begin();
        boolean isRenewed = false;
        try {
            while (true) {
                String authorization = authorizer.authorization();
                HttpRequest.Builder request =
                        call.request(platform).timeout(timeout).setHeader("Authorization", authorization);
                headers.forEach(request::setHeader);
                try {
                    HttpResponse<byte[]> response = transport.send(request.build());
                    if (response.statusCode() < 400) {
                        return response;
                    }
                    if (response.statusCode() == 401 && !isRenewed && authorizer.renews(authorization)) {
                        isRenewed = true;
                        continue;
                    }
                    ProblemException problem = new ProblemException(problem(response), response);
                    if (!isRetryable(problem, isRepeatable, attempts) || !attempts.next(retryAfter(response))) {
                        throw problem;
                    }
                } catch (ConnectException nothingWasSent) {
                    if (!attempts.next(null)) {
                        throw new UncheckedIOException(nothingWasSent);
                    }
                } catch (IOException lost) {
                    if (!isRepeatable || !attempts.next(null)) {
                        throw new UncheckedIOException(lost);
                    }
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new UncheckedIOException(new InterruptedIOException("interrupted"));
        }
    }

    /** Whether a retry is safe and may succeed. */
    private static boolean isRetryable(ProblemException problem, boolean isRepeatable, Retries.Attempts attempts) {
        return switch (problem.status()) {
            case 429 -> true;
            case 502, 503, 504 -> isRepeatable;
            // An earlier attempt, whose response was lost, is still being processed.
            case 409 -> !attempts.isFirst() && problem.code().equals("idempotency_key_in_progress");
            default -> false;
        };
    }

    private static @Nullable Duration retryAfter(HttpResponse<?> response) {
        Optional<String> seconds =
                response.headers().firstValue("Retry-After").filter(text -> text.matches("\\d{1,9}"));
        return seconds.map(text -> Duration.ofSeconds(Long.parseLong(text))).orElse(null);
    }

    /** Parses an error response. The token endpoint has its own error format, and a proxy may return any body. */
    private static Problem problem(HttpResponse<byte[]> response) {
        int status = response.statusCode();
        String code = "http_" + status;
        try {
            JsonNode body = Json.MAPPER.readTree(response.body());
            if (body.has("code")) {
                return Json.MAPPER.treeToValue(body, Problem.class);
            }
            code = body.path("error").asString(code);
        } catch (JacksonException noJson) {
            // The body is not JSON, so only the status is reported.
        }
        return new Problem("about:blank", "The answer was " + status, status, null, null, code, null, null);
    }
}
