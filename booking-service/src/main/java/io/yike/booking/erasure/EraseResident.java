package io.yike.booking.erasure;

import io.yike.booking.facilities.Closures.BookingsAffected;
import io.yike.booking.reserving.CancelBooking;
import io.yike.kit.deadline.DeadlineHandler;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.id.Ids;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Erases a resident's personal data. It blocks new rows for the resident, cancels upcoming bookings under their
/// terms, and erases the data once nothing is in use and no cash is owed. Erasure is not requested before that, but a
/// use may have started since, or a cancelled booking was paid in cash; it is then rechecked every minute.
@Component
public class EraseResident implements DeadlineHandler {

    private static final Duration RECHECK_AFTER = Duration.ofMinutes(1);

    private final PersonalData personalData;
    private final CancelBooking cancelBooking;
    private final Deadlines deadlines;
    private final Ids ids;
    private final Clock clock;
    private final TypedTexts typedTexts;

    EraseResident(
            PersonalData personalData,
            CancelBooking cancelBooking,
            Deadlines deadlines,
            Ids ids,
            Clock clock,
            TypedTexts typedTexts) {
        this.personalData = personalData;
        this.cancelBooking = cancelBooking;
        this.deadlines = deadlines;
        this.ids = ids;
        this.clock = clock;
        this.typedTexts = typedTexts;
    }

    @Override
    public String kind() {
        return "resident-forget";
    }

    /// Starts the erasure of a resident. Runs in the caller's transaction.
    public void request(UUID residentId, UUID erasureId) {
        personalData.blockNewRows(residentId, clock.instant());
        personalData.addPendingErasure(erasureId, residentId);
        deadlines.set(kind(), erasureId.toString(), clock.instant());
    }

    /// What keeps a record from being erased now.
    public enum ErasureObstacle {
        IN_USE,
        CASH_OWED
    }

    /// Erases at once a resident id that only this service knows, and cancels its upcoming bookings for free.
    ///
    /// @return empty on success; otherwise the caller must roll its transaction back
    /// @throws BookingsAffected if it has more than `cancelsAtMost` upcoming bookings
    public Optional<ErasureObstacle> eraseLocal(UUID residentId, int cancelsAtMost) {
        personalData.blockNewRows(residentId, clock.instant());
        List<UUID> upcoming = personalData.upcomingBookings(residentId);
        upcoming.forEach(bookingId -> cancelBooking.cancelAtAnyFee(bookingId, true));
        if (personalData.ongoingUses(residentId).stream().anyMatch(PersonalData.OngoingUse::isCashOwed)) {
            return Optional.of(ErasureObstacle.CASH_OWED);
        }
        if (!eraseIfIdle(residentId)) {
            return Optional.of(ErasureObstacle.IN_USE);
        }
        if (upcoming.size() > cancelsAtMost) {
            throw new BookingsAffected(upcoming, 0);
        }
        return Optional.empty();
    }

    private boolean eraseIfIdle(UUID residentId) {
        if (!personalData.ongoingUses(residentId).isEmpty()) {
            return false;
        }
        typedTexts.erase(residentId);
        personalData.erase(residentId, ids.next());
        return true;
    }

    @Override
    public void on(String erasureId, Instant now) {
        personalData.findPendingErasure(UUID.fromString(erasureId)).ifPresent(residentId -> {
            personalData
                    .upcomingBookings(residentId)
                    .forEach(bookingId -> cancelBooking.cancelAtAnyFee(bookingId, false));
            if (eraseIfIdle(residentId)) {
                personalData.publishErased(UUID.fromString(erasureId), now);
            } else {
                deadlines.set(kind(), erasureId, now.plus(RECHECK_AFTER));
            }
        });
    }
}
