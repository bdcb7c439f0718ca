package io.yike.booking.reserving;

import io.yike.booking.BookingSettings;
import io.yike.booking.availability.domain.LoanCalendar;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.locks.LockCodes;
import io.yike.booking.payments.Purpose;
import io.yike.booking.payments.SettlePayments;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingEvent;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.BookingState.Confirmed;
import io.yike.booking.reserving.domain.BookingState.Ended;
import io.yike.booking.reserving.domain.BookingState.Held;
import io.yike.booking.reserving.domain.BookingState.InUse;
import io.yike.booking.reserving.domain.BookingState.Overdue;
import io.yike.booking.reserving.domain.BookingState.Requested;
import io.yike.booking.reserving.domain.Charges;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.time.Span;
import io.yike.payments.Money;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Keeps a booking's deadlines, claims, payments and access code in line with its state.
@Component
public class BookingConsequences {

    public static final String HOLD = "booking-hold";
    public static final String DECISION = "booking-decision";
    public static final String NO_SHOW = "booking-no-show";
    public static final String DEPOSIT = "booking-deposit";
    public static final String SELF_START = "booking-self-start";
    public static final String END = "booking-end";

    private final Deadlines deadlines;
    private final Disruptions disruptions;
    private final Claims claims;
    private final AccessCodes codes;
    private final LockCodes lockCodes;
    private final Resources resources;
    private final SettlePayments settlePayments;
    private final CounterPayments counterPayments;
    private final BookingSettings settings;
    private final Clock clock;
    private final Loans loans;
    private final Facilities facilities;

    BookingConsequences(
            Deadlines deadlines,
            Disruptions disruptions,
            Claims claims,
            AccessCodes codes,
            LockCodes lockCodes,
            Resources resources,
            SettlePayments settlePayments,
            CounterPayments counterPayments,
            BookingSettings settings,
            Clock clock,
            Loans loans,
            Facilities facilities) {
        this.deadlines = deadlines;
        this.disruptions = disruptions;
        this.claims = claims;
        this.codes = codes;
        this.lockCodes = lockCodes;
        this.resources = resources;
        this.settlePayments = settlePayments;
        this.counterPayments = counterPayments;
        this.settings = settings;
        this.clock = clock;
        this.loans = loans;
        this.facilities = facilities;
    }

    /// Sets up the deadlines and code that the new state needs, and removes those that it does not.
    void apply(Booking booking, BookingEvent event) {
        String id = booking.id().toString();
        switch (booking.state()) {
            case Held(var until) -> deadlines.set(HOLD, id, until);
            case Requested(var until, var _) -> {
                releaseSurplus(booking);
                deadlines.clear(HOLD, id);
                deadlines.clear(NO_SHOW, id);
                deadlines.set(DECISION, id, until);
                revokeCode(booking);
            }
            case Confirmed _ -> {
                releaseSurplus(booking);
                deadlines.clear(HOLD, id);
                deadlines.clear(DECISION, id);
                deadlines.set(NO_SHOW, id, noShowDeadline(booking));
                if (isSelfService(booking)) {
                    deadlines.set(SELF_START, id, booking.span().start());
                }
                scheduleReminder(booking);
                issueCode(booking);
            }
            case InUse _ -> {
                deadlines.clear(NO_SHOW, id);
                deadlines.clear(ReassignUnits.LATE, id);
                scheduleEnd(booking, isLoan(booking));
                if (event == BookingEvent.CHANGED) {
                    issueCode(booking);
                }
            }
            case Overdue _ -> {
                revokeCode(booking);
                scheduleEnd(booking, isLoan(booking));
            }
            case Ended ended -> {
                settle(booking, ended);
                deadlines.clear(HOLD, id);
                deadlines.clear(DECISION, id);
                deadlines.clear(NO_SHOW, id);
                deadlines.clear(END, id);
                deadlines.clear(RemindResident.KIND, id);
                deadlines.clear(ReassignUnits.LATE, id);
                deadlines.clear(RemindBorrower.KIND, id);
                claims.release(booking.id());
                revokeCode(booking);
            }
        }
    }

    /// Schedules the reminder, unless the booking starts so soon that the reminder time has passed.
    private void scheduleReminder(Booking booking) {
        String id = booking.id().toString();
        Instant due = booking.span().start().minus(RemindResident.BEFORE);
        if (due.isAfter(clock.instant())) {
            deadlines.set(RemindResident.KIND, id, due);
        } else {
            deadlines.clear(RemindResident.KIND, id);
        }
    }

    /// Sets the deadlines of a booking that has started: its end, unless it is overdue, and a loan's next reminder.
    public void scheduleEnd(Booking booking, boolean isLoan) {
        String id = booking.id().toString();
        if (booking.state() instanceof InUse) {
            deadlines.set(END, id, booking.span().end());
        }
        if (isLoan) {
            RemindBorrower.nextReminder(booking, clock.instant())
                    .ifPresent(due -> deadlines.set(RemindBorrower.KIND, id, due));
        }
    }

