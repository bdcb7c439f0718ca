package io.yike.order.quoting.domain;

import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// What a basket must keep to.
///
/// @param currency the city's; prices in another are refused, as fees could not be added
/// @param largestTotal goods above it are refused
/// @param furthestWindow how far ahead a window may end
/// @param shortestWindow how much of a window must lie ahead at least
/// @param longestWindow from its start to its end
public record BasketRules(
        String currency, long largestTotal, Duration furthestWindow, Duration shortestWindow, Duration longestWindow) {

    /// What somebody asked for, before the rules have been applied.
    ///
    /// @param discount taken off the goods, null for nothing
    public record Wish(
            PricedBy pricedBy,
            Kind kind,
            Fulfilment fulfilment,
            @Nullable UUID storeId,
            List<WantedLine> lines,
            @Nullable Money discount,
            @Nullable Coordinate destination,
            @Nullable Instant windowStart,
            @Nullable Instant windowEnd,
            StoreChoice stores) {

        public Wish {
            lines = List.copyOf(lines);
        }
    }

    /// What is wanted, or the first rule that forbids it.
    public sealed interface Verdict {
        record Good(Wanted wanted) implements Verdict {}

        record Bad(BasketRefusal refusal) implements Verdict {}
    }

    public Verdict judge(Wish wish, Instant now) {
        BasketRefusal refusal = refusal(wish, now);
        if (refusal != null) {
            return new Verdict.Bad(refusal);
        }
        Window window = wish.windowStart() == null || wish.windowEnd() == null
                ? null
                : new Window(wish.windowStart(), wish.windowEnd());
        return new Verdict.Good(new Wanted(
                wish.pricedBy(),
                wish.kind(),
                wish.fulfilment(),
                wish.storeId(),
                less(wish.lines(), wish.discount()),
                wish.destination(),
                window,
                wish.stores(),
                false,
                false));
    }

    private @Nullable BasketRefusal refusal(Wish wish, Instant now) {
        BasketRefusal refusal = linesRefusal(wish);
        if (refusal == null) {
            refusal = placeRefusal(wish);
        }
        return refusal == null ? windowRefusal(wish, now) : refusal;
    }

    /// Shares what is taken off over the lines by what they cost, to the last unit.
    static List<WantedLine> less(List<WantedLine> lines, @Nullable Money discount) {
        if (discount == null || discount.isZero()) {
            return lines;
        }
        long all = total(lines, discount.currency()).amount();
        List<WantedLine> cheaper = new ArrayList<>();
        long before = 0;
        for (WantedLine line : lines) {
            Money cost = total(List.of(line), discount.currency());
            long after = before + cost.amount();
            long share = discount.amount() * after / all - discount.amount() * before / all;
            cheaper.add(line.costing(cost.minus(new Money(share, discount.currency()))));
            before = after;
        }
        return cheaper;
    }

    /// What the lines cost by the prices that were named.
    private static Money total(List<WantedLine> lines, String currency) {
        Money total = Money.zero(currency);
        for (WantedLine line : lines) {
            Money named = line.named();
            total = named == null ? total : total.plus(line.at(named).total());
        }
        return total;
    }

    private @Nullable BasketRefusal linesRefusal(Wish wish) {
        boolean platform = wish.pricedBy() == PricedBy.PLATFORM;
        Set<String> skus = new HashSet<>();
        for (int i = 0; i < wish.lines().size(); i++) {
            WantedLine line = wish.lines().get(i);
            String field = "lines[" + i + "]";
            // Each scale label is a line of its own.
            if (line.weightGrams() == null && !skus.add(line.sku()) && !platform) {
                return new BasketRefusal(BasketRefusal.Rule.DUPLICATE_SKU, field + ".sku");
            }
            if (line.named() == null && platform) {
                return new BasketRefusal(BasketRefusal.Rule.PRICE_REQUIRED, field + ".unitPrice");
            }
            BasketRefusal refusal = amountRefusal(line.named(), true, field + ".unitPrice");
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
        Money discount = wish.discount();
        BasketRefusal refusal = amountRefusal(discount, platform, "discount");
        if (refusal != null || !platform) {
            return refusal;
        }
        Money total = total(wish.lines(), currency);
        return discount != null && discount.isGreaterThan(total)
                ? new BasketRefusal(BasketRefusal.Rule.DISCOUNT_TOO_LARGE, "discount")
                : totalRefusal(total, wish.pricedBy());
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

    /// What forbids to buy goods for so much. A platform may give them away.
    public @Nullable BasketRefusal totalRefusal(Money total, PricedBy pricedBy) {
        if (total.amount() > largestTotal) {
            return new BasketRefusal(BasketRefusal.Rule.AMOUNT_TOO_LARGE, "lines");
        }
        return total.isPositive() || pricedBy == PricedBy.PLATFORM
                ? null
                : new BasketRefusal(BasketRefusal.Rule.NOTHING_TO_PAY, "lines");
    }

    private static @Nullable BasketRefusal placeRefusal(Wish wish) {
        boolean counter = wish.kind() == Kind.COUNTER;
        if (counter && wish.storeId() == null) {
            return new BasketRefusal(BasketRefusal.Rule.STORE_REQUIRED, "storeId");
        }
        if (!counter && wish.storeId() != null) {
            return new BasketRefusal(BasketRefusal.Rule.STORE_NOT_POSSIBLE, "storeId");
        }
        StoreChoice stores = wish.stores();
        if (counter && stores.only() != null) {
            return new BasketRefusal(BasketRefusal.Rule.STORE_NOT_POSSIBLE, "onlyStoreId");
        }
        if ((counter || stores.only() != null) && !stores.except().isEmpty()) {
            return new BasketRefusal(BasketRefusal.Rule.STORE_NOT_POSSIBLE, "exceptStoreIds");
        }
        boolean fetchedAtTheCounter = counter && wish.fulfilment() == Fulfilment.PICKUP;
        if (wish.destination() == null && !fetchedAtTheCounter) {
            return new BasketRefusal(BasketRefusal.Rule.DESTINATION_REQUIRED, "destination");
        }
        return null;
    }

    private @Nullable BasketRefusal windowRefusal(Wish wish, Instant now) {
        Instant start = wish.windowStart();
        Instant end = wish.windowEnd();
        if (start == null || end == null) {
            return null;
        }
        if (wish.kind() == Kind.COUNTER) {
            return new BasketRefusal(BasketRefusal.Rule.WINDOW_NOT_POSSIBLE, "window");
        }
        if (!end.isAfter(now)) {
            return new BasketRefusal(BasketRefusal.Rule.WINDOW_IN_THE_PAST, "window.end");
        }
        if (end.isAfter(now.plus(furthestWindow))) {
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
