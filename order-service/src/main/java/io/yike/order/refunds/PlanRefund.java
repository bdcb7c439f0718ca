package io.yike.order.refunds;

import io.yike.order.RefundSettings;
import io.yike.order.ordering.OrderParties;
import io.yike.order.ordering.domain.Actor;
import io.yike.order.ordering.domain.Charge;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.RefundReason;
import io.yike.order.payments.Payments;
import io.yike.order.payments.domain.Payment;
import io.yike.order.payments.domain.PaymentMethod;
import io.yike.order.settlement.RefundScope;
import io.yike.order.settlement.SettleOrder;
import io.yike.order.settlement.Shares;
import io.yike.payments.Money;
import io.yike.payments.PaymentState;
import io.yike.payments.RefundRefusal;
import io.yike.payments.refund.RefundChoice;
import io.yike.payments.refund.RefundChoice.Ticked;
import io.yike.payments.refund.RefundableItem;
import io.yike.payments.refund.RefundedItem;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Decides what a refund would be, and changes nothing. The preview and the refund both use it, so they agree.
@Component
class PlanRefund {

    private final RefundHistory.Reader histories;
    private final Payments payments;
    private final SettleOrder settleOrder;
    private final RefundSettings settings;
    private final Clock clock;

    PlanRefund(
            RefundHistory.Reader histories,
            Payments payments,
            SettleOrder settleOrder,
            RefundSettings settings,
            Clock clock) {
        this.histories = histories;
        this.payments = payments;
        this.settleOrder = settleOrder;
        this.settings = settings;
        this.clock = clock;
    }

    sealed interface RefundPlan {

        /// A refund that can be granted now.
        ///
        /// @param amount zero if it only reverses a subsidy
        /// @param refundable the most that can be refunded
        record Possible(Money amount, RefundScope scope, Money refundable, List<RefundableItem> items)
                implements RefundPlan {}

        record Forbidden(RefundRefusal refusal) implements RefundPlan {}
    }

    /// Plans a refund. The caller must hold the lock on the order.
    RefundPlan plan(Order order, RefundRequest request) {
        RefundHistory history = histories.of(order);
        if (history.hasPending()) {
            return new RefundPlan.Forbidden(RefundRefusal.REFUND_IN_PROGRESS);
        }
        RemainingCharges charges = history.remaining();
        Payment payment = order.payBy() == PaymentMethod.NOTHING ? null : payments.lock(order.id());
        // Money that was taken at the door shows as collected a moment before it can be refunded.
        if (payment != null && payment.method().isAtTheDoor() && payment.state() instanceof PaymentState.Capturing) {
            return new RefundPlan.Forbidden(RefundRefusal.REFUND_IN_PROGRESS);
        }
        boolean isDebt = UnpaidOrders.isOwedByResident(order, payment);
        Money left = isDebt ? charges.total() : charges.total().min(captured(order, payment));
        boolean hasSubsidyLeft =
                order.agreement().reduction().programme() != null && settleOrder.coupon(order.id()) > 0;
        if (!left.isPositive() && !(hasSubsidyLeft && charges.total().isZero())) {
            return new RefundPlan.Forbidden(RefundRefusal.NOTHING_TO_REFUND);
        }
        if (isTooLate(order, request.grantedBy())) {
            return new RefundPlan.Forbidden(RefundRefusal.REFUND_TOO_LATE);
        }
        List<Ticked> ticked = new ArrayList<>(request.items());
        ticked.addAll(charges.itemsOf(request.lines(), hasSubsidyLeft));
        Money amount = request.amount();
        // A cancellation fee is for no line, so a claim that names lines is for the fee.
        if (ticked.isEmpty()
                && amount == null
                && !request.lines().isEmpty()
                && Charge.of(order).inFull()) {
            return new RefundPlan.Forbidden(RefundRefusal.NOTHING_TO_REFUND);
        }
        boolean isWhole = ticked.isEmpty()
                && request.reason() != RefundReason.LATE
                && (amount == null || amount.equals(Charge.of(order).total()));
        boolean isForGoodsOnly = amount == null
                && !ticked.isEmpty()
                && ticked.stream().noneMatch(item -> item.id().equals(RemainingCharges.DELIVERY_FEE));
        Money most = isForGoodsOnly ? left.min(new Money(charges.goods(), left.currency())) : left;
        List<RefundableItem> items = charges.items(hasSubsidyLeft);
        return switch (RefundChoice.of(items, most, ticked, isWhole && left.isZero() ? null : amount)) {
            case RefundChoice.Refused(RefundRefusal refusal) -> new RefundPlan.Forbidden(refusal);
            case RefundChoice.Chosen(Money refunded, List<RefundedItem> refundedItems) -> {
                long fee = charges.feePart(refunded.amount(), refundedItems, request.reason());
                Long storePrice = null;
                if (!ticked.isEmpty() || (isWhole && hasSubsidyLeft)) {
                    long storeLeft = Shares.storeLeft(settleOrder.entries(order.id()), OrderParties.store(order));
                    storePrice =
                            isWhole ? storeLeft : charges.storePrice(refundedItems, refunded.amount() - fee, storeLeft);
                }
                RefundScope scope = new RefundScope(
                        refundedItems,
                        charges.linesOf(refundedItems),
                        fee,
                        storePrice,
                        request.isBorneByCity(),
                        isDebt);
                yield refunded.isZero() && Objects.requireNonNullElse(storePrice, 0L) == 0
                        ? new RefundPlan.Forbidden(RefundRefusal.NOTHING_TO_REFUND)
                        : new RefundPlan.Possible(refunded, scope, left, items);
            }
        };
    }

    private boolean isTooLate(Order order, Actor grantedBy) {
        return grantedBy.kind() == Actor.Kind.STORE
                && order.state()
                        .findEndedAt()
                        .filter(end -> clock.instant().isAfter(end.plus(settings.within())))
                        .isPresent();
    }

    /// The money that was captured and not refunded.
    private static Money captured(Order order, @Nullable Payment payment) {
        return switch (payment == null ? null : payment.state()) {
            case PaymentState.Captured captured -> captured.amount();
            case PaymentState.Refunded refunded -> refunded.captured().minus(refunded.refunded());
            case null, default -> Money.zero(order.total().currency());
        };
    }
}
