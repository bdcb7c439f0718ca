package io.yike.order.refunds;

import io.yike.kit.id.Ids;
import io.yike.order.ordering.ChangeOrder;
import io.yike.order.ordering.Orders;
import io.yike.order.ordering.PostRefund;
import io.yike.order.ordering.Refunds;
import io.yike.order.ordering.domain.Actor;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.Refund;
import io.yike.order.payments.RefundPayment;
import io.yike.order.refunds.PlanRefund.RefundPlan;
import io.yike.order.settlement.RefundScope;
import io.yike.order.settlement.RefundScopes;
import io.yike.payments.RefundRefusal;
import java.time.Clock;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.springframework.stereotype.Component;

/// Refunds items of an order, an amount, or all that is left. If a resident has not paid, it forgives the debt.
@Component
class RefundOrder {

    private final Orders orders;
    private final PlanRefund planRefund;
    private final Refunds refunds;
    private final RefundScopes scopes;
    private final RefundClaims claims;
    private final RefundPayment refundPayment;
    private final PostRefund postRefund;
    private final ChangeOrder changeOrder;
    private final Ids ids;
    private final Clock clock;

    RefundOrder(
            Orders orders,
            PlanRefund planRefund,
            Refunds refunds,
            RefundScopes scopes,
            RefundClaims claims,
            RefundPayment refundPayment,
            PostRefund postRefund,
            ChangeOrder changeOrder,
            Ids ids,
            Clock clock) {
        this.orders = orders;
        this.planRefund = planRefund;
        this.refunds = refunds;
        this.scopes = scopes;
        this.claims = claims;
        this.refundPayment = refundPayment;
        this.postRefund = postRefund;
        this.changeOrder = changeOrder;
        this.ids = ids;
        this.clock = clock;
    }

    public sealed interface RefundResult {

        /// The refund is granted.
        ///
        /// @param lines the numbers of the lines that it is for
        record Begun(Refund refund, List<Integer> lines) implements RefundResult {}

        record Forbidden(RefundRefusal refusal) implements RefundResult {}
    }

    /// Starts a refund in the caller's transaction.
    public RefundResult refund(UUID orderId, RefundRequest request) {
        return refund(orderId, request, _ -> {});
    }

    /// Starts a refund in the caller's transaction.
    ///
    /// @param beforePosting receives a granted refund after it is stored, to store what its posting depends on
    public RefundResult refund(UUID orderId, RefundRequest request, Consumer<Refund> beforePosting) {
        Order order = orders.findLocked(orderId).orElseThrow();
        return switch (planRefund.plan(order, request)) {
            case RefundPlan.Forbidden(RefundRefusal refusal) -> new RefundResult.Forbidden(refusal);
            case RefundPlan.Possible plan ->
                new RefundResult.Begun(
                        grant(order, request, plan, beforePosting), plan.scope().lines());
        };
    }

    private Refund grant(Order order, RefundRequest request, RefundPlan.Possible plan, Consumer<Refund> beforePosting) {
        Instant now = clock.instant();
        RefundScope scope = plan.scope();
        boolean movesMoney = plan.amount().isPositive() && !scope.forgivesDebt();
        Refund refund = new Refund(
                ids.next(),
                order.id(),
                plan.amount(),
                request.reason(),
                request.fault(),
                request.grantedBy(),
                movesMoney ? Refund.Status.PENDING : Refund.Status.DONE,
                now,
                movesMoney ? null : now);
        refunds.add(refund);
        scopes.add(refund.id(), order.id(), scope);
        findSettledClaim(order, request, scope)
                .ifPresent(claim -> claims.save(claim.withState(new RefundClaim.State.Granted(refund.id(), now))));
        beforePosting.accept(refund);
        if (scope.forgivesDebt()) {
            postRefund.forgiven(order, refund);
        } else if (!movesMoney) {
            changeOrder.change(order.id(), locked -> locked.refunded(refund, now));
        } else {
            boolean inPerson = order.payBy().isRefundedByHand() && !order.isTest();
            refundPayment.refund(order.id(), refund.id(), refund.amount(), inPerson, now);
            if (inPerson) {
                postRefund.grantedInCash(order, refund);
            }
        }
        return refund;
    }

    /// Finds the open claim that a refund grants. An automatic refund grants none, and a store's or platform's refund
    /// does not grant a claim for other lines.
    Optional<RefundClaim> findSettledClaim(Order order, RefundRequest request, RefundScope scope) {
        Actor actor = request.grantedBy();
        return claims.of(order.id()).stream()
                .filter(claim -> claim.state() instanceof RefundClaim.State.Open && !actor.equals(Actor.RULE))
                .filter(claim -> actor.kind() == Actor.Kind.OPERATOR
                        || claim.lines().isEmpty()
                        || scope.items().isEmpty()
                        || !Collections.disjoint(claim.lines(), scope.lines()))
                .findFirst();
    }
}
