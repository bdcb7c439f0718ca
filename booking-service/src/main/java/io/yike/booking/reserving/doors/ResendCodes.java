package io.yike.booking.reserving.doors;

import io.yike.booking.facilities.ManageResources;
import io.yike.booking.locks.LockCodes;
import io.yike.booking.reserving.AccessCodes;
import io.yike.booking.reserving.Bookings;
import io.yike.kit.deadline.DeadlineHandler;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Sends the access codes of existing bookings to a resource's new lock. The codes themselves do not change.
@Component
class ResendCodes implements DeadlineHandler {

    private final Bookings bookings;
    private final AccessCodes codes;
    private final LockCodes lockCodes;

    ResendCodes(Bookings bookings, AccessCodes codes, LockCodes lockCodes) {
        this.bookings = bookings;
        this.codes = codes;
        this.lockCodes = lockCodes;
    }

    @Override
    public String kind() {
        return ManageResources.LOCK_CHANGED;
    }

    @Override
    public void on(String id, Instant now) {
        for (UUID bookingId : lockCodes.bookingsAtAnotherLock(UUID.fromString(id))) {
            if (bookings.findLocked(bookingId).isPresent() && codes.renumber(bookingId)) {
                lockCodes.revokeAll(bookingId, now);
                lockCodes.setAll(List.of(bookingId), now);
            }
        }
    }
}
