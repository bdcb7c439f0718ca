package io.yike.order.refunds;

import io.yike.kit.deadline.DeadlineHandler;
import io.yike.kit.deadline.Deadlines;
import io.yike.order.ordering.LateShortages;
import io.yike.order.ordering.Orders;
import io.yike.order.ordering.Refunds;
import io.yike.order.ordering.domain.Actor;
import io.yike.order.ordering.domain.Decision;
import io.yike.order.ordering.domain.Fault;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.ProgrammeOrders;
import io.yike.order.ordering.domain.Refund;
import io.yike.order.ordering.domain.RefundReason;
import io.yike.order.ordering.domain.StoreAnswer;
import io.yike.order.payments.Payments;
import io.yike.payments.Money;
import io.yike.payments.PaymentState;
import io.yike.payments.RefundRefusal;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Refunds goods or weight that the store left out, if its report arrives after the handover. The buyer
/// has been charged for the whole bag by then.
///
/// An order has one pending refund at a time, and a cash refund can stay pending for days. A shortage that
/// has to wait is therefore kept as a deadline, whose id is the order and the amount that is missing in all.
@Component
class RefundLateShortage implements LateShortages, DeadlineHandler {

    private static final int MAX_REFUNDS = 200;
    private static final Duration RETRY = Duration.ofMinutes(1);

    private final Orders orders;
    private final Refunds refunds;
    private final Payments payments;
    private final RefundOrder refundOrder;
    private final Deadlines deadlines;
    private final Clock clock;

    RefundLateShortage(
            Orders orders,
            Refunds refunds,
            Payments payments,
            RefundOrder refundOrder,
            Deadlines deadlines,
            Clock clock) {
        this.orders = orders;
        this.refunds = refunds;
        this.payments = payments;
        this.refundOrder = refundOrder;
        this.deadlines = deadlines;
        this.clock = clock;
    }

    /// Refunds the reported shortage without changing the order. Runs in the caller's transaction, which must hold
    /// the lock on the order.
    @Override
    public Decision refund(Order completed, StoreAnswer report) {
        ProgrammeOrders.goodsAfterHandOver(completed, report)
                .ifPresent(
                        packed -> refundUpTo(completed.id(), completed.goods().minus(packed)));
        return new Decision.Ignored("the order is completed; any shortage is refunded");
    }

    @Override
    public String kind() {
        return "late-shortage";
    }

    @Override
    public void on(String id, Instant now) {
        String[] parts = id.split("/", -1);
        orders.findLocked(UUID.fromString(parts[0]))
                .ifPresent(order -> refundUpTo(
                        order.id(),
                        new Money(Long.parseLong(parts[1]), order.total().currency())));
    }

    private void refundUpTo(UUID orderId, Money missing) {
        Money unrefundedAmount = refunds.list(orderId, MAX_REFUNDS).stream()
                .filter(refund ->
                        refund.reason() == RefundReason.ITEM_MISSING && refund.status() != Refund.Status.REFUSED)
                .map(Refund::amount)
                .reduce(missing, Money::minus);
        if (!unrefundedAmount.isPositive()) {
            return;
        }
        RefundRefusal refusal = begin(orderId, unrefundedAmount);
        if (refusal == RefundRefusal.REFUND_TOO_LARGE) {
            refusal = begin(orderId, null);
        }
        if (refusal == RefundRefusal.REFUND_IN_PROGRESS || (refusal != null && isBeingCaptured(orderId))) {
            deadlines.set(
                    kind(), orderId + "/" + missing.amount(), clock.instant().plus(RETRY));
        }
    }

    /// Starts a refund for missing goods, and returns null, or else why it was refused.
    ///
    /// @param amount null for all that is left
    private @Nullable RefundRefusal begin(UUID orderId, @Nullable Money amount) {
        return switch (refundOrder.refund(
                orderId, new RefundRequest(amount, List.of(), RefundReason.ITEM_MISSING, Fault.STORE, Actor.RULE))) {
            case RefundOrder.RefundResult.Begun _ -> null;
            case RefundOrder.RefundResult.Forbidden(RefundRefusal refusal) -> refusal;
        };
    }

    /// Whether the order's payment is still being captured.
    private boolean isBeingCaptured(UUID orderId) {
        return payments.lockAll(orderId).stream()
                .anyMatch(payment -> payment.state() instanceof PaymentState.Capturing);
    }
}
