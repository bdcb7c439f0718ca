package io.yike.gateway.security;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.oauth2.core.OAuth2Error;
import org.springframework.security.oauth2.core.OAuth2ErrorCodes;
import org.springframework.security.oauth2.core.OAuth2TokenValidator;
import org.springframework.security.oauth2.core.OAuth2TokenValidatorResult;
import org.springframework.security.oauth2.jwt.Jwt;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Rejects revoked tokens: those of users who were erased or disabled, changed their password or logged out. Their
/// signatures are still valid, so the gateway polls identity-service for revocations every few seconds.
///
/// If that service is unavailable, or the issuer has no such list, the last fetched list applies. Tokens still expire.
final class EndedTokens implements OAuth2TokenValidator<Jwt>, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(EndedTokens.class);
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final OAuth2Error ENDED =
            new OAuth2Error(OAuth2ErrorCodes.INVALID_TOKEN, "The token was revoked", null);

    private final Mono<Void> refresh;
    private final Disposable polling;
    private volatile boolean hasList;
    private volatile Map<String, Instant> endedAt = Map.of();
    private volatile boolean isUnavailable;

    /// @param fetch requests `GET /v1/ended-tokens` from identity-service at each subscription
    /// @param interval the poll interval
    EndedTokens(Mono<String> fetch, Duration interval) {
        this.refresh = fetch.map(EndedTokens::read)
                .doOnNext(this::update)
                .onErrorResume(failure -> Mono.fromRunnable(() -> onFetchFailure(failure)))
                .then();
        this.polling = Flux.interval(Duration.ZERO, interval)
                .onBackpressureDrop()
                .concatMap(_ -> refresh)
                .subscribe();
    }

    /// Fetches the list now if no poll has succeeded yet. A gateway that started before identity-service would
    /// otherwise accept revoked tokens until its next poll. Never fails.
    Mono<Void> firstList() {
        return Mono.defer(() -> hasList ? Mono.empty() : refresh);
    }

    @Override
    public OAuth2TokenValidatorResult validate(Jwt token) {
        return hasEnded(token, token.getSubject()) || hasEnded(token, token.getClaimAsString("sid"))
                ? OAuth2TokenValidatorResult.failure(ENDED)
                : OAuth2TokenValidatorResult.success();
    }

    private boolean hasEnded(Jwt token, @Nullable String id) {
        @Nullable Instant end = id == null ? null : endedAt.get(id);
        Instant issuedAt = token.getIssuedAt();
        // Compare inclusively, because `iat` has only whole seconds. The issuer dates a new token one second
        // later if it falls in the second of the revocation.
        return end != null && (issuedAt == null || !issuedAt.isAfter(end));
    }

    private static Map<String, Instant> read(String body) {
        Map<String, Instant> ended = new HashMap<>();
        for (JsonNode item : JSON.readTree(body).path("items")) {
            ended.put(
                    item.path("subject").asString(),
                    Instant.parse(item.path("endedAt").asString()));
        }
        return Map.copyOf(ended);
    }

    private void update(Map<String, Instant> ended) {
        endedAt = ended;
        hasList = true;
        isUnavailable = false;
    }

    private void onFetchFailure(Throwable failure) {
        if (!isUnavailable) {
            log.warn("Fetching token revocations from identity-service failed: {}", failure.toString());
        }
        isUnavailable = true;
    }

    @Override
    public void close() {
        polling.dispose();
    }
}
