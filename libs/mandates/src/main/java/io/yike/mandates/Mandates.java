package io.yike.mandates;

import io.yike.kit.http.ServiceClients;
import io.yike.kit.problem.ServiceUnavailable;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;

/// Decides whether a holder (`agent:SUBJECT` or `platform:ID`) may act for a resident.
///
/// Every check calls identity-service, so an ended mandate stops working with the next request. Do not check
/// inside a transaction. [StoredMandates], if the service imports it, decides only while identity-service is
/// unavailable.
public final class Mandates {

    private final MandateClient identity;
    private final @Nullable StoredMandates stored;
    private final @Nullable AgentAuditLog auditLog;

    @Autowired
    Mandates(ServiceClients clients, Optional<StoredMandates> stored, Optional<AgentAuditLog> auditLog) {
        this(clients.create(MandateClient.class, MandateClient.SERVICE), stored.orElse(null), auditLog.orElse(null));
    }

    Mandates(MandateClient identity, @Nullable StoredMandates stored, @Nullable AgentAuditLog auditLog) {
        this.identity = identity;
        this.stored = stored;
        this.auditLog = auditLog;
    }

    /// Returns the name under which an agent holds mandates.
    public static String holder(Caller agent) {
        return "agent:" + agent.subject();
    }

    /// Returns whether the holder may act for the resident now.
    ///
    /// @throws ServiceUnavailable if identity-service is unavailable and no such mandate is stored
    public boolean holds(String holder, UUID residentId) {
        return residents(holder, residentId).contains(residentId);
    }

    /// Gives an agent the resident's rights if it holds their mandate. Without one, the agent gets the role
    /// `resident` for no resident, so it passes role checks and sees nothing. Other callers are unchanged.
    ///
    /// @param residentId null if the request concerns no resident
    /// @throws ServiceUnavailable as [#holds] does
    public Caller actingFor(@Nullable UUID residentId, Caller caller) {
        if (residentId == null || !caller.has(Role.AGENT)) {
            return caller;
        }
        return withResidentRights(holds(holder(caller), residentId) ? Set.of(residentId) : Set.of(), caller);
    }

    /// Like [#actingFor], but an agent without the mandate is returned unchanged. Use it where the caller's
    /// roles select the behaviour, such as the kind of buyer.
    public Caller actingForIfHeld(@Nullable UUID residentId, Caller caller) {
        return residentId != null && caller.has(Role.AGENT) && holds(holder(caller), residentId)
                ? withResidentRights(Set.of(residentId), caller)
                : caller;
    }

    /// Gives an agent the rights of every resident whose mandate it holds, for a list request.
    ///
    /// @throws ServiceUnavailable if identity-service is unavailable and this service stores no mandates
    public Caller actingForAll(Caller caller) {
        return caller.has(Role.AGENT) ? withResidentRights(residents(holder(caller), null), caller) : caller;
    }

    /// For a list request with an optional filter: [#actingFor] with a resident, otherwise [#actingForAll].
    public Caller listingFor(@Nullable UUID residentId, Caller caller) {
        return residentId == null ? actingForAll(caller) : actingFor(residentId, caller);
    }

    private Caller withResidentRights(Set<UUID> residents, Caller agent) {
        if (auditLog != null && !residents.isEmpty()) {
            auditLog.record(agent.subject(), residents);
        }
        return agent.actingFor(Role.RESIDENT, residents);
    }

    private Set<UUID> residents(String holder, @Nullable UUID residentId) {
        List<Mandate> current;
        try {
            current = MandateClient.all(identity, holder, residentId);
        } catch (ServiceUnavailable e) {
            if (stored == null) {
                throw e;
            }
            Set<UUID> storedResidentIds = stored.residents(holder, residentId);
            if (residentId != null && storedResidentIds.isEmpty()) {
                throw e;
            }
            return storedResidentIds;
        }
        return (stored == null ? current : stored.reconcile(holder, current))
                .stream().filter(Mandate::isGiven).map(Mandate::residentId).collect(Collectors.toUnmodifiableSet());
    }
}
