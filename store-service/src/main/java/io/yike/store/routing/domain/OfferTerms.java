package io.yike.store.routing.domain;

import java.time.Instant;
import java.util.List;

/// The parts of an [Offer] that never change once it is made.
///
/// @param courierSeconds the expected time until a courier arrives, counted from the offer
/// @param travelSeconds the time for delivering the bag, including its handover
/// @param ageRestricted whether alcohol or tobacco was reserved for it
/// @param lastStore whether no other store could serve the order when the offer was made
/// @param storeDelivers whether the store is the carrier from the start
public record OfferTerms(
        int attempt,
        List<OfferedLine> lines,
        int courierSeconds,
        int travelSeconds,
        Instant offeredAt,
        boolean ageRestricted,
        boolean lastStore,
        boolean storeDelivers) {

    public OfferTerms {
        lines = List.copyOf(lines);
    }
}
