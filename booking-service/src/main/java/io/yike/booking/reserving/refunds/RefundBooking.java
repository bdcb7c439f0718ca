package io.yike.booking.reserving.refunds;

import io.yike.booking.facilities.Facilities;
import io.yike.booking.payments.CashRefunds;
import io.yike.booking.payments.Payment;
import io.yike.booking.payments.Purpose;
import io.yike.booking.payments.RefundParts;
import io.yike.booking.payments.RefundParts.Bearer;
import io.yike.booking.payments.RefundParts.BookingRefund;
import io.yike.booking.payments.RefundParts.RefundPart;
import io.yike.booking.payments.RefundParts.Status;
import io.yike.booking.payments.RefundParts.Way;
import io.yike.booking.reserving.BookingConsequences;
import io.yike.booking.reserving.BookingNotices;
import io.yike.booking.reserving.Bookings;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.Charges;
import io.yike.kit.id.Ids;
import io.yike.kit.security.Actors;
import io.yike.payments.Money;
import io.yike.payments.RefundDecision;
import io.yike.payments.RefundRefusal;
import io.yike.payments.ledger.Entry;
import io.yike.payments.ledger.Journal;
import io.yike.payments.ledger.Ledger;
import io.yike.payments.steps.Payments;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Carries out refunds and waivers. A waiver lowers the fee at once. Each other part waits until its payment is
/// captured and has no other refund under way, and is posted when the provider has paid it.
@Component
public class RefundBooking {

    private final Bookings bookings;
    private final BookingNotices notices;
    private final Facilities facilities;
    private final PlanRefund planRefund;
    private final RefundParts parts;
    private final Payments<Payment> payments;
    private final CashRefunds cashRefunds;
    private final Ledger ledger;
    private final BookingConsequences consequences;
    private final Ids ids;
    private final Clock clock;

    RefundBooking(
            Bookings bookings,
            BookingNotices notices,
            Facilities facilities,
            PlanRefund planRefund,
            RefundParts parts,
            Payments<Payment> payments,
            CashRefunds cashRefunds,
            Ledger ledger,
            BookingConsequences consequences,
            Ids ids,
            Clock clock) {
        this.bookings = bookings;
        this.notices = notices;
        this.facilities = facilities;
        this.planRefund = planRefund;
        this.parts = parts;
        this.payments = payments;
        this.cashRefunds = cashRefunds;
        this.ledger = ledger;
        this.consequences = consequences;
        this.ids = ids;
        this.clock = clock;
    }

    /// The result of a request by staff.
    public sealed interface Answer {
        record Refunded(BookingRefund refund) implements Answer {}

        record Denied(RefundRefusal why) implements Answer {}
    }

    /// Records the refund that staff request.
    @Transactional
    public Answer refund(UUID bookingId, PlanRefund.Request request) {
        Booking booking = bookings.findLocked(bookingId).orElseThrow();
        return switch (planRefund.plan(booking, request)) {
            case PlanRefund.Plan plan ->
                new Answer.Refunded(record(
                        booking, plan.sources(), plan.pieces(), request.reason(), plan.bearer(), request.actor()));
            case PlanRefund.Denied(RefundRefusal why) -> new Answer.Denied(why);
        };
    }

    /// Waives or refunds a part of a locked booking's fee at the facility's cost, because staff gave the resident
    /// less than was booked. The caller must read the booking again afterwards.
    ///
    /// @param amount in minor units; it is limited to what is left of the fee
    public void giveBack(Booking booking, long amount, String reason, String actor) {
        List<PlanRefund.Source> sources = planRefund.ofFee(booking, amount);
        if (!sources.isEmpty()) {
            record(booking, sources, 0, reason, Bearer.FACILITY, actor);
        }
    }

    /// Gives back the price of the time that staff take from a started booking.
    ///
    /// @param before the booking with its former end
    public void giveBackTime(Booking before, Instant end, String actor) {
        Charges charges = before.charges();
        if (charges != null) {
            Charges.Change change = afterRefunds(before).cutShortAt(end);
            Booking cut =
                    before.withCharges(charges.plusFreeMinutes((long) change.freeMinutes() - charges.freeMinutes()));
            bookings.saveCharges(cut);
            giveBack(cut, -change.fee(), PlanRefund.CUT_SHORT, actor);
        }
    }

