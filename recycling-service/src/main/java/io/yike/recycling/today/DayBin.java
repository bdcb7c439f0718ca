package io.yike.recycling.today;

import io.yike.recycling.collecting.domain.Cause;
import io.yike.recycling.collecting.domain.Unplanned;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A bin that is due now, or was emptied today.
///
/// @param lateSince the day of a scheduled visit that it has missed
/// @param visitAt when the crew is expected, or emptied it
/// @param retryAt the earliest next attempt after a failed one, if that is still ahead
/// @param failure the reason that a crew gave at the last visit, which did not empty it
record DayBin(
        UUID binId,
        UUID pointId,
        String materialCode,
        State state,
        Cause cause,
        Instant raisedAt,
        @Nullable LocalDate lateSince,
        @Nullable Double fillPercent,
        @Nullable UUID crewId,
        @Nullable Instant visitAt,
        @Nullable Instant retryAt,
        @Nullable String failure,
        @Nullable Unplanned unplanned) {

    enum State {
        EMPTIED,
        ON_ROUTE,
        /// It is in a later load, or has not been planned yet.
        LATER_TODAY,
        UNPLANNED
    }

    boolean isUrgent() {
        return cause.isUrgent();
    }
}
