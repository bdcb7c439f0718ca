package io.yike.payments.ledger;

import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Finds what people call the orders that journals refer to. Only order-service has such a bean.
public interface OrderLabels {

    /// What identifies an order to a bookkeeper.
    ///
    /// @param number null if no store accepted the order
    /// @param buyer the buyer's account
    /// @param reference the buyer's own reference
    record Label(
            @Nullable Integer number,
            Instant placedAt,
            @Nullable String storeName,
            @Nullable String storeSecondName,
            String buyer,
            @Nullable String reference,
            @Nullable Voucher voucher) {}

    /// A coupon that the city or a sponsor pays for.
    ///
    /// @param payer the payer's account
    record Voucher(String title, String payer) {}

    /// Returns the labels by the journals' references, and omits the references of other subjects.
    Map<String, Label> of(Collection<String> references);
}
