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

/// Refuses tokens that ended before their time: of who was forgotten, disabled, has a new password or logged out. Their
/// signature is good, so identity-service is asked every few seconds whose they are.
///
/// While it is away, and with an issuer that has no such list, what was last heard counts: a token ends by itself.
final class EndedTokens implements OAuth2TokenValidator<Jwt>, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(EndedTokens.class);
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final OAuth2Error ENDED =
            new OAuth2Error(OAuth2ErrorCodes.INVALID_TOKEN, "The token was revoked", null);

    private final Disposable asking;
    private volatile Map<String, Instant> endedAt = Map.of();
    private volatile boolean away;

    /// @param ask identity-service, anew with each subscription: what `GET /v1/ended-tokens` answers
    /// @param every how often
    EndedTokens(Mono<String> ask, Duration every) {
        this.asking = Flux.interval(Duration.ZERO, every)
                .onBackpressureDrop()
                .concatMap(_ -> ask.map(EndedTokens::read)
                        .doOnNext(this::learn)
                        .onErrorResume(failure -> Mono.fromRunnable(() -> missed(failure))))
                .subscribe();
    }

    @Override
    public OAuth2TokenValidatorResult validate(Jwt token) {
        return hasEnded(token, token.getSubject()) || hasEnded(token, token.getClaimAsString("sid"))
                ? OAuth2TokenValidatorResult.failure(ENDED)
                : OAuth2TokenValidatorResult.success();
    }

    private boolean hasEnded(Jwt token, @Nullable String of) {
        @Nullable Instant end = of == null ? null : endedAt.get(of);
        Instant issuedAt = token.getIssuedAt();
        // Tokens say whole seconds. One that is issued in the second of the end says the next one.
        return end != null && (issuedAt == null || !issuedAt.isAfter(end));
    }

    private static Map<String, Instant> read(String answer) {
        Map<String, Instant> ended = new HashMap<>();
        for (JsonNode item : JSON.readTree(answer).path("items")) {
            ended.put(
                    item.path("subject").asString(),
                    Instant.parse(item.path("endedAt").asString()));
        }
        return Map.copyOf(ended);
    }

    private void learn(Map<String, Instant> ended) {
        endedAt = ended;
        away = false;
    }

    private void missed(Throwable failure) {
        if (!away) {
            log.warn("Fetching token revocations from identity-service failed: {}", failure.toString());
        }
        away = true;
    }

    @Override
    public void close() {
        asking.dispose();
    }
}
