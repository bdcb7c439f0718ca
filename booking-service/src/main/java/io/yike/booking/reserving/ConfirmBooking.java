package io.yike.booking.reserving;

import io.yike.booking.facilities.Borrowers;
import io.yike.booking.facilities.FacilityPayees;
import io.yike.booking.payments.Method;
import io.yike.booking.payments.Payment;
import io.yike.booking.payments.Purpose;
import io.yike.booking.payments.SettlePayments;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingRefusal.PaymentRefusal;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.Charges;
import io.yike.booking.reserving.domain.Decision;
import io.yike.payments.Money;
import io.yike.payments.provider.OfferedProvider;
import io.yike.payments.steps.Payments;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Confirms a held booking. Depending on the booking, it first requests payment or the keeper's approval.
@Component
public class ConfirmBooking {

    private final ChangeBooking changeBooking;
    private final Approvals approvals;
    private final Payments<Payment> payments;
    private final SettlePayments settlePayments;
    private final OfferedProvider provider;
    private final FacilityPayees payees;
    private final CounterPayments counterPayments;
    private final BeginPayment beginPayment;
    private final Borrowers borrowers;

    ConfirmBooking(
            ChangeBooking changeBooking,
            Approvals approvals,
            Payments<Payment> payments,
            SettlePayments settlePayments,
            OfferedProvider provider,
            FacilityPayees payees,
            CounterPayments counterPayments,
            BeginPayment beginPayment,
            Borrowers borrowers) {
        this.changeBooking = changeBooking;
        this.approvals = approvals;
        this.payments = payments;
        this.settlePayments = settlePayments;
        this.provider = provider;
        this.payees = payees;
        this.counterPayments = counterPayments;
        this.beginPayment = beginPayment;
        this.borrowers = borrowers;
    }

    /// The resident's payment method and token.
    ///
    /// @param token the opaque payment token of the wallet or card; never logged
    public record PaymentChoice(Method method, String token) {

        @Override
        public String toString() {
            return "Means[method=" + method + "]";
        }
    }

    /// Confirms a booking. A booking with a price stays held until its payment is authorised. Returns empty if the
    /// booking does not exist.
    ///
    /// @param byKeeper whether the caller is the keeper, who approves by confirming and may take cash
    @Transactional
    public Optional<Decision> confirm(UUID bookingId, @Nullable PaymentChoice paymentChoice, boolean byKeeper) {
        return changeBooking.change(bookingId, booking -> {
            Charges charges = booking.charges();
            if (booking.state() instanceof BookingState.Held && charges != null) {
                return pay(booking, charges, paymentChoice, byKeeper);
            }
            if (charges != null && paymentChoice != null && counterPayments.isUnpaid(booking)) {
                return collect(booking, charges, paymentChoice, byKeeper);
            }
            return byKeeper && !(booking.state() instanceof BookingState.Held)
                    ? booking.approve()
                    : booking.confirm(byKeeper ? null : decideBy(booking));
        });
    }

    /// Confirms a booking that the resident pays on arrival. Empty if there is no such booking.
    @Transactional
    public Optional<Decision> confirmUnpaid(UUID bookingId, boolean byKeeper) {
        return changeBooking.change(bookingId, booking -> {
            if (booking.state() instanceof BookingState.Held && booking.charges() != null) {
                if (!counterPayments.isOffered(booking, byKeeper)) {
                    return new Decision.Denied(PaymentRefusal.PAYMENT_METHOD_NOT_OFFERED);
                }
                List<Payment> active = payments.lockAll(booking.id()).stream()
                        .filter(Payment::isActive)
                        .toList();
                if (!active.stream().allMatch(Payment::awaitsPayer)) {
                    return new Decision.Ignored(booking);
                }
                active.forEach(settlePayments::release);
            }
            return booking.confirm(byKeeper ? null : decideBy(booking));
        });
    }

    private Decision collect(Booking booking, Charges charges, PaymentChoice paymentChoice, boolean byKeeper) {
        if (!byKeeper || paymentChoice.method() != Method.CASH) {
            return new Decision.Denied(PaymentRefusal.PAYMENT_METHOD_NOT_OFFERED);
        }
        counterPayments.receive(booking, charges.approved());
        return booking.paidAtCounter();
    }

    private Decision pay(Booking booking, Charges charges, @Nullable PaymentChoice paymentChoice, boolean byKeeper) {
        List<Payment> active = payments.lockAll(booking.id()).stream()
                .filter(Payment::isActive)
                .toList();
        boolean replacesCheckout = paymentChoice != null
                && paymentChoice.method() != Method.CHECKOUT
                && active.stream().allMatch(Payment::awaitsPayer);
        if (!active.isEmpty() && !replacesCheckout) {
            return new Decision.Ignored(booking);
        }
        if (paymentChoice == null) {
            return new Decision.Denied(PaymentRefusal.PAYMENT_REQUIRED);
        }
        if (!isOffered(booking, paymentChoice, byKeeper)) {
            return new Decision.Denied(PaymentRefusal.PAYMENT_METHOD_NOT_OFFERED);
        }
        active.forEach(settlePayments::release);
        for (Purpose purpose : Purpose.values()) {
            Money amount = purpose == Purpose.FEE ? charges.fee() : charges.deposit();
            if (amount.isPositive()) {
                beginPayment.begin(booking, purpose, paymentChoice, amount, null, null);
            }
        }
        return new Decision.Ignored(booking);
    }

    boolean isOffered(Booking booking, PaymentChoice paymentChoice, boolean byKeeper) {
        if (paymentChoice.method() != Method.CASH && borrowers.isUnlinked(booking.facilityId(), booking.residentId())) {
            return false;
        }
        return switch (paymentChoice.method()) {
            case CASH -> byKeeper;
            case PROVIDER -> provider.isConfigured();
            case CHECKOUT -> payees.takesCheckouts(booking.facilityId());
        };
    }

    /// Confirms the booking, or requests the keeper's approval, once its fee and deposit are authorised.
    void confirmAfterPayment(UUID bookingId, Method method) {
        changeBooking.change(bookingId, booking -> booking.confirm(method == Method.CASH ? null : decideBy(booking)));
    }

    private @Nullable Instant decideBy(Booking booking) {
        return approvals.decideBy(booking, booking.span()).orElse(null);
    }
}
