package io.yike.order.refunds;

import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.order.ordering.OrderOption;
import io.yike.order.ordering.OrderParties;
import io.yike.order.ordering.Orders;
import io.yike.order.ordering.PostToLedger;
import io.yike.order.ordering.domain.Charge;
import io.yike.order.ordering.domain.Order;
import io.yike.order.payments.Payments;
import io.yike.order.payments.SettlePayment;
import io.yike.order.payments.domain.Payment;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.settlement.Debts;
import io.yike.order.wire.Wire;
import io.yike.payments.Money;
import io.yike.payments.PaymentState;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Handles what a resident owes for an order that ended with a charge but without a payment.
@Component
public class UnpaidOrders {

    private final Orders orders;
    private final Payments payments;
    private final Debts debts;
    private final SettlePayment settlePayment;
    private final PostToLedger postToLedger;
    private final Clock clock;

    UnpaidOrders(
            Orders orders,
            Payments payments,
            Debts debts,
            SettlePayment settlePayment,
            PostToLedger postToLedger,
            Clock clock) {
        this.orders = orders;
        this.payments = payments;
        this.debts = debts;
        this.settlePayment = settlePayment;
        this.postToLedger = postToLedger;
        this.clock = clock;
    }

    /// Refuses a resident's order that is to be paid in person while that resident has a debt. At a counter, the store
    /// takes that risk itself.
    public OrderOption option() {
        return (order, _) -> {
            if (order.buyer().role() == Buyer.Role.RESIDENT
                    && order.payBy().isAtTheDoor()
                    && !debts.of(OrderParties.buyer(order)).isEmpty()) {
                throw Wire.refused(
                        "debt_unpaid", "An earlier order is unpaid, so this one must be paid online", "payment.method");
            }
        };
    }

    /// Whether the payment of an ended order has taken no money that was due.
    static boolean isUnpaid(Payment payment) {
        return switch (payment.state()) {
            case PaymentState.CaptureRefused _ -> true;
            case PaymentState.Capturing _, PaymentState.Captured _, PaymentState.Refunding _, PaymentState.Refunded _ ->
                false;
            default -> payment.method().isAtTheDoor();
        };
    }

    /// Whether the order's charge was posted to a resident's account.
    static boolean isOwedByResident(Order order, @Nullable Payment payment) {
        return order.buyer().role() == Buyer.Role.RESIDENT
                && !order.isTest()
                && Charge.of(order).total().isPositive()
                && payment != null
                && isUnpaid(payment);
    }

    /// Whether a debt can be paid in person. While a courier has the bag, the buyer may still pay at the door.
    static boolean isPayable(Order order, @Nullable Payment payment) {
        return isOwedByResident(order, payment)
                && order.payBy().isAtTheDoor()
                && !order.delivery().isInTransit();
    }

    /// Records that the resident has paid the order's debt in person, in the caller's transaction.
    ///
    /// @param holder the account that has received the money
    void recordPayment(UUID orderId, Money amount, String holder) {
        Order order = orders.findLocked(orderId).orElseThrow();
        Payment payment = payments.of(List.of(orderId)).get(orderId);
        Money debt = new Money(
                        debts.of(OrderParties.buyer(order), orderId),
                        order.total().currency())
                .min(Charge.of(order).total());
        if (!isPayable(order, payment) || !debt.isPositive()) {
            throw new ProblemException(
                    Problem.conflict("debt_not_payable", "The order has no debt that can be paid in person"));
        }
        if (!amount.equals(debt)) {
            throw Wire.refused("amount_not_due", "The amount differs from the debt", "amount");
        }
        Instant now = clock.instant();
        settlePayment.collect(orderId, debt, now);
        postToLedger.debtPaid(order, debt, holder, now);
    }
}
