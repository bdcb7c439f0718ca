package io.yike.dispatch.delivering.domain;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// When something was done, and when it was told: a courier's page may have been where there is no reception.
public record ReportedTime(Instant at, Instant toldAt) {

    private static final Duration OLDEST = Duration.ofHours(24);

    /// By which a phone's clock may be off.
    private static final Duration CLOCKS_DIFFER = Duration.ofMinutes(2);

    /// Empty if it cannot have happened then.
    ///
    /// @param happenedAt null for now
    public static Optional<ReportedTime> told(@Nullable Instant happenedAt, Instant now) {
        if (happenedAt == null) {
            return Optional.of(new ReportedTime(now, now));
        }
        if (happenedAt.isBefore(now.minus(OLDEST)) || happenedAt.isAfter(now.plus(CLOCKS_DIFFER))) {
            return Optional.empty();
        }
        return Optional.of(new ReportedTime(happenedAt.isAfter(now) ? now : happenedAt, now));
    }

    /// The same, after what was done before it; empty if it cannot have been.
    public Optional<ReportedTime> after(Instant before) {
        if (!at.isBefore(before)) {
            return Optional.of(this);
        }
        return at.isBefore(before.minus(CLOCKS_DIFFER))
                ? Optional.empty()
                : Optional.of(new ReportedTime(before, toldAt));
    }

    public boolean isToldLater() {
        return at.isBefore(toldAt);
    }
}
