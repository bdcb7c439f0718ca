package io.yike.order.ordering.domain;

import io.yike.payments.Money;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A refund, granted by an operator, by the order's store or platform, or automatically.
///
/// @param fault the party at fault, which bears the cost
/// @param requestedBy the operator, store or platform that granted it
/// @param settledAt when it took effect or was refused; null until then
public record Refund(
        UUID id,
        UUID orderId,
        Money amount,
        RefundReason reason,
        Fault fault,
        Actor requestedBy,
        Status status,
        Instant requestedAt,
        @Nullable Instant settledAt) {

    public enum Status {
        /// The refund has been neither paid nor refused yet.
        PENDING,
        DONE,
        REFUSED
    }

    public Refund settled(Status outcome, Instant at) {
        return new Refund(id, orderId, amount, reason, fault, requestedBy, outcome, requestedAt, at);
    }
}
