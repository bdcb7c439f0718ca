package io.yike.booking.dispensing;

import io.yike.kit.name.BilingualName;
import io.yike.kit.name.Named;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An over-the-counter medicine that is dispensed by the piece.
///
/// @param perPersonPerDay the daily limit of pieces for one resident
/// @param perDay the daily limit of pieces for all residents together; null for no limit
/// @param retired whether the medicine is no longer dispensed
/// @param version increases with each edit
record Medicine(
        UUID id,
        UUID facilityId,
        BilingualName names,
        int perPersonPerDay,
        @Nullable Integer perDay,
        boolean retired,
        int version,
        Instant createdAt)
        implements Named {

    public Medicine edited(BilingualName newNames, int newPerPerson, @Nullable Integer newPerDay, boolean newRetired) {
        return new Medicine(id, facilityId, newNames, newPerPerson, newPerDay, newRetired, version + 1, createdAt);
    }
}
