package io.yike.booking.reserving.doors;

import io.yike.booking.locks.LockCodes;
import io.yike.booking.locks.TakeLockStep;
import io.yike.booking.reserving.BookingNotices;
import io.yike.booking.reserving.Bookings;
import io.yike.kit.deadline.DeadlineHandler;
import java.time.Instant;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Publishes `booking.code_not_sent.v1`, unless the problem has gone in the meantime.
@Component
class ReportUnsentCode implements DeadlineHandler {

    private final Bookings bookings;
    private final BookingNotices notices;
    private final LockCodes lockCodes;

    ReportUnsentCode(Bookings bookings, BookingNotices notices, LockCodes lockCodes) {
        this.bookings = bookings;
        this.notices = notices;
        this.lockCodes = lockCodes;
    }

    @Override
    public String kind() {
        return TakeLockStep.NOT_SENT;
    }

    @Override
    public void on(String id, Instant now) {
        bookings.findLocked(UUID.fromString(id)).stream()
                .flatMap(booking -> lockCodes.currentOf(booking.id()).stream())
                .filter(code -> code.problem() != null)
                .findFirst()
                .ifPresent(notices::publishUnsent);
    }
}
