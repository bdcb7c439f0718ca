package io.yike.order.coupons;

import io.yike.order.coupons.domain.CouponRefusal;
import io.yike.order.ordering.OrderOption;
import io.yike.order.quoting.Quotes;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.quoting.domain.Kind;
import io.yike.order.quoting.domain.RequestedBasket;
import io.yike.order.wire.Wire;
import java.util.Set;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Checks whether the request for an order can have a coupon at all.
@Component
public class CouponRequests {

    private final Coupons coupons;
    private final CouponUses uses;
    private final Quotes quotes;

    CouponRequests(Coupons coupons, CouponUses uses, Quotes quotes) {
        this.coupons = coupons;
        this.uses = uses;
        this.quotes = quotes;
    }

    /// Refuses a request that no coupon fits. It reads nothing.
    ///
    /// A counter cannot name a coupon by its id, even with the resident's mandate, because only the code shows that
    /// the resident is there.
    ///
    /// @throws ProblemException 422
    public static void check(
            CouponRequest request, Buyer buyer, RequestedBasket basket, boolean hasQuote, boolean isUnderProgramme) {
        if (request.couponId() != null && buyer.role() != Buyer.Role.RESIDENT) {
            throw CouponProblems.refused(CouponRefusal.UNKNOWN, "couponId");
        }
        if (request.code() != null && basket.kind() != Kind.COUNTER) {
            throw CouponProblems.refused(CouponRefusal.UNKNOWN, "couponCode");
        }
        if (isUnderProgramme) {
            throw CouponProblems.refused(CouponRefusal.PROGRAMME, request.field());
        }
        if (!hasQuote) {
            throw Wire.refused("quote_required", "An order with a coupon requires a quote", "quoteId");
        }
        if (basket.kind() == Kind.ROUTED && basket.stores().only() == null) {
            throw Wire.refused("store_required", "An order with a coupon must name its store", "onlyStoreId");
        }
    }

    /// Returns the option that places one order with the coupon.
    ///
    /// @param staffOf the stores for which a resident or an agent who places the order works
    public OrderOption option(CouponRequest request, Set<UUID> staffOf) {
        return new UseCoupon(coupons, uses, quotes, request, staffOf);
    }
}
