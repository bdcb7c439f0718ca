package io.yike.gateway.session;

import io.lettuce.core.SetArgs;
import java.time.Duration;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;
import tools.jackson.databind.json.JsonMapper;

/// Stores the sessions of all gateways in Redis. If Redis loses its data, users log in again.
@Component
class Sessions {

    private static final String SESSION_PREFIX = "session:";
    private static final String REFRESH_LOCK_PREFIX = "session-turn:";
    private static final String USER_SESSIONS_PREFIX = "sessions-of:";

    /// How long the refresh lock lasts. It exceeds the timeout of a token request, so that two requests never
    /// refresh at once.
    private static final Duration REFRESH_LOCK_LIFETIME = Duration.ofSeconds(10);

    /// The timeout of a write for which a request waits.
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(8);

    /// How long to retry storing refreshed tokens. It outlasts a failover, which Sentinel begins after 30 s by
    /// default.
    private static final Duration REFRESH_WRITE_TIMEOUT = Duration.ofSeconds(50);

    /// Retries, so that one slow response from Redis does not fail a request.
    private static final Retry RETRY =
            Retry.backoff(3, Duration.ofMillis(100)).onRetryExhaustedThrow((_, last) -> last.failure());

    private final ReactiveStringRedisTemplate redis;
    private final ReplicatedWrites writes;
    private final JsonMapper json;
    private final Duration life;

    Sessions(
            ReactiveStringRedisTemplate redis, ReplicatedWrites writes, JsonMapper json, SessionProperties properties) {
        this.redis = redis;
        this.writes = writes;
        this.json = json;
        this.life = properties.life();
    }

    /// Returns the decrypted session; empty if it does not exist.
    Mono<Session> find(SessionKey key) {
        return redis.opsForValue()
                .get(SESSION_PREFIX + key.name())
                .retryWhen(RETRY)
                .map(encrypted -> json.readValue(key.decrypt(encrypted), Session.class));
    }

    /// Stores the session of a login.
    Mono<Session> save(SessionKey key, Session session) {
        return save(key, session, WRITE_TIMEOUT);
    }

    /// Stores refreshed tokens. They exist nowhere else and the old ones are used up, so this retries longer.
    Mono<Session> saveRefreshed(SessionKey key, Session session) {
        return save(key, session, REFRESH_WRITE_TIMEOUT);
    }

    private Mono<Session> save(SessionKey key, Session session, Duration timeout) {
        String userSessionsKey = USER_SESSIONS_PREFIX + session.subject();
        String encrypted = key.encrypt(json.writeValueAsString(session));
        return writes.write(
                        primary -> {
                            primary.set(SESSION_PREFIX + key.name(), encrypted, SetArgs.Builder.px(life));
                            primary.sadd(userSessionsKey, key.name());
                            primary.pexpire(userSessionsKey, life.toMillis());
                        },
                        timeout)
                .thenReturn(session);
    }

    Mono<Void> end(SessionKey key, Session session) {
        return writes.write(
                primary -> {
                    primary.del(SESSION_PREFIX + key.name());
                    primary.srem(USER_SESSIONS_PREFIX + session.subject(), key.name());
                },
                WRITE_TIMEOUT);
    }

    /// Ends the user's sessions on all devices.
    Mono<Void> endAllOf(String subject) {
        return writes.write(
                primary -> {
                    primary.smembers(USER_SESSIONS_PREFIX + subject)
                            .forEach(name -> primary.del(SESSION_PREFIX + name));
                    primary.del(USER_SESSIONS_PREFIX + subject);
                },
                WRITE_TIMEOUT);
    }

    /// Tries to acquire the lock for refreshing the session's tokens.
    ///
    /// @param owner a random id of this attempt, so that a retry recognises its own lock after a lost response from
    ///     Redis
    Mono<Boolean> tryLockRefresh(SessionKey key, String owner) {
        String lockKey = REFRESH_LOCK_PREFIX + key.name();
        return redis.opsForValue()
                .setIfAbsent(lockKey, owner, REFRESH_LOCK_LIFETIME)
                .flatMap(isAcquired -> isAcquired
                        ? Mono.just(true)
                        : redis.opsForValue().get(lockKey).map(owner::equals).defaultIfEmpty(false))
                .retryWhen(RETRY);
    }

    /// Extends the lock until [#saveRefreshed] has ended. Otherwise, after a failover, another request could present
    /// the used refresh token and end the session.
    Mono<Void> extendRefreshLock(SessionKey key) {
        return redis.expire(REFRESH_LOCK_PREFIX + key.name(), REFRESH_LOCK_LIFETIME.plus(REFRESH_WRITE_TIMEOUT))
                .retryWhen(RETRY)
                .then();
    }

    /// Releases the refresh lock. A failure is ignored, because the lock expires by itself.
    Mono<Void> unlockRefresh(SessionKey key) {
        return redis.delete(REFRESH_LOCK_PREFIX + key.name())
                .retryWhen(RETRY)
                .then()
                .onErrorComplete();
    }
}
