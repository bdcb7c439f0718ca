package io.yike.order.ordering.domain;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Which stores may fulfil an order, and where the buyer collects it.
///
/// @param namedStore null if the order names no store
/// @param chainId the chain whose stores alone may fulfil the order; null for all public stores
/// @param pickupPlace the place that the buyer was last given; null if none was before a store accepted
public record Sourcing(
        @Nullable NamedStore namedStore,
        @Nullable UUID chainId,
        @Nullable PickupPlace pickupPlace) {

    static final Sourcing ANY = new Sourcing(null, null, null);
}
