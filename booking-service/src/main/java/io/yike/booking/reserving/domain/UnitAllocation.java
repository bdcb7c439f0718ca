package io.yike.booking.reserving.domain;

import io.yike.kit.time.Span;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/// Assigns a unit to each claim, so that no two claims of one unit overlap.
///
/// Claims are assigned in the order of their start, each to a unit that is free then. A claim that is handed out or
/// over keeps its unit, and has started before all claims that can still move. So if a claim finds no free unit, every
/// unit is in use at its start, and no allocation exists (interval graph colouring: Golumbic, "Algorithmic Graph
/// Theory and Perfect Graphs", 1980, chapter 8).
public final class UnitAllocation {

    private UnitAllocation() {}

    /// Returns an allocation of all claims, or empty if none exists. A claim keeps its unit if that is free.
    ///
    /// @param units the usable units
    /// @param claims the claims; those that are handed out must have started
    public static Optional<List<Claim>> of(Collection<UUID> units, Collection<Claim> claims) {
        Set<UUID> usable = Set.copyOf(units);
        Map<UUID, Instant> freeFrom = new HashMap<>();
        units.forEach(unit -> freeFrom.put(unit, Instant.MIN));
        List<Claim> allocated = new ArrayList<>();
        for (Claim out : claims) {
            if (out.out()) {
                freeFrom.merge(out.unitId(), out.blocked().end(), (one, other) -> one.isAfter(other) ? one : other);
                allocated.add(out);
            }
        }
        List<Claim> toAllocate = claims.stream()
                .filter(claim -> !claim.out())
                .sorted(Comparator.comparing((Claim claim) -> claim.blocked().start())
                        .thenComparing(Claim::id))
                .toList();
        for (Claim claim : toAllocate) {
            Instant start = claim.blocked().start();
            Optional<UUID> unit = isFree(freeFrom, claim.unitId(), usable, start)
                    ? Optional.of(claim.unitId())
                    : units.stream()
                            .filter(it -> isFree(freeFrom, it, usable, start))
                            .max(Comparator.comparing((UUID it) -> freeFrom.getOrDefault(it, Instant.MIN))
                                    .thenComparing(Comparator.naturalOrder()));
            if (unit.isEmpty()) {
                return Optional.empty();
            }
            freeFrom.put(unit.get(), claim.blocked().end());
            allocated.add(claim.withUnit(unit.get()));
        }
        return Optional.of(allocated);
    }

    /// Returns the bookings that get no unit. Those that start earlier are served first.
    public static Set<UUID> unserved(Collection<UUID> units, Collection<Claim> claims) {
        List<Claim> served = new ArrayList<>(claims.stream().filter(Claim::out).toList());
        Set<UUID> unserved = new TreeSet<>();
        for (Claim claim : claims.stream()
                .filter(it -> !it.out())
                .sorted(Comparator.comparing((Claim it) -> it.blocked().start()).thenComparing(Claim::id))
                .toList()) {
            served.add(claim);
            if (of(units, served).isEmpty()) {
                served.removeLast();
                unserved.add(claim.bookingId());
            }
        }
        return unserved;
    }

    private static boolean isFree(Map<UUID, Instant> freeFrom, UUID unit, Set<UUID> units, Instant at) {
        return units.contains(unit) && !freeFrom.getOrDefault(unit, Instant.MIN).isAfter(at);
    }

    /// Returns the claims that overlap the spans, directly or through a chain of overlapping claims. All other claims
    /// can keep their units.
    public static List<Claim> affectedBy(Collection<Span> spans, Collection<Claim> claims) {
        List<Claim> affected = new ArrayList<>();
        List<Claim> chain = new ArrayList<>();
        Instant chainEnd = Instant.MIN;
        boolean isAffected = false;
        for (Claim claim : claims.stream()
                .sorted(Comparator.comparing((Claim it) -> it.blocked().start()))
                .toList()) {
            if (!claim.blocked().start().isBefore(chainEnd)) {
                if (isAffected) {
                    affected.addAll(chain);
                }
                chain.clear();
                isAffected = false;
            }
            chain.add(claim);
            isAffected |= spans.stream().anyMatch(claim.blocked()::overlaps);
            chainEnd = claim.blocked().end().isAfter(chainEnd) ? claim.blocked().end() : chainEnd;
        }
        if (isAffected) {
            affected.addAll(chain);
        }
        return affected;
    }
}
