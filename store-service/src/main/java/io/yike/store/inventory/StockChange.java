package io.yike.store.inventory;

import io.yike.payments.Money;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A change of an item's stock, as the store reads it.
///
/// @param position the place in the store's feed; 0 if it has none yet
/// @param delta in grams if `weighed`, otherwise in pieces
/// @param total the store's price for these goods in the order; null without an order
/// @param atCounter whether the order is a counter order
public record StockChange(
        long id,
        long position,
        String sku,
        String name,
        @Nullable String barcode,
        boolean weighed,
        int delta,
        String reason,
        Instant at,
        @Nullable UUID orderId,
        @Nullable Integer orderNumber,
        @Nullable Money total,
        boolean atCounter) {}
