package io.yike.payments.steps;

import io.yike.payments.HeldPayment;
import java.time.Instant;
import java.util.UUID;

/// A service's callbacks for the outcomes of its payments. Each runs in the transaction that stores the outcome.
public interface PaymentOutcomes<P extends HeldPayment<P>> {

    /// Locks the order, booking or pickup. It is always locked before its payments, which avoids deadlocks.
    void lock(UUID subjectId);

    void authorised(P payment, Instant at);

    void refused(P payment, Instant at);

    void captured(P payment, Instant at);

    /// The provider has permanently refused to capture the money that it had authorised.
    void captureRefused(P payment, Instant at);

    /// The hold was released.
    default void released(P payment, Instant at) {}

    /// The payer has the refunded money back.
    default void refunded(P payment, UUID refundId, Instant at) {}

    /// The provider has permanently refused the refund.
    default void refundRefused(P payment, UUID refundId, Instant at) {}

    /// A checkout's refund for this payment has finished. A service that runs its own refund steps makes them due now.
    default void checkoutRefundFinished(P payment, Instant at) {}
}
