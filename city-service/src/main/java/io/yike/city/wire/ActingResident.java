package io.yike.city.wire;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.http.ServiceUnavailable;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.GetExchange;

/// For which resident a caller speaks. Agents are rare here, so identity-service is asked each time whether the
/// resident
/// has agreed, and nothing is remembered that may have ended.
@Component
public class ActingResident {

    private static final int MOST = 20;

    private final Identity identity;

    ActingResident(ServiceClients clients) {
        this.identity = clients.create(Identity.class, "identity-service");
    }

    interface Identity {

        @GetExchange("/v1/mandates")
        @Nullable Mandates listMandates(
                @RequestParam("holder") String holder,
                @RequestParam("residentId") UUID residentId,
                @RequestParam("limit") int limit);
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Mandates(List<Mandate> items) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Mandate(String state) {}

    /// To be asked outside of any transaction.
    ///
    /// @param named whom an agent speaks for; a resident need not name themselves
    /// @throws ServiceUnavailable if nobody can say whether the resident has agreed
    public UUID resident(Caller caller, @Nullable UUID named) {
        caller.require(Role.RESIDENT, Role.AGENT);
        if (caller.has(Role.RESIDENT) && named == null) {
            return Refusals.resident(caller);
        }
        if (named == null) {
            throw Refusals.rule("resident_required", "The resident must be specified", "residentId");
        }
        if (!caller.is(Role.RESIDENT, named) && !(caller.has(Role.AGENT) && hasAgreed(caller, named))) {
            throw Refusals.rule("resident_unknown", "No such resident", "residentId");
        }
        return named;
    }

    private boolean hasAgreed(Caller agent, UUID residentId) {
        Mandates known = identity.listMandates("agent:" + agent.subject(), residentId, MOST);
        if (known == null) {
            throw new ServiceUnavailable("identity-service", null);
        }
        return known.items().stream().anyMatch(mandate -> mandate.state().equals("given"));
    }
}
