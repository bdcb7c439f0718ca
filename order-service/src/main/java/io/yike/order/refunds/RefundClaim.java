package io.yike.order.refunds;

import io.yike.order.ordering.domain.RefundReason;
import io.yike.payments.Money;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A buyer's request for a refund.
///
/// @param amount null for the price of the lines, or without any for all that was charged
/// @param note the buyer's explanation
/// @param photoIds photos of the problem
/// @param lines the numbers of the order's lines that the claim is about
/// @param claimedBy the subject of the login that made the claim
record RefundClaim(
        UUID id,
        UUID orderId,
        RefundReason reason,
        @Nullable Money amount,
        @Nullable String note,
        List<UUID> photoIds,
        List<Integer> lines,
        String claimedBy,
        Instant claimedAt,
        State state) {

    public RefundClaim {
        photoIds = List.copyOf(photoIds);
        lines = lines.stream().distinct().sorted().toList();
    }

    public sealed interface State {

        /// The claim awaits an operator's decision.
        record Open() implements State {}

        record Granted(UUID refundId, Instant at) implements State {}

        /// An operator has declined the claim.
        ///
        /// @param answer the explanation for the buyer
        record Declined(String answer, Instant at) implements State {}
    }

    public RefundClaim withState(State next) {
        return new RefundClaim(id, orderId, reason, amount, note, photoIds, lines, claimedBy, claimedAt, next);
    }
}
