package io.yike.order.refunds;

import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.order.ordering.OrderParties;
import io.yike.order.ordering.Orders;
import io.yike.order.ordering.PostRefund;
import io.yike.order.ordering.domain.Actor;
import io.yike.order.ordering.domain.Charge;
import io.yike.order.ordering.domain.Delivery;
import io.yike.order.ordering.domain.Ending;
import io.yike.order.ordering.domain.FilledLine;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.Refund;
import io.yike.order.ordering.domain.RefundReason;
import io.yike.order.payments.Payments;
import io.yike.order.payments.domain.PaymentMethod;
import io.yike.order.settlement.Resales;
import io.yike.order.settlement.Resales.Resale;
import io.yike.order.settlement.SettleOrder;
import io.yike.order.settlement.SettleOrder.Compensation;
import io.yike.order.settlement.Shares;
import io.yike.payments.Money;
import io.yike.payments.RefundRefusal;
import io.yike.payments.refund.RefundChoice;
import io.yike.payments.refund.RefundProblems;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.springframework.stereotype.Component;

/// Refunds the lines of a returned bag that the store can sell again, and returns what the store got as compensation
/// for them.
@Component
class MarkResaleable {

    private final Orders orders;
    private final RefundHistory.Reader histories;
    private final Resales resales;
    private final Payments payments;
    private final RefundOrder refundOrder;
    private final PostRefund postRefund;
    private final Clock clock;
    private final SettleOrder settleOrder;

    MarkResaleable(
            Orders orders,
            RefundHistory.Reader histories,
            Resales resales,
            Payments payments,
            RefundOrder refundOrder,
            PostRefund postRefund,
            Clock clock,
            SettleOrder settleOrder) {
        this.orders = orders;
        this.histories = histories;
        this.resales = resales;
        this.payments = payments;
        this.refundOrder = refundOrder;
        this.postRefund = postRefund;
        this.clock = clock;
        this.settleOrder = settleOrder;
    }

    /// Whether the store is still paid for goods in a bag that is at the store, and that it has not checked yet.
    boolean isPossible(RefundHistory history) {
        Order order = history.order();
        boolean hasLeftStore = order.delivery().isInTransit()
                || (order.delivery() instanceof Delivery.Begun begun && begun.phase() == Delivery.Phase.DELIVERED);
        return order.state().findEnding().isPresent()
                && Charge.of(order).inFull()
                && !hasLeftStore
                && history.resale() == null
                && (history.refunds().isEmpty()
                        || history.remaining().goods() > 0
                        || storeLeft(order) > 0
                        || !compensations(history).isEmpty());
    }

    /// Marks the lines as resaleable and refunds or waives what is left of their price, in the caller's transaction.
    void mark(UUID orderId, List<Integer> lines, String markedBy) {
        Order order = orders.findLocked(orderId).orElseThrow();
        RefundHistory history = histories.of(order);
        if (!isPossible(history)) {
            throw new ProblemException(
                    Problem.conflict("resale_not_possible", "The order has no returned goods to mark"));
        }
        RefundRequests.lines(order, lines);
        if (history.hasPending()) {
            throw RefundProblems.of(RefundRefusal.REFUND_IN_PROGRESS);
        }
        RemainingCharges charges = history.remaining();
        RefundChoice.Chosen rest = charges.restOf(lines);
        Money amount = rest.amount();
        Money storePrice =
                new Money(charges.storePrice(rest.items(), amount.amount(), storeLeft(order)), amount.currency());
        List<Integer> marked = lines.stream().distinct().sorted().toList();
        returnCompensations(history, marked);
        if (amount.isPositive() && isPaid(order)) {
            refund(
                    order,
                    amount,
                    marked,
                    refund -> resales.add(
                            orderId, new Resale(marked, amount, storePrice, refund.id(), clock.instant()), markedBy));
        } else {
            Resale resale = new Resale(marked, amount, storePrice, null, clock.instant());
            resales.add(orderId, resale, markedBy);
            postRefund.waive(order, resale, clock.instant());
        }
    }

    private void returnCompensations(RefundHistory history, List<Integer> lines) {
        RemainingCharges charges = history.remaining();
        List<Compensation> returned = compensations(history).stream()
                .map(paid -> new Compensation(
                        paid.refundId(),
                        paid.payer(),
                        new Money(
                                charges.compensationFor(
                                        lines,
                                        history.itemsOf(paid.refundId()),
                                        paid.amount().amount()),
                                paid.amount().currency())))
                .toList();
        Order order = history.order();
        settleOrder.compensationsReturned(order.id(), returned, OrderParties.store(order), clock.instant());
    }

    private List<Compensation> compensations(RefundHistory history) {
        return settleOrder.compensations(
                history.order().id(), history.refunds().stream().map(Refund::id).toList());
    }

    private long storeLeft(Order order) {
        return Shares.storeLeft(settleOrder.entries(order.id()), OrderParties.store(order));
    }

    private boolean isPaid(Order order) {
        return order.payBy() != PaymentMethod.NOTHING && !UnpaidOrders.isUnpaid(payments.lock(order.id()));
    }

    private void refund(Order order, Money amount, List<Integer> lines, Consumer<Refund> storeResale) {
        Ending ending = order.state().findEnding().orElseThrow();
        var request = new RefundRequest(amount, lines, RefundReason.OTHER, ending.fault(), Actor.RULE);
        if (refundOrder.refund(order.id(), request, storeResale) instanceof RefundOrder.RefundResult.Forbidden) {
            throw new ProblemException(
                    Problem.conflict("refund_in_progress", "The payment is still being captured; retry later"));
        }
    }

    static Money sum(Order order, List<Integer> lines, Function<FilledLine, Money> price) {
        return order.state().findAcceptance().orElseThrow().lines().stream()
                .filter(filled -> lines.contains(filled.line()))
                .map(price)
                .reduce(Money.zero(order.total().currency()), Money::plus);
    }
}
