package io.yike.store.routing;

import io.yike.store.registering.Stores;
import io.yike.store.registering.domain.Store;
import io.yike.store.routing.domain.Routing;
import io.yike.store.routing.domain.RoutingState;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Publishes that the store of a pickup order has moved, unless the order has left it since.
@Service
@Transactional
public class AnnounceMove {

    private final Routings routings;
    private final Stores stores;

    AnnounceMove(Routings routings, Stores stores) {
        this.routings = routings;
        this.stores = stores;
    }

    public void announce(UUID orderId, Instant now) {
        Routing routing = routings.lock(orderId).orElse(null);
        UUID storeId = routing == null ? null : storeOf(routing.state());
        if (routing != null && storeId != null) {
            Store store = stores.find(storeId).orElseThrow();
            routings.save(routing, List.of(), List.of(RoutingEvents.moved(orderId, store)), now);
        }
    }

    private static @Nullable UUID storeOf(RoutingState state) {
        return switch (state) {
            case RoutingState.Scheduled held -> held.storeId();
            case RoutingState.Offering offering -> offering.storeId();
            case RoutingState.Accepted accepted -> accepted.storeId();
            case RoutingState.Ready ready -> ready.storeId();
            case RoutingState.AwaitingPayment _,
                    RoutingState.Seeking _,
                    RoutingState.Completed _,
                    RoutingState.Failed _,
                    RoutingState.Released _ -> null;
        };
    }
}
