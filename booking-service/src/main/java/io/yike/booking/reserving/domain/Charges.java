package io.yike.booking.reserving.domain;

import io.yike.booking.facilities.domain.Pricing;
import io.yike.payments.Money;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A booking's price and refund terms, as fixed when it was booked.
///
/// @param refunds the refund tiers, earliest first; a cancellation after the last tier refunds nothing
/// @param due the part of the fee that became non-refundable when the resident moved the booking
/// @param forfeited the part of the fee that was kept for time that the resident gave up
/// @param freeMinutes time that the keeper added without charge
/// @param requested applies if the keeper approves the requested time; null if no move awaits approval
public record Charges(
        Money fee,
        Money deposit,
        List<Tier> refunds,
        Money due,
        Money forfeited,
        int freeMinutes,
        @Nullable Change requested) {

    /// The effect of a new booking length on the charges. Amounts are in minor units.
    ///
    /// @param price the change in the price of the booked time
    /// @param fee the change in the fee, which exceeds `price` by the amount that the resident forfeits
    /// @param freeMinutes the minutes without charge after the change
    public record Change(long price, long fee, int freeMinutes) {}

    /// A refund tier: `refund` is returned for a cancellation until `untilBefore` the start.
    public record Tier(Duration untilBefore, Money refund) {}

    /// The prices and the quantity of one line of a booking.
    public record PricedLine(Pricing pricing, int quantity) {}

    public Charges {
        refunds = List.copyOf(refunds);
    }

    public Charges(Money fee, Money deposit, List<Tier> refunds, Money due) {
        this(fee, deposit, refunds, due, Money.zero(fee.currency()), 0, null);
    }

    /// Returns charges with no fee and no deposit.
    public static Charges none(String currency) {
        Money none = Money.zero(currency);
        return new Charges(none, none, List.of(), none);
    }

    /// Returns the total charges of the lines, or empty if they are all free.
    public static Optional<Charges> of(List<PricedLine> lines, Pricing.Use use) {
        if (lines.isEmpty()) {
            return Optional.empty();
        }
        Money none = Money.zero(lines.getFirst().pricing().deposit().currency());
        Money fee = none;
        Money deposit = none;
        for (PricedLine line : lines) {
            fee = fee.plus(line.pricing().fee(use).times(line.quantity()));
            deposit = deposit.plus(line.pricing().deposit().times(line.quantity()));
        }
        List<Duration> limits = new ArrayList<>(lines.stream()
                .flatMap(line -> line.pricing().refunds().stream())
                .map(Pricing.Refund::untilBefore)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList());
        if (lines.stream().anyMatch(line -> line.pricing().refunds().isEmpty()) && !limits.contains(Duration.ZERO)) {
            limits.add(Duration.ZERO);
        }
        List<Tier> tiers = limits.stream()
                .map(before -> new Tier(before, refund(lines, use, before, none)))
                .toList();
        return fee.isZero() && deposit.isZero()
                ? Optional.empty()
                : Optional.of(new Charges(fee, deposit, tiers, none));
    }

    private static Money refund(List<PricedLine> lines, Pricing.Use use, Duration before, Money none) {
        return lines.stream()
                .map(line -> line.pricing()
                        .fee(use)
                        .times(line.quantity())
                        .percent(line.pricing().refundPercent(before)))
                .reduce(none, Money::plus);
    }

    /// Returns the charges after a move now. The part that is no longer refundable stays due, so a move to a later
    /// time cannot restore a refund.
    public Charges movedAt(Instant now, Instant start) {
        return new Charges(fee, deposit, refunds, fee.minus(refundAt(now, start)), forfeited, freeMinutes, requested);
    }

    /// Returns the charges with the extra fee of an extension.
    public Charges plus(Money more) {
        return new Charges(fee.plus(more), deposit, refunds, due, forfeited, freeMinutes, requested);
    }

    /// Returns the charges with a lower fee.
    ///
    /// @param waived at most the fee
    public Charges minus(Money waived) {
        return after(new Change(-waived.min(price()).amount(), -waived.amount(), freeMinutes));
    }

    /// Returns the charges with more time that costs nothing, or with less.
    public Charges plusFreeMinutes(long minutes) {
        return new Charges(
                fee,
                deposit,
                refunds,
                due,
                forfeited,
                Math.clamp(freeMinutes + minutes, 0, Integer.MAX_VALUE),
                requested);
    }

    /// Returns the price of the currently booked time: the fee without the forfeited part.
    public Money price() {
        return fee.minus(forfeited).max(Money.zero(fee.currency()));
    }

    /// Returns the change in charges when a booking is shortened. Minutes without charge are removed first. The
    /// removed time is valued at its share of the agreed price, even if the tariff has changed since.
    ///
    /// @param tariff the current price of a number of minutes, in minor units
    /// @param refundable the part of [#price] that a cancellation would refund now
    public Change shortened(int from, int to, IntToLongFunction tariff, Money refundable) {
        int paid = Math.max(1, from - freeMinutes);
        int stillPaid = Math.min(paid, to);
        long whole = tariff.applyAsLong(paid);
        long price = price().amount();
        long removed = whole == 0
                ? share(price, paid - stillPaid, paid)
                : share(price, whole - tariff.applyAsLong(stillPaid), whole);
        return repriced(-removed, to - stillPaid, refundable);
    }

    /// Returns the change in charges for a change in price. A lower price is refunded at the refundable share.
    ///
    /// @param refundable the part of [#price] that a cancellation would refund now
    public Change repriced(long difference, int minutesWithoutCharge, Money refundable) {
        long price = price().amount();
        return new Change(
                difference,
                difference >= 0 ? difference : -share(-difference, Math.min(refundable.amount(), price), price),
                minutesWithoutCharge);
    }

    /// The charges after a change. Each refund tier keeps its share of the price; a booking that was free has
    /// no tiers, and is refunded in full until it starts.
    public Charges after(Change change) {
        String currency = fee.currency();
        long before = price().amount();
        long price = before + change.price();
        Money next = fee.plus(new Money(change.fee(), currency));
        List<Tier> tiers = before == 0
                ? List.of(new Tier(Duration.ZERO, new Money(price, currency)))
                : refunds.stream()
                        .map(tier -> new Tier(
                                tier.untilBefore(),
                                new Money(Math.min(price, share(tier.refund().amount(), price, before)), currency)))
                        .toList();
        return new Charges(
                next,
                deposit,
                tiers,
                due.min(next),
                next.minus(new Money(price, currency)),
                change.freeMinutes(),
                null);
    }

    /// The same charges, with a change that awaits the keeper's approval.
    public Charges requesting(@Nullable Change change) {
        return new Charges(fee, deposit, refunds, due, forfeited, freeMinutes, change);
    }

    /// The charges once the keeper approves the requested time.
    public Charges approved() {
        return requested == null ? this : after(requested);
    }

    /// The cash that pays for the booking. Taking it also approves a requested time.
    public Money dueAtCounter() {
        return approved().fee().plus(deposit);
    }

    /// Returns these charges, or null if nothing is charged, because a free booking stores null.
    public @Nullable Charges orNull() {
        return fee.isZero() && deposit.isZero() && approved().fee().isZero() ? null : this;
    }

    /// Returns a share of an amount, rounded half up.
    public static long share(long amount, long part, long whole) {
        return BigDecimal.valueOf(amount)
                .multiply(BigDecimal.valueOf(part))
                .divide(BigDecimal.valueOf(whole), 0, RoundingMode.HALF_UP)
                .longValueExact();
    }

    /// Returns the refund for a cancellation at `now`.
    public Money refundAt(Instant now, Instant start) {
        return remainingTiers(now, start)
                .findFirst()
                .map(tier -> tier.refund().min(fee.minus(due)))
                .orElse(Money.zero(fee.currency()));
    }

    /// Returns when the refund next decreases, or empty if nothing is refundable.
    public Optional<Instant> changesAt(Instant now, Instant start) {
        Money refund = refundAt(now, start);
        return remainingTiers(now, start)
                .filter(tier -> refund.isPositive() && !refund.isGreaterThan(tier.refund()))
                .map(tier -> start.minus(tier.untilBefore()))
                .max(Comparator.naturalOrder());
    }

    private Stream<Tier> remainingTiers(Instant now, Instant start) {
        return refunds.stream().filter(tier -> !now.isAfter(start.minus(tier.untilBefore())));
    }
}
