package io.yike.order.refunds;

import io.yike.order.ordering.domain.Actor;
import io.yike.order.ordering.domain.Fault;
import io.yike.order.ordering.domain.RefundReason;
import io.yike.payments.Money;
import io.yike.payments.refund.RefundChoice.Ticked;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A refund as staff or a rule ask for it.
///
/// @param amount null for the price of the items and lines, or without any for all that is left
/// @param lines the numbers of lines to refund in full
/// @param fault the party at fault, which bears the cost
/// @param isBorneByCity whether the city bears it instead
record RefundRequest(
        @Nullable Money amount,
        List<Ticked> items,
        List<Integer> lines,
        RefundReason reason,
        Fault fault,
        boolean isBorneByCity,
        Actor grantedBy) {

    /// Asks for an amount or for whole lines, at the cost of the party at fault.
    RefundRequest(@Nullable Money amount, List<Integer> lines, RefundReason reason, Fault fault, Actor grantedBy) {
        this(amount, List.of(), lines, reason, fault, false, grantedBy);
    }
}
