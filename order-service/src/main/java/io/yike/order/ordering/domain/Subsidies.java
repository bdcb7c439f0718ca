package io.yike.order.ordering.domain;

import io.yike.payments.Money;
import org.jspecify.annotations.Nullable;

/// The part of an order's goods that a third party pays to the store: a programme's subsidy, or a voucher. A store's
/// own coupon and a platform's discount are no subsidies.
public final class Subsidies {

    private Subsidies() {}

    /// Returns the ledger account that pays the order's subsidy; null if it has none.
    public static @Nullable String payer(Order order) {
        ProgrammeTerms programme = order.agreement().reduction().programme();
        if (programme != null) {
            return "platform:" + programme.officeId();
        }
        CouponTerms coupon = order.agreement().reduction().coupon();
        return coupon != null && coupon.isVoucher() ? coupon.payer() : null;
    }

    /// Returns what the third party pays. Like the buyer, it pays for goods that were handed over, or that were packed
    /// and then not taken through the buyer's fault.
    public static Money paid(Order order) {
        Money subsidy = payer(order) != null && Charge.of(order).inFull() ? order.discount() : null;
        return subsidy == null ? order.zero() : subsidy;
    }

    /// Returns the subsidy that falls on one line of the bag.
    public static Money of(Order order, FilledLine line) {
        return payer(order) != null && order.agreement().discounts(line.sku())
                ? line.discount().max(order.zero())
                : order.zero();
    }
}
