package io.yike.order.ordering;

import io.yike.kit.id.Ids;
import io.yike.order.ordering.domain.Acceptance;
import io.yike.order.ordering.domain.Actor;
import io.yike.order.ordering.domain.Delivery;
import io.yike.order.ordering.domain.Fault;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.ordering.domain.ProgrammeOrders;
import io.yike.order.ordering.domain.Refund;
import io.yike.order.ordering.domain.RefundClaim;
import io.yike.order.ordering.domain.RefundClaim.State;
import io.yike.order.ordering.domain.RefundReason;
import io.yike.order.quoting.BuyerTerms;
import io.yike.payments.Money;
import io.yike.payments.RefundRefusal;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Takes the wish of whoever paid to have money back. Who had to wait much longer than was promised has the delivery
/// fee back by rule, once an order; everything else an operator decides. Runs in the caller's transaction.
@Component
public class ClaimRefund {

    private static final int MOST_REFUNDS = 200;

    private final Orders orders;
    private final RefundClaims claims;
    private final Refunds refunds;
    private final RefundOrder refundOrder;
    private final BuyerTerms terms;
    private final Ids ids;
    private final Clock clock;

    ClaimRefund(
            Orders orders,
            Refunds refunds,
            RefundClaims claims,
            RefundOrder refundOrder,
            BuyerTerms terms,
            Ids ids,
            Clock clock) {
        this.orders = orders;
        this.claims = claims;
        this.refunds = refunds;
        this.refundOrder = refundOrder;
        this.terms = terms;
        this.ids = ids;
        this.clock = clock;
    }

    /// What came of it.
    public sealed interface Claiming {
        record Claimed(RefundClaim claim) implements Claiming {}

        /// The order has not ended, or cost nothing.
        record NothingPaid() implements Claiming {}

        /// Another claim waits for an answer.
        record ClaimedBefore() implements Claiming {}
    }

    public Claiming claim(
            UUID orderId,
            RefundReason reason,
            @Nullable Money amount,
            @Nullable String note,
            List<UUID> photoIds,
            List<Integer> lines,
            String claimedBy) {
        Order order = orders.findLocked(orderId).orElseThrow();
        if (!isPaid(order) && ProgrammeOrders.paidSubsidy(order).isZero()) {
            return new Claiming.NothingPaid();
        }
        List<RefundClaim> before = claims.of(orderId);
        if (before.stream().anyMatch(claim -> claim.state() instanceof State.Open)) {
            return new Claiming.ClaimedBefore();
        }
        RefundClaim claim = new RefundClaim(
                ids.next(),
                orderId,
                reason,
                amount,
                note,
                photoIds,
                lines,
                claimedBy,
                clock.instant(),
                new State.Open());
        claims.add(claim);
        boolean first = refunds.list(orderId, MOST_REFUNDS).stream()
                .noneMatch(
                        earlier -> earlier.reason() == RefundReason.LATE && earlier.status() != Refund.Status.REFUSED);
        return new Claiming.Claimed(
                reason == RefundReason.LATE && first
                        ? whoWasLate(order)
                                .map(fault -> byRule(claim, order, fault))
                                .orElse(claim)
                        : claim);
    }

    private RefundClaim byRule(RefundClaim claim, Order order, Fault fault) {
        return grant(claim, order.deliveryFee(), fault, Actor.RULE) instanceof Deciding.Decided(RefundClaim granted)
                ? granted
                : claim;
    }

    private static boolean isPaid(Order order) {
        return switch (order.state()) {
            case OrderState.Completed completed -> completed.total().isPositive();
            case OrderState.Ended _ ->
                order.state()
                        .findEnding()
                        .filter(ending -> ending.fee().isPositive())
                        .isPresent();
            case OrderState.Waiting _, OrderState.UnderWay _ -> false;
        };
    }

    /// Whoever let the buyer wait, if it was for much longer than was promised and the buyer paid for the delivery.
    private Optional<Fault> whoWasLate(Order order) {
        if (!(order.state() instanceof OrderState.Completed completed)
                || !order.deliveryFee().isPositive()) {
            return Optional.empty();
        }
        Acceptance acceptance = completed.acceptance();
        Duration patience = terms.keptRates(
                        order.agreement().cancellation(), order.buyer().platformId())
                .laterAtMost();
        Instant promise = acceptance.firstPromiseAt();
        // Whoever lets the courier wait at the door was not kept waiting.
        Instant came = order.delivery() instanceof Delivery.Begun begun
                ? Objects.requireNonNullElse(begun.atDropoffAt(), completed.completedAt())
                : completed.completedAt();
        if (!came.isAfter(promise.plus(patience))) {
            // The store kept its own promise, but the buyer may have agreed to an earlier time.
            return came.isAfter(acceptance.agreedPromiseAt().plus(patience))
                    ? Optional.of(Fault.NOBODY)
                    : Optional.empty();
        }
        Instant readyAt = completed.readyAt();
        return Optional.of(readyAt == null || readyAt.isAfter(promise) ? Fault.STORE : Fault.CARRIER);
    }

    /// What came of an operator's decision.
    public sealed interface Deciding {
        record Decided(RefundClaim claim) implements Deciding {}

        record Forbidden(RefundRefusal refusal) implements Deciding {}

        /// Somebody has decided already.
        record DecidedBefore() implements Deciding {}
    }

    /// An operator gives money back.
    ///
    /// @param amount null for what was asked for
    public Deciding grant(UUID claimId, @Nullable Money amount, Fault fault, Actor operator) {
        RefundClaim claim = locked(claimId);
        if (!(claim.state() instanceof State.Open)) {
            return new Deciding.DecidedBefore();
        }
        return grant(claim, amount == null ? claim.amount() : amount, fault, operator);
    }

    private Deciding grant(RefundClaim claim, @Nullable Money amount, Fault fault, Actor actor) {
        return switch (refundOrder.refund(claim.orderId(), amount, claim.reason(), fault, actor)) {
            case RefundOrder.Refunding.Begun(var refund) ->
                decided(claim.in(new State.Granted(refund.id(), clock.instant())));
            case RefundOrder.Refunding.Forbidden(RefundRefusal refusal) -> new Deciding.Forbidden(refusal);
        };
    }

    /// An operator gives nothing back, and says why.
    public Deciding decline(UUID claimId, String answer) {
        RefundClaim claim = locked(claimId);
        if (!(claim.state() instanceof State.Open)) {
            return new Deciding.DecidedBefore();
        }
        return decided(claim.in(new State.Declined(answer, clock.instant())));
    }

    /// Locked by its order.
    private RefundClaim locked(UUID claimId) {
        orders.lock(claims.find(claimId).orElseThrow().orderId());
        return claims.find(claimId).orElseThrow();
    }

    private Deciding decided(RefundClaim claim) {
        claims.save(claim);
        return new Deciding.Decided(claim);
    }
}
