package io.yike.order.payments;

import io.yike.kit.deadline.Deadlines;
import io.yike.order.OrderSettings;
import io.yike.order.payments.domain.Payment;
import io.yike.order.payments.domain.PaymentMethod;
import io.yike.payments.Money;
import io.yike.payments.PaymentState;
import java.time.Instant;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Records the amount to capture in the transaction that ends an order; the rest of the hold is released.
/// The capture is a step that runs after the commit and is retried until it takes effect.
@Component
public class SettlePayment {

    private final Payments payments;
    private final Deadlines deadlines;
    private final OrderSettings settings;

    SettlePayment(Payments payments, Deadlines deadlines, OrderSettings settings) {
        this.payments = payments;
        this.deadlines = deadlines;
        this.settings = settings;
    }

    /// Settles the payment when an order ends.
    ///
    /// @param due the final amount that the buyer pays, possibly zero
    public void settle(UUID orderId, Money due, Instant now) {
        Payment payment = payments.lock(orderId);
        payments.save(
                payment.settle(due, payment.quietFrom(now, settings.waits().lateAuthorisation())), now);
        if (payment.state() instanceof PaymentState.Pending) {
            authorisationAnswered(orderId);
        }
    }

    /// Stops waiting for the authorisation of the order's payment.
    public void authorisationAnswered(UUID orderId) {
        deadlines.clear(AuthorisationTimeout.KIND, orderId.toString());
    }

    /// Records money that was collected for an order that was already cancelled.
    public void collect(UUID orderId, Money amount, Instant now) {
        payments.save(payments.lock(orderId).collect(amount), now);
    }

    /// Records that the payment at the door is made in another way.
    public void changeMethod(UUID orderId, PaymentMethod method) {
        payments.changeMethod(orderId, method);
    }
}
