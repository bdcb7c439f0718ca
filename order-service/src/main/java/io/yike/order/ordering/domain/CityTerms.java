package io.yike.order.ordering.domain;

import io.yike.order.quoting.domain.CancellationRates;
import org.jspecify.annotations.Nullable;

/// The city's terms at the time of placing. Orders of the first releases have none.
///
/// @param settlement the terms between seller, store and carrier
/// @param cardAtDoor true if a buyer who chose cash may pay by card instead, and otherwise null
public record CityTerms(
        @Nullable CancellationRates cancellation,
        @Nullable SettlementTerms settlement,
        @Nullable Boolean cardAtDoor) {

    static final CityTerms NONE = new CityTerms(null, null, null);
}
