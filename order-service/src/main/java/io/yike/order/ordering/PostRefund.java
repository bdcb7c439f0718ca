package io.yike.order.ordering;

import static io.yike.order.ordering.OrderParties.buyer;
import static io.yike.order.ordering.OrderParties.carrier;
import static io.yike.order.ordering.OrderParties.debtor;
import static io.yike.order.ordering.OrderParties.seller;
import static io.yike.order.ordering.OrderParties.store;

import io.yike.contracts.event.AccountOrderAdjusted;
import io.yike.order.ordering.domain.Charge;
import io.yike.order.ordering.domain.Fault;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.Refund;
import io.yike.order.ordering.domain.RefundReason;
import io.yike.order.settlement.AccountEvents;
import io.yike.order.settlement.Codes;
import io.yike.order.settlement.Parties;
import io.yike.order.settlement.RefundScope;
import io.yike.order.settlement.RefundScopes;
import io.yike.order.settlement.Resales;
import io.yike.order.settlement.Resales.Resale;
import io.yike.order.settlement.Reversal;
import io.yike.order.settlement.SettleOrder;
import io.yike.order.settlement.Shares;
import io.yike.payments.Money;
import io.yike.payments.ledger.Entry;
import io.yike.payments.ledger.Journal;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Translates refunds and resaleable goods into ledger postings.
@Component
public class PostRefund {

    private final SettleOrder settleOrder;
    private final Resales resales;
    private final RefundScopes scopes;
    private final OrderListeners listeners;
    private final AnnounceCashRefund cashRefunds;
    private final AccountEvents accountEvents;

    PostRefund(
            SettleOrder settleOrder,
            Resales resales,
            RefundScopes scopes,
            OrderListeners listeners,
            AnnounceCashRefund cashRefunds,
            AccountEvents accountEvents) {
        this.settleOrder = settleOrder;
        this.resales = resales;
        this.scopes = scopes;
        this.listeners = listeners;
        this.cashRefunds = cashRefunds;
        this.accountEvents = accountEvents;
    }

    /// Returns the entries that a refund would post, without the one that credits the buyer.
    public List<Entry> preview(Order order, Money amount, Fault fault, RefundScope scope) {
        Reversal reversal = reversal(order, amount, fault, scope);
        return Shares.ofRefund(reversal, settleOrder.entries(order.id()), buyer(order), Codes.PAYMENT_HELD).stream()
                .filter(entry -> !entry.code().equals(Codes.PAYMENT_HELD))
                .toList();
    }

    /// Posts a refund that is paid by hand, as soon as it is granted.
    public void grantedInCash(Order order, Refund refund) {
        cashRefunds.announce(
                order,
                settleOrder.cashRefundDue(
                        order.id(),
                        refund.id(),
                        reversal(order, refund),
                        refund.requestedAt(),
                        journal -> posted(order, refund, journal)));
        listeners.afterPostings(order);
    }

    /// Posts a refund that has reached the buyer. A cash refund is already posted, unless an earlier release
    /// granted it; the seller pays those.
    void paid(Order order, Refund refund, Instant at) {
        boolean cash = order.payBy().isAtTheDoor();
        settleOrder
                .refunded(
                        order.id(),
                        refund.id(),
                        reversal(order, refund),
                        cash ? seller(order) : debtor(order),
                        cash ? Codes.REFUND_DUE : Codes.PAYMENT_HELD,
                        at)
                .ifPresent(journal -> posted(order, refund, journal));
    }

    /// Posts a refund of what the buyer has not paid, which reduces the buyer's debt.
    public void forgiven(Order order, Refund refund) {
        reduceDebt(order, refund, reversal(order, refund), refund.requestedAt());
    }

    /// Posts resaleable lines that the buyer has not paid for, which reduces the buyer's debt.
    public void waive(Order order, Resale resale, Instant at) {
        if (!order.isTest()) {
            reduceDebt(order, null, reversal(order, resale.amount(), false, null, resale.storePrice(), null), at);
        }
    }

    /// @param refund null for resaleable lines
    private void reduceDebt(Order order, @Nullable Refund refund, Reversal reversal, Instant at) {
        String code = order.payBy().isAtTheDoor() && !OrderParties.isUnpaidToStore(order)
                ? Codes.PAYMENT_HELD
                : Codes.PAYMENT_LOST;
        settleOrder
                .refunded(order.id(), refund == null ? order.id() : refund.id(), reversal, buyer(order), code, at)
                .ifPresent(journal -> posted(order, refund, journal));
        listeners.afterPostings(order);
    }

    private void posted(Order order, @Nullable Refund refund, Journal journal) {
        listeners.refunded(order, journal);
        accountEvents.publish(
                journal,
                AccountOrderAdjusted.Kind.REFUND,
                refund == null ? null : refund.id(),
                refund == null ? null : refund.requestedBy().role());
    }

    /// The amount that resaleable lines and refunds took off the buyer's debt.
    Money waived(Order order) {
        Money forgiven = new Money(scopes.forgiven(order.id()), order.total().currency());
        return resales.find(order.id())
                .filter(resale -> resale.refundId() == null)
                .map(resale -> resale.amount().plus(forgiven))
                .orElse(forgiven);
    }

    private Reversal reversal(Order order, Refund refund) {
        Resale resale = resales.find(order.id()).orElse(null);
        if (resale != null && refund.id().equals(resale.refundId())) {
            return reversal(order, refund.amount(), false, null, resale.storePrice(), null);
        }
        RefundScope scope = scopes.of(order.id()).get(refund.id());
        boolean isLate = refund.reason() == RefundReason.LATE;
        return scope == null
                ? reversal(order, refund.amount(), isLate, null, null, atFault(order, refund.fault()))
                : reversal(order, refund.amount(), refund.fault(), scope);
    }

    private static Reversal reversal(Order order, Money amount, Fault fault, RefundScope scope) {
        Long storePrice = scope.storePrice();
        return reversal(
                order,
                amount,
                false,
                scope.fee(),
                storePrice == null ? null : new Money(storePrice, amount.currency()),
                scope.isBorneByCity() ? Parties.CITY : atFault(order, fault));
    }

    private static Reversal reversal(
            Order order,
            Money amount,
            boolean ofDelivery,
            @Nullable Long fee,
            @Nullable Money storePrice,
            @Nullable String atFault) {
        Charge charge = Charge.of(order);
        return new Reversal(
                amount,
                ofDelivery,
                fee,
                charge.goods(),
                charge.deliveryFee(),
                storePrice,
                store(order),
                seller(order),
                atFault);
    }

    private static @Nullable String atFault(Order order, Fault fault) {
        return switch (fault) {
            case STORE -> store(order);
            case COURIER, CARRIER -> carrier(order);
            case PLATFORM -> seller(order);
            case RESIDENT, NOBODY -> null;
        };
    }
}
