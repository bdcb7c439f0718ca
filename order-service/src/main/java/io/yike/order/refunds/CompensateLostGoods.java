package io.yike.order.refunds;

import io.yike.contracts.event.SaleableLine;
import io.yike.kit.jdbc.Row;
import io.yike.order.ordering.OrderListener;
import io.yike.order.ordering.OrderParties;
import io.yike.order.ordering.domain.Charge;
import io.yike.order.ordering.domain.DeliveryStep.Detail;
import io.yike.order.ordering.domain.Fault;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderEvent;
import io.yike.order.ordering.domain.SettlementTerms;
import io.yike.order.settlement.Parties;
import io.yike.order.settlement.SettleOrder;
import io.yike.order.settlement.Shares;
import io.yike.payments.Money;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Makes the carrier at fault for a returned bag pay the store for the goods that it cannot sell again, less the
/// commission that a sale would have cost it. Until the store has checked the goods, a ruined or lost bag counts as a
/// total loss, and any other as intact.
@Component
class CompensateLostGoods implements OrderListener {

    private static final Set<String> TOTAL_LOSS = Set.of("goods_damaged", "bag_lost");

    private final JdbcClient jdbc;
    private final SettleOrder settleOrder;

    CompensateLostGoods(JdbcClient jdbc, SettleOrder settleOrder) {
        this.jdbc = jdbc;
        this.settleOrder = settleOrder;
    }

    @Override
    public Position position() {
        return Position.LOST_GOODS;
    }

    @Override
    public void on(Order order, OrderEvent event) {
        if (event instanceof OrderEvent.Delivering delivering
                && delivering.step().detail() instanceof Detail.Returned returned
                && (returned.fault() == Fault.COURIER || returned.fault() == Fault.CARRIER)
                && !delivering.step().byStore()
                && isUnsold(order)) {
            String carrier = carrier(order, returned);
            if (carrier == null) {
                return;
            }
            Optional<Long> writtenOff = jdbc.sql("""
                            insert into returned_bag (order_id, carrier) values (:orderId, :carrier)
                            on conflict (order_id) do update set carrier = excluded.carrier
                            returning written_off
                            """)
                    .param("orderId", order.id())
                    .param("carrier", carrier)
                    .query(Row.to(row -> row.findNumber("written_off")))
                    .single();
            long assumed = TOTAL_LOSS.contains(returned.reason()) ? writtenOff(order, List.of()) : 0;
            post(order, writtenOff.orElse(assumed), carrier, writtenOff.isPresent(), delivering.at());
        }
    }

    /// Records the store's check of the goods. The caller must hold the lock on the order.
    void checked(Order order, List<SaleableLine> saleable, Instant at) {
        if (isUnsold(order)) {
            long writtenOff = writtenOff(order, saleable);
            jdbc.sql("""
                            insert into returned_bag (order_id, written_off) values (:orderId, :writtenOff)
                            on conflict (order_id) do update set written_off = excluded.written_off
                            returning carrier
                            """)
                    .param("orderId", order.id())
                    .param("writtenOff", writtenOff)
                    .query(Row.to(row -> row.findText("carrier")))
                    .single()
                    .ifPresent(carrier -> post(order, writtenOff, carrier, true, at));
        }
    }

    /// Whether a store has packed the order, and no buyer pays it for the goods.
    private static boolean isUnsold(Order order) {
        return !order.isTest()
                && order.state().findAcceptance().isPresent()
                && !Charge.of(order).inFull();
    }

    private static @Nullable String carrier(Order order, Detail.Returned returned) {
        UUID courierId = returned.courierId();
        return courierId == null ? order.delivery().carrier() : Parties.carrier(courierId, returned.fleetId());
    }

    /// The store's price of the goods in the bag that are not saleable, in minor units.
    private static long writtenOff(Order order, List<SaleableLine> saleable) {
        return order.state().findAcceptance().orElseThrow().lines().stream()
                .filter(packed -> !saleable.contains(new SaleableLine(packed.line(), packed.storeSku())))
                .mapToLong(packed -> RemainingCharges.storePriceOf(order, packed))
                .sum();
    }

    private void post(Order order, long storePrice, String carrier, boolean isChecked, Instant at) {
        SettlementTerms terms = order.agreement().cityTerms().settlement();
        long commission = Shares.commission(storePrice, terms == null ? 0 : terms.commissionBasisPoints());
        // A cancellation fee has paid for a part of the goods.
        long owed =
                Math.max(0, storePrice - commission - Charge.of(order).goods().amount());
        settleOrder.goodsLost(
                order.id(),
                new Money(owed, order.total().currency()),
                carrier,
                OrderParties.store(order),
                isChecked,
                at);
    }
}
