package io.yike.identity.organisation;

import io.yike.identity.organisation.domain.Party;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// Looks up the organisation that registered a store or courier, in the service that owns it.

public interface PartyOwners {

    /// Returns the organisation's id; empty for an unknown party, or for a kind that organisations do not register.
    Optional<UUID> find(Party party);

    /// Returns a fleet's couriers, also the retired ones.
    List<Party> couriersOf(UUID fleetId);
}
