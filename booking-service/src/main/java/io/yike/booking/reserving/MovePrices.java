package io.yike.booking.reserving;

import io.yike.booking.BookingSettings;
import io.yike.booking.availability.FindFreeTimes.RequestedResource;
import io.yike.booking.availability.domain.WallClock;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.domain.Pricing;
import io.yike.booking.payments.Payment;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.Charges;
import io.yike.kit.time.Span;
import io.yike.payments.Money;
import io.yike.payments.steps.Payments;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Calculates the price of moving a booking that has not started.
@Component
public class MovePrices {

    private final Book book;
    private final Disruptions disruptions;
    private final Facilities facilities;
    private final Payments<Payment> payments;
    private final BookingSettings settings;
    private final Clock clock;

    MovePrices(
            Book book,
            Disruptions disruptions,
            Facilities facilities,
            Payments<Payment> payments,
            BookingSettings settings,
            Clock clock) {
        this.book = book;
        this.disruptions = disruptions;
        this.facilities = facilities;
        this.payments = payments;
        this.settings = settings;
        this.clock = clock;
    }

    /// The price of a move.
    ///
    /// @param before the charges at the current time, including the fee that the move makes non-refundable
    /// @param after the charges at the new time
    /// @param change the difference between `before` and `after`
    /// @param toPay the part of the new fee that needs another payment
    /// @param nonRefundable what a cancellation right after the move would cost
    public record Quote(Charges before, Charges after, Charges.Change change, Money toPay, Money nonRefundable) {

        public Money extra() {
            return atLeastZero(change.fee());
        }

        public Money refund() {
            return atLeastZero(-change.fee());
        }

        /// Returns the fee that the facility keeps for the removed time.
        public Money kept() {
            return atLeastZero(change.fee() - change.price());
        }

        private Money atLeastZero(long amount) {
            return new Money(Math.max(0, amount), toPay.currency());
        }
    }

    /// Whether the caller may change the booking's start. A resident may not once the start has passed, because
    /// that would avoid a no-show, unless the facility delayed or moved the booking.
    public boolean isMovable(Booking booking, boolean byKeeper) {
        return booking.state() instanceof BookingState.Upcoming
                && (byKeeper
                        || booking.findConfirmedTime()
                                .filter(time -> !clock.instant().isBefore(time.start()))
                                .isEmpty()
                        || disruptions.isDisrupted(booking.id()));
    }

    /// Prices a move of a booking that is movable.
    ///
    /// @param isPaidFor false if a keeper takes no payment, and so gives any added or dearer time for free
    public Quote quote(Booking booking, Span to, boolean byKeeper, boolean isPaidFor) {
        Instant now = clock.instant();
        ZoneId zone = facilities.find(booking.facilityId()).orElseThrow().zone();
        Span currentTime = booking.findConfirmedTime().orElse(booking.span());
        int currentMinutes = minutes(currentTime, zone);
        int newMinutes = minutes(to, zone);
        List<RequestedResource> lines = book.asBooked(booking, book.requestedLines(booking));
        Set<String> groups = facilities.groupsOf(booking.facilityId(), booking.residentId());
        IntFunction<Charges> tariff = tariffFrom(LocalDateTime.ofInstant(currentTime.start(), zone), lines, groups);
        IntFunction<Charges> newTariff = tariffFrom(LocalDateTime.ofInstant(to.start(), zone), lines, groups);
        Charges charges = orNone(booking.charges()).requesting(null);
        Money none = Money.zero(charges.fee().currency());
        if (booking.state() instanceof BookingState.Held) {
            Charges priced = newTariff.apply(newMinutes);
            Charges after = currentMinutes == newMinutes && priced.equals(tariff.apply(newMinutes)) ? charges : priced;
            long difference = after.fee().amount() - charges.fee().amount();
            return new Quote(charges, after, new Charges.Change(difference, difference, 0), none, none);
        }
        List<Payment> bookingPayments = payments.list(List.of(booking.id())).getOrDefault(booking.id(), List.of());
        boolean isUnpaid = CounterPayments.isUnpaid(booking, bookingPayments);
        boolean refundTermsApply = !byKeeper
                && !isUnpaid
                && booking.findConfirmedTime().isPresent()
                && !disruptions.isDisrupted(booking.id());
        Charges before = refundTermsApply
                ? orNone(booking.withNonRefundableFee(now).charges()).requesting(null)
                : charges;
        Money refundable = refundTermsApply ? charges.refundAt(now, currentTime.start()) : charges.price();
        boolean isWithoutCharge = byKeeper && (isUnpaid || !isPaidFor);
        Charges.Change change;
        if (newMinutes <= currentMinutes) {
            change = before.shortened(
                    currentMinutes,
                    newMinutes,
                    minutes -> tariff.apply(minutes).fee().amount(),
                    refundable);
        } else if (isWithoutCharge) {
            change = new Charges.Change(0, 0, before.freeMinutes() + newMinutes - currentMinutes);
        } else {
            long extra = tariff.apply(newMinutes).fee().amount()
                    - tariff.apply(currentMinutes).fee().amount();
            change = new Charges.Change(extra, extra, before.freeMinutes());
        }
        int paidMinutes = newMinutes - change.freeMinutes();
        long atNewStart = newTariff.apply(paidMinutes).fee().amount();
        long dearer = atNewStart - tariff.apply(paidMinutes).fee().amount();
        if (dearer < 0) {
            // A price that is already below the tariff, as after a keeper's move, is lowered only to the new tariff.
            long aboveTariff = Math.max(0, before.price().amount() + change.price() - atNewStart);
            change = before.repriced(change.price() - Math.min(-dearer, aboveTariff), change.freeMinutes(), refundable);
        } else if (dearer > 0 && !isWithoutCharge) {
            change = before.repriced(change.price() + dearer, change.freeMinutes(), refundable);
        }
        Charges after = before.after(change);
        Money held = bookingPayments.stream()
                .filter(Payment::holdsFee)
                .map(Payment::amount)
                .reduce(none, Money::plus);
        Money toPay =
                isUnpaid || change.fee() <= 0 ? none : after.fee().minus(held).max(none);
        Money nonRefundable = byKeeper || isUnpaid ? none : after.fee().minus(after.refundAt(now, to.start()));
        return new Quote(before, after, change, toPay, nonRefundable);
    }

    /// Returns the current charges for a number of minutes from this start.
    private IntFunction<Charges> tariffFrom(LocalDateTime start, List<RequestedResource> lines, Set<String> groups) {
        return minutes -> orNone(Book.charges(lines, new Pricing.Use(start, Duration.ofMinutes(minutes), groups)));
    }

    private Charges orNone(@Nullable Charges charges) {
        return charges == null ? Charges.none(settings.currency()) : charges;
    }

    private static int minutes(Span span, ZoneId zone) {
        return Math.clamp(WallClock.length(span, zone).toMinutes(), 0, Integer.MAX_VALUE);
    }
}
