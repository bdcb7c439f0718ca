package io.yike.mandates;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.yike.contracts.identity.api.MandatesApi;
import io.yike.kit.problem.ServiceUnavailable;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.service.annotation.GetExchange;

/// Reads mandates from identity-service.
interface MandateClient {

    String SERVICE = "identity-service";

    /// The largest page that the API allows.
    int PAGE_SIZE = 200;

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Page(List<Mandate> items, @Nullable String nextCursor) {}

    @GetExchange(MandatesApi.PATH_LIST_MANDATES)
    @Nullable Page page(
            @RequestParam("holder") String holder,
            @RequestParam(name = "residentId", required = false) @Nullable UUID residentId,
            @RequestParam(name = "cursor", required = false) @Nullable String cursor,
            @RequestParam("limit") int limit);

    /// Returns the holder's mandates in every state, from all pages.
    ///
    /// @param residentId null for all residents
    /// @throws ServiceUnavailable if any page cannot be read
    static List<Mandate> all(MandateClient client, String holder, @Nullable UUID residentId) {
        List<Mandate> mandates = new ArrayList<>();
        String cursor = null;
        do {
            Page page;
            try {
                page = client.page(holder, residentId, cursor, PAGE_SIZE);
            } catch (HttpClientErrorException.BadRequest e) {
                if (cursor == null) {
                    // A token's subject need not be a valid holder. Such a subject has no mandates.
                    return List.of();
                }
                throw new ServiceUnavailable(SERVICE, e);
            }
            if (page == null) {
                throw new ServiceUnavailable(SERVICE, null);
            }
            mandates.addAll(page.items());
            cursor = page.nextCursor();
        } while (cursor != null);
        return mandates;
    }
}
