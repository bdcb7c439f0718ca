package io.yike.webhook.publishing.domain;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The parties of an order, according to the events processed so far.
///
/// @param counterStoreId the store at whose counter the order was placed
/// @param storeId the store that fulfils the order, once one has accepted it
/// @param reference the buyer's own reference for the order
/// @param isSubsidised whether the order is under a programme, whose office is then its platform
public record KnownOrder(
        UUID orderId,
        @Nullable UUID platformId,
        @Nullable UUID residentId,
        @Nullable UUID counterStoreId,
        @Nullable UUID storeId,
        @Nullable String reference,
        boolean isSubsidised) {

    /// Adds the parties that only a later event names.
    public KnownOrder completedBy(KnownOrder later) {
        return new KnownOrder(
                orderId,
                platformId == null ? later.platformId : platformId,
                residentId == null ? later.residentId : residentId,
                counterStoreId == null ? later.counterStoreId : counterStoreId,
                storeId == null ? later.storeId : storeId,
                reference == null ? later.reference : reference,
                isSubsidised || later.isSubsidised);
    }

    public KnownOrder fulfilledBy(UUID store) {
        return new KnownOrder(orderId, platformId, residentId, counterStoreId, store, reference, isSubsidised);
    }
}