    /// Whether the booking is for something that a borrower takes away.
    boolean isLoan(Booking booking) {
        return resourcesOf(booking).anyMatch(Resource::isLent);
    }

    private boolean isSelfService(Booking booking) {
        return resourcesOf(booking)
                .allMatch(resource -> resource.profile().rules().selfService());
    }

    /// Whether the booking counts as started by now, although no arrival was recorded.
    boolean startsByItself(Booking booking, Instant now) {
        return booking.state() instanceof Confirmed
                && !now.isBefore(booking.span().start())
                && isSelfService(booking)
                && !counterPayments.isUnpaid(booking)
                && !disruptions.isDelayed(booking.id());
    }

    private Stream<Resource> resourcesOf(Booking booking) {
        return booking.lines().stream().flatMap(line -> resources.find(line.resourceId()).stream());
    }

    /// Releases the payments that a lower fee no longer needs. A booking that was unpaid and is now free gets its
    /// code.
    public void afterWaiver(Booking booking) {
        if (booking.state() instanceof Confirmed || booking.state() instanceof Requested) {
            releaseSurplus(booking);
        }
        if (booking.state() instanceof Confirmed && codes.find(booking.id()).isEmpty()) {
            issueCode(booking);
        }
    }

    /// Gives the resident a whole no-show period from now, unless the booking has not started yet.
    public void restartNoShowPeriod(Booking booking) {
        Instant now = clock.instant();
        if (now.isAfter(booking.span().start())) {
            deadlines.set(
                    NO_SHOW,
                    booking.id().toString(),
                    Collections.max(List.of(now.plus(noShowPeriod(booking)), noShowDeadline(booking))));
        }
    }

    /// Releases payments for time that the booking has given up or was refused.
    private void releaseSurplus(Booking booking) {
        Charges charges = booking.charges();
        settlePayments.releaseBeyond(
                booking.id(),
                charges == null
                        ? 0
                        : charges.fee().max(charges.approved().fee()).amount());
    }

    /// Decides how much of the held fee and deposit to capture, now that the booking has ended.
    private void settle(Booking booking, Ended ended) {
        Charges charges = booking.charges();
        if (charges == null) {
            return;
        }
        Money none = Money.zero(charges.fee().currency());
        switch (ended) {
            case BookingState.Cancelled(Money kept, var _, var _) -> {
                settlePayments.settle(booking.id(), Purpose.FEE, kept == null ? none : kept);
                settlePayments.settle(booking.id(), Purpose.DEPOSIT, none);
            }
            case BookingState.NoShow _ -> {
                settlePayments.settle(
                        booking.id(), Purpose.FEE, disruptions.isDisrupted(booking.id()) ? none : charges.fee());
                settlePayments.settle(booking.id(), Purpose.DEPOSIT, none);
            }
            case BookingState.Completed _ -> {
                settlePayments.settle(booking.id(), Purpose.FEE, charges.fee());
                if (charges.deposit().isPositive()) {
                    deadlines.set(
                            DEPOSIT, booking.id().toString(), clock.instant().plus(settings.depositFor()));
                }
            }
            case BookingState.Expired _, BookingState.NotApproved _ -> settlePayments.release(booking.id());
        }
    }

    /// Issues a new access code for the booking's time, and revokes the previous one. An unpaid booking gets none.
    public void issueCode(Booking booking) {
        if (counterPayments.isUnpaid(booking)) {
            return;
        }
        revokeCode(booking);
        issueCodes(booking.facilityId(), List.of(booking));
    }

    /// Issues the access codes of a facility's paid bookings that have none.
    public void issueCodes(UUID facilityId, List<Booking> paid) {
        Map<UUID, Span> validities = paid.stream()
                .collect(Collectors.toMap(
                        Booking::id, booking -> booking.span().widened(settings.codeBefore(), Duration.ZERO)));
        codes.issue(facilityId, validities);
        lockCodes.setAll(validities.keySet(), clock.instant());
    }

    public void revokeCode(Booking booking) {
        codes.revoke(booking.id());
        lockCodes.revokeAll(booking.id(), clock.instant());
    }

    /// Returns the time at which an unused booking becomes a no-show. A loan by days can be collected all day.
    public Instant noShowDeadline(Booking booking) {
        Instant deadline = booking.span().start().plus(noShowPeriod(booking));
        if (!loans.isByDays(booking.id())) {
            return deadline;
        }
        LoanCalendar calendar =
                LoanCalendar.of(facilities.find(booking.facilityId()).orElseThrow());
        return Collections.max(
                List.of(deadline, calendar.endOn(calendar.dayOf(booking.span().start()))));
    }

    private Duration noShowPeriod(Booking booking) {
        return resourcesOf(booking)
                .map(resource -> resource.profile().rules().noShow())
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }
}
