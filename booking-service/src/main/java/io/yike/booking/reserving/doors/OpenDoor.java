package io.yike.booking.reserving.doors;

import io.yike.booking.BookingSettings;
import io.yike.booking.locks.LockCode;
import io.yike.booking.locks.LockCodes;
import io.yike.booking.locks.LockProvider;
import io.yike.booking.reserving.AccessCodes;
import io.yike.booking.reserving.ChangeBooking;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingRefusal.StateRefusal;
import io.yike.booking.reserving.domain.Decision;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Opens doors: checks a code that a lock reports, or opens a booking's locks remotely.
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

    /// The outcome of opening a door remotely.
    public sealed interface RemoteResult {

        record Open(Booking booking) implements RemoteResult {}

        /// The booking has no access code that is valid now.
        record NoCode() implements RemoteResult {}

        /// None of the booked resources has a lock at the provider.
        record NoLock() implements RemoteResult {}

        record LockRefuses() implements RemoteResult {}

        /// The provider gave no clear response, so the door may or may not be open.
        record Unreachable() implements RemoteResult {}
    }

    /// Opens the locks of the booked resources, and then starts the booking if it has not started. It calls the
    /// provider, so it must not run in a transaction.
    public RemoteResult openRemotely(UUID bookingId) {
        Instant now = clock.instant();
        boolean isValid = codes.find(bookingId)
                .filter(code -> !now.isBefore(code.valid().start())
                        && now.isBefore(code.valid().end()))
                .isPresent();
        if (!isValid) {
            return new RemoteResult.NoCode();
        }
        List<LockCode> locks = lockCodes.currentOf(bookingId);
        if (locks.isEmpty()) {
            return new RemoteResult.NoLock();
        }
        for (LockCode lock : locks) {
            switch (provider.open(lock.lockId(), bookingId + "-" + now.toEpochMilli())) {
                case LockCode.Response.Done() -> {
                    // Continue with the next lock.
                }
                case LockCode.Response.PermanentFailure _, LockCode.Response.Full _ -> {
                    return new RemoteResult.LockRefuses();
                }
                case LockCode.Response.Unknown _ -> {
                    return new RemoteResult.Unreachable();
                }
            }
        }
        return begin(bookingId).<RemoteResult>map(RemoteResult.Open::new).orElse(new RemoteResult.NoCode());
    }

    /// Starts the booking after its door was opened. Returns empty if its state does not allow that. A visit's code
    /// opens nothing, because a device could otherwise guess it and record an arrival.
    private Optional<Booking> begin(UUID bookingId) {
        return changeBooking
                .change(
                        bookingId,
                        booking -> booking.isVisit()
                                ? new Decision.Denied(StateRefusal.NOT_CHANGEABLE)
                                : booking.begin(clock.instant()))
                .flatMap(Decision::findBooking);
    }

    /// The response to a lock that reports an entered code.
    public sealed interface CodeResult {

        record Open(Booking booking) implements CodeResult {}

        /// The code is not valid at this door now. The attempt counts towards a lockout.
        record Wrong() implements CodeResult {}

        /// Too many wrong codes have caused a lockout.
        record Locked(Instant until) implements CodeResult {}
    }

    /// Checks a code, and starts its booking if it has not started. A correct code works even during a lockout: few
    /// codes are valid at a door at one time, so guessing is unlikely to succeed, and a resident with a booking is
    /// never locked out.
    @Transactional
    public CodeResult open(UUID resourceId, String code) {
        Instant now = clock.instant();
        Optional<Booking> booking = codes.findBooking(resourceId, code, now).flatMap(this::begin);
        if (booking.isPresent()) {
            return new CodeResult.Open(booking.get());
        }
        Optional<Instant> lockedSince =
                codes.findLockoutStart(resourceId, settings.wrongCodes(), now.minus(settings.wrongCodesWithin()));
        if (lockedSince.isPresent()) {
            return new CodeResult.Locked(lockedSince.get().plus(settings.wrongCodesWithin()));
        }
        codes.addWrongCode(resourceId, now);
        return new CodeResult.Wrong();
    }
}
