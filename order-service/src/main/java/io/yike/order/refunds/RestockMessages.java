package io.yike.order.refunds;

import io.yike.contracts.event.StoreBagRestocked;
import io.yike.kit.event.EventHandler;
import io.yike.kit.event.EventOutcome;
import io.yike.order.ordering.OrderParties;
import io.yike.order.ordering.Orders;
import io.yike.order.ordering.domain.Order;
import java.time.Clock;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Consumes store-service's event about the goods of a returned bag.
@Configuration(proxyBeanMethods = false)
class RestockMessages {

    @Bean
    EventHandler<StoreBagRestocked> onBagRestocked(Orders orders, CompensateLostGoods lostGoods, Clock clock) {
        return EventHandler.of(StoreBagRestocked.TYPE, StoreBagRestocked.class, StoreBagRestocked::orderId, event -> {
            Order order = orders.findLocked(event.data().orderId()).orElse(null);
            if (order == null) {
                return EventOutcome.ignored("the order is unknown");
            }
            if (!event.data().storeId().equals(OrderParties.storeId(order))) {
                return EventOutcome.ignored("the store has passed the order on");
            }
            lostGoods.checked(order, event.data().saleable(), clock.instant());
            return EventOutcome.applied();
        });
    }
}
