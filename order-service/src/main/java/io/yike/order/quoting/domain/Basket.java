package io.yike.order.quoting.domain;

import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// What is wanted, where and when, and what it costs; the same for a quote and for the order that names it. Made of
/// what is [Wanted], so every basket there is keeps the rules.
///
/// @param storeId the store of a counter order, else null
/// @param destination where the goods go, or where the resident who fetches them is; null only for counter pickups
/// @param window null for as soon as possible
public record Basket(
        Kind kind,
        Fulfilment fulfilment,
        @Nullable UUID storeId,
        List<BasketLine> lines,
        @Nullable Coordinate destination,
        @Nullable Window window) {

    public Basket {
        lines = List.copyOf(lines);
        if ((kind == Kind.COUNTER) != (storeId != null)) {
            throw new IllegalArgumentException("a store is required for counter orders and not allowed for others");
        }
    }

    /// What the lines cost together.
    public Money goodsTotal() {
        return lines.stream().map(BasketLine::total).reduce(Money::plus).orElseThrow();
    }

    /// The same basket with a discount spread over its lines.
    public Basket less(Money discount) {
        List<WantedLine> priced = lines.stream()
                .map(line -> new WantedLine(
                        line.sku(),
                        line.name(),
                        line.quantity(),
                        line.unitPrice(),
                        line.substitution(),
                        line.forAll(),
                        line.storePriceAtMost(),
                        line.weightGrams()))
                .toList();
        List<BasketLine> cheaper = BasketRules.less(priced, discount).stream()
                .map(line -> line.at(Objects.requireNonNull(line.named())))
                .toList();
        return new Basket(kind, fulfilment, storeId, cheaper, destination, window);
    }

    /// What one of each item costs.
    public Map<Article, Money> prices() {
        return lines.stream().collect(Collectors.toMap(BasketLine::article, BasketLine::unitPrice, (one, _) -> one));
    }

    /// Whether the other basket asks for the same, so that a quote for one holds for the other. What may be
    /// substituted and what a line is called changes neither price nor promise. Prices count where the buyer names
    /// them.
    public boolean asksForTheSameAs(Basket other, PricedBy pricedBy) {
        return bare(pricedBy).equals(other.bare(pricedBy));
    }

    /// Whether this basket lets a store charge as much as the quoted one did. Only then can the quoted store
    /// be held to the order's limits.
    public boolean allowsPricesOf(Basket quoted, PricedBy pricedBy) {
        return pricedBy == PricedBy.PLATFORM
                ? storeLimits().equals(quoted.storeLimits())
                : !quoted.goodsTotal().isGreaterThan(goodsTotal());
    }

    private List<String> storeLimits() {
        return lines.stream()
                .map(line -> line.article() + " " + line.quantity() + " " + line.storePriceAtMost())
                .sorted()
                .toList();
    }

    private Basket bare(PricedBy pricedBy) {
        List<BasketLine> bare = lines.stream()
                .map(line -> new BasketLine(
                        line.sku(),
                        null,
                        line.quantity(),
                        pricedBy == PricedBy.PLATFORM
                                ? line.unitPrice()
                                : Money.zero(line.unitPrice().currency()),
                        Substitution.ALLOWED,
                        line.forAll(),
                        null,
                        line.weightGrams()))
                .sorted(Comparator.comparing(BasketLine::sku)
                        .thenComparingInt(BasketLine::quantity)
                        .thenComparing(line -> Objects.requireNonNullElse(line.weightGrams(), 0))
                        .thenComparing(BasketLine::total))
                .toList();
        return new Basket(kind, fulfilment, storeId, bare, destination, window);
    }
}
