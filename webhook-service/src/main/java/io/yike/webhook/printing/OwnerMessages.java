package io.yike.webhook.printing;

import io.yike.contracts.event.OrganisationRetired;
import io.yike.contracts.event.StoreOwnerLeft;
import io.yike.kit.event.EventHandler;
import io.yike.kit.event.EventOutcome;
import io.yike.webhook.publishing.StoreChains;
import io.yike.webhook.publishing.domain.Party;
import io.yike.webhook.subscribing.ChangeEndpoint;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Removes the printer and the webhook endpoints of a store whose owner has left, and hides the events until then
/// from its new owner. It also removes the endpoints of a retired organisation.
@Configuration(proxyBeanMethods = false)
class OwnerMessages {

    @Bean
    EventHandler<OrganisationRetired> ownerOnOrganisationRetired(ChangeEndpoint endpoints) {
        return EventHandler.of(
                OrganisationRetired.TYPE, OrganisationRetired.class, OrganisationRetired::organisationId, event -> {
                    UUID id = event.data().organisationId();
                    Stream.of(Party.platform(id), Party.chain(id), Party.fleet(id))
                            .forEach(party -> endpoints.deleteCreatedUntil(
                                    party, event.data().retiredAt()));
                    return EventOutcome.applied();
                });
    }

    @Bean
    EventHandler<StoreOwnerLeft> ownerOnOwnerLeft(
            ChangeEndpoint endpoints, ConnectPrinter printer, StoreChains storeChains) {
        return EventHandler.of(StoreOwnerLeft.TYPE, StoreOwnerLeft.class, StoreOwnerLeft::storeId, event -> {
            endpoints.deleteCreatedUntil(
                    Party.store(event.data().storeId()), event.data().at());
            printer.disconnectFormerOwners(event.data().storeId(), event.data().at());
            if (!event.data().retired()) {
                storeChains.recordHandover(event.data().storeId(), event.data().at());
            }
            return EventOutcome.applied();
        });
    }
}
