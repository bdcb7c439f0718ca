package io.yike.city.wire;

import io.yike.kit.problem.ServiceUnavailable;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.mandates.Mandates;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Determines the resident for whom a caller acts.
@Component
public class ActingResident {

    private final Mandates mandates;

    ActingResident(Mandates mandates) {
        this.mandates = mandates;
    }

    /// Returns the id of the resident for whom the caller acts. Call it outside a transaction, because it may call
    /// identity-service.
    ///
    /// @param requestedResidentId the resident in the request; required for an agent, optional for a resident
    /// @throws ServiceUnavailable if the agent's mandate cannot be checked
    public UUID resident(Caller caller, @Nullable UUID requestedResidentId) {
        caller.require(Role.RESIDENT, Role.AGENT);
        if (caller.has(Role.RESIDENT) && requestedResidentId == null) {
            return Refusals.resident(caller);
        }
        if (requestedResidentId == null) {
            throw Refusals.unprocessable("resident_required", "The resident must be specified", "residentId");
        }
        if (!caller.is(Role.RESIDENT, requestedResidentId)
                && !mandates.actingFor(requestedResidentId, caller).is(Role.RESIDENT, requestedResidentId)) {
            throw Refusals.unprocessable("resident_unknown", "No such resident", "residentId");
        }
        return requestedResidentId;
    }
}
