package io.yike.order.ordering.domain;

import io.yike.travel.Coordinate;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Where the buyer collects an order.
///
/// @param storeId null if a round is handed out elsewhere
/// @param point null until the store has reserved the goods, and for a round's own place that is no pickup point
/// @param since when the store reserved them; null for the place that the order was placed with
/// @param changedAt when the place last changed; null if it never has
/// @param pickupPointId null unless a round is handed out at a pickup point
public record PickupPlace(
        @Nullable UUID storeId,
        @Nullable String name,
        @Nullable String secondName,
        @Nullable Coordinate point,
        @Nullable Instant since,
        @Nullable Instant changedAt,
        @Nullable UUID pickupPointId) {

    /// Returns the place that an order is placed with.
    public static PickupPlace first(
            @Nullable UUID storeId, String name, @Nullable String secondName, @Nullable Coordinate point) {
        return new PickupPlace(storeId, name, secondName, point, null, null, null);
    }

    public static PickupPlace atPoint(UUID pickupPointId, String name, @Nullable String secondName, Coordinate point) {
        return new PickupPlace(null, name, secondName, point, null, null, pickupPointId);
    }

    static PickupPlace of(Acceptance bag) {
        return new PickupPlace(
                bag.storeId(), bag.storeName(), bag.storeSecondName(), bag.storePoint(), bag.acceptedAt(), null, null);
    }

    boolean isStore(@Nullable UUID id) {
        return storeId != null && storeId.equals(id);
    }

    boolean isNewerThan(Instant at) {
        return since != null && since.isAfter(at);
    }

    PickupPlace changed(@Nullable Coordinate to, @Nullable Instant at) {
        return new PickupPlace(storeId, name, secondName, to, since, at, pickupPointId);
    }
}
