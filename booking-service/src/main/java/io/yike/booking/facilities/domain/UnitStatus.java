package io.yike.booking.facilities.domain;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Where a unit is.
public sealed interface UnitStatus {

    /// The unit is with no borrower.
    enum NotOut implements UnitStatus {
        ON_SHELF,
        DAMAGED,
        LOST,
        RETIRED
    }

    /// The unit is handed out, whatever its condition.
    record Out(UUID bookingId, @Nullable String residentName, Instant due, boolean isOverdue) implements UnitStatus {}
}
