package io.yike.order.adapter;

import io.yike.contracts.order.model.PaymentJson;
import io.yike.contracts.order.model.PaymentMethodJson;
import io.yike.contracts.order.model.PaymentStatusJson;
import io.yike.kit.wire.WireValues;
import io.yike.order.payments.domain.Payment;
import io.yike.order.payments.domain.PaymentMethod;
import io.yike.order.wire.Wire;
import io.yike.payments.Money;
import io.yike.payments.PaymentState;
import io.yike.payments.paidfirst.RefundTotals;

/// Converts payments to their API form. A payment at the door is shown as due, never as authorised.
final class PaymentViews {

    private PaymentViews() {}

    /// Converts a payment.
    ///
    /// @param refunds the refund totals, which only a payment by checkout has
    static PaymentJson view(Payment payment, RefundTotals refunds) {
        return payment.method() == PaymentMethod.CHECKOUT ? paidFirst(payment, refunds) : fromState(payment);
    }

    /// Converts a payment by checkout. Money counts as refunded only when its refund has finished.
    private static PaymentJson paidFirst(Payment payment, RefundTotals refunds) {
        Money paid = payment.amount();
        Money retainedAmount = switch (payment.state()) {
            case PaymentState.Capturing capturing -> capturing.amount();
            case PaymentState.Captured captured -> captured.amount();
            case PaymentState.Refunding refunding ->
                refunding.captured().minus(refunding.refunded()).minus(refunding.amount());
            case PaymentState.Refunded refunded -> refunded.captured().minus(refunded.refunded());
            case PaymentState.Releasing _, PaymentState.Released _ -> Money.zero(paid.currency());
            case PaymentState.Pending _,
                    PaymentState.Authorised _,
                    PaymentState.Refused _,
                    PaymentState.CaptureRefused _,
                    PaymentState.Doubtful _,
                    PaymentState.NeverHeld _ -> paid;
        };
        Money done = new Money(refunds.done(), paid.currency());
        Money owed = paid.minus(retainedAmount).minus(done);
        PaymentJson view = fromState(payment)
                .checkout(true)
                .refunded(done.isPositive() ? Wire.money(done) : null)
                .refunding(owed.isPositive() ? Wire.money(owed) : null);
        if (owed.isPositive() && view.getStatus() == PaymentStatusJson.RELEASED) {
            return view.status(PaymentStatusJson.AUTHORISED);
        }
        return owed.isPositive() && view.getStatus() == PaymentStatusJson.REFUNDED
                ? view.status(PaymentStatusJson.CAPTURED)
                : view;
    }

    private static PaymentJson fromState(Payment payment) {
        if (payment.method() == PaymentMethod.PAID_ALREADY) {
            return paidAlready(payment);
        }
        boolean atTheDoor = payment.method().isAtTheDoor();
        PaymentState state = atTheDoor ? afterStep(payment.state()) : payment.state();
        var view = new PaymentJson(method(payment.method()), status(state, atTheDoor));
        return switch (state) {
            case PaymentState.Pending _, PaymentState.Refused _, PaymentState.Doubtful _, PaymentState.NeverHeld _ ->
                view;
            case PaymentState.Authorised _,
                    PaymentState.Capturing _,
                    PaymentState.CaptureRefused _,
                    PaymentState.Releasing _ -> atTheDoor ? view : view.authorised(Wire.money(payment.amount()));
            case PaymentState.Captured(var _, Money capturedAmount) ->
                captured(view, payment.amount(), capturedAmount, Money.zero(capturedAmount.currency()), atTheDoor);
            case PaymentState.Refunded(var _, Money capturedAmount, Money refunded) ->
                captured(view, payment.amount(), capturedAmount, refunded, atTheDoor);
            case PaymentState.Refunding refunding ->
                captured(view, payment.amount(), refunding.captured(), refunding.refunded(), atTheDoor);
            case PaymentState.Released _ ->
                atTheDoor ? view : view.authorised(Wire.money(payment.amount())).refunded(Wire.money(payment.amount()));
        };
    }

    /// Returns the state of a payment at the door after its pending step. The step only records what has happened, so
    /// an ended order never shows the payment as due.
    private static PaymentState afterStep(PaymentState state) {
        return switch (state) {
            case PaymentState.Capturing(String id, Money amount) -> new PaymentState.Captured(id, amount);
            case PaymentState.Releasing(String id) -> new PaymentState.Released(id);
            default -> state;
        };
    }

    /// Converts the payment method. A test order shows the same method as a real order.
    private static PaymentMethodJson method(PaymentMethod method) {
        return PaymentMethodJson.fromValue(WireValues.wireValue(method.shown()));
    }

    /// Converts a payment that the store or platform has already received. The whole amount counts as collected,
    /// and `refunded` is the total of the refunds that were paid.
    private static PaymentJson paidAlready(Payment payment) {
        Money refunded = switch (payment.state()) {
            case PaymentState.Refunding refunding -> refunding.refunded();
            case PaymentState.Refunded done -> done.refunded();
            default -> Money.zero(payment.amount().currency());
        };
        return new PaymentJson(
                        method(payment.method()),
                        refunded.equals(payment.amount()) ? PaymentStatusJson.REFUNDED : PaymentStatusJson.COLLECTED)
                .paidAlready(true)
                .collected(Wire.money(payment.amount()))
                .refunded(refunded.isPositive() ? Wire.money(refunded) : null);
    }

    private static PaymentJson captured(
            PaymentJson view, Money authorised, Money amount, Money refunded, boolean atTheDoor) {
        Money returned = atTheDoor ? refunded : authorised.minus(amount).plus(refunded);
        if (returned.isPositive()) {
            view.refunded(Wire.money(returned));
        }
        return atTheDoor
                ? view.collected(Wire.money(amount))
                : view.authorised(Wire.money(authorised)).captured(Wire.money(amount));
    }

    private static PaymentStatusJson status(PaymentState state, boolean atTheDoor) {
        return switch (state) {
            case PaymentState.Pending _, PaymentState.Doubtful _ -> PaymentStatusJson.PENDING;
            case PaymentState.Authorised _, PaymentState.Capturing _, PaymentState.Releasing _ ->
                atTheDoor ? PaymentStatusJson.DUE : PaymentStatusJson.AUTHORISED;
            case PaymentState.Refused _, PaymentState.CaptureRefused _ -> PaymentStatusJson.REFUSED;
            case PaymentState.Refunded(var _, Money capturedAmount, Money refunded)
            when refunded.equals(capturedAmount) -> PaymentStatusJson.REFUNDED;
            case PaymentState.Captured _, PaymentState.Refunding _, PaymentState.Refunded _ ->
                atTheDoor ? PaymentStatusJson.COLLECTED : PaymentStatusJson.CAPTURED;
            case PaymentState.Released _, PaymentState.NeverHeld _ -> PaymentStatusJson.RELEASED;
        };
    }
}
