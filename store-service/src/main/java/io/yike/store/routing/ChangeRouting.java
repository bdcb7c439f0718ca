package io.yike.store.routing;

import io.yike.kit.deadline.Deadlines;
import io.yike.kit.retention.DetailRetention;
import io.yike.store.ranking.RankingRequest.Window;
import io.yike.store.registering.ChangeAvailability;
import io.yike.store.registering.Stores;
import io.yike.store.routing.domain.Routing;
import io.yike.store.routing.domain.RoutingState;
import io.yike.store.routing.domain.RoutingState.Scheduled;
import java.time.Clock;
import java.time.Instant;
import java.util.UUID;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Applies changes that order-service made to an order after it was placed.
@Service
@Transactional
public class ChangeRouting {

    private final Routings routings;
    private final RoundRoutings rounds;
    private final Stores stores;
    private final Deadlines deadlines;
    private final DetailRetention retention;
    private final Clock clock;

    ChangeRouting(
            Routings routings,
            RoundRoutings rounds,
            Stores stores,
            Deadlines deadlines,
            DetailRetention retention,
            Clock clock) {
        this.routings = routings;
        this.rounds = rounds;
        this.stores = stores;
        this.deadlines = deadlines;
        this.retention = retention;
        this.clock = clock;
    }

    /// Makes a delivery a pickup, so that the store hands the bag to the buyer.
    ///
    /// @return false if the order has not been stored yet
    public boolean toPickup(UUID orderId) {
        Routing routing = routings.lock(orderId).orElse(null);
        if (routing == null) {
            return retention.covers(orderId);
        }
        routings.changeToPickup(orderId);
        return true;
    }

    /// Moves the order of a round to a later window. A window that starts earlier than the stored one is outdated.
    ///
    /// @return false if the order has not been stored yet
    public boolean postpone(UUID orderId, Window window) {
        Routing routing = routings.lock(orderId).orElse(null);
        if (routing == null) {
            return retention.covers(orderId);
        }
        Window before = routing.order().window();
        UUID roundId = routing.order().roundId();
        if (before == null || roundId == null || window.start().isBefore(before.start())) {
            return true;
        }
        routings.moveWindow(orderId, window);
        if (routing.state() instanceof Scheduled scheduled) {
            // The store's lock keeps this from overwriting the deadline that ConfirmRound sets.
            var _ = stores.lock(scheduled.storeId());
            Instant due = rounds.isConfirmed(roundId) ? clock.instant() : window.end();
            deadlines.set(RoutingDeadlines.WINDOW, orderId.toString(), due);
        } else if (routing.state() instanceof RoutingState.Ready) {
            // The store's closed periods count from the new window.
            deadlines.set(ChangeAvailability.RECHECK, orderId.toString(), clock.instant());
        }
        return true;
    }
}
