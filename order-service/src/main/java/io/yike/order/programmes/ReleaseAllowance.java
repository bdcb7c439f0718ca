package io.yike.order.programmes;

import io.yike.order.ordering.OrderListener;
import io.yike.order.ordering.domain.Line;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.programmes.domain.MissingGoods;
import io.yike.order.programmes.domain.MissingGoods.Packed;
import io.yike.order.settlement.SettleOrder;
import io.yike.payments.Money;
import io.yike.payments.ledger.StatementPage.Position;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Gives back the part of an allowance that an ended order has not used. The subsidy that stays used is read
/// from the ledger, so it always equals what the office pays.
///
/// An uncollected meal uses the subsidy until it is restocked, or members could have meals cooked without limit.
@Component
class ReleaseAllowance implements OrderListener {

    private final Allowances allowances;
    private final SettleOrder settleOrder;

    ReleaseAllowance(Allowances allowances, SettleOrder settleOrder) {
        this.allowances = allowances;
        this.settleOrder = settleOrder;
    }

    @Override
    public Position position() {
        return Position.PROGRAMME;
    }

    @Override
    public void afterPostings(Order order) {
        if (order.agreement().reduction().programme() != null && order.state() instanceof OrderState.Ended) {
            Money paid = new Money(settleOrder.coupon(order.id()), order.total().currency());
            List<Packed> bag = handedOver(order);
            allowances.releaseUnused(
                    order.id(),
                    paid,
                    counted(order, bag),
                    bag.stream().collect(Collectors.toMap(Packed::sku, Packed::pieces, Integer::sum)));
        }
    }

    /// Returns what was handed over and not refunded as missing.
    private List<Packed> handedOver(Order order) {
        if (!(order.state() instanceof OrderState.Completed completed)) {
            return List.of();
        }
        List<Packed> bag = completed.acceptance().lines().stream()
                .filter(filled -> filled.quantity() > 0)
                .map(filled -> new Packed(
                        filled.line(),
                        filled.sku(),
                        filled.quantity(),
                        filled.total().amount()))
                .toList();
        for (MissingGoods.Refunded refund : allowances.refundsOfMissingGoods(order.id())) {
            bag = MissingGoods.without(bag, refund);
        }
        return bag;
    }

    /// Returns the pieces that count against the limits, by SKU. A substitute counts as the good that it replaces.
    private static Map<String, Integer> counted(Order order, List<Packed> bag) {
        Map<String, Integer> pieces = new HashMap<>();
        for (Line line : order.lines()) {
            int packed = bag.stream()
                    .filter(each -> each.line() == line.number())
                    .mapToInt(Packed::pieces)
                    .sum();
            if (packed > 0) {
                pieces.merge(line.item().sku(), Math.min(packed, line.item().quantity()), Integer::sum);
            }
        }
        return pieces;
    }
}
