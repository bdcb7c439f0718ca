package io.yike.drills.history;

import io.yike.cli.invariants.InvariantCheck.Harm;
import io.yike.cli.invariants.InvariantCheck.Invariant;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.CancellableWait;
import io.yike.demo.city.api.RequestObserver;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Counts a client's waiting time only while every part is healthy, so that a slow restart does not look like a stuck
/// order. An order that waits a minute of that time for its response is a violation.
public final class Patience implements RequestObserver, AutoCloseable {

    private static final Duration LONGEST_WAIT = Duration.ofSeconds(60);

    /// After an outage of this length, time counts again. Otherwise a part that never recovers would hang the run.
    private static final Duration LONGEST_OUTAGE = Duration.ofMinutes(10);

    private static final Duration POLL = Duration.ofSeconds(2);

    private final RequestObserver next;
    private final Clock clock;
    private final CancellableWait watching = new CancellableWait();
    private final Map<String, Instant> waitingSince = new HashMap<>();
    private final Set<String> answered = new HashSet<>();
    private final Map<String, Duration> tooLong = new TreeMap<>();
    private Instant checkedAt;
    private Duration outage = Duration.ZERO;
    private Duration downtime = Duration.ZERO;

    public Patience(RequestObserver next, Clock clock) {
        this.next = next;
        this.clock = clock;
        this.checkedAt = clock.instant();
    }

    /// Polls the platform's health until [#close()]. Until this is called, the platform counts as healthy.
    public void watch(BooleanSupplier isHealthy) {
        recordHealth(true);
        Thread.ofVirtual().name("health").start(() -> {
            while (watching.wait(POLL)) {
                recordHealth(isHealthy.getAsBoolean());
            }
        });
    }

    /// Records the health of the time since the previous call.
    synchronized void recordHealth(boolean isHealthy) {
        Instant now = clock.instant();
        Duration passed = Duration.between(checkedAt, now);
        checkedAt = now;
        outage = isHealthy ? Duration.ZERO : outage.plus(passed);
        if (!isHealthy && outage.compareTo(LONGEST_OUTAGE) <= 0) {
            downtime = downtime.plus(passed);
        }
    }

    @Override
    public synchronized Duration downtime() {
        return downtime;
    }

    /// Returns the time of a clock that stands still during an outage.
    public Instant healthyTime() {
        return clock.instant().minus(downtime());
    }

    @Override
    public Attempt sent(String clientId, String method, String path, @Nullable String idempotencyKey) {
        Attempt attempt = next.sent(clientId, method, path, idempotencyKey);
        if (!method.equals("POST") || !path.equals("/v1/orders")) {
            return attempt;
        }
        String order = idempotencyKey + " of " + clientId;
        begin(order);
        return new Attempt() {
            @Override
            public void answered(int status, byte[] body) {
                attempt.answered(status, body);
                // After a 401, the client retries with a new token.
                measure(order, status != 401 && !ApiClient.isRetried(status, body));
            }

            @Override
            public void unanswered(IOException failure) {
                attempt.unanswered(failure);
                measure(order, false);
            }
        };
    }

    @Override
    public void gaveUp(String path, String reason) {
        next.gaveUp(path, reason);
    }

    private synchronized void begin(String order) {
        if (!answered.contains(order)) {
            waitingSince.putIfAbsent(order, healthyTime());
        }
    }

    private synchronized void measure(String order, boolean isFinal) {
        Instant since = waitingSince.get(order);
        if (since == null) {
            return;
        }
        Duration waited = Duration.between(since, healthyTime());
        if (waited.compareTo(LONGEST_WAIT) >= 0) {
            tooLong.put(order, waited);
        }
        if (isFinal) {
            waitingSince.remove(order);
            answered.add(order);
        }
    }

    public synchronized Invariant check() {
        return new Invariant(
                1,
                Harm.STUCK,
                "No order waits " + LONGEST_WAIT.toSeconds() + " s for a response from healthy services",
                answered.size() + waitingSince.size(),
                tooLong.entrySet().stream()
                        .map(order -> "the order with the key " + order.getKey() + " waited "
                                + order.getValue().toSeconds() + " s")
                        .toList());
    }

    @Override
    public void close() {
        watching.cancel();
    }
}
