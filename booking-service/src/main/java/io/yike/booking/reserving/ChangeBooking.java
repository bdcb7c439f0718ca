package io.yike.booking.reserving;

import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingEvent;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.Decision;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Lets something happen to a booking: locks it, asks it what it makes of the trigger, and writes down what changed
/// together with everything that follows. All triggers come through here, so none can change a booking without its
/// deadlines, its money, its code and whoever waits for its time.
@Component
public class ChangeBooking {

    private final Bookings bookings;
    private final BookingConsequences consequences;
    private final FreedTimes freedTimes;
    private final ReassignUnits makeWay;
    private final ClaimUnits claimUnits;

    ChangeBooking(
            Bookings bookings,
            BookingConsequences consequences,
            FreedTimes freedTimes,
            ReassignUnits makeWay,
            ClaimUnits claimUnits) {
        this.bookings = bookings;
        this.consequences = consequences;
        this.freedTimes = freedTimes;
        this.makeWay = makeWay;
        this.claimUnits = claimUnits;
    }

    /// Runs the trigger in the transaction in which the booking is locked.
    ///
    /// @return what the booking made of it; empty if there is no such booking
    @Transactional
    public Optional<Decision> change(UUID bookingId, Function<Booking, Decision> trigger) {
        return bookings.findLocked(bookingId).map(booking -> carryOut(booking, trigger.apply(booking)));
    }

    /// Writes down what was decided about a booking that the caller has locked.
    Decision carryOut(Booking before, Decision decision) {
        if (decision instanceof Decision.Changed(Booking changed, BookingEvent event)) {
            boolean hasEnded = changed.state() instanceof BookingState.Ended;
            boolean isDecided = before.times().size() > changed.times().size();
            if (hasEnded || isDecided) {
                freedTimes.prepare(before);
            }
            if (isDecided && !hasEnded) {
                claimUnits.keepOnly(changed);
            }
            bookings.save(changed, event);
            consequences.follow(changed, event);
            freedTimes.follow(changed);
            if (changed.state() instanceof BookingState.Overdue) {
                makeWay.makeWay(changed);
            }
            before.times().stream()
                    .filter(time -> !changed.times().contains(time))
                    .forEach(time -> freedTimes.offer(before.facilityId(), time));
        }
        return decision;
    }
}
