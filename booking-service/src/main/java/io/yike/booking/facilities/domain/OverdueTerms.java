package io.yike.booking.facilities.domain;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.UUID;

/// Decides when a unit that is handed out is expected back. While it is overdue, that time moves on with the clock.
///
/// @param overdueFor how long an overdue unit of any kind is expected to stay out
/// @param grace how long an overdue tool is kept from new bookings
/// @param warning how long before their start bookings stop counting on a tool that is later than `overdueFor`
public record OverdueTerms(Duration overdueFor, Duration grace, Duration warning) {

    /// A unit that is handed out.
    ///
    /// @param claimedUntil the end of its claim, with the buffer. That of a loan which was recorded afterwards
    ///     may be before `due`, because claims cannot overlap
    /// @param isTool false for a stall or a worker
    public record UnitOut(UUID claimId, UUID resourceId, Instant claimedUntil, Instant due, boolean isTool) {}

    /// Returns from when new time can be booked on the unit.
    public Instant bookableFrom(UnitOut unit, Instant now) {
        Instant expected = expectedAt(unit, now);
        return unit.isTool() && !now.isBefore(unit.due())
                ? Collections.max(List.of(expected, endOfGrace(now)))
                : expected;
    }

    public Instant endOfGrace(Instant now) {
        return now.plus(Collections.max(List.of(overdueFor, grace, warning)));
    }

    /// Returns from when the bookings that exist can count on the unit.
    public Instant expectedAt(UnitOut unit, Instant now) {
        boolean isLongOverdue = unit.isTool() && !now.isBefore(unit.due().plus(overdueFor));
        return Collections.max(List.of(
                unit.due(),
                unit.claimedUntil().isAfter(now) ? unit.claimedUntil() : now.plus(overdueFor),
                isLongOverdue ? now.plus(warning) : now));
    }
}
