package io.yike.webhook.forgetting;

import io.yike.contracts.event.ResidentErased;
import io.yike.kit.event.EventHandler;
import io.yike.kit.event.EventOutcome;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// order-service tells that a resident is to be forgotten.
@Configuration(proxyBeanMethods = false)
class ErasureMessages {

    @Bean
    EventHandler<ResidentErased> residentErased(ForgetResident forgetResident) {
        return EventHandler.of(
                ResidentErased.TYPE,
                ResidentErased.class,
                ResidentErased::residentId,
                event -> forgetResident.forget(
                                event.data().residentId(), event.data().erasureId())
                        ? EventOutcome.applied()
                        : EventOutcome.early("an event of the resident is being published"));
    }
}
