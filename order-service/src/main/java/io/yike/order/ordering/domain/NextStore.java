package io.yike.order.ordering.domain;

import io.yike.payments.Money;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A store that had all the goods of an order when it ended unfulfilled. It has reserved nothing: only a new order of
/// the buyer goes there.
///
/// Raising the price of the open order instead would need a waiting state, a second payment, and stock held for an
/// absent buyer.
///
/// @param unitPrices the store's price for each line, in the order of the lines
/// @param priceDifference how much more it costs than the order allowed; null if no more, or if that is not known
/// @param except the stores that have not accepted these goods
public record NextStore(
        UUID id,
        String name,
        @Nullable String secondName,
        List<Money> unitPrices,
        Money deliveryFee,
        Money total,
        @Nullable Money priceDifference,
        Instant promiseAt,
        List<UUID> except) {

    public NextStore {
        unitPrices = List.copyOf(unitPrices);
        except = List.copyOf(except);
    }
}
