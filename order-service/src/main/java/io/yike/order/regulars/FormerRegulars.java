package io.yike.order.regulars;

import io.yike.kit.deadline.DeadlineHandler;
import io.yike.kit.deadline.Deadlines;
import io.yike.order.parties.HandoverListener;
import java.time.Instant;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Removes the standing orders of a store's former owner, with their orders in open meals. They have addresses and
/// notes on health, which the new owner must not get. A deadline removes each in a transaction of its own.
@Component
class FormerRegulars implements HandoverListener, DeadlineHandler {

    private final StandingOrders standingOrders;
    private final Regulars regulars;
    private final Deadlines deadlines;

    FormerRegulars(StandingOrders standingOrders, Regulars regulars, Deadlines deadlines) {
        this.standingOrders = standingOrders;
        this.regulars = regulars;
        this.deadlines = deadlines;
    }

    @Override
    public String kind() {
        return "standing-order-of-former-owner";
    }

    @Override
    public void afterHandover(UUID storeId, Instant at) {
        standingOrders.list(storeId, null, Integer.MAX_VALUE).stream()
                .filter(standing -> standing.createdAt().isBefore(at))
                .forEach(standing -> deadlines.set(kind(), standing.id().toString(), at));
    }

    @Override
    public void on(String id, Instant now) {
        standingOrders.findLocked(UUID.fromString(id)).ifPresent(standing -> regulars.remove(standing.id()));
    }
}
