package io.yike.order.refunds;

import io.yike.contracts.event.ClaimDeclined;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.id.Ids;
import io.yike.order.ordering.Orders;
import io.yike.order.ordering.Refunds;
import io.yike.order.ordering.domain.Acceptance;
import io.yike.order.ordering.domain.Actor;
import io.yike.order.ordering.domain.Charge;
import io.yike.order.ordering.domain.Delivery;
import io.yike.order.ordering.domain.Fault;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.ordering.domain.Refund;
import io.yike.order.ordering.domain.RefundReason;
import io.yike.order.ordering.domain.Subsidies;
import io.yike.order.quoting.BuyerTerms;
import io.yike.order.refunds.RefundClaim.State;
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

/// Records and decides a buyer's refund claims. If the delivery was much later than promised, the delivery fee is
/// refunded automatically, once per order. A claim on a test order is granted at once. An operator decides all other
/// claims. Runs in the caller's transaction.
@Component
class ClaimRefund {

    private static final int MAX_REFUNDS = 200;

    private final Orders orders;
    private final RefundClaims claims;
    private final Refunds refunds;
    private final RefundOrder refundOrder;
    private final BuyerTerms terms;
    private final Outbox outbox;
    private final Ids ids;
    private final Clock clock;

    ClaimRefund(
            Orders orders,
            Refunds refunds,
            RefundClaims claims,
            RefundOrder refundOrder,
            BuyerTerms terms,
            Outbox outbox,
            Ids ids,
            Clock clock) {
        this.orders = orders;
        this.claims = claims;
        this.refunds = refunds;
        this.refundOrder = refundOrder;
        this.terms = terms;
        this.outbox = outbox;
        this.ids = ids;
        this.clock = clock;
    }

    public sealed interface ClaimResult {
        record Claimed(RefundClaim claim) implements ClaimResult {}

        /// The order has not ended, or the buyer was charged nothing.
        record NothingPaid() implements ClaimResult {}

        /// Another claim on the order is awaiting a decision.
        record AlreadyClaimed() implements ClaimResult {}

        /// The refund of a test order is not possible. The caller must roll the transaction back.
        record Forbidden(RefundRefusal refusal) implements ClaimResult {}
    }

