package io.yike.order.ordering;

import io.yike.order.ordering.domain.Filled;
import io.yike.order.ordering.domain.Line;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.programmes.Allowances;
import io.yike.order.settling.SettleOrder;
import io.yike.payments.Money;
import java.util.HashMap;
import java.util.Map;
import org.springframework.stereotype.Component;

/// Gives back the part of an allowance that an ended order has not used. The subsidy that stays used is read
/// from the ledger, so it always equals what the office pays.
@Component
class ReleaseAllowance {

    private final Allowances allowances;
    private final SettleOrder settleOrder;

    ReleaseAllowance(Allowances allowances, SettleOrder settleOrder) {
        this.allowances = allowances;
        this.settleOrder = settleOrder;
    }

    /// Runs in the transaction that holds the lock on the order, after its postings.
    void follow(Order order) {
        if (order.agreement().programme() != null && order.state() instanceof OrderState.Ended) {
            Money paid = new Money(settleOrder.coupon(order.id()), order.total().currency());
            allowances.keepOnly(order.id(), paid, handedOver(order));
        }
    }

    /// A substitute counts as the good that it replaces.
    private static Map<String, Integer> handedOver(Order order) {
        Map<String, Integer> pieces = new HashMap<>();
        if (order.state() instanceof OrderState.Completed completed) {
            for (Line line : order.lines()) {
                int packed = completed.acceptance().lines().stream()
                        .filter(filled -> filled.line() == line.number())
                        .mapToInt(Filled::quantity)
                        .sum();
                if (packed > 0) {
                    pieces.merge(line.item().sku(), Math.min(packed, line.item().quantity()), Integer::sum);
                }
            }
        }
        return pieces;
    }
}
