package io.yike.booking.reserving;

import io.yike.booking.facilities.BlockRooms;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingEvent;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.ChangeReason;
import io.yike.booking.reserving.domain.Decision;
import io.yike.booking.visits.Visits;
import java.time.Clock;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Runs a command on a booking: locks the booking, applies the command, and saves the change. All commands pass
/// through here, so each change also updates deadlines, payments, the access code and the waiting list.
@Component
public class ChangeBooking {

    /// What causes a command, as far as the command itself does not show it.
    public enum Cause {
        KEEPER,
        CLOSURE,
        /// The booking was not started in time.
        NO_SHOW_DEADLINE,
        OTHER;

        public static Cause of(boolean byKeeper) {
            return byKeeper ? KEEPER : OTHER;
        }
    }

    private final Bookings bookings;
    private final BookingConsequences consequences;
    private final FreedTimes freedTimes;
    private final ReassignUnits reassignUnits;
    private final ClaimUnits claimUnits;
    private final Visits visits;
    private final Clock clock;
    private final BlockRooms blockRooms;

    ChangeBooking(
            Bookings bookings,
            BookingConsequences consequences,
            FreedTimes freedTimes,
            ReassignUnits reassignUnits,
            ClaimUnits claimUnits,
            Visits visits,
            Clock clock,
            BlockRooms blockRooms) {
        this.bookings = bookings;
        this.consequences = consequences;
        this.freedTimes = freedTimes;
        this.reassignUnits = reassignUnits;
        this.claimUnits = claimUnits;
        this.visits = visits;
        this.clock = clock;
        this.blockRooms = blockRooms;
    }

    /// Locks the booking and applies the command in one transaction.
    ///
    /// @return the command's outcome; empty if the booking does not exist
    @Transactional
    public Optional<Decision> change(UUID bookingId, Function<Booking, Decision> trigger) {
        return change(bookingId, Cause.OTHER, trigger);
    }

    /// Locks the booking and applies a command whose cause decides which party is notified.
    @Transactional
    public Optional<Decision> change(UUID bookingId, Cause cause, Function<Booking, Decision> trigger) {
        return bookings.findLocked(bookingId).map(booking -> saveDecision(booking, cause, trigger.apply(booking)));
    }

    /// Saves a decision about a booking that the caller has locked, with its consequences.
    public Decision saveDecision(Booking before, Cause cause, Decision decision) {
        if (decision instanceof Decision.Changed(Booking changed, BookingEvent event)) {
            boolean hasEnded = changed.state() instanceof BookingState.Ended;
            boolean isDecided = before.times().size() > changed.times().size();
            if (hasEnded || isDecided) {
                freedTimes.lockForOffers(before);
            }
            if (changed.state() instanceof BookingState.Cancelled(var _, var _, var why)
                    && why != null
                    && why.blocksRooms()) {
                blockRooms.block(
                        changed.lines().stream().map(Booking.Line::resourceId).toList(),
                        changed.span(),
                        clock.instant());
            }
            if (isDecided && !hasEnded) {
                claimUnits.releaseUnusedTime(changed);
            }
            ChangeReason reason = reason(before, cause, changed, event);
            bookings.save(changed, event, reason);
            if (changed.isVisit()) {
                updateVisit(before, changed, reason);
            }
            consequences.apply(changed, event);
            freedTimes.afterChange(changed);
            if (changed.state() instanceof BookingState.Overdue) {
                reassignUnits.reassign(changed);
            }
            before.times().stream()
                    .filter(time -> !changed.times().contains(time))
                    .forEach(time -> freedTimes.offer(before.facilityId(), time));
        }
        return decision;
    }

    /// A visit that has ended begins its retention period, and one with a new start needs a new departure.
    private void updateVisit(Booking before, Booking changed, @Nullable ChangeReason reason) {
        if (changed.state() instanceof BookingState.Ended) {
            visits.markEnded(changed.id(), reason == ChangeReason.WORKER_ABSENT, clock.instant());
        } else if (before.state() instanceof BookingState.Upcoming
                && changed.state() instanceof BookingState.Upcoming
                && !before.span().start().equals(changed.span().start())) {
            visits.assign(changed.id(), null);
        }
    }

    private @Nullable ChangeReason reason(Booking before, Cause cause, Booking changed, BookingEvent event) {
        boolean wasRequested = before.state() instanceof BookingState.Requested;
        // A hold with a consent is still being arranged with the resident, at the counter or by phone.
        boolean isKeepersDecision =
                cause == Cause.KEEPER && !(before.state() instanceof BookingState.Held && before.consent() != null);
        return switch (event) {
            case CONFIRMED -> wasRequested ? ChangeReason.APPROVED : null;
            case CHANGED -> {
                if (wasRequested
                        && changed.state() instanceof BookingState.Confirmed(var notMoved)
                        && notMoved != null) {
                    yield ChangeReason.MOVE_REFUSED;
                }
                if (cause == Cause.CLOSURE) {
                    yield ChangeReason.CLOSED;
                }
                yield isKeepersDecision ? ChangeReason.CHANGED_BY_KEEPER : null;
            }
            case CANCELLED ->
                switch (cause) {
                    case KEEPER -> isMereHold(before) ? null : ChangeReason.CANCELLED_BY_KEEPER;
                    case CLOSURE -> isMereHold(before) ? null : ChangeReason.CLOSED;
                    case NO_SHOW_DEADLINE -> before.isVisit() ? ChangeReason.WORKER_ABSENT : ChangeReason.UNAVAILABLE;
                    case OTHER -> before.findConfirmedTime().isPresent() ? ChangeReason.WITHDRAWN : null;
                };
            default -> null;
        };
    }

    /// Whether the resident has neither confirmed the booking nor been offered it, so that its end needs no notice.
    private boolean isMereHold(Booking booking) {
        return booking.state() instanceof BookingState.Held && !bookings.isWaitingListOffer(booking.id());
    }
}
