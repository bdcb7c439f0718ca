package io.yike.booking.reserving;

import io.yike.booking.BookingSettings;
import io.yike.booking.locking.LockCode;
import io.yike.booking.locking.LockCodes;
import io.yike.booking.locking.LockProvider;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.Decision;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// What the lock at a door asks.
@Component
public class OpenDoor {

    private final AccessCodes codes;
    private final ChangeBooking changeBooking;
    private final LockCodes lockCodes;
    private final LockProvider provider;
    private final BookingSettings settings;
    private final Clock clock;

    OpenDoor(
            AccessCodes codes,
            ChangeBooking changeBooking,
            LockCodes lockCodes,
            LockProvider provider,
            BookingSettings settings,
            Clock clock) {
        this.codes = codes;
        this.changeBooking = changeBooking;
        this.lockCodes = lockCodes;
        this.provider = provider;
        this.settings = settings;
        this.clock = clock;
    }

    /// What becomes of an opening from afar.
    public sealed interface Remote {

        record Open(Booking booking) implements Remote {}

        /// It has no code that is valid now.
        record NoCode() implements Remote {}

        /// Nothing of it has a lock at a provider.
        record NoLock() implements Remote {}

        record LockRefuses() implements Remote {}

        /// Nobody knows whether it is open.
        record Unreachable() implements Remote {}
    }

    /// Opens the locks of what is booked, and then begins the booking if it has not begun. Not in a
    /// transaction: the locks are asked outside of it.
    public Remote openFromAfar(UUID bookingId) {
        Instant now = clock.instant();
        boolean isValid = codes.find(bookingId)
                .filter(code -> !now.isBefore(code.valid().start())
                        && now.isBefore(code.valid().end()))
                .isPresent();
        if (!isValid) {
            return new Remote.NoCode();
        }
        List<LockCode> locks = lockCodes.present(bookingId);
        if (locks.isEmpty()) {
            return new Remote.NoLock();
        }
        for (LockCode lock : locks) {
            switch (provider.open(lock.lockId(), bookingId + "-" + now.toEpochMilli())) {
                case LockCode.Answer.Done() -> {
                    // The next.
                }
                case LockCode.Answer.Never _, LockCode.Answer.Full _ -> {
                    return new Remote.LockRefuses();
                }
                case LockCode.Answer.Unknown _ -> {
                    return new Remote.Unreachable();
                }
            }
        }
        return begin(bookingId).<Remote>map(Remote.Open::new).orElse(new Remote.NoCode());
    }

    /// The door is open; empty if the booking is not one that may begin.
    private Optional<Booking> begin(UUID bookingId) {
        return changeBooking
                .change(bookingId, booking -> booking.begin(clock.instant()))
                .flatMap(Decision::findBooking);
    }

    /// The lock's answer.
    public sealed interface Answer {

        record Open(Booking booking) implements Answer {}

        /// It opens nothing here now; counted.
        record Wrong() implements Answer {}

        /// Too many wrong ones.
        record Locked(Instant until) implements Answer {}
    }

    /// Opens, and begins the booking if it has not begun. A right code opens whatever others have tried before:
    /// few are valid at a door at one time, so whoever guesses has little hope, and whoever has booked is not
    /// locked out.
    @Transactional
    public Answer open(UUID resourceId, String code) {
        Instant now = clock.instant();
        Optional<Booking> booking = codes.findBooking(resourceId, code, now).flatMap(this::begin);
        if (booking.isPresent()) {
            return new Answer.Open(booking.get());
        }
        Optional<Instant> lockedSince =
                codes.findWrongCodesLocked(resourceId, settings.wrongCodes(), now.minus(settings.wrongCodesWithin()));
        if (lockedSince.isPresent()) {
            return new Answer.Locked(lockedSince.get().plus(settings.wrongCodesWithin()));
        }
        codes.addWrongCode(resourceId, now);
        return new Answer.Wrong();
    }
}
