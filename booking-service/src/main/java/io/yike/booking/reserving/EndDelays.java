package io.yike.booking.reserving;

import io.yike.booking.reserving.domain.Claim;
import io.yike.booking.reserving.domain.UnitAllocation;
import io.yike.contracts.event.BookingCorrected;
import io.yike.kit.deadline.Deadlines;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Gives delayed bookings a unit once one is returned, repaired or added, and notifies their residents.
@Component
public class EndDelays {

    static final String DEADLINE = "booking-units-back";

    private final Bookings bookings;
    private final Disruptions disruptions;
    private final BookingNotices notices;
    private final Claims claims;
    private final Deadlines deadlines;
    private final Clock clock;

    EndDelays(
            Bookings bookings,
            Disruptions disruptions,
            BookingNotices notices,
            Claims claims,
            Deadlines deadlines,
            Clock clock) {
        this.bookings = bookings;
        this.disruptions = disruptions;
        this.notices = notices;
        this.claims = claims;
        this.deadlines = deadlines;
        this.clock = clock;
    }

    /// Schedules the check, because the caller has locked the units, and bookings come first in the lock order.
    public void afterUnitIsBack(UUID resourceId) {
        if (!disruptions.awaitingUnits(resourceId).isEmpty()) {
            deadlines.set(DEADLINE, resourceId.toString(), clock.instant());
        }
    }

    /// Serves as many delayed bookings of the resource as possible, earliest first.
    void end(UUID resourceId) {
        List<UUID> delayed = disruptions.awaitingUnits(resourceId);
        delayed.forEach(bookings::findLocked);
        Instant now = clock.instant();
        List<UUID> units = claims.lockUnits(Set.of(resourceId)).getOrDefault(resourceId, List.of());
        List<Claim> active = claims.expected(Set.of(resourceId), now);
        Map<Boolean, List<Claim>> byHavingUnit = active.stream()
                .collect(Collectors.partitioningBy(claim -> claim.out() || units.contains(claim.unitId())));
        Optional<List<Claim>> allocated = UnitAllocation.of(units, byHavingUnit.getOrDefault(true, List.of()));
        if (allocated.isEmpty()) {
            // Other units are still overdue. A booking gets its unit when it is handed out.
            announce(delayed, UnitAllocation.unserved(units, active));
            return;
        }
        List<Claim> served = allocated.get();
        Set<UUID> stillDelayed = new HashSet<>();
        for (Claim stranded : byHavingUnit.getOrDefault(false, List.of()).stream()
                .sorted(Comparator.comparing((Claim claim) -> claim.blocked().start()))
                .toList()) {
            Optional<List<Claim>> withIt = UnitAllocation.of(
                    units, Stream.concat(served.stream(), Stream.of(stranded)).toList());
            if (withIt.isEmpty()) {
                stillDelayed.add(stranded.bookingId());
            }
            served = withIt.orElse(served);
        }
        Set<Claim> unchanged = Set.copyOf(active);
        claims.change(
                served.stream().filter(claim -> !unchanged.contains(claim)).toList());
        announce(delayed, stillDelayed);
    }

    private void announce(List<UUID> delayed, Set<UUID> stillDelayed) {
        for (UUID id : delayed) {
            if (!stillDelayed.contains(id) && disruptions.markAvailableAgain(id)) {
                notices.publishCorrected(id, BookingCorrected.Reason.AVAILABLE_AGAIN, null);
            }
        }
    }
}
