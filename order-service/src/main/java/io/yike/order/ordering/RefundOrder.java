package io.yike.order.ordering;

import io.yike.kit.id.Ids;
import io.yike.order.ordering.domain.Actor;
import io.yike.order.ordering.domain.Charge;
import io.yike.order.ordering.domain.Fault;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.Refund;
import io.yike.order.ordering.domain.RefundReason;
import io.yike.order.paying.RefundPayment;
import io.yike.order.paying.domain.PaymentMethod;
import io.yike.payments.Money;
import io.yike.payments.PaymentState;
import io.yike.payments.RefundDecision;
import io.yike.payments.RefundRefusal;
import java.time.Clock;
import java.time.Instant;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Gives the buyer money back that was taken for an order, whole or in part, because an operator decided so. Refused
/// when nothing is left of what was taken, while another refund is on its way, and for more than is left.
@Component
public class RefundOrder {

    private final Orders orders;
    private final Refunds refunds;
    private final RefundPayment refundPayment;
    private final KeepBooks books;
    private final ChangeOrder changeOrder;
    private final Ids ids;
    private final Clock clock;

    RefundOrder(
            Orders orders,
            Refunds refunds,
            RefundPayment refundPayment,
            KeepBooks books,
            ChangeOrder changeOrder,
            Ids ids,
            Clock clock) {
        this.orders = orders;
        this.refunds = refunds;
        this.refundPayment = refundPayment;
        this.books = books;
        this.changeOrder = changeOrder;
        this.ids = ids;
        this.clock = clock;
    }

    /// What came of it.
    public sealed interface Refunding {
        record Begun(Refund refund) implements Refunding {}

        record Forbidden(RefundRefusal refusal) implements Refunding {}
    }

    /// Runs in the caller's transaction.
    ///
    /// @param wished null for all that is left
    /// @param fault who answers for it, and bears it
    public Refunding refund(UUID orderId, @Nullable Money wished, RefundReason reason, Fault fault, Actor operator) {
        return refund(orderId, wished, reason, fault, operator, _ -> {});
    }

    /// Runs in the caller's transaction.
    ///
    /// @param beforePosting receives a granted refund after it is stored, to store what its posting depends on
    public Refunding refund(
            UUID orderId,
            @Nullable Money wished,
            RefundReason reason,
            Fault fault,
            Actor operator,
            Consumer<Refund> beforePosting) {
        Order order = orders.findLocked(orderId).orElseThrow();
        Refunding money = refundMoney(order, wished, reason, fault, operator, beforePosting);
        boolean isWhole = wished == null || wished.equals(Charge.of(order).total());
        boolean isBlocked = money instanceof Refunding.Forbidden(RefundRefusal refusal)
                && refusal != RefundRefusal.NOTHING_TO_REFUND;
        if (!isWhole || isBlocked || reason == RefundReason.LATE || !books.isPaidBySubsidyAlone(order)) {
            return money;
        }
        Refund subsidy = reverseSubsidy(order, reason, fault, operator);
        return money instanceof Refunding.Begun ? money : new Refunding.Begun(subsidy);
    }

    /// A subsidy is reversed in proportion to the member's money. If the member paid nothing for the goods, a
    /// refund of zero reverses all of it.
    private Refund reverseSubsidy(Order order, RefundReason reason, Fault fault, Actor operator) {
        Instant now = clock.instant();
        Money nothing = Money.zero(order.total().currency());
        Refund refund =
                new Refund(ids.next(), order.id(), nothing, reason, fault, operator, Refund.Status.DONE, now, now);
        refunds.add(refund);
        changeOrder.change(order.id(), locked -> locked.refunded(refund, now));
        return refund;
    }

    private Refunding refundMoney(
            Order order,
            @Nullable Money wished,
            RefundReason reason,
            Fault fault,
            Actor operator,
            Consumer<Refund> beforePosting) {
        UUID orderId = order.id();
        if (order.payBy() == PaymentMethod.NOTHING) {
            return new Refunding.Forbidden(RefundRefusal.NOTHING_TO_REFUND);
        }
        UUID id = ids.next();
        Instant now = clock.instant();
        boolean inPerson = order.payBy().isRefundedByHand() && !order.isTest();
        Money charged = Charge.of(order).total();
        return switch (refundPayment.refund(orderId, id, wished, charged, inPerson, now)) {
            case RefundDecision.Begun(PaymentState.Refunding refunding) -> {
                Refund refund = new Refund(
                        id, orderId, refunding.amount(), reason, fault, operator, Refund.Status.PENDING, now, null);
                refunds.add(refund);
                beforePosting.accept(refund);
                if (inPerson) {
                    books.cashRefundGranted(order, refund);
                }
                yield new Refunding.Begun(refund);
            }
            case RefundDecision.Forbidden(RefundRefusal refusal) -> new Refunding.Forbidden(refusal);
        };
    }
}
