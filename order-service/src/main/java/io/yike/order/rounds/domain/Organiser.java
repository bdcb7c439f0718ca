package io.yike.order.rounds.domain;

import io.yike.order.ordering.domain.Collecting;
import io.yike.order.quoting.domain.Window;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// One resident's time as the organiser of a pickup point.
///
/// @param residentId null after an erasure, like `name`
/// @param until null for the current organiser
public record Organiser(
        UUID id,
        @Nullable UUID residentId,
        @Nullable String name,
        Instant since,
        @Nullable Instant until) {

    public boolean isAnyOf(Set<UUID> residentIds) {
        return residentId != null && residentIds.contains(residentId);
    }

    /// Whether the organiser needs the bags of a round with this window: from taking over a point whose bags may still
    /// wait, until three days after the window.
    public boolean needsBagsOf(Window window, Instant now) {
        return since.isBefore(window.end().plus(Collecting.AT_POINT))
                && now.isBefore(window.end().plus(Duration.ofDays(3)));
    }

    @Override
    public String toString() {
        return "Organiser[" + id + "]";
    }
}
