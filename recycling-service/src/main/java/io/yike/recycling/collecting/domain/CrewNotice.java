package io.yike.recycling.collecting.domain;

import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A change to a crew's work that someone else made.
///
/// @param grams the weight that was unloaded or transferred
/// @param amount what was added to the crew's account, in minor units
public record CrewNotice(
        UUID id,
        Kind kind,
        boolean byResident,
        @Nullable UUID stopId,
        @Nullable String reason,
        @Nullable Long grams,
        @Nullable Long amount,
        Instant at) {

    /// The type of change.
    public enum Kind {
        PICKUP_CANCELLED,
        PICKUP_MOVED,
        PICKUP_CHANGED,
        STOP_FINISHED,
        STOP_CORRECTED,
        SHIFT_STARTED,
        SHIFT_ENDED,
        SHIFT_SUSPENDED,
        SHIFT_RESUMED,
        UNLOADED,
        LOAD_GIVEN,
        LOAD_RECEIVED,
        PLANT_CHANGED,
        REFUNDED,
        ADJUSTED;

        /// Whether the change still matters in a later shift.
        public boolean outlastsShift() {
            return Set.of(STOP_CORRECTED, LOAD_GIVEN, LOAD_RECEIVED, PLANT_CHANGED, REFUNDED, ADJUSTED)
                    .contains(this);
        }
    }
}
