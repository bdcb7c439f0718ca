package io.yike.order.quoting.domain;

import io.yike.payments.Money;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// One line of a basket that is not priced yet.
///
/// @param name the display name, if the buyer gave one
/// @param buyerPrice the unit price that the buyer gave; null if the store sets it
/// @param forAll a platform's price for the whole line, if that differs from quantity times unit price
/// @param storePriceAtMost the most that a store may charge a platform for one piece; null for the city's default limit
/// @param weightGrams the weight of the one piece of a weighed line; null for an item sold by the piece
/// @param source null if the SKU alone names the goods
public record RequestedLine(
        String sku,
        @Nullable String name,
        int quantity,
        @Nullable Money buyerPrice,
        Substitution substitution,
        @Nullable Money forAll,
        @Nullable Money storePriceAtMost,
        @Nullable Integer weightGrams,
        @Nullable ItemSource source) {

    public RequestedLine(
            String sku,
            @Nullable String name,
            int quantity,
            @Nullable Money buyerPrice,
            Substitution substitution,
            @Nullable Money forAll,
            @Nullable Money storePriceAtMost) {
        this(sku, name, quantity, buyerPrice, substitution, forAll, storePriceAtMost, null, null);
    }

    public RequestedLine(
            String sku, @Nullable String name, int quantity, @Nullable Money buyerPrice, Substitution substitution) {
        this(sku, name, quantity, buyerPrice, substitution, null, null);
    }

    public @Nullable UUID seenAtStoreId() {
        return source == null ? null : source.seenAtStoreId();
    }

    public ItemSource.@Nullable Unlisted unlisted() {
        return source == null ? null : source.unlisted();
    }

    public Article article() {
        return new Article(sku, weightGrams);
    }

    BasketLine withUnitPrice(Money unitPrice) {
        return new BasketLine(
                sku, name, quantity, unitPrice, substitution, forAll, storePriceAtMost, weightGrams, null, source);
    }

    RequestedLine withTotal(Money total) {
        return new RequestedLine(
                sku, name, quantity, buyerPrice, substitution, total, storePriceAtMost, weightGrams, source);
    }

    /// Returns the line with this many pieces fewer. At least one piece must remain.
    RequestedLine reducedBy(int pieces) {
        int left = quantity - pieces;
        Money part = forAll == null || buyerPrice == null
                ? null
                : withUnitPrice(buyerPrice).partOf(left);
        return new RequestedLine(
                sku, name, left, buyerPrice, substitution, part, storePriceAtMost, weightGrams, source);
    }
}
