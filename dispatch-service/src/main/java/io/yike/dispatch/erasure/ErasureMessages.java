package io.yike.dispatch.erasure;

import io.yike.contracts.event.ResidentErased;
import io.yike.kit.event.EventHandler;
import io.yike.kit.event.EventOutcome;
import io.yike.kit.problem.ServiceUnavailable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Consumes order-service's event that a resident is to be erased.
@Configuration(proxyBeanMethods = false)
class ErasureMessages {

    @Bean
    EventHandler<ResidentErased> residentErased(EraseResident eraseResident) {
        return EventHandler.of(
                ResidentErased.TYPE,
                ResidentErased.class,
                ResidentErased::residentId,
                event -> erase(eraseResident, event.data()));
    }

    /// Parks the event while the object store is unavailable, because retrying it in the queue would block order
    /// events.
    private static EventOutcome erase(EraseResident eraseResident, ResidentErased erased) {
        try {
            return eraseResident.erase(erased.residentId(), erased.erasureId())
                    ? EventOutcome.applied()
                    : EventOutcome.early("a delivery to the resident is in progress");
        } catch (ServiceUnavailable unavailable) {
            return EventOutcome.early(String.valueOf(unavailable.getMessage()));
        }
    }
}
