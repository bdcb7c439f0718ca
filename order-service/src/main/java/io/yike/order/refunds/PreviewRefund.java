package io.yike.order.refunds;

import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.OrderParties;
import io.yike.order.ordering.Orders;
import io.yike.order.ordering.PostRefund;
import io.yike.order.ordering.domain.Order;
import io.yike.order.refunds.PlanRefund.RefundPlan;
import io.yike.order.settlement.Debts;
import io.yike.payments.RefundRefusal;
import io.yike.payments.refund.RefundPreview;
import io.yike.payments.refund.RefundPreview.Destination;
import io.yike.payments.refund.RefundProblems;
import java.util.List;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Shows what a refund would do, with the entries that it would post.
@Component
class PreviewRefund {

    private final Orders orders;
    private final PlanRefund planRefund;
    private final RefundOrder refundOrder;
    private final PostRefund postRefund;
    private final Debts debts;

    PreviewRefund(Orders orders, PlanRefund planRefund, RefundOrder refundOrder, PostRefund postRefund, Debts debts) {
        this.orders = orders;
        this.planRefund = planRefund;
        this.refundOrder = refundOrder;
        this.postRefund = postRefund;
        this.debts = debts;
    }

    /// Returns the preview, or throws the problem that the refund would get.
    @Transactional
    RefundPreview preview(UUID orderId, RefundRequests.Permitted permitted) {
        Order order = orders.findLocked(orderId).orElseThrow();
        RefundRequest request = permitted.request();
        return switch (planRefund.plan(order, request)) {
            case RefundPlan.Forbidden(RefundRefusal refusal) -> throw RefundProblems.of(refusal);
            case RefundPlan.Possible plan ->
                new RefundPreview(
                        plan.refundable(),
                        plan.items(),
                        plan.amount(),
                        destination(order, plan),
                        WireValues.wireValue(permitted.bearer()),
                        permitted.bearers().stream()
                                .map(bearer -> new RefundPreview.Bearer(
                                        WireValues.wireValue(bearer),
                                        bearer.findAccount(order).orElseThrow()))
                                .toList(),
                        order.isTest()
                                ? List.of()
                                : postRefund.preview(order, plan.amount(), request.fault(), plan.scope()),
                        refundOrder
                                .findSettledClaim(order, request, plan.scope())
                                .isPresent());
        };
    }

    private Destination destination(Order order, RefundPlan.Possible plan) {
        if (plan.scope().forgivesDebt()) {
            return plan.amount().amount() <= debts.of(OrderParties.buyer(order), order.id())
                    ? Destination.DEBT
                    : Destination.ACCOUNT;
        }
        return WireValues.constant(
                Destination.class, OrderMoneyViews.destination(order, null).getValue());
    }
}
