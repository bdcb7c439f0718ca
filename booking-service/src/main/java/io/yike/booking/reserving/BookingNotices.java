package io.yike.booking.reserving;

import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.locks.LockCode;
import io.yike.booking.payments.Purpose;
import io.yike.booking.payments.RefundParts;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingEvent;
import io.yike.booking.reserving.refunds.PlanRefund;
import io.yike.contracts.event.AccountBookingAdjusted;
import io.yike.contracts.event.BookedLine;
import io.yike.contracts.event.BookingChanged;
import io.yike.contracts.event.BookingCharged;
import io.yike.contracts.event.BookingCodeNotSent;
import io.yike.contracts.event.BookingCorrected;
import io.yike.contracts.event.BookingDamageReported;
import io.yike.contracts.event.BookingDueSoon;
import io.yike.contracts.event.BookingRefunded;
import io.yike.contracts.event.BookingWorkerDeparted;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import io.yike.payments.ledger.Journal;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Publishes the events of a booking that leave its state as it is: reminders, reports, corrections and money. Each
/// raises the booking's version, in the caller's transaction.
@Component
public class BookingNotices {

    private final Bookings bookings;
    private final Outbox outbox;
    private final Clock clock;

    BookingNotices(Bookings bookings, Outbox outbox, Clock clock) {
        this.bookings = bookings;
        this.outbox = outbox;
        this.clock = clock;
    }

    void publishCorrected(UUID bookingId, BookingCorrected.Reason reason, @Nullable UUID correctionId) {
        Booking booking = bookings.incrementVersion(bookingId);
        outbox.append(new OutgoingEvent(
                BookingCorrected.TYPE,
                bookingId.toString(),
                booking.version(),
                new BookingCorrected(
                                bookingId,
                                booking.facilityId(),
                                booking.residentId(),
                                clock.instant(),
                                booking.span().start(),
                                booking.span().end(),
                                reason)
                        .correctionId(correctionId)
                        .visit(booking.isVisit() ? true : null)));
    }

    public void publishRefunded(UUID bookingId, RefundParts.BookingRefund refund) {
        RefundParts.RefundPart first = refund.parts().getFirst();
        Booking booking = bookings.incrementVersion(bookingId);
        outbox.append(new OutgoingEvent(
                BookingRefunded.TYPE,
                bookingId.toString(),
                booking.version(),
                new BookingRefunded(
                                bookingId,
                                booking.facilityId(),
                                booking.residentId(),
                                clock.instant(),
                                BookingEvents.money(
                                        refund.amount().amount(),
                                        refund.amount().currency()),
                                BookingRefunded.To.valueOf(refund.way().name()))
                        .refundId(first.refundId()),
                first.actorRole()));
    }

    /// Publishes an operator's adjustment to the facility. Its subject is the journal, so the version stays.
    public void publishAdjusted(Booking booking, Journal journal) {
        String party = PlanRefund.account(booking, RefundParts.Bearer.FACILITY);
        journal.entries().stream()
                .filter(entry -> entry.party().equals(party))
                .forEach(entry -> outbox.append(new OutgoingEvent(
                        AccountBookingAdjusted.TYPE,
                        journal.id().toString(),
                        1,
                        new AccountBookingAdjusted(
                                journal.id(),
                                party,
                                booking.id(),
                                entry.amount().amount(),
                                entry.amount().currency(),
                                journal.day().toString()),
                        Role.OPERATOR.claim())));
    }

    /// Publishes that the facility of a locked booking has moved. The new version also updates calendars.
    void publishNewPlace(UUID bookingId, boolean followsInSeries) {
        publishChanged(bookingId, event -> event.newPlace(true).followsInSeries(followsInSeries ? true : null));
    }

    private void publishChanged(UUID bookingId, UnaryOperator<BookingChanged> details) {
        Booking booking = bookings.incrementVersion(bookingId);
        outbox.append(new OutgoingEvent(
                BookingChanged.TYPE,
                bookingId.toString(),
                booking.version(),
                details.apply(new BookingChanged(
                        bookingId,
                        booking.facilityId(),
                        booking.residentId(),
                        clock.instant(),
                        booking.span().start(),
                        booking.span().end(),
                        booking.lines().stream()
                                .map(line -> new BookedLine(line.resourceId(), line.quantity()))
                                .toList()))));
    }

