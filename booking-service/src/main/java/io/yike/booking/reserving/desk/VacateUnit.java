package io.yike.booking.reserving.desk;

import io.yike.booking.reserving.Claims;
import io.yike.booking.reserving.domain.Claim;
import io.yike.booking.reserving.domain.UnitAllocation;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Moves a unit's bookings to other units. The caller's transaction must have locked the resource's units.
@Component
class VacateUnit {

    private final Claims claims;
    private final Clock clock;

    VacateUnit(Claims claims, Clock clock) {
        this.claims = claims;
        this.clock = clock;
    }

    /// Moves all of the unit's bookings to other units.
    ///
    /// @return false if that is impossible; nothing changes then
    boolean moveAllBookings(UUID resourceId, UUID unitId) {
        Instant now = clock.instant();
        List<Claim> activeClaims = claims.expected(Set.of(resourceId), now);
        if (activeClaims.stream().noneMatch(claim -> claim.unitId().equals(unitId))) {
            return true;
        }
        List<UUID> otherUnitIds = claims.lockUnits(Set.of(resourceId)).getOrDefault(resourceId, List.of()).stream()
                .filter(unit -> !unit.equals(unitId))
                .toList();
        Map<UUID, Claim> previousClaimsById = new HashMap<>();
        activeClaims.forEach(claim -> previousClaimsById.put(claim.id(), claim));
        Optional<List<Claim>> allocated = UnitAllocation.of(otherUnitIds, activeClaims);
        allocated.ifPresent(all -> claims.change(all.stream()
                .filter(claim -> !claim.equals(previousClaimsById.get(claim.id())))
                .toList()));
        return allocated.isPresent();
    }

    /// Returns the bookings that claim the unit and have not received it yet.
    Set<UUID> upcomingBookings(UUID resourceId, UUID unitId) {
        Instant now = clock.instant();
        return claims.stored(Set.of(resourceId), now).stream()
                .filter(claim -> claim.unitId().equals(unitId) && !claim.out())
                .map(Claim::bookingId)
                .collect(Collectors.toSet());
    }

    /// Moves as many of the unit's bookings as possible to other units, earliest first. The rest keep the unit, in
    /// case it is repaired in time.
    ///
    /// @return the bookings that keep the unit
    Set<UUID> moveBookingsIfPossible(UUID resourceId, UUID unitId) {
        if (moveAllBookings(resourceId, unitId)) {
            return Set.of();
        }
        Instant now = clock.instant();
        List<UUID> otherUnitIds = claims.lockUnits(Set.of(resourceId)).getOrDefault(resourceId, List.of()).stream()
                .filter(unit -> !unit.equals(unitId))
                .toList();
        Map<UUID, Claim> previousClaimsById = new HashMap<>();
        List<Claim> unmovedClaims = new ArrayList<>();
        List<Claim> toMove = new ArrayList<>();
        for (Claim claim : claims.expected(Set.of(resourceId), now)) {
            previousClaimsById.put(claim.id(), claim);
            if (claim.unitId().equals(unitId) && !claim.out()) {
                toMove.add(claim);
            } else if (claim.out() || otherUnitIds.contains(claim.unitId())) {
                // A claim on another damaged unit stays there, and must not keep these from moving.
                unmovedClaims.add(claim);
            }
        }
        Set<UUID> unmovedBookingIds = new HashSet<>();
        List<Claim> allocated = unmovedClaims;
        toMove.sort(
                Comparator.comparing((Claim claim) -> claim.blocked().start()).thenComparing(Claim::id));
        for (Claim claim : toMove) {
            List<Claim> candidateClaims = new ArrayList<>(allocated);
            candidateClaims.add(claim);
            Optional<List<Claim>> newAllocation = UnitAllocation.of(otherUnitIds, candidateClaims);
            if (newAllocation.isEmpty()) {
                unmovedBookingIds.add(claim.bookingId());
            } else {
                allocated = newAllocation.get();
            }
        }
        claims.change(allocated.stream()
                .filter(claim -> !claim.equals(previousClaimsById.get(claim.id())))
                .toList());
        return Set.copyOf(unmovedBookingIds);
    }
}
