package io.yike.store.registering.adapter;

import io.yike.contracts.event.OrganisationRestored;
import io.yike.contracts.event.OrganisationRetired;
import io.yike.kit.event.EventHandler;
import io.yike.kit.event.EventOutcome;
import io.yike.store.registering.RetiredChains;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Follows the retirement and restoration of chains.
@Configuration(proxyBeanMethods = false)
class ChainMessages {

    @Bean
    EventHandler<OrganisationRetired> onOrganisationRetired(RetiredChains chains) {
        return EventHandler.of(
                OrganisationRetired.TYPE, OrganisationRetired.class, OrganisationRetired::organisationId, event -> {
                    chains.retire(event.data().organisationId(), event.data().retiredAt());
                    return EventOutcome.applied();
                });
    }

    @Bean
    EventHandler<OrganisationRestored> onOrganisationRestored(RetiredChains chains) {
        return EventHandler.of(
                OrganisationRestored.TYPE, OrganisationRestored.class, OrganisationRestored::organisationId, event -> {
                    chains.restore(event.data().organisationId(), event.data().restoredAt());
                    return EventOutcome.applied();
                });
    }
}
