package io.yike.store.inventory.domain;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An item's special price, and the earlier prices that decide which price may be struck out. Amounts are in minor
/// units. The regular price belongs to the item's [Description], so the methods take it as an argument.
///
/// A single lowest price that every rise renews would never expire for goods whose price changes daily, so several
/// earlier prices are kept.
///
/// @param loweredAt when the price that buyers pay last fell; null if it has risen since
/// @param past the earlier prices that can still be the lowest of 30 days, oldest and lowest first
public record Pricing(@Nullable Special special, @Nullable Instant loweredAt, List<PastPrice> past) {

    public static final Pricing NONE = new Pricing(null, null, List.of());

    /// How far ahead a special price may end.
    public static final Duration LONGEST_SPECIAL = Duration.ofDays(31);

    /// The period of the EU's rule on price reductions. It includes China's seven days.
    private static final Duration LOOK_BACK = Duration.ofDays(30);

    /// A lowered price that is replaced this soon counts as a typing error, and not as an earlier price.
    private static final Duration TIME_TO_CORRECT = Duration.ofMinutes(15);

    private static final int MAX_PAST_PRICES = 8;

    public Pricing {
        past = List.copyOf(past);
    }

    /// A reduced price that ends at a set time.
    ///
    /// @param since the start of the reduction
    /// @param lowest the lowest price of the 30 days before `since`
    public record Special(long amount, Instant since, Instant until, long lowest) {

        /// Returns the price that buyers see struck out, or null if this price is no real reduction.
        public @Nullable Long former(long regular) {
            long former = Math.min(lowest, regular);
            return former > amount ? former : null;
        }
    }

    /// A price that buyers paid until `endedAt`.
    public record PastPrice(long amount, Instant endedAt) {}

    /// Returns the price that buyers pay.
    public long current(long regular) {
        return special == null ? regular : special.amount();
    }

    /// Applies a change of the regular price. One at or below the special price ends the special price.
    Pricing withRegular(long before, long after, Instant now) {
        return replace(current(before), special != null && special.amount() < after ? special : null, after, now);
    }

    /// Sets a special price. A running one that is lowered or extended keeps its former price, unless the reduction
    /// would then last longer than [#LONGEST_SPECIAL] in all: otherwise a store could strike out one price for
    /// ever. A raised one starts again, because buyers have just paid less.
    Pricing withSpecial(long regular, long amount, Instant until, Instant now) {
        boolean continues = special != null
                && amount <= special.amount()
                && special.until().isAfter(now)
                && !until.isAfter(special.since().plus(LONGEST_SPECIAL));
        Special next = special != null && continues
                ? new Special(amount, special.since(), until, special.lowest())
                : new Special(amount, now, until, lowest(regular, now));
        return replace(current(regular), next, regular, now);
    }

    Pricing withoutSpecial(long regular, Instant now) {
        return replace(current(regular), null, regular, now);
    }

    private long lowest(long regular, Instant now) {
        return Math.min(
                regular,
                pastAfter(current(regular), now).stream()
                        .mapToLong(PastPrice::amount)
                        .min()
                        .orElse(regular));
    }

    private Pricing replace(long before, @Nullable Special next, long regular, Instant now) {
        long after = next == null ? regular : next.amount();
        if (after == before) {
            return new Pricing(next, loweredAt, past);
        }
        return new Pricing(next, after < before ? now : isCorrection(now) ? loweredAt : null, pastAfter(before, now));
    }

    private boolean isCorrection(Instant now) {
        return loweredAt != null && now.isBefore(loweredAt.plus(TIME_TO_CORRECT));
    }

    /// Returns the earlier prices once `ended` is one of them. It replaces those that are not lower, which expire
    /// before it.
    private List<PastPrice> pastAfter(long ended, Instant now) {
        List<PastPrice> prices = new ArrayList<>(past);
        prices.removeIf(price -> !price.endedAt().plus(LOOK_BACK).isAfter(now));
        if (!isCorrection(now)) {
            prices.removeIf(price -> price.amount() >= ended);
            prices.add(new PastPrice(ended, now.truncatedTo(ChronoUnit.SECONDS)));
        }
        if (prices.size() > MAX_PAST_PRICES) {
            // Keeping the lowest price for longer can only understate a reduction.
            long lowest = prices.removeFirst().amount();
            prices.set(0, new PastPrice(lowest, prices.getFirst().endedAt()));
        }
        return prices;
    }
}
