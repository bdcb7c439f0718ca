package io.yike.order.erasing;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.http.ServiceUnavailable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.service.annotation.GetExchange;

/// The other services that know residents. Each answers the same two questions, so that one interface asks them all.
/// To be asked outside of any transaction.
@Component
class ResidentDataClients {

    private static final Logger log = LoggerFactory.getLogger(ResidentDataClients.class);

    /// Where something of a resident's can be under way.
    private static final List<String> WITH_SOMETHING_UNDER_WAY = List.of("booking-service", "recycling-service");

    private static final List<String> WITH_A_RECORD = List.of(
            "booking-service",
            "city-service",
            "dispatch-service",
            "identity-service",
            "recycling-service",
            "webhook-service");

    private final Map<String, Residents> residents = new LinkedHashMap<>();

    ResidentDataClients(ServiceClients clients) {
        WITH_A_RECORD.forEach(service -> residents.put(service, clients.create(Residents.class, service)));
    }

    interface Residents {

        @GetExchange("/v1/residents/{residentId}/under-way")
        @Nullable Things listUnderWay(@PathVariable("residentId") UUID residentId);

        @GetExchange("/v1/residents/{residentId}/record")
        @Nullable Map<String, Object> getResidentRecord(@PathVariable("residentId") UUID residentId);
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Things(List<Thing> items) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Thing(String what, UUID id, @Nullable Instant until) {}

    /// What the others have under way. Who is silent has to be waited for, too.
    List<UnderWay> underWay(UUID residentId) {
        List<UnderWay> all = new ArrayList<>();
        for (String service : WITH_SOMETHING_UNDER_WAY) {
            try {
                Things things = of(service).listUnderWay(residentId);
                if (things == null) {
                    all.add(UnderWay.silent(service));
                } else {
                    things.items()
                            .forEach(thing -> all.add(new UnderWay(
                                    service, thing.what(), thing.id().toString(), thing.until())));
                }
            } catch (ServiceUnavailable | HttpClientErrorException noAnswer) {
                log.warn("Requesting a resident's open activities from {} failed: {}", service, noAnswer.toString());
                all.add(UnderWay.silent(service));
            }
        }
        return all;
    }

    /// What each of them knows.
    ///
    /// @throws ServiceUnavailable if one of them does not answer: half a file would look like a whole one
    Map<String, Object> records(UUID residentId) {
        Map<String, Object> records = new LinkedHashMap<>();
        for (String service : WITH_A_RECORD) {
            Map<String, Object> record;
            try {
                record = of(service).getResidentRecord(residentId);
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

    private Residents of(String service) {
        Residents one = residents.get(service);
        if (one == null) {
            throw new IllegalArgumentException(service);
        }
        return one;
    }
}
