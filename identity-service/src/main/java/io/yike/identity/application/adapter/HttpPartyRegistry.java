package io.yike.identity.application.adapter;

import io.yike.contracts.common.model.GeoPointJson;
import io.yike.contracts.dispatch.client.CouriersApi;
import io.yike.contracts.dispatch.model.NewCourierJson;
import io.yike.contracts.store.client.StoresApi;
import io.yike.contracts.store.model.DayJson;
import io.yike.contracts.store.model.HoursJson;
import io.yike.contracts.store.model.ReachJson;
import io.yike.contracts.store.model.StoreProfileJson;
import io.yike.contracts.store.model.WeeklyOpeningJson;
import io.yike.facts.CityFacts;
import io.yike.identity.application.Application;
import io.yike.identity.application.PartyRegistry;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.problem.ServiceUnavailable;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.HttpClientErrorException;

/// Registers stores and couriers with this service's own token. Idempotency keys are scoped to the caller, so with
/// the operator's token two operators could each register the same applicant.
@Component
class HttpPartyRegistry implements PartyRegistry {

    private static final Logger log = LoggerFactory.getLogger(HttpPartyRegistry.class);
    private static final int REACH_METRES = 3000;

    private final StoresApi stores;
    private final CouriersApi couriers;
    private final CityFacts city;

    HttpPartyRegistry(ServiceClients clients, CityFacts city) {
        this.stores = clients.create(StoresApi.class, "store-service");
        this.couriers = clients.create(CouriersApi.class, "dispatch-service");
        this.city = city;
    }

    @Override
    public Optional<UUID> register(Application application) {
        String key = "application-" + application.id();
        Application.Details details = application.details();
        return switch (details.kind()) {
            case STORE ->
                call(
                        "store-service",
                        () -> Objects.requireNonNull(stores.registerStore(key, profile(application))
                                        .getBody())
                                .getId());
            case COURIER ->
                call(
                        "dispatch-service",
                        () -> Objects.requireNonNull(couriers.registerCourier(
                                                key, new NewCourierJson(details.name()).phone(details.phone()))
                                        .getBody())
                                .getCourierId());
        };
    }

    private StoreProfileJson profile(Application application) {
        Application.Details details = application.details();
        Application.Place place = Objects.requireNonNull(application.place());
        return new StoreProfileJson(
                        details.name(),
                        Objects.requireNonNull(details.address()),
                        new GeoPointJson(place.lat(), place.lng())
                                .datum(GeoPointJson.DatumEnum.fromValue(place.datum())),
                        city.zone().getId(),
                        new HoursJson(Arrays.stream(DayJson.values())
                                .map(day -> new WeeklyOpeningJson(day, "08:00", "22:00"))
                                .toList()),
                        new ReachJson().radiusMetres(REACH_METRES))
                .phone(details.phone());
    }

    private static Optional<UUID> call(String service, Supplier<UUID> registration) {
        try {
            return Optional.of(registration.get());
        } catch (HttpClientErrorException refused) {
            int status = refused.getStatusCode().value();
            log.warn("{} returned {} when asked to register an applicant", service, status);
            // Only a validation error is a definite refusal. After a 409 or a reused idempotency key, the
            // party may already be registered.
            if (status == 400
                    || (status == 422 && !refused.getResponseBodyAsString().contains("idempotency_key_reused"))) {
                return Optional.empty();
            }
            throw new ServiceUnavailable(service, refused);
        }
    }
}
