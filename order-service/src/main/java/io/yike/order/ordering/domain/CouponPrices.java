package io.yike.order.ordering.domain;

import io.yike.order.quoting.domain.BasketLine;
import io.yike.payments.Money;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Prices the bag of an order with a coupon.
///
/// Each line keeps the rate of discount that it was placed with. Fewer pieces, a lighter weight, a lower price and a
/// cheaper substitute therefore lower the buyer's and the coupon's part alike. No piece costs more than when it was
/// ordered, and the campaign's minimum is not checked again.
///
/// If the order kept its whole discount, as under a programme, a buyer and a store could shrink a bag to the voucher's
/// value.
final class CouponPrices {

    private CouponPrices() {}

    static PartialAccept.Verdict check(Order order, List<StoreAnswer.Line> answered) {
        PartialAccept.Verdict verdict = PartialAccept.checkAtFullPrice(order.lines(), answered);
        return verdict instanceof PartialAccept.Verdict.Permitted(List<FilledLine> bag)
                ? new PartialAccept.Verdict.Permitted(lessCoupon(order, bag))
                : verdict;
    }

    /// Rounds the running total of each order line, so that its pieces and their substitute together never get more
    /// than the line's discount.
    private static List<FilledLine> lessCoupon(Order order, List<FilledLine> bag) {
        Map<Integer, Long> packedByLine = new HashMap<>();
        List<FilledLine> priced = new ArrayList<>();
        for (FilledLine packed : bag) {
            BasketLine ordered = order.item(packed.line());
            long before = packedByLine.getOrDefault(packed.line(), 0L);
            long after = before + packed.fullPrice().amount();
            packedByLine.put(packed.line(), after);
            long cost = discounted(after, ordered) - discounted(before, ordered);
            priced.add(packed.costing(new Money(cost, packed.unitPrice().currency())));
        }
        return priced;
    }

    /// Returns what goods of this price cost at the line's rate, rounded down.
    private static long discounted(long price, BasketLine ordered) {
        long fullPrice = ordered.unitPrice().times(ordered.quantity()).amount();
        return fullPrice == 0 ? 0 : Math.multiplyExact(price, ordered.total().amount()) / fullPrice;
    }
}
