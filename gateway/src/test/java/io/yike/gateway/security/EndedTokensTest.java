package io.yike.gateway.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.springframework.security.oauth2.jwt.Jwt;
import reactor.core.publisher.Mono;

class EndedTokensTest {

    private static final Instant NOON = Instant.parse("2026-11-23T12:00:00Z");

    private final AtomicReference<String> responseBody = new AtomicReference<>("{\"items\":[]}");

    @Test
    void rejectsOnlyTokensIssuedBeforeTheRevocation() {
        try (EndedTokens ended = startPolling()) {
            assertThat(ended.validate(token("lin", NOON)).hasErrors()).isFalse();

            responseBody.set("{\"items\":[{\"subject\":\"lin\",\"endedAt\":\"2026-11-23T12:00:00.5Z\"}]}");

            await().until(() -> ended.validate(token("lin", NOON)).hasErrors());
            assertThat(ended.validate(token("lin", NOON.plusSeconds(1))).hasErrors())
                    .isFalse();
            assertThat(ended.validate(token("wang", NOON)).hasErrors()).isFalse();
        }
    }

    /// The user logged out in one of two browsers.
    @Test
    void rejectsOnlyTokensOfTheEndedSignIn() {
        responseBody.set("{\"items\":[{\"subject\":\"here\",\"endedAt\":\"2026-11-23T12:00:00.5Z\"}]}");
        try (EndedTokens ended = startPolling()) {
            await().until(() -> ended.validate(token("lin", NOON, "here")).hasErrors());

            assertThat(ended.validate(token("lin", NOON, "there")).hasErrors()).isFalse();
        }
    }

    @Test
    void keepsTheLastListWhileFetchesFail() {
        responseBody.set("{\"items\":[{\"subject\":\"lin\",\"endedAt\":\"2026-11-23T12:00:00.5Z\"}]}");
        try (EndedTokens ended = startPolling()) {
            await().until(() -> ended.validate(token("lin", NOON)).hasErrors());

            responseBody.set("no JSON");

            await().pollDelay(Duration.ofMillis(50))
                    .until(() -> ended.validate(token("lin", NOON)).hasErrors());
        }
    }

    @Test
    void fetchesTheFirstListWithoutWaitingForTheNextPoll() {
        String list = "{\"items\":[{\"subject\":\"lin\",\"endedAt\":\"2026-11-23T12:00:00.5Z\"}]}";
        var fetches = new AtomicInteger();
        var fetch = Mono.fromSupplier(() -> fetches.incrementAndGet() == 1 ? "still starting" : list);
        try (var ended = new EndedTokens(fetch, Duration.ofHours(1))) {
            await().until(() -> fetches.get() == 1);

            ended.firstList().block();
            ended.firstList().block();

            assertThat(ended.validate(token("lin", NOON)).hasErrors()).isTrue();
            assertThat(fetches).hasValue(2);
        }
    }

    private EndedTokens startPolling() {
        return new EndedTokens(Mono.fromSupplier(responseBody::get), Duration.ofMillis(10));
    }

    private static Jwt token(String subject, Instant issuedAt) {
        return token(subject, issuedAt, "some");
    }

    private static Jwt token(String subject, Instant issuedAt, String signIn) {
        return Jwt.withTokenValue("token")
                .header("alg", "RS256")
                .subject(subject)
                .claim("sid", signIn)
                .issuedAt(issuedAt)
                .build();
    }
}
