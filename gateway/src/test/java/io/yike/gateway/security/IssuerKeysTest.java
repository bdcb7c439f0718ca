package io.yike.gateway.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class IssuerKeysTest {

    private static final RSAKey KEY = key();

    private Instant now = Instant.parse("2026-11-26T10:00:00Z");
    private List<String> published = List.of("first");
    private boolean isUnavailable;
    private int fetches;

    private final IssuerKeys keys = new IssuerKeys(Mono.defer(this::fetch), Duration.ofSeconds(1), new TestClock());

    @Test
    void hasTheKeysIfTheIssuerStopsBeforeTheFirstToken() {
        keys.prefetch();
        isUnavailable = true;

        assertThat(keysOf("first")).hasSize(1);
    }

    @Test
    void fetchesAtOnceIfTheIssuerStartedLater() {
        isUnavailable = true;
        keys.prefetch();
        isUnavailable = false;

        assertThat(keysOf("first")).hasSize(1);
    }

    @Test
    void fetchesOnceForManyUnknownKeyIds() {
        assertThat(keysOf("first")).hasSize(1);
        for (int i = 0; i < 100; i++) {
            assertThat(keysOf("made-up-" + i)).isEmpty();
        }

        assertThat(fetches).isEqualTo(1);
    }

    @Test
    void fetchesANewKeyAfterTheMinimumInterval() {
        assertThat(keysOf("first")).hasSize(1);
        published = List.of("first", "second");

        assertThat(keysOf("second")).isEmpty();
        now = now.plusSeconds(1);

        assertThat(keysOf("second")).hasSize(1);
        assertThat(fetches).isEqualTo(2);
    }

    @Test
    void keepsCachedKeysWhileTheIssuerIsUnavailable() {
        assertThat(keysOf("first")).hasSize(1);
        isUnavailable = true;
        now = now.plusSeconds(1);

        assertThatIllegalStateException().isThrownBy(() -> keysOf("made-up"));
        assertThatIllegalStateException().isThrownBy(() -> keysOf("made-up"));
        assertThat(keysOf("first")).hasSize(1);
        assertThat(fetches).isEqualTo(2);
    }

    @Test
    void dropsAKeyThatTheIssuerWithdrew() {
        assertThat(keysOf("first")).hasSize(1);
        published = List.of("second");
        now = now.plus(Duration.ofMinutes(4));
        assertThat(keysOf("first")).hasSize(1);

        now = now.plus(Duration.ofMinutes(1));

        assertThat(keysOf("first")).isEmpty();
        assertThat(fetches).isEqualTo(2);
    }

    @Test
    void usesOldKeysAndRetriesEachMinuteDuringAnOutage() {
        assertThat(keysOf("first")).hasSize(1);
        isUnavailable = true;
        now = now.plus(Duration.ofMinutes(5));

        assertThat(keysOf("first")).hasSize(1);
        assertThat(keysOf("first")).hasSize(1);
        assertThat(fetches).isEqualTo(2);
        now = now.plus(Duration.ofMinutes(1));
        assertThat(keysOf("first")).hasSize(1);
        assertThat(fetches).isEqualTo(3);
    }

    @Test
    void fetchesNoKeyForAnUnsupportedAlgorithm() {
        for (String algorithm : List.of("HS256", "HS512", "FOO")) {
            assertThat(keys.of(new SignedJWT(
                                    new JWSHeader.Builder(JWSAlgorithm.parse(algorithm))
                                            .keyID("first")
                                            .build(),
                                    new JWTClaimsSet.Builder().build()))
                            .collectList()
                            .block())
                    .isEmpty();
        }

        assertThat(fetches).isZero();
    }

    private Mono<JWKSet> fetch() {
        fetches++;
        return isUnavailable
                ? Mono.error(new IllegalStateException("away"))
                : Mono.just(
                        new JWKSet(published.stream().map(IssuerKeysTest::named).toList()));
    }

    private List<JWK> keysOf(String keyId) {
        SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(keyId).build(), new JWTClaimsSet.Builder().build());
        return Objects.requireNonNull(keys.of(token).collectList().block());
    }

    private static JWK named(String keyId) {
        return new RSAKey.Builder(KEY).keyID(keyId).build();
    }

    private static RSAKey key() {
        try {
            return new RSAKeyGenerator(2048).generate();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    private final class TestClock extends Clock {

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }

        @Override
        public Instant instant() {
            return now;
        }
    }
}