    /// Returns a copy whose fee is what the resident still pays. A waiver lowers the stored fee, but a refund of
    /// captured money, such as the fee of a revived no-show, does not.
    public Booking afterRefunds(Booking booking) {
        Charges charges = booking.charges();
        if (charges == null) {
            return booking;
        }
        return parts.of(booking.id()).stream()
                .filter(part ->
                        part.purpose() == Purpose.FEE && part.way() != Way.WAIVED && part.status() != Status.FAILED)
                .map(RefundPart::amount)
                .reduce(Money::plus)
                .map(refunded -> booking.withCharges(charges.minus(refunded.min(charges.fee()))))
                .orElse(booking);
    }

    private BookingRefund record(
            Booking booking, List<PlanRefund.Source> sources, int pieces, String reason, Bearer bearer, String actor) {
        UUID refundId = ids.next();
        for (PlanRefund.Source source : sources) {
            Payment payment = source.payment();
            parts.add(new RefundPart(
                    ids.next(),
                    refundId,
                    booking.id(),
                    payment == null ? null : payment.id(),
                    source.purpose(),
                    source.way(),
                    source.amount(),
                    source.equals(sources.getFirst()) ? pieces : 0,
                    reason,
                    bearer,
                    payment == null ? Status.DONE : Status.PENDING,
                    actor,
                    Actors.current(booking.facilityId().toString()),
                    clock.instant()));
            if (payment == null) {
                waive(booking, source.amount());
            }
        }
        startWaitingParts(booking.id());
        return publishIfDone(booking.id(), refundId);
    }

    private void waive(Booking booking, Money amount) {
        Charges lower = Objects.requireNonNull(booking.charges()).minus(amount);
        Booking waived = booking.withCharges(booking.state() instanceof BookingState.Upcoming ? lower.orNull() : lower);
        bookings.saveCharges(waived);
        consequences.afterWaiver(waived);
    }

    /// Starts the next refund of each payment that is ready for one.
    public void startWaitingParts(UUID bookingId) {
        List<RefundPart> waiting = waitingParts(bookingId);
        if (waiting.isEmpty()) {
            return;
        }
        for (Payment payment : payments.lockAll(bookingId)) {
            waiting.stream()
                    .filter(part -> payment.id().equals(part.paymentId()))
                    .findFirst()
                    .ifPresent(part -> {
                        if (payment.state().refund(part.id(), part.amount())
                                instanceof RefundDecision.Started(var refunding)) {
                            payments.save(payment.with(refunding, 0), clock.instant());
                        }
                    });
        }
    }

    /// Posts a part that has taken effect. Its bearer is debited, and the party that pays the resident is credited.
    ///
    /// @param holder the ledger account that received the payment
    public void paid(UUID partId, String holder, Instant at) {
        RefundPart part = parts.finish(partId, Status.DONE);
        Booking booking = bookings.find(part.bookingId()).orElseThrow();
        boolean isCash = part.way() == Way.CASH;
        if (isCash) {
            cashRefunds.add(part.id(), booking.id(), booking.facilityId(), part.amount(), at);
        }
        // A kept deposit is no fee, so giving it back is not a refund of one.
        String code = part.purpose() == Purpose.DEPOSIT ? "kept_deposit" : CashRefunds.REFUND;
        ledger.post(new Journal(
                ids.next(),
                booking.id().toString(),
                CashRefunds.REFUND + "_" + partId.toString().replace("-", ""),
                LocalDate.ofInstant(
                        at, facilities.find(booking.facilityId()).orElseThrow().zone()),
                at,
                List.of(
                        new Entry(
                                PlanRefund.account(booking, part.bearer()),
                                code,
                                part.amount().negated()),
                        new Entry(holder, isCash ? CashRefunds.REFUND_DUE : "captured", part.amount()))));
        publishIfDone(booking.id(), part.refundId());
        startWaitingParts(booking.id());
    }

    /// Ends a part that the provider has refused. Its amount can be refunded again.
    public void refused(UUID partId) {
        RefundPart part = parts.finish(partId, Status.FAILED);
        publishIfDone(part.bookingId(), part.refundId());
        startWaitingParts(part.bookingId());
    }

    /// Ends the parts that waited for a capture which the provider has refused.
    public void captureRefused(Payment payment) {
        waitingParts(payment.bookingId()).stream()
                .filter(part -> payment.id().equals(part.paymentId()))
                .forEach(part -> refused(part.id()));
    }

    private List<RefundPart> waitingParts(UUID bookingId) {
        return parts.of(bookingId).stream()
                .filter(part -> part.status() == Status.PENDING)
                .toList();
    }

    private BookingRefund publishIfDone(UUID bookingId, UUID refundId) {
        BookingRefund refund = Objects.requireNonNull(parts.refundsOf(bookingId).get(refundId));
        if (refund.status() == Status.DONE) {
            notices.publishRefunded(bookingId, refund);
        }
        return refund;
    }
}
