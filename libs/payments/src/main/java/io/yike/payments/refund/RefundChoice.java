package io.yike.payments.refund;

import io.yike.payments.Money;
import io.yike.payments.RefundRefusal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// What staff have chosen to refund: ticked items, a typed amount, both, or everything.
public sealed interface RefundChoice {

    /// A refund that is possible.
    ///
    /// @param amount zero only if all ticked items are free, or if nothing is ticked and nothing is left
    /// @param items their amounts sum to at most `amount`; the rest is for no particular item
    record Chosen(Money amount, List<RefundedItem> items) implements RefundChoice {}

    record Refused(RefundRefusal refusal) implements RefundChoice {}

    /// An item that staff have ticked.
    ///
    /// @param quantity null for all pieces that are left
    record Ticked(String id, @Nullable Integer quantity) {}

    /// Prices a choice. Ticked items cost their price, but never more than is left. A lower amount is spread over them,
    /// and the rest of their price can be refunded later.
    ///
    /// @param items all items, after the earlier refunds
    /// @param left the most that can be refunded
    /// @param amount null for the price of the ticked items, or without any for all that is left
    static RefundChoice of(List<RefundableItem> items, Money left, List<Ticked> ticked, @Nullable Money amount) {
        if (amount != null && !amount.currency().equals(left.currency())) {
            return new Refused(RefundRefusal.CURRENCY_MISMATCH);
        }
        if (amount != null && amount.isGreaterThan(left)) {
            return new Refused(RefundRefusal.REFUND_TOO_LARGE);
        }
        Map<String, RefundableItem> unticked =
                items.stream().collect(Collectors.toMap(RefundableItem::id, item -> item, (a, _) -> a, HashMap::new));
        List<RefundedItem> priced = new ArrayList<>();
        for (Ticked tick : ticked) {
            RefundableItem item = unticked.remove(tick.id());
            if (item == null) {
                return new Refused(RefundRefusal.ITEM_UNKNOWN);
            }
            int pieces = Objects.requireNonNullElse(tick.quantity(), item.quantityLeft());
            if (!item.isLeft() || pieces > item.quantityLeft()) {
                return new Refused(RefundRefusal.ITEM_REFUNDED);
            }
            priced.add(new RefundedItem(item.id(), pieces, item.priceOf(pieces)));
        }
        if (priced.isEmpty()) {
            return new Chosen(Objects.requireNonNullElse(amount, left), List.of());
        }
        long price = priced.stream().mapToLong(RefundedItem::amount).sum();
        Money full = new Money(price, left.currency()).min(left);
        Money refunded = Objects.requireNonNullElse(amount, full);
        return new Chosen(
                refunded, refunded.amount() >= price ? priced : spread(refunded, priced, price, refunded.equals(full)));
    }

    /// Rounds the running total, so that the parts add up exactly.
    private static List<RefundedItem> spread(Money amount, List<RefundedItem> items, long price, boolean countsPieces) {
        List<RefundedItem> parts = new ArrayList<>();
        long priceSoFar = 0;
        long spreadSoFar = 0;
        for (RefundedItem item : items) {
            priceSoFar += item.amount();
            long upToHere = BigInteger.valueOf(amount.amount())
                    .multiply(BigInteger.valueOf(priceSoFar))
                    .divide(BigInteger.valueOf(price))
                    .longValueExact();
            parts.add(new RefundedItem(item.id(), countsPieces ? item.quantity() : 0, upToHere - spreadSoFar));
            spreadSoFar = upToHere;
        }
        return parts;
    }
}
