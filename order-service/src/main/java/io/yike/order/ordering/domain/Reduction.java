package io.yike.order.ordering.domain;

import io.yike.payments.Money;
import org.jspecify.annotations.Nullable;

/// The discount on an order's goods, and the programme or coupon that pays it.
///
/// @param discount the totals of the lines are already reduced by it
public record Reduction(
        @Nullable Money discount,
        @Nullable ProgrammeTerms programme,
        @Nullable CouponTerms coupon) {

    static final Reduction NONE = new Reduction(null, null, null);
}
