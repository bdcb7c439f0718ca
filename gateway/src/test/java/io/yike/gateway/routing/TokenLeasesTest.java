package io.yike.gateway.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.engines.TemporaryRedis;
import io.yike.gateway.routing.RedisBuckets.Bucket;
import io.yike.gateway.routing.RedisBuckets.Grant;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import reactor.core.publisher.Mono;

/// Runs against a real Redis. The gateways' clock stands still unless a test moves it.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TokenLeasesTest {

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger roundTrips = new AtomicInteger();
    private TemporaryRedis server;
    private LettuceConnectionFactory connections;
    private StringRedisTemplate redis;
    private RedisBuckets buckets;

    @BeforeAll
    void start() throws IOException {
        server = TemporaryRedis.start();
        connections = new LettuceConnectionFactory("127.0.0.1", server.port());
        connections.start();
        redis = new StringRedisTemplate(connections);
        buckets = new RedisBuckets(connections);
    }

    @AfterAll
    void stop() {
        connections.destroy();
        server.close();
    }

    @Test
    void servesABusyClientWithOneRoundTripInTen() {
        Bucket bucket = bucket();
        roundTrips.set(0);

        assertThat(admitted(bucket, 100, List.of(gateway()))).isEqualTo(100);

        assertThat(roundTrips).hasValue(10);
    }

    @Test
    void admitsExactlyTheBurst() {
        assertThat(admitted(bucket(), 450, List.of(gateway()))).isEqualTo(400);
    }

    @Test
    void sharesTheBurstBetweenGateways() {
        assertThat(admitted(bucket(), 450, List.of(gateway(), gateway(), gateway())))
                .isEqualTo(400);
    }

    @Test
    void dropsABatchAtTheNextRefill() {
        Bucket bucket = bucket();
        TokenLeases gateway = gateway();
        admitted(bucket, 1, List.of(gateway));
        assertThat(gateway.takeLeased(bucket)).isTrue();

        nanos.addAndGet(Duration.ofSeconds(1).toNanos());

        assertThat(gateway.takeLeased(bucket)).isFalse();
    }

    @Test
    void grantsNoBatchThatTheNextRefillWouldNotReplace() {
        Bucket bucket = bucket();
        setTokens(bucket, 203);

        assertThat(take(bucket, 10).tokens()).isEqualTo(3);
        assertThat(take(bucket, 10).tokens()).isEqualTo(1);
    }

    @Test
    void refillsABucketUpToItsBurst() {
        Bucket bucket = bucket();
        setTokens(bucket, 0);
        redis.opsForValue().set(key(bucket, "timestamp"), "1");

        Grant grant = take(bucket, 10);

        assertThat(grant.validFor()).isPositive().isLessThanOrEqualTo(Duration.ofSeconds(1));
        assertThat(redis.opsForValue().get(key(bucket, "tokens"))).isEqualTo(Long.toString(400 - grant.tokens()));
    }

    private static Bucket bucket() {
        return new Bucket("client", UUID.randomUUID().toString(), 200, 400);
    }

    private TokenLeases gateway() {
        return new TokenLeases(
                (bucket, maxTokens) -> {
                    roundTrips.incrementAndGet();
                    return Mono.just(take(bucket, maxTokens));
                },
                nanos::get);
    }

    private int admitted(Bucket bucket, int requests, List<TokenLeases> gateways) {
        int admitted = 0;
        for (int i = 0; i < requests; i++) {
            TokenLeases gateway = gateways.get(i % gateways.size());
            if (gateway.takeLeased(bucket)
                    || Boolean.TRUE.equals(gateway.takeShared(bucket).block())) {
                admitted++;
            }
        }
        return admitted;
    }

    /// Takes tokens, then prevents the next refill by dating the last one in the future, because Redis's clock
    /// cannot be stopped.
    private Grant take(Bucket bucket, int maxTokens) {
        Grant grant = Objects.requireNonNull(buckets.take(bucket, maxTokens).block());
        preventRefill(bucket);
        return grant;
    }

    private void setTokens(Bucket bucket, int tokens) {
        redis.opsForValue().set(key(bucket, "tokens"), Integer.toString(tokens));
        preventRefill(bucket);
    }

    private void preventRefill(Bucket bucket) {
        redis.opsForValue().set(key(bucket, "timestamp"), "99999999999");
        redis.persist(key(bucket, "tokens"));
    }

    private static String key(Bucket bucket, String part) {
        return "request_rate_limiter.{client." + bucket.key() + "}." + part;
    }
}
