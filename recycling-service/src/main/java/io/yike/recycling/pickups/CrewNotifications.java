package io.yike.recycling.pickups;

import io.yike.recycling.pickups.domain.PickupChange;
import java.time.Instant;
import java.util.UUID;

/// Notifies the crews that have a pickup on their route.
public interface CrewNotifications {

    /// Reports that a pickup's address details or note changed. Call it in the changing transaction, after all other
    /// locks.
    void pickupDetailsChanged(UUID pickupId, Instant at);

    /// Explains an entry of the pickup's history to the crew, if it changes the crew's route.
    void explainChange(UUID pickupId, UUID changeId, PickupChange.Kind kind);

    /// Explains a refund or an adjustment to the crew, if the ledger account is the crew's.
    ///
    /// @param amount what the account gains, in minor units
    void explainPosting(UUID pickupId, UUID changeId, PickupChange.Kind kind, String account, long amount);
}
