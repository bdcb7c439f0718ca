package io.yike.kit.event;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The relay's backlog at its last poll.
///
/// @param oldest when the oldest pending event occurred
/// @param trouble why the last batch failed
record OutboxStatus(
        long pending, @Nullable Instant oldest, @Nullable String trouble) {

    static final OutboxStatus EMPTY = new OutboxStatus(0, null, null);

    Duration age(Instant now) {
        return oldest == null || oldest.isAfter(now) ? Duration.ZERO : Duration.between(oldest, now);
    }
}
