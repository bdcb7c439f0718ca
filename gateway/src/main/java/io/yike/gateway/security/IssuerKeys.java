package io.yike.gateway.security;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jwt.SignedJWT;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/// Caches the issuer's public keys for five minutes. After that they are fetched again, and the old keys stay in use
/// while the issuer is unavailable. An unknown key id also causes a fetch, but at a limited rate, so that invented key
/// ids cannot flood the issuer.
final class IssuerKeys {

    /// The accepted signature algorithms. The services accept the same.
    static final Set<JWSAlgorithm> ALGORITHMS = Set.of(JWSAlgorithm.RS256, JWSAlgorithm.ES256);

    private static final Duration CACHE_LIFETIME = Duration.ofMinutes(5);
    private static final Duration CACHE_EXTENSION_AFTER_FAILURE = Duration.ofMinutes(1);

    private final Mono<JWKSet> fetch;
    private final Duration minInterval;
    private final Clock clock;
    private volatile @Nullable JWKSet cachedKeys;
    private volatile Instant cachedUntil = Instant.MIN;
    private @Nullable Mono<JWKSet> lastFetch;
    private Instant fetchedAt = Instant.MIN;

    /// @param fetch requests the keys from the issuer at each subscription
    /// @param minInterval the minimum time between two fetches, even after a failure
    IssuerKeys(Mono<JWKSet> fetch, Duration minInterval, Clock clock) {
        this.fetch = fetch;
        this.minInterval = minInterval;
        this.clock = clock;
    }

    /// Starts to fetch the keys, because in a rolling restart the issuer may be down by the time the first token
    /// arrives. A failure does not delay the next fetch.
    void prefetch() {
        fetch.onErrorComplete().subscribe(this::remember);
    }

    /// Returns the keys that may have signed the token; none for an unsupported algorithm. Fails if the key is unknown
    /// and the issuer is unavailable.
    Flux<JWK> of(SignedJWT token) {
        if (!ALGORITHMS.contains(token.getHeader().getAlgorithm())) {
            return Flux.empty();
        }
        JWKSelector selector = new JWKSelector(JWKMatcher.forJWSHeader(token.getHeader()));
        JWKSet last = cachedKeys;
        List<JWK> found = last == null ? List.of() : selector.select(last);
        if (last == null || found.isEmpty()) {
            return fetchThrottled().flatMapIterable(selector::select);
        }
        return clock.instant().isBefore(cachedUntil)
                ? Flux.fromIterable(found)
                : fetchThrottled().onErrorReturn(last).flatMapIterable(selector::select);
    }

    private synchronized Mono<JWKSet> fetchThrottled() {
        Instant now = clock.instant();
        Mono<JWKSet> last = lastFetch;
        if (last != null && now.isBefore(fetchedAt.plus(minInterval))) {
            return last;
        }
        Mono<JWKSet> next = fetch.doOnNext(this::remember)
                .doOnError(_ -> cachedUntil = clock.instant().plus(CACHE_EXTENSION_AFTER_FAILURE))
                .cache();
        fetchedAt = now;
        lastFetch = next;
        return next;
    }

    private void remember(JWKSet keys) {
        cachedKeys = keys;
        cachedUntil = clock.instant().plus(CACHE_LIFETIME);
    }
}
