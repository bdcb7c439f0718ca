package io.yike.store.routing;

import io.yike.kit.deadline.Deadlines;
import io.yike.store.registering.Stores;
import java.time.Clock;
import java.time.Instant;
import java.util.UUID;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Lets a store accept the orders of a round that goes ahead, each in a transaction of its own.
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

    /// [SeekStore] holds an order under the same lock of the store. So each order is either found here, or
    /// finds the round confirmed and is accepted at once.
    public void confirm(UUID roundId, UUID storeId) {
        Instant now = clock.instant();
        var _ = stores.lock(storeId);
        rounds.confirm(roundId, now);
        rounds.heldOrders(roundId).forEach(orderId -> deadlines.set(RoutingDeadlines.WINDOW, orderId.toString(), now));
    }
}
