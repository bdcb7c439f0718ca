package io.yike.order.quoting.domain;

import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The rules that every basket must satisfy.
///
/// @param currency the city's currency; other currencies are refused, because fees could not be added to them
/// @param largestTotal the maximum total of the goods
/// @param largestDeclaredValue the maximum total of the unlisted goods
/// @param furthestWindow how far in the future a window may end
/// @param shortestWindow the minimum part of a window that must lie in the future
/// @param longestWindow the maximum length of a window
public record BasketRules(
        String currency,
        long largestTotal,
        long largestDeclaredValue,
        Duration furthestWindow,
        Duration shortestWindow,
        Duration longestWindow) {

    /// A basket as the request describes it, before the rules are checked.
    ///
    /// @param discount the discount on the goods; null for none
    public record BasketInput(
            PricedBy pricedBy,
            Kind kind,
            Fulfilment fulfilment,
            @Nullable UUID storeId,
            List<RequestedLine> lines,
            @Nullable Money discount,
            @Nullable Coordinate destination,
            @Nullable Instant windowStart,
            @Nullable Instant windowEnd,
            StoreChoice stores) {

        public BasketInput {
            lines = List.copyOf(lines);
        }
    }

    /// The valid basket, or the first rule that the input breaks.
    public sealed interface Verdict {
        record Valid(RequestedBasket requested) implements Verdict {}

        record Invalid(BasketRefusal refusal) implements Verdict {}
    }

    public Verdict check(BasketInput input, Instant now) {
        BasketRefusal refusal = refusal(input, now);
        if (refusal != null) {
            return new Verdict.Invalid(refusal);
        }
        Window window = input.windowStart() == null || input.windowEnd() == null
                ? null
                : new Window(input.windowStart(), input.windowEnd());
        return new Verdict.Valid(new RequestedBasket(
                input.pricedBy(),
                input.kind(),
                input.fulfilment(),
                input.storeId(),
                applyDiscount(input.lines(), input.discount()),
                input.destination(),
                window,
                input.stores(),
                false,
                false));
    }

    private @Nullable BasketRefusal refusal(BasketInput input, Instant now) {
        BasketRefusal refusal = linesRefusal(input);
        if (refusal == null) {
            refusal = sourcesRefusal(input);
        }
        if (refusal == null) {
            refusal = placeRefusal(input);
        }
        return refusal == null ? windowRefusal(input, now) : refusal;
    }

    /// Distributes the discount over the lines in proportion to their cost, without losing a minor unit to rounding.
    static List<RequestedLine> applyDiscount(List<RequestedLine> lines, @Nullable Money discount) {
        if (discount == null || discount.isZero()) {
            return lines;
        }
        long totalAmount = total(lines, discount.currency()).amount();
        List<RequestedLine> discountedLines = new ArrayList<>();
        long before = 0;
        for (RequestedLine line : lines) {
            Money cost = total(List.of(line), discount.currency());
            long after = before + cost.amount();
            long share = discount.amount() * after / totalAmount - discount.amount() * before / totalAmount;
            discountedLines.add(line.withTotal(cost.minus(new Money(share, discount.currency()))));
            before = after;
        }
        return discountedLines;
    }

    /// Returns the total of the lines at the buyer's own prices.
    private static Money total(List<RequestedLine> lines, String currency) {
        Money total = Money.zero(currency);
        for (RequestedLine line : lines) {
            Money buyerPrice = line.buyerPrice();
            total = buyerPrice == null
                    ? total
                    : total.plus(line.withUnitPrice(buyerPrice).total());
        }
        return total;
    }

    private @Nullable BasketRefusal linesRefusal(BasketInput input) {
        boolean platform = input.pricedBy() == PricedBy.PLATFORM;
        Set<String> skus = new HashSet<>();
        for (int i = 0; i < input.lines().size(); i++) {
            RequestedLine line = input.lines().get(i);
            String field = "lines[" + i + "]";
            // A weighed item may appear on several lines, one for each scale label.
            if (line.weightGrams() == null && !skus.add(line.sku()) && !platform) {
                return new BasketRefusal(BasketRefusal.Rule.DUPLICATE_SKU, field + ".sku");
            }
            if (line.buyerPrice() == null && platform) {
                return new BasketRefusal(BasketRefusal.Rule.PRICE_REQUIRED, field + ".unitPrice");
            }
            BasketRefusal refusal = amountRefusal(line.buyerPrice(), true, field + ".unitPrice");
            if (refusal == null) {
                refusal = amountRefusal(line.forAll(), platform, field + ".total");
            }
            if (refusal == null) {
                refusal = amountRefusal(line.storePriceAtMost(), platform, field + ".storePriceAtMost");
            }
            if (refusal != null) {
                return refusal;
            }
        }
        Money discount = input.discount();
        BasketRefusal refusal = amountRefusal(discount, platform, "discount");
        if (refusal != null || !platform) {
            return refusal;
        }
        Money total = total(input.lines(), currency);
        return discount != null && discount.isGreaterThan(total)
                ? new BasketRefusal(BasketRefusal.Rule.DISCOUNT_TOO_LARGE, "discount")
                : totalRefusal(total, input.pricedBy());
    }

    private @Nullable BasketRefusal sourcesRefusal(BasketInput input) {
        boolean counter = input.kind() == Kind.COUNTER;
        Map<String, RequestedLine> firstBySku = new HashMap<>();
        for (int i = 0; i < input.lines().size(); i++) {
            RequestedLine line = input.lines().get(i);
            String field = "lines[" + i + "]";
            // Prices and missing pieces are reported by SKU, so one SKU cannot mean two goods.
            RequestedLine first = firstBySku.putIfAbsent(line.sku(), line);
            if (first != null && !Objects.equals(first.source(), line.source())) {
                return new BasketRefusal(BasketRefusal.Rule.DUPLICATE_SKU, field + ".sku");
            }
            UUID ownStore = input.stores().roundId() == null
                    ? input.storeId()
                    : input.stores().only();
            if (line.seenAtStoreId() != null && ownStore != null && !ownStore.equals(line.seenAtStoreId())) {
                return new BasketRefusal(BasketRefusal.Rule.STORE_NOT_POSSIBLE, field + ".seenAtStoreId");
            }
            if (line.unlisted() != null && (!counter || line.weightGrams() != null)) {
                return new BasketRefusal(BasketRefusal.Rule.UNLISTED_NOT_POSSIBLE, field + ".unlisted");
            }
        }
        List<RequestedLine> unlisted =
                input.lines().stream().filter(line -> line.unlisted() != null).toList();
        return total(unlisted, currency).amount() > largestDeclaredValue
                ? new BasketRefusal(BasketRefusal.Rule.DECLARED_VALUE_TOO_LARGE, "lines")
                : null;
    }

    private @Nullable BasketRefusal amountRefusal(@Nullable Money amount, boolean possible, String field) {
        if (amount == null) {
            return null;
        }
        if (!possible) {
            return new BasketRefusal(BasketRefusal.Rule.PLATFORM_ONLY, field);
        }
        return amount.currency().equals(currency)
                ? null
                : new BasketRefusal(BasketRefusal.Rule.CURRENCY_MISMATCH, field + ".currency");
    }

    /// Returns why goods with this total cannot be bought, or null if they can. Only a platform may give goods away.
    public @Nullable BasketRefusal totalRefusal(Money total, PricedBy pricedBy) {
        if (total.amount() > largestTotal) {
            return new BasketRefusal(BasketRefusal.Rule.AMOUNT_TOO_LARGE, "lines");
        }
        return total.isPositive() || pricedBy == PricedBy.PLATFORM
                ? null
                : new BasketRefusal(BasketRefusal.Rule.NOTHING_TO_PAY, "lines");
    }

    private static @Nullable BasketRefusal placeRefusal(BasketInput input) {
        boolean counter = input.kind() == Kind.COUNTER;
        if (counter && input.storeId() == null) {
            return new BasketRefusal(BasketRefusal.Rule.STORE_REQUIRED, "storeId");
        }
        if (!counter && input.storeId() != null) {
            return new BasketRefusal(BasketRefusal.Rule.STORE_NOT_POSSIBLE, "storeId");
        }
        StoreChoice stores = input.stores();
        if (counter && stores.only() != null) {
            return new BasketRefusal(BasketRefusal.Rule.STORE_NOT_POSSIBLE, "onlyStoreId");
        }
        if (stores.except().stream().anyMatch(storeId -> counter || storeId.equals(stores.only()))) {
            return new BasketRefusal(BasketRefusal.Rule.STORE_NOT_POSSIBLE, "exceptStoreIds");
        }
        boolean isCounterPickup = counter && input.fulfilment() == Fulfilment.PICKUP;
        if (input.destination() == null && !isCounterPickup) {
            return new BasketRefusal(BasketRefusal.Rule.DESTINATION_REQUIRED, "destination");
        }
        return null;
    }

    private @Nullable BasketRefusal windowRefusal(BasketInput input, Instant now) {
        Instant start = input.windowStart();
        Instant end = input.windowEnd();
        if (start == null || end == null) {
            return null;
        }
        if (input.kind() == Kind.COUNTER) {
            return new BasketRefusal(BasketRefusal.Rule.WINDOW_NOT_POSSIBLE, "window");
        }
        if (!end.isAfter(now)) {
            return new BasketRefusal(BasketRefusal.Rule.WINDOW_IN_THE_PAST, "window.end");
        }
        // A canteen publishes next week during this one. A round checks its own limit when it opens.
        if (end.isAfter(now.plus(furthestWindow.multipliedBy(input.stores().roundId() == null ? 1 : 2)))) {
            return new BasketRefusal(BasketRefusal.Rule.WINDOW_TOO_FAR_AHEAD, "window.end");
        }
        Instant from = start.isAfter(now) ? start : now;
        if (from.plus(shortestWindow).isAfter(end)) {
            return new BasketRefusal(BasketRefusal.Rule.WINDOW_TOO_SHORT, "window.end");
        }
        if (end.isAfter(start.plus(longestWindow))) {
            return new BasketRefusal(BasketRefusal.Rule.WINDOW_TOO_LONG, "window.start");
        }
        return null;
    }
}
