package io.yike.order.ordering.domain;

import io.yike.payments.Money;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The changes to an order's terms since it was placed.
///
/// @param changedToPickupAt when the buyer changed the delivery to a pickup; otherwise null
/// @param droppedFee the delivery fee that this change dropped
/// @param postponedAt when the store last postponed the window; otherwise null
/// @param postponedBy how much later the window starts than at first
/// @param passedOnBy the stores that have passed the order on; null for none
public record Amendments(
        @Nullable Instant changedToPickupAt,
        @Nullable Money droppedFee,
        @Nullable Instant postponedAt,
        @Nullable Duration postponedBy,
        @Nullable List<UUID> passedOnBy) {

    static final Amendments NONE = new Amendments(null, null, null, null, null);

    Amendments changedToPickup(Instant at, Money fee) {
        return new Amendments(at, fee, postponedAt, postponedBy, passedOnBy);
    }

    Amendments postponed(Instant at, Duration by) {
        return new Amendments(
                changedToPickupAt, droppedFee, at, postponedBy == null ? by : postponedBy.plus(by), passedOnBy);
    }

    Amendments passedOn(UUID storeId) {
        List<UUID> stores = Stream.concat(passedOnBy == null ? Stream.empty() : passedOnBy.stream(), Stream.of(storeId))
                .toList();
        return new Amendments(changedToPickupAt, droppedFee, postponedAt, postponedBy, stores);
    }
}
