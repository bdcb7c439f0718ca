package io.yike.demo.city.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.yike.contracts.booking.model.HoursJson;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import tools.jackson.databind.json.JsonMapper;

/// What the API clients of one program share: the gateways, the HTTP connections, and the count of retries.
public final class Connection implements AutoCloseable {

    private static final Duration CONNECT_WITHIN = Duration.ofSeconds(3);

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

    HttpClient http() {
        return http;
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
