package io.yike.order.coupons;

import io.yike.order.ordering.OrderListener;
import io.yike.order.ordering.OrderParties;
import io.yike.order.ordering.domain.Charge;
import io.yike.order.ordering.domain.CouponTerms;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.settlement.SettleOrder;
import io.yike.order.settlement.Shares;
import io.yike.payments.ledger.Entry;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import org.springframework.stereotype.Component;

/// Follows the ledger of an ended order with a coupon, and returns the coupon once the buyer is charged for no goods.
///
/// That is final: an ended order is never reopened, and refunds only lower its charge. The resident can therefore
/// spend the coupon again at once.
@Component
class ReleaseCoupon implements OrderListener {

    private final CouponUses uses;
    private final SettleOrder settleOrder;
    private final Clock clock;

    ReleaseCoupon(CouponUses uses, SettleOrder settleOrder, Clock clock) {
        this.uses = uses;
        this.settleOrder = settleOrder;
        this.clock = clock;
    }

    @Override
    public Position position() {
        return Position.COUPON;
    }

    @Override
    public void afterPostings(Order order) {
        CouponTerms coupon = order.agreement().reduction().coupon();
        if (coupon == null || !(order.state() instanceof OrderState.Ended)) {
            return;
        }
        // A cancellation fee is posted as goods too, but it buys none.
        List<Entry> entries = Charge.of(order).inFull() ? settleOrder.entries(order.id()) : List.of();
        long goods = Shares.storeLeft(entries, OrderParties.store(order));
        long paid = coupon.isVoucher() ? Shares.couponLeft(entries) : discountOn(goods, order);
        if (goods == 0 && paid == 0) {
            uses.release(order.id(), coupon, clock.instant());
        } else {
            uses.settle(order.id(), goods, paid);
        }
    }

    /// Returns the part of a store's own coupon that falls on the goods that were not refunded.
    private static long discountOn(long goods, Order order) {
        return Shares.proRata(
                Objects.requireNonNull(order.discount()).amount(),
                goods,
                order.goods().amount());
    }
}
