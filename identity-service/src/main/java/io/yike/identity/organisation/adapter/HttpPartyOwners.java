package io.yike.identity.organisation.adapter;

import io.yike.contracts.dispatch.client.CouriersApi;
import io.yike.contracts.dispatch.model.CourierJson;
import io.yike.contracts.dispatch.model.CourierPageJson;
import io.yike.contracts.store.client.StoresApi;
import io.yike.contracts.store.model.StoreJson;
import io.yike.identity.organisation.PartyOwners;
import io.yike.identity.organisation.domain.Party;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.problem.ServiceUnavailable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import org.springframework.web.client.HttpClientErrorException;

/// Requests a store's chain from store-service and a courier's fleet from dispatch-service. If that service is
/// unavailable, the request fails with 503.
@Component
class HttpPartyOwners implements PartyOwners {

    private static final int PAGE_SIZE = 200;

    private final StoresApi stores;
    private final CouriersApi couriers;

    HttpPartyOwners(ServiceClients clients) {
        this.stores = clients.create(StoresApi.class, "store-service");
        this.couriers = clients.create(CouriersApi.class, "dispatch-service");
    }

    @Override
    public Optional<UUID> find(Party party) {
        return switch (party.kind()) {
            case "store" ->
                fetch("store-service", () -> stores.getStore(party.id())).map(StoreJson::getChainId);
            case "courier" ->
                fetch("dispatch-service", () -> couriers.getCourier(party.id())).map(CourierJson::getFleetId);
            default -> Optional.empty();
        };
    }

    @Override
    public List<Party> couriersOf(UUID fleetId) {
        List<Party> found = new ArrayList<>();
        for (boolean retired : List.of(false, true)) {
            String next = null;
            do {
                String cursor = next;
                Optional<CourierPageJson> page = fetch(
                        "dispatch-service", () -> couriers.listCouriers(fleetId, null, retired, cursor, PAGE_SIZE));
                page.ifPresent(each ->
                        each.getItems().forEach(courier -> found.add(new Party("courier", courier.getCourierId()))));
                next = page.map(CourierPageJson::getNextCursor).orElse(null);
            } while (next != null);
        }
        return found;
    }

    private static <T> Optional<T> fetch(String service, Supplier<ResponseEntity<T>> request) {
        try {
            @Nullable T body = request.get().getBody();
            return Optional.ofNullable(body);
        } catch (HttpClientErrorException.NotFound notFound) {
            return Optional.empty();
        } catch (HttpClientErrorException refused) {
            throw new ServiceUnavailable(service, refused);
        }
    }
}