    public ClaimResult claim(
            UUID orderId,
            RefundReason reason,
            @Nullable Money amount,
            @Nullable String note,
            List<UUID> photoIds,
            List<Integer> lines,
            String claimedBy) {
        Order order = orders.findLocked(orderId).orElseThrow();
        if (!isPaid(order) && Subsidies.paid(order).isZero()) {
            return new ClaimResult.NothingPaid();
        }
        List<RefundClaim> before = claims.of(orderId);
        if (before.stream().anyMatch(claim -> claim.state() instanceof State.Open)) {
            return new ClaimResult.AlreadyClaimed();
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
        if (order.isTest()) {
            return grantTestClaim(claim, order);
        }
        boolean isFirstLateRefund = refunds.list(orderId, MAX_REFUNDS).stream()
                .noneMatch(
                        earlier -> earlier.reason() == RefundReason.LATE && earlier.status() != Refund.Status.REFUSED);
        return new ClaimResult.Claimed(
                reason == RefundReason.LATE && isFirstLateRefund
                        ? findLateParty(order)
                                .map(fault -> grantAutomatically(claim, order, fault))
                                .orElse(claim)
                        : claim);
    }

    private ClaimResult grantTestClaim(RefundClaim claim, Order order) {
        return switch (grant(claim, claimedAmount(claim, order), claim.lines(), Fault.NOBODY, Actor.RULE)) {
            case DecisionResult.Decided(RefundClaim granted) -> new ClaimResult.Claimed(granted);
            case DecisionResult.Forbidden(RefundRefusal refusal) -> new ClaimResult.Forbidden(refusal);
            case DecisionResult.AlreadyDecided _ -> throw new IllegalStateException("a new claim has no decision");
        };
    }

    /// Returns the claimed amount. A claim for a delay that names no amount and no lines is for the delivery fee.
    private static @Nullable Money claimedAmount(RefundClaim claim, Order order) {
        Money fee = Charge.of(order).deliveryFee();
        boolean isForFee = claim.amount() == null
                && claim.lines().isEmpty()
                && claim.reason() == RefundReason.LATE
                && fee.isPositive();
        return isForFee ? fee : claim.amount();
    }

    private RefundClaim grantAutomatically(RefundClaim claim, Order order, Fault fault) {
        return grant(claim, order.deliveryFee(), List.of(), fault, Actor.RULE)
                        instanceof DecisionResult.Decided(RefundClaim granted)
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

    /// Returns the party at fault for a delivery that was much later than promised. Empty if it was not, or if the
    /// buyer paid no delivery fee.
    private Optional<Fault> findLateParty(Order order) {
        if (!(order.state() instanceof OrderState.Completed completed)
                || !order.deliveryFee().isPositive()) {
            return Optional.empty();
        }
        Acceptance acceptance = completed.acceptance();
        Duration tolerance = terms.keptRates(
                        order.agreement().cityTerms().cancellation(),
                        order.buyer().platformId())
                .laterAtMost();
        Instant promise = acceptance.firstPromiseAt();
        // The courier's arrival counts, because waiting for the recipient at the door is no delay.
        Instant arrivedAt = order.delivery() instanceof Delivery.Begun begun
                ? Objects.requireNonNullElse(begun.atDropoffAt(), completed.completedAt())
                : completed.completedAt();
        if (!arrivedAt.isAfter(promise.plus(tolerance))) {
            // The store kept its own promise, but the buyer may have agreed to an earlier time.
            // It answers for the time that it gave at its own counter.
            return arrivedAt.isAfter(acceptance.agreedPromiseAt().plus(tolerance))
                    ? Optional.of(order.placement().takenAt() == null ? Fault.NOBODY : Fault.STORE)
                    : Optional.empty();
        }
        return Optional.of(lateParty(order));
    }

    /// Returns the party at fault if an order was late: the carrier if the bag was packed in time.
    static Fault lateParty(Order order) {
        return order.state() instanceof OrderState.Completed completed
                        && completed.readyAt() != null
                        && !completed.readyAt().isAfter(completed.acceptance().firstPromiseAt())
                ? Fault.CARRIER
                : Fault.STORE;
    }

    /// The result of deciding a claim.
    public sealed interface DecisionResult {
        record Decided(RefundClaim claim) implements DecisionResult {}

        record Forbidden(RefundRefusal refusal) implements DecisionResult {}

        /// The claim was already decided.
        record AlreadyDecided() implements DecisionResult {}
    }

    /// Grants a claim on an operator's decision.
    ///
    /// @param amount null for what was claimed
    public DecisionResult grant(UUID claimId, @Nullable Money amount, Fault fault, Actor operator) {
        RefundClaim claim = locked(claimId);
        if (!(claim.state() instanceof State.Open)) {
            return new DecisionResult.AlreadyDecided();
        }
        Order order = orders.find(claim.orderId()).orElseThrow();
        return grant(claim, amount == null ? claimedAmount(claim, order) : amount, claim.lines(), fault, operator);
    }

    private DecisionResult grant(
            RefundClaim claim, @Nullable Money amount, List<Integer> lines, Fault fault, Actor actor) {
        return switch (refundOrder.refund(
                claim.orderId(), new RefundRequest(amount, lines, claim.reason(), fault, actor))) {
            case RefundOrder.RefundResult.Begun(var refund, var _) ->
                decided(claim.withState(new State.Granted(refund.id(), clock.instant())));
            case RefundOrder.RefundResult.Forbidden(RefundRefusal refusal) -> new DecisionResult.Forbidden(refusal);
        };
    }

    /// Declines a claim, with the operator's explanation for the buyer.
    public DecisionResult decline(UUID claimId, String answer) {
        RefundClaim claim = locked(claimId);
        if (!(claim.state() instanceof State.Open)) {
            return new DecisionResult.AlreadyDecided();
        }
        Instant now = clock.instant();
        orders.find(claim.orderId())
                .filter(order -> !order.isTest())
                .map(order -> order.buyer().residentId())
                .map(residentId -> new ClaimDeclined(claimId, claim.orderId(), residentId, now))
                .ifPresent(event -> outbox.append(new OutgoingEvent(ClaimDeclined.TYPE, claimId.toString(), 1, event)));
        return decided(claim.withState(new State.Declined(answer, now)));
    }

    /// Locks the claim's order, and then reads the claim again.
    private RefundClaim locked(UUID claimId) {
        orders.lock(claims.find(claimId).orElseThrow().orderId());
        return claims.find(claimId).orElseThrow();
    }

    private DecisionResult decided(RefundClaim claim) {
        claims.save(claim);
        return new DecisionResult.Decided(claim);
    }
}