    /// Publishes that these locked visits have a substitute. The first event speaks for all of them.
    void publishWorkerChanged(List<UUID> bookingIds, Resource.Profile substitute) {
        for (UUID bookingId : bookingIds) {
            boolean isFirst = bookingId.equals(bookingIds.getFirst());
            publishChanged(
                    bookingId,
                    event -> event.reason(BookingChanged.Reason.WORKER_CHANGED)
                            .workerName(substitute.name())
                            .workerSecondName(substitute.description().secondName())
                            .laterDates(isFirst && bookingIds.size() > 1 ? Long.valueOf(bookingIds.size() - 1L) : null)
                            .followsInSeries(isFirst ? null : true));
        }
    }

    void publishDueSoon(UUID bookingId) {
        Booking booking = bookings.incrementVersion(bookingId);
        outbox.append(new OutgoingEvent(
                BookingDueSoon.TYPE,
                bookingId.toString(),
                booking.version(),
                new BookingDueSoon(
                        bookingId,
                        booking.facilityId(),
                        booking.residentId(),
                        clock.instant(),
                        booking.span().start(),
                        booking.span().end())));
    }

    public void publishWorkerDeparted(UUID bookingId, @Nullable String workerName) {
        Booking booking = bookings.incrementVersion(bookingId);
        outbox.append(new OutgoingEvent(
                BookingWorkerDeparted.TYPE,
                bookingId.toString(),
                booking.version(),
                new BookingWorkerDeparted(
                                bookingId,
                                booking.facilityId(),
                                booking.residentId(),
                                clock.instant(),
                                booking.span().start(),
                                booking.span().end())
                        .workerName(workerName)));
    }

    void publishStillOverdue(UUID bookingId) {
        bookings.publish(bookings.incrementVersion(bookingId), BookingEvent.OVERDUE);
    }

    /// Publishes the reminder of a booking that the caller has locked.
    void publishReminder(UUID bookingId) {
        bookings.publish(bookings.incrementVersion(bookingId), BookingEvent.REMINDED);
    }

    /// Publishes the problem of a code whose booking the caller has locked.
    public void publishUnsent(LockCode code) {
        Booking booking = bookings.incrementVersion(code.bookingId());
        String problem = WireValues.wireValue(Objects.requireNonNull(code.problem()));
        outbox.append(new OutgoingEvent(
                BookingCodeNotSent.TYPE,
                booking.id().toString(),
                booking.version(),
                new BookingCodeNotSent(
                        booking.id(),
                        booking.facilityId(),
                        booking.residentId(),
                        clock.instant(),
                        booking.span().start(),
                        booking.span().end(),
                        code.resourceId(),
                        WireValues.constant(BookingCodeNotSent.Reason.class, problem))));
    }

    /// Publishes a damage report of the booking.
    public void publishDamage(UUID bookingId, UUID damageId, @Nullable UUID unitId) {
        Booking booking = bookings.incrementVersion(bookingId);
        outbox.append(new OutgoingEvent(
                BookingDamageReported.TYPE,
                bookingId.toString(),
                booking.version(),
                new BookingDamageReported(
                        bookingId, booking.facilityId(), booking.residentId(), clock.instant(), damageId, unitId)));
    }

    /// Publishes that money was captured for the booking.
    void publishCharged(UUID bookingId, Purpose purpose, Money charged) {
        Booking booking = bookings.incrementVersion(bookingId);
        outbox.append(new OutgoingEvent(
                BookingCharged.TYPE,
                bookingId.toString(),
                booking.version(),
                new BookingCharged(
                        bookingId,
                        booking.facilityId(),
                        booking.residentId(),
                        clock.instant(),
                        WireValues.constant(BookingCharged.Purpose.class, WireValues.wireValue(purpose)),
                        BookingEvents.money(charged.amount(), charged.currency()))));
    }
}
