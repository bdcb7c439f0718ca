package io.yike.store.routing;

import io.yike.kit.deadline.Deadlines;
import io.yike.store.registering.Stores;
import java.time.Clock;
import java.time.Instant;
import java.util.UUID;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Confirms a group-buying round that reached its minimum, so that the store accepts its orders, each in its own
/// transaction.
///
/// Until then the orders are only held. They must be free to cancel, and an accepted order has a number, a code, a
/// delivery and a cancellation fee.
@Service
@Transactional
public class ConfirmRound {

    private final RoundRoutings rounds;
    private final Stores stores;
    private final Deadlines deadlines;
    private final Clock clock;

    ConfirmRound(RoundRoutings rounds, Stores stores, Deadlines deadlines, Clock clock) {
        this.rounds = rounds;
        this.stores = stores;
        this.deadlines = deadlines;
        this.clock = clock;
    }

    /// Marks the round as confirmed, and schedules its held orders for immediate acceptance. [SeekStore] holds
    /// orders under the same store lock, so each order is either found here or sees the confirmed round.
    public void confirm(UUID roundId, UUID storeId) {
        Instant now = clock.instant();
        var _ = stores.lock(storeId);
        rounds.confirm(roundId, now);
        rounds.heldOrders(roundId).forEach(orderId -> deadlines.set(RoutingDeadlines.WINDOW, orderId.toString(), now));
    }
}
