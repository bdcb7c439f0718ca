package io.yike.order.payees;

import io.yike.contracts.event.StoreOwnerLeft;
import io.yike.kit.event.EventHandler;
import io.yike.kit.event.EventOutcome;
import io.yike.order.parties.HandoverListener;
import io.yike.order.parties.StoreHandovers;
import java.util.List;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Stops payments to a store's former owner, and hides their records from the new one. A retired
/// store keeps its accounts for its last orders.
@Configuration(proxyBeanMethods = false)
class PayeeMessages {

    @Bean
    EventHandler<StoreOwnerLeft> payeeOnOwnerLeft(
            DirectPayments payments, StoreHandovers handovers, List<HandoverListener> listeners) {
        return EventHandler.of(StoreOwnerLeft.TYPE, StoreOwnerLeft.class, StoreOwnerLeft::storeId, event -> {
            if (event.data().retired()) {
                return EventOutcome.ignored("the store has no new owner");
            }
            payments.accounts()
                    .withdrawConfirmations(event.data().storeId(), event.data().at());
            handovers.add(event.data().storeId(), event.data().at());
            listeners.forEach(listener ->
                    listener.afterHandover(event.data().storeId(), event.data().at()));
            return EventOutcome.applied();
        });
    }
}
