package io.yike.order.erasure;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.yike.contracts.identity.client.PartyReachApi;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.problem.ServiceUnavailable;
import io.yike.order.erasure.ErasureEffects.CancelledBooking;
import io.yike.payments.Money;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.service.annotation.GetExchange;

/// Calls the other services that store data about residents. They all offer the same two routes, so one client
/// interface serves them all. Do not call it in a transaction.
@Component
class ResidentDataClients {

    private static final Logger log = LoggerFactory.getLogger(ResidentDataClients.class);

    /// The services in which a resident can have an open activity.
    private static final List<String> SERVICES_WITH_ACTIVITIES = List.of("booking-service", "recycling-service");

    private static final List<String> SERVICES_WITH_RECORDS = List.of(
            "booking-service",
            "city-service",
            "dispatch-service",
            "identity-service",
            "recycling-service",
            "webhook-service");

    private final Map<String, ResidentDataApi> byService = new LinkedHashMap<>();
    private final PartyReachApi identity;

    ResidentDataClients(ServiceClients clients) {
        this.identity = clients.create(PartyReachApi.class, "identity-service");
        SERVICES_WITH_RECORDS.forEach(
                service -> byService.put(service, clients.create(ResidentDataApi.class, service)));
    }

    interface ResidentDataApi {

        @GetExchange("/v1/residents/{residentId}/under-way")
        @Nullable ActivityList listOpenActivities(@PathVariable("residentId") UUID residentId);

        @GetExchange("/v1/residents/{residentId}/record")
        @Nullable Map<String, Object> getResidentRecord(@PathVariable("residentId") UUID residentId);
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    record ActivityList(
            List<Activity> items,
            @Nullable List<CancelledBooking> upcoming,
            @Nullable Money credit) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Activity(String what, UUID id, @Nullable Instant until) {}

    /// Returns the effects of an erasure in the other services. A service that does not respond counts as an open
    /// activity, so the erasure waits for it.
    ErasureEffects effects(UUID residentId) {
        return SERVICES_WITH_ACTIVITIES.stream()
                .map(service -> effectsIn(service, residentId))
                .reduce(ErasureEffects::plus)
                .orElseThrow();
    }

    /// Returns the resident's verified phone numbers, or empty if identity-service does not respond.
    Optional<Set<String>> findPhones(UUID residentId) {
        try {
            var reach = Objects.requireNonNull(
                    identity.getPartyReach("resident:" + residentId).getBody());
            Set<String> phones = new HashSet<>();
            reach.getPeople()
                    .forEach(person -> Optional.ofNullable(person.getPhone()).ifPresent(phones::add));
            Optional.ofNullable(reach.getDeskIdentity()).ifPresent(phones::add);
            return Optional.of(phones);
        } catch (ServiceUnavailable | HttpClientErrorException failure) {
            log.warn("Requesting a resident's phone numbers failed: {}", failure.toString());
            return Optional.empty();
        }
    }

    private ErasureEffects effectsIn(String service, UUID residentId) {
        try {
            ActivityList response = clientOf(service).listOpenActivities(residentId);
            if (response != null) {
                return effectsOf(service, response);
            }
        } catch (ServiceUnavailable | HttpClientErrorException failure) {
            log.warn("Requesting a resident's open activities from {} failed: {}", service, failure.toString());
        }
        return new ErasureEffects(List.of(OpenActivity.unavailable(service)), List.of(), Losses.NONE);
    }

    private static ErasureEffects effectsOf(String service, ActivityList response) {
        List<CancelledBooking> bookings = response.upcoming() == null ? List.of() : response.upcoming();
        return new ErasureEffects(
                response.items().stream()
                        .map(activity -> new OpenActivity(
                                service, activity.what(), activity.id().toString(), activity.until()))
                        .toList(),
                bookings,
                new Losses(
                        amount(response.credit()),
                        bookings.stream()
                                .mapToLong(booking -> booking.kept().amount())
                                .sum(),
                        0));
    }

    private static long amount(@Nullable Money money) {
        return money == null ? 0 : money.amount();
    }

    /// Returns the resident's data in each of the other services.
    ///
    /// @throws ServiceUnavailable if one of them does not respond, because a partial export would look complete
    Map<String, Object> records(UUID residentId) {
        Map<String, Object> records = new LinkedHashMap<>();
        for (String service : SERVICES_WITH_RECORDS) {
            Map<String, Object> record;
            try {
                record = clientOf(service).getResidentRecord(residentId);
            } catch (HttpClientErrorException refusal) {
                throw new ServiceUnavailable(service, refusal);
            }
            if (record == null) {
                throw new ServiceUnavailable(service, null);
            }
            records.put(service, record);
        }
        return records;
    }

    private ResidentDataApi clientOf(String service) {
        ResidentDataApi client = byService.get(service);
        if (client == null) {
            throw new IllegalArgumentException(service);
        }
        return client;
    }
}
