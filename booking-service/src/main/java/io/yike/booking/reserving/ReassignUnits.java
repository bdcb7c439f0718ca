package io.yike.booking.reserving;

import io.yike.booking.BookingSettings;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.Claim;
import io.yike.booking.reserving.domain.UnitAllocation;
import io.yike.kit.deadline.Deadlines;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Gives the next bookings another unit when a unit is overdue, or marks them as delayed. It runs again after
/// `overdueFor`, because the time at which the unit is expected back moves on.
@Component
public class ReassignUnits {

    public static final String LATE = "booking-late";

    private final Bookings bookings;
    private final Claims claims;
    private final Deadlines deadlines;
    private final BookingSettings settings;
    private final Clock clock;

    ReassignUnits(Bookings bookings, Claims claims, Deadlines deadlines, BookingSettings settings, Clock clock) {
        this.bookings = bookings;
        this.claims = claims;
        this.deadlines = deadlines;
        this.settings = settings;
        this.clock = clock;
    }

    /// Reassigns units again if the booking is still overdue.
    @Transactional
    public void reassignIfOverdue(UUID bookingId) {
        bookings.findLocked(bookingId)
                .filter(booking -> booking.state() instanceof BookingState.Overdue)
                .ifPresent(this::reassign);
    }

    /// Reassigns the units that follow an overdue booking, which the caller has locked.
    void reassign(Booking overdue) {
        Instant now = clock.instant();
        Instant nextCheck = now.plus(settings.overdueFor());
        Set<UUID> resourceIds = claims.of(overdue.id()).stream()
                .filter(Claim::out)
                .map(Claim::resourceId)
                .collect(Collectors.toSet());
        List<Claim> expected = claims.expected(resourceIds, now);
        Instant backAt = expected.stream()
                .filter(claim -> claim.bookingId().equals(overdue.id()))
                .map(claim -> claim.blocked().end())
                .reduce(nextCheck, BinaryOperator.maxBy(Comparator.<Instant>naturalOrder()));
        // Lock the affected bookings before the units, to avoid deadlocks.
        Map<UUID, Booking> nextBookingsById = new HashMap<>();
        expected.stream()
                .filter(claim -> !claim.out() && claim.blocked().start().isBefore(backAt))
                .map(Claim::bookingId)
                .distinct()
                .sorted()
                .flatMap(id -> bookings.findLocked(id).stream())
                .forEach(booking -> nextBookingsById.put(booking.id(), booking));
        Map<UUID, List<UUID>> units = claims.lockUnits(resourceIds);
        Set<UUID> delayedBookingIds = new HashSet<>();
        for (UUID pool : resourceIds) {
            delayedBookingIds.addAll(
                    reallocate(units.getOrDefault(pool, List.of()), claims.expected(Set.of(pool), now)));
        }
        delayedBookingIds.stream()
                .sorted()
                .flatMap(id -> Optional.ofNullable(nextBookingsById.get(id)).stream())
                .forEach(bookings::markDelayed);
        // A unit counts as missing only once the buffer after its booking is over too.
        Instant recheckAt = claims.of(overdue.id()).stream()
                .map(claim -> claim.blocked().end())
                .filter(end -> end.isAfter(now) && end.isBefore(nextCheck))
                .min(Comparator.naturalOrder())
                .orElse(nextCheck);
        deadlines.set(LATE, overdue.id().toString(), recheckAt);
    }

    /// Assigns the available units to the claims, if they suffice for all.
    ///
    /// @return the bookings that get no unit
    private Set<UUID> reallocate(List<UUID> units, List<Claim> activeClaims) {
        Optional<List<Claim>> allocated = UnitAllocation.of(units, activeClaims);
        if (allocated.isEmpty()) {
            return UnitAllocation.unserved(units, activeClaims);
        }
        Set<Claim> unchanged = Set.copyOf(activeClaims);
        claims.change(allocated.get().stream()
                .filter(claim -> !unchanged.contains(claim))
                .toList());
        return Set.of();
    }
}
