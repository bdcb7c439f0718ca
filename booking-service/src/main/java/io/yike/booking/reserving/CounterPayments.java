package io.yike.booking.reserving;

import io.yike.booking.facilities.Borrowers;
import io.yike.booking.facilities.FacilityPayees;
import io.yike.booking.payments.Method;
import io.yike.booking.payments.Payment;
import io.yike.booking.payments.Purpose;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.Charges;
import io.yike.kit.id.Ids;
import io.yike.payments.Money;
import io.yike.payments.PaidAtDoor;
import io.yike.payments.PaymentState;
import io.yike.payments.provider.OfferedProvider;
import io.yike.payments.steps.Payments;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Payment on arrival, for a booking that is not paid online. Such a booking is confirmed before it is paid. Until
/// the keeper has the cash, it has no access code, is not handed out, and is cancelled free of charge.
@Component
public class CounterPayments {

    private final Payments<Payment> payments;
    private final OfferedProvider provider;
    private final FacilityPayees payees;
    private final Ids ids;
    private final Clock clock;
    private final Borrowers borrowers;

    CounterPayments(
            Payments<Payment> payments,
            OfferedProvider provider,
            FacilityPayees payees,
            Ids ids,
            Clock clock,
            Borrowers borrowers) {
        this.payments = payments;
        this.provider = provider;
        this.payees = payees;
        this.ids = ids;
        this.clock = clock;
        this.borrowers = borrowers;
    }

    /// Whether residents may pay on arrival. That is allowed only without online payment, because keepers
    /// otherwise rely on prepayment for their cancellation terms. A visit's worker can always be paid on arrival,
    /// and a borrower without an account has no other way. Nor has a resident for whom the keeper books.
    public boolean isOffered(Booking booking, boolean byKeeper) {
        return booking.isVisit()
                || (byKeeper && booking.consent() != null)
                || (!provider.isConfigured() && !payees.takesCheckouts(booking.facilityId()))
                || borrowers.isUnlinked(booking.facilityId(), booking.residentId());
    }

    /// Whether the booking has a price, was confirmed or requested, and is not paid.
    public static boolean isUnpaid(Booking booking, List<Payment> ofBooking) {
        return booking.charges() != null
                && (booking.state() instanceof BookingState.Confirmed
                        || booking.state() instanceof BookingState.Requested)
                && ofBooking.stream().noneMatch(Payment::isActive);
    }

    boolean isUnpaid(Booking booking) {
        return booking.charges() != null && isUnpaid(booking, paymentsOf(booking));
    }

    /// Returns the ids of the unpaid bookings among these.
    public Set<UUID> unpaid(List<Booking> bookings) {
        List<Booking> priced =
                bookings.stream().filter(booking -> booking.charges() != null).toList();
        Map<UUID, List<Payment>> paid =
                payments.list(priced.stream().map(Booking::id).toList());
        return priced.stream()
                .filter(booking -> isUnpaid(booking, paid.getOrDefault(booking.id(), List.of())))
                .map(Booking::id)
                .collect(Collectors.toSet());
    }

    /// Whether a missing payment prevents the hand-out. A no-show can still be handed out.
    public boolean blocksHandOut(Booking booking) {
        return booking.state() instanceof BookingState.NoShow
                ? isUnpaidNoShow(booking, paymentsOf(booking))
                : isUnpaid(booking);
    }

    /// Whether the booking is a no-show whose price has to be paid before it is revived.
    public static boolean isUnpaidNoShow(Booking booking, List<Payment> ofBooking) {
        return booking.state() instanceof BookingState.NoShow
                && booking.charges() != null
                && ofBooking.stream()
                        .allMatch(it -> it.state() instanceof PaymentState.Refused
                                || (booking.isVisit() && isAbandonedOrReleased(it)));
    }

    /// A visit's resident may begin to pay online, and then choose to pay the worker. A fee is released if missing the
    /// visit was free, but a worker who is let in after all does the whole work.
    private static boolean isAbandonedOrReleased(Payment payment) {
        return switch (payment.state()) {
            case PaymentState.Doubtful _, PaymentState.NeverHeld _, PaymentState.Releasing _, PaymentState.Released _ ->
                true;
            default -> false;
        };
    }

    /// Records the fee and the deposit of a locked booking as held. This happens in the caller's transaction, so
    /// that the keeper can hand out with the next request.
    public void receive(Booking booking, Charges charges) {
        for (Purpose purpose : Purpose.values()) {
            Money amount = purpose == Purpose.FEE ? charges.fee() : charges.deposit();
            if (amount.isPositive()) {
                UUID id = ids.next();
                PaymentState held = new PaymentState.Pending("")
                        .afterAuthorisation(PaidAtDoor.cash().authorise(id.toString(), amount, ""));
                payments.add(
                        new Payment(id, booking.id(), purpose, Method.CASH, amount, held, 0, null, null, null),
                        clock.instant());
            }
        }
    }

    /// Makes a no-show's charges fit its revival. A fee that the no-show did not cost stays uncharged, unless it was
    /// never paid, or is that of a visit.
    ///
    /// @param isCashReceived whether the keeper has received the deposit, and a fee that was never paid
    public Booking settleRevival(Booking noShow, boolean isCashReceived) {
        Charges charges = noShow.charges();
        if (charges == null) {
            return noShow;
        }
        if (blocksHandOut(noShow)) {
            receive(noShow, charges);
            return noShow;
        }
        if (isCashReceived) {
            receive(noShow, charges.minus(charges.fee()));
        }
        Money uncharged = paymentsOf(noShow).stream()
                .filter(it -> it.purpose() == Purpose.FEE)
                .map(Payment::taken)
                .reduce(charges.fee(), Money::minus);
        return uncharged.isPositive() ? noShow.withCharges(charges.minus(uncharged)) : noShow;
    }

    /// Makes a locked booking unpaid again, because its cash was recorded by mistake. No refund becomes due.
    ///
    /// @return false unless all of its money is cash that is not charged yet
    public boolean undo(Booking booking) {
        List<Payment> active = payments.lockAll(booking.id()).stream()
                .filter(Payment::isActive)
                .toList();
        if (active.isEmpty()
                || !active.stream()
                        .allMatch(it -> it.method() == Method.CASH && it.state() instanceof PaymentState.Authorised)) {
            return false;
        }
        active.forEach(
                it -> payments.save(it.with(new PaymentState.Refused("recorded_by_mistake"), 0), clock.instant()));
        return true;
    }

    /// Whether any of the booking's money is or was captured.
    public boolean isCharged(Booking booking) {
        return paymentsOf(booking).stream().anyMatch(it -> it.taken().isPositive());
    }

    private List<Payment> paymentsOf(Booking booking) {
        return payments.list(List.of(booking.id())).getOrDefault(booking.id(), List.of());
    }
}
