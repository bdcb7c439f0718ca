package io.yike.demo.city.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.yike.cli.ClientCredentials;
import io.yike.contracts.booking.model.HoursJson;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import tools.jackson.databind.json.JsonMapper;

/// What the API clients of one program share: the gateways, the HTTP connections, and the count of retries.
public final class Connection implements AutoCloseable {

    private static final Duration CONNECT_WITHIN = Duration.ofSeconds(3);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(35);
    private static final String TOKEN_PATH = "/oauth2/token";

    private final List<URI> gateways;
    private final Clock clock;
    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_WITHIN)
            .build();
    private final JsonMapper json = JsonMapper.builder()
            .changeDefaultPropertyInclusion(
                    _ -> JsonInclude.Value.construct(JsonInclude.Include.NON_EMPTY, JsonInclude.Include.NON_EMPTY))
            .addMixIn(HoursJson.class, WithEmptyLists.class)
            .build();
    private final CancellableWait waits = new CancellableWait();
    private final AtomicInteger turn = new AtomicInteger();
    private final LongAdder retries = new LongAdder();

    private final RequestObserver observer;

    /// A Jackson mix-in that writes empty lists, for requests in which a list is required but may be empty.
    @JsonInclude(JsonInclude.Include.NON_NULL)
    private interface WithEmptyLists {}

    public Connection(List<URI> gateways, Clock clock) {
        this(gateways, clock, RequestObserver.NONE);
    }

    /// @param observer is notified of every request
    public Connection(List<URI> gateways, Clock clock, RequestObserver observer) {
        this.gateways = List.copyOf(gateways);
        this.clock = clock;
        this.observer = observer;
    }

    /// How often a request had to be retried so far, because of a rate limit, overload or a broken connection.
    public long retries() {
        return retries.sum();
    }

    /// Serialises a request body as JSON.
    public String write(Object body) {
        return json.writeValueAsString(body);
    }

    /// Returns the gateways in turn, so that all get load and a retry avoids one that is down.
    public URI gateway() {
        return gateways.get(Math.floorMod(turn.getAndIncrement(), gateways.size()));
    }

    /// A gateway's URL for a request that [#send] will direct.
    URI anyGateway() {
        return gateways.getFirst();
    }

    /// Returns the SDK's connection for a client. It makes one attempt, because [ApiClient] decides on retries.
    io.yike.sdk.Connection sdk(ClientCredentials client) {
        return io.yike.sdk.Connection.to(anyGateway())
                .withTransport(request -> TOKEN_PATH.equals(request.uri().getPath())
                        ? requestToken(client, request)
                        : send(client, request, BodyHandlers.ofByteArray()))
                .withRetries(1, Duration.ZERO)
                .withTimeout(RESPONSE_TIMEOUT)
                .withClient(client.clientId(), client.clientSecret());
    }

    /// Sends a request to the next gateway in turn, and reports it to the observer.
    <T> HttpResponse<T> send(ClientCredentials client, HttpRequest request, BodyHandler<T> handler)
            throws IOException, InterruptedException {
        var attempt = observer.sent(
                client.clientId(),
                request.method(),
                pathOf(request),
                request.headers().firstValue(ApiClient.IDEMPOTENCY_KEY).orElse(null));
        try {
            var response = http.send(toNextGateway(request), handler);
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

    private HttpResponse<byte[]> requestToken(ClientCredentials client, HttpRequest request)
            throws IOException, InterruptedException {
        var response = http.send(toNextGateway(request), BodyHandlers.ofByteArray());
        if (ApiClient.isTransient(response.statusCode())) {
            throw new IOException("the token request failed: " + response.statusCode());
        }
        if (response.statusCode() != 200) {
            observer.gaveUp(TOKEN_PATH, "status " + response.statusCode());
            throw new ApiException("no token for " + client.clientId() + ": " + response.statusCode());
        }
        return response;
    }

    private HttpRequest toNextGateway(HttpRequest request) {
        return HttpRequest.newBuilder(request, (_, _) -> true)
                .uri(gateway().resolve(pathOf(request)))
                .build();
    }

    private static String pathOf(HttpRequest request) {
        String query = request.uri().getRawQuery();
        return request.uri().getRawPath() + (query == null ? "" : "?" + query);
    }

    JsonMapper json() {
        return json;
    }

    RequestObserver observer() {
        return observer;
    }

    Clock clock() {
        return clock;
    }

    CancellableWait waits() {
        return waits;
    }

    void countRetry() {
        retries.increment();
    }

    @Override
    public void close() {
        waits.cancel();
        http.shutdownNow();
    }
}
