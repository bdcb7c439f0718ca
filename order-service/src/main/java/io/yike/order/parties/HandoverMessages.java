package io.yike.order.parties;

import io.yike.contracts.event.StoreOwnerLeft;
import io.yike.kit.event.EventHandler;
import io.yike.kit.event.EventOutcome;
import java.util.List;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Hides a former owner's records from a store's new one, and ends what they had arranged. A retired store has no
/// new owner, and keeps its accounts for its last orders.
@Configuration(proxyBeanMethods = false)
class HandoverMessages {

    @Bean
    EventHandler<StoreOwnerLeft> handoverOnOwnerLeft(StoreHandovers handovers, List<HandoverListener> listeners) {
        return EventHandler.of(StoreOwnerLeft.TYPE, StoreOwnerLeft.class, StoreOwnerLeft::storeId, event -> {
            if (event.data().retired()) {
                return EventOutcome.ignored("the store has no new owner");
            }
            handovers.add(event.data().storeId(), event.data().at());
            listeners.forEach(listener ->
                    listener.afterHandover(event.data().storeId(), event.data().at()));
            return EventOutcome.applied();
        });
    }
}
