package io.yike.dispatch.couriers;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/// Lets something be done for each courier every ten seconds only: couriers are heard of every other second, and
/// nothing depends on knowing it that soon. Each instance counts for itself.
public final class PerCourierThrottle {

    private static final Duration PAUSE = Duration.ofSeconds(10);

    private final Map<UUID, Instant> done = new ConcurrentHashMap<>();

    public boolean isDue(UUID courierId, Instant now) {
        Instant last = done.get(courierId);
        return last == null || Duration.between(last, now).compareTo(PAUSE) >= 0;
    }

    public void done(UUID courierId, Instant now) {
        done.put(courierId, now);
    }

    /// It is due at once.
    public void forget(UUID courierId) {
        done.remove(courierId);
    }
}
