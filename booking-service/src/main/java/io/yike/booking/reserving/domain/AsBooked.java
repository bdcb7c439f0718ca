package io.yike.booking.reserving.domain;

import io.yike.payments.Money;
import java.time.Duration;
import java.util.List;

/// What a booking was for before fewer units were handed out. It is stored as JSON. Amounts are in minor units.
///
/// @param quantities of each line
/// @param due as in [Charges]
public record AsBooked(List<Integer> quantities, long fee, long due, List<Refund> refunds) {

    /// A [Charges.Tier].
    public record Refund(long untilHoursBefore, long amount) {}

    public static AsBooked of(Booking booking) {
        List<Integer> quantities =
                booking.lines().stream().map(Booking.Line::quantity).toList();
        Charges charges = booking.charges();
        return charges == null
                ? new AsBooked(quantities, 0, 0, List.of())
                : new AsBooked(
                        quantities,
                        charges.fee().amount(),
                        charges.due().amount(),
                        charges.refunds().stream()
                                .map(tier -> new Refund(
                                        tier.untilBefore().toHours(),
                                        tier.refund().amount()))
                                .toList());
    }

    /// Returns the charges without the waiver for the missing units. Any other change of the fee since then stays.
    public Charges restore(Charges current, long waived) {
        String currency = current.fee().currency();
        Charges booked = new Charges(
                new Money(fee, currency),
                current.deposit(),
                refunds.stream()
                        .map(tier -> new Charges.Tier(
                                Duration.ofHours(tier.untilHoursBefore()), new Money(tier.amount(), currency)))
                        .toList(),
                new Money(due, currency),
                current.forfeited(),
                current.freeMinutes(),
                null);
        long otherChange = current.fee().amount() + waived - fee;
        return otherChange == 0
                ? booked
                : booked.after(new Charges.Change(otherChange, otherChange, current.freeMinutes()));
    }
}
