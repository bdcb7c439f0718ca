package io.yike.order.ordering.domain;

import io.yike.payments.Money;
import org.jspecify.annotations.Nullable;

/// What the buyer stated in the request. It never changes afterwards.
///
/// @param totalAtMost the maximum total that the buyer agreed to
/// @param ageConfirmed whether the buyer confirmed being of legal age; null if the client did not ask
public record BuyerStatements(
        @Nullable Money totalAtMost, @Nullable Boolean ageConfirmed) {

    static final BuyerStatements NONE = new BuyerStatements(null, null);
}
