package io.yike.gateway.brand;

import io.yike.gateway.GatewayProperties;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/// A value that an operator edits at identity-service. It is read on demand, at most every 2 s. While
/// identity-service is unavailable, the last known value stays.
public final class IdentityPoll<T> {

    private static final Logger log = LoggerFactory.getLogger(IdentityPoll.class);
    private static final Duration CACHED_FOR = Duration.ofSeconds(2);
    public static final Duration TIMEOUT = Duration.ofSeconds(3);

    /// How long a request waits for identity-service. A later response still updates the value.
    private static final Duration LONGEST_WAIT = Duration.ofMillis(500);

    private final Mono<Void> refresh;
    private volatile T value;

    /// Creates the poll without reading.
    ///
    /// @param read reads the value from one instance of identity-service
    public IdentityPoll(GatewayProperties properties, String name, T initial, Function<URI, Mono<T>> read) {
        this.value = initial;
        this.refresh = Flux.fromIterable(properties.services().getOrDefault("identity-service", List.of()))
                .concatMapDelayError(instance -> read.apply(instance).timeout(TIMEOUT))
                .next()
                .doOnNext(next -> value = next)
                .doOnError(failure -> log.debug("Reading the {} failed: {}", name, failure.toString()))
                .onErrorComplete()
                .then()
                .cache(CACHED_FOR);
    }

    /// Refreshes the value and returns it. Never fails.
    public Mono<T> current() {
        return refresh.timeout(LONGEST_WAIT, Mono.empty()).then(Mono.fromSupplier(this::lastKnown));
    }

    public T lastKnown() {
        return value;
    }
}
