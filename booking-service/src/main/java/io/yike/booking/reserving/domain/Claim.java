package io.yike.booking.reserving.domain;

import io.yike.kit.time.Span;
import java.time.Instant;
import java.util.UUID;

/// Assigns one unit to a line of a booking for a time span.
///
/// @param resourceId the unit's resource: a kind of item, or a room without parts
/// @param blocked the booking's time including its buffers
/// @param out whether the unit is handed out or the time is over; the claim then cannot move to another unit
public record Claim(UUID id, UUID bookingId, int line, UUID resourceId, UUID unitId, Span blocked, boolean out) {

    /// Whether it claims a room, which is its own unit and is never handed out.
    public boolean isOfRoom() {
        return unitId.equals(resourceId);
    }

    public Claim withUnit(UUID otherUnit) {
        return new Claim(id, bookingId, line, resourceId, otherUnit, blocked, out);
    }

    public Claim withSpan(Span other) {
        return new Claim(id, bookingId, line, resourceId, unitId, other, out);
    }

    /// Returns the claim with this end, unless it ends later already.
    public Claim lastingUntil(Instant end) {
        return end.isAfter(blocked.end()) ? withSpan(new Span(blocked.start(), end)) : this;
    }

    public Claim handedOut() {
        return new Claim(id, bookingId, line, resourceId, unitId, blocked, true);
    }
}
