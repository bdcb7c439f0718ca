package io.yike.order.parties;

import java.time.Instant;
import java.util.UUID;

/// Ends what a store's former owner had arranged, in the transaction that records the handover.
public interface HandoverListener {

    /// Ends what existed at the handover. The event may be late, so what is newer belongs to the new owner.
    void afterHandover(UUID storeId, Instant at);
}
