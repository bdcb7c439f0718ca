package io.yike.order.payments;

import io.yike.order.payments.domain.Payment;
import io.yike.payments.Money;
import io.yike.payments.RefundDecision;
import java.time.Instant;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Records a refund in the transaction that grants it. The money is moved by a step that runs after the commit and is
/// retried until it takes effect.
@Component
public class RefundPayment {

    private static final Instant NEVER = Instant.parse("9999-01-01T00:00:00Z");

    private final Payments payments;

    RefundPayment(Payments payments) {
        this.payments = payments;
    }

    /// Starts a refund of an amount that the payment has left. The caller must hold the lock on the order.
    ///
    /// @param inPerson the refund is paid by hand, so no step becomes due
    public void refund(UUID orderId, UUID refundId, Money amount, boolean inPerson, Instant now) {
        Payment payment = payments.lock(orderId);
        if (!(payment.state().refund(refundId, amount) instanceof RefundDecision.Started(var refunding))) {
            throw new IllegalStateException("the payment of order " + orderId + " cannot refund " + amount);
        }
        payments.save(payment.with(refunding, 0), inPerson ? NEVER : now);
    }
}
