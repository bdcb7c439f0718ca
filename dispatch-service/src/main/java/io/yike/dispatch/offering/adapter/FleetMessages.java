package io.yike.dispatch.offering.adapter;

import io.yike.contracts.event.OrganisationRestored;
import io.yike.contracts.event.OrganisationRetired;
import io.yike.dispatch.offering.RetireFleet;
import io.yike.kit.event.EventHandler;
import io.yike.kit.event.EventOutcome;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Follows the retirement and restoration of fleets.
@Configuration(proxyBeanMethods = false)
class FleetMessages {

    @Bean
    EventHandler<OrganisationRetired> onOrganisationRetired(RetireFleet fleets) {
        return EventHandler.of(
                OrganisationRetired.TYPE, OrganisationRetired.class, OrganisationRetired::organisationId, event -> {
                    fleets.retire(event.data().organisationId(), event.data().retiredAt());
                    return EventOutcome.applied();
                });
    }

    @Bean
    EventHandler<OrganisationRestored> onOrganisationRestored(RetireFleet fleets) {
        return EventHandler.of(
                OrganisationRestored.TYPE, OrganisationRestored.class, OrganisationRestored::organisationId, event -> {
                    fleets.restore(event.data().organisationId(), event.data().restoredAt());
                    return EventOutcome.applied();
                });
    }
}
