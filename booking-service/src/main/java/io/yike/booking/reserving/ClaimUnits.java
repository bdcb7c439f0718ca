package io.yike.booking.reserving;

import io.yike.booking.availability.FindFreeTimes.RequestedResource;
import io.yike.booking.availability.domain.Pool;
import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.Kind;
import io.yike.booking.facilities.domain.Rules;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.Claim;
import io.yike.booking.reserving.domain.UnitAllocation;
import io.yike.kit.id.Ids;
import io.yike.kit.time.Span;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Finds units for a booking, and moves other bookings to other units if that makes room. It first locks all units in
/// id order, so a concurrent request waits and then sees the result.
@Component
public class ClaimUnits {

    private final Claims claims;
    private final Resources resources;
    private final Ids ids;
    private final Clock clock;

    ClaimUnits(Claims claims, Resources resources, Ids ids, Clock clock) {
        this.claims = claims;
        this.resources = resources;
        this.ids = ids;
        this.clock = clock;
    }

    /// The lines of a booking, with the locked units that they could get.
    ///
    /// @param leaves for each line, the indivisible parts of its room, or the resource itself
    public record LockedUnits(List<RequestedResource> lines, List<List<UUID>> leaves, Map<UUID, List<UUID>> units) {

        /// Returns the index of the first line that needs more units than exist, if any.
        public Optional<Integer> findLineWithTooFewUnits() {
            for (int line = 0; line < lines.size(); line++) {
                for (UUID leaf : leaves.get(line)) {
                    if (units.getOrDefault(leaf, List.of()).size()
                            < lines.get(line).quantity()) {
                        return Optional.of(line);
                    }
                }
            }
            return Optional.empty();
        }

        /// Returns the index of the first line that needs a resource of an earlier line, if any.
        Optional<Integer> findDuplicateLine() {
            Set<UUID> seen = new HashSet<>();
            for (int line = 0; line < leaves.size(); line++) {
                for (UUID leaf : leaves.get(line)) {
                    if (!seen.add(leaf)) {
                        return Optional.of(line);
                    }
                }
            }
            return Optional.empty();
        }
    }

    /// Locks all units that the lines could get, and those on which the fair-use check depends.
    public LockedUnits lock(List<RequestedResource> lines) {
        List<List<UUID>> leaves = leavesOf(lines);
        var units = claims.lockUnits(lines.stream()
                .flatMap(line -> resources.resourcesToLock(line.resource().id()).stream())
                .distinct()
                .toList());
        // A hall may have gained or lost a part while this transaction waited for its units.
        boolean hasRooms = lines.stream().anyMatch(line -> line.resource().kind() == Kind.ROOM);
        return hasRooms && !leavesOf(lines).equals(leaves) ? lock(lines) : new LockedUnits(lines, leaves, units);
    }

    private List<List<UUID>> leavesOf(List<RequestedResource> lines) {
        return lines.stream()
                .map(line -> resources.indivisibleParts(line.resource().id()))
                .toList();
    }

    /// The changes to claims that give a booking its units.
    ///
    /// @param exchanged the claims of other bookings that move to other units
    public record Plan(List<Claim> added, List<Claim> exchanged) {}

    /// Plans claims for all lines, or returns empty if too few units are free. The booking's existing claims are
    /// ignored.
    ///
    /// @param lockedUnits the result of [#lock]
    /// @param times all times that the booking must reserve
    public Optional<Plan> plan(LockedUnits lockedUnits, UUID bookingId, List<Span> times) {
        Instant now = clock.instant();
        Map<UUID, List<Claim>> neededClaimsByResource = neededClaims(lockedUnits, bookingId, times);
        List<Claim> activeClaims = claims.withGrace(neededClaimsByResource.keySet(), now);
        List<Claim> added = new ArrayList<>();
        List<Claim> exchanged = new ArrayList<>();
        for (Map.Entry<UUID, List<Claim>> leaf : neededClaimsByResource.entrySet()) {
            List<UUID> units = lockedUnits.units().getOrDefault(leaf.getKey(), List.of());
            List<Claim> needed = leaf.getValue();
            List<Claim> others = othersOf(bookingId, leaf.getKey(), activeClaims);
            // Bookings that wait for an overdue or damaged unit must not block a time at which a unit is free.
            Optional<Plan> plan = allocate(units, needed, others)
                    .or(() -> areFree(units, needed, others)
                            ? allocate(
                                    units,
                                    needed,
                                    othersOf(bookingId, leaf.getKey(), claims.stored(Set.of(leaf.getKey()), now))
                                            .stream()
                                            .filter(claim -> claim.out() || units.contains(claim.unitId()))
                                            .toList())
                            : Optional.empty());
            if (plan.isEmpty()) {
                return Optional.empty();
            }
            added.addAll(plan.get().added());
            exchanged.addAll(plan.get().exchanged());
        }
        return Optional.of(new Plan(added, exchanged));
    }

    private static List<Claim> othersOf(UUID bookingId, UUID resourceId, List<Claim> all) {
        return all.stream()
                .filter(claim -> claim.resourceId().equals(resourceId)
                        && !claim.bookingId().equals(bookingId))
                .toList();
    }

    private static Optional<Plan> allocate(List<UUID> units, List<Claim> needed, List<Claim> others) {
        List<Claim> all = new ArrayList<>(
                UnitAllocation.affectedBy(needed.stream().map(Claim::blocked).toList(), others));
        Set<Claim> unchanged = Set.copyOf(all);
        Set<UUID> neededIds = needed.stream().map(Claim::id).collect(Collectors.toSet());
        all.addAll(needed);
        return UnitAllocation.of(units, all)
                .map(allocated -> new Plan(
                        allocated.stream()
                                .filter(claim -> neededIds.contains(claim.id()))
                                .toList(),
                        allocated.stream()
                                .filter(claim -> !neededIds.contains(claim.id()) && !unchanged.contains(claim))
                                .toList()));
    }

    /// Whether the claims of one resource fit among the others, counted as the free times count them.
    private static boolean areFree(List<UUID> units, List<Claim> needed, List<Claim> others) {
        List<Span> taken = others.stream().map(Claim::blocked).toList();
        return needed.stream().collect(Collectors.groupingBy(Claim::blocked)).values().stream()
                .allMatch(alike -> new Pool(alike.getFirst().resourceId(), units.size(), alike.size(), taken)
                                .freeThroughout(alike.getFirst().blocked())
                        >= alike.size());
    }

    /// Returns the claim changes that make room for these started claims, or empty if no allocation exists.
    ///
    /// @param lockedUnits the result of [#lock]
    /// @param formerEnd the end of their booking before it is extended
    Optional<List<Claim>> makeRoomFor(LockedUnits lockedUnits, List<Claim> startedClaims, Instant formerEnd) {
        Instant now = clock.instant();
        Set<UUID> resourceIds = startedClaims.stream().map(Claim::resourceId).collect(Collectors.toSet());
        List<Claim> out = startedClaims.stream().map(Claim::handedOut).toList();
        List<Claim> activeClaims = claims.withGrace(resourceIds, now);
        Instant addedFrom = formerEnd.isAfter(now) ? formerEnd : now;
        Predicate<List<Claim>> isAddedTimeFree = own -> areFree(
                lockedUnits.units().getOrDefault(own.getFirst().resourceId(), List.of()),
                own.stream()
                        .map(claim -> claim.withSpan(
                                new Span(addedFrom, claim.blocked().end())))
                        .toList(),
                othersOf(own.getFirst().bookingId(), own.getFirst().resourceId(), activeClaims));
        return reallocate(lockedUnits.units(), activeClaims, out)
                .or(() -> out.stream().collect(Collectors.groupingBy(Claim::resourceId)).values().stream()
                                .allMatch(isAddedTimeFree)
                        ? reallocate(lockedUnits.units(), claims.stored(resourceIds, now), out)
                        : Optional.empty());
    }

    /// Returns the claim changes that let the claims in `out` keep their units, or empty if no allocation exists.
    public static Optional<List<Claim>> reallocate(
            Map<UUID, List<UUID>> units, List<Claim> activeClaims, List<Claim> out) {
        Map<UUID, Claim> previousClaimsById = new HashMap<>();
        activeClaims.forEach(claim -> previousClaimsById.put(claim.id(), claim));
        List<Claim> changed = new ArrayList<>(out);
        Set<UUID> ownClaimIds = out.stream().map(Claim::id).collect(Collectors.toSet());
        for (UUID pool : out.stream().map(Claim::resourceId).distinct().toList()) {
            List<Claim> all = activeClaims.stream()
                    .filter(claim -> claim.resourceId().equals(pool) && !ownClaimIds.contains(claim.id()))
                    .collect(Collectors.toCollection(ArrayList::new));
            out.stream().filter(claim -> claim.resourceId().equals(pool)).forEach(all::add);
            List<UUID> usable = units.getOrDefault(pool, List.of());
            Optional<List<Claim>> allocated = UnitAllocation.of(usable, all)
                    // Delayed bookings wait on damaged units, and must not block those that have a unit.
                    .or(() -> UnitAllocation.of(
                            usable,
                            all.stream()
                                    .filter(claim -> claim.out() || usable.contains(claim.unitId()))
                                    .toList()));
            if (allocated.isEmpty()) {
                return Optional.empty();
            }
            allocated.get().stream()
                    .filter(claim -> !ownClaimIds.contains(claim.id()))
                    .filter(claim -> !claim.equals(previousClaimsById.get(claim.id())))
                    .forEach(changed::add);
        }
        return Optional.of(changed);
    }

    /// Replaces the booking's claims with the planned ones.
    public void claim(UUID bookingId, Plan plan) {
        claims.deleteAll(bookingId);
        claims.change(plan.exchanged());
        claims.add(plan.added());
    }

    /// Frees the claims for the time that the booking did not get, after the keeper's decision about a move or an
    /// undone hand-out.
    public void releaseUnusedTime(Booking booking) {
        List<Claim> keptClaims = new ArrayList<>();
        List<Claim> unusedClaims = new ArrayList<>();
        for (Claim claim : claims.of(booking.id())) {
            Rules rules = resources
                    .find(booking.lines().get(claim.line()).resourceId())
                    .orElseThrow()
                    .profile()
                    .rules();
            if (claim.blocked().overlaps(booking.span())) {
                booking.span()
                        .widened(rules.bufferBefore(), rules.bufferAfter())
                        .within(claim.blocked())
                        .map(claim::withSpan)
                        .ifPresent(keptClaims::add);
            } else {
                unusedClaims.add(claim);
            }
        }
        claims.remove(unusedClaims);
        claims.change(keptClaims);
    }

    /// Creates a claim for each needed unit, grouped by resource and not yet assigned to a unit. Overlapping times are
    /// merged.
    private Map<UUID, List<Claim>> neededClaims(LockedUnits lockedUnits, UUID bookingId, List<Span> times) {
        Map<UUID, List<Claim>> neededClaimsByResource = new LinkedHashMap<>();
        for (int line = 0; line < lockedUnits.lines().size(); line++) {
            RequestedResource requested = lockedUnits.lines().get(line);
            Rules rules = requested.resource().profile().rules();
            List<Span> blocked = Span.union(times.stream()
                    .map(time -> time.widened(rules.bufferBefore(), rules.bufferAfter()))
                    .toList());
            for (UUID leaf : lockedUnits.leaves().get(line)) {
                for (int i = 0; i < requested.quantity(); i++) {
                    for (Span span : blocked) {
                        neededClaimsByResource
                                .computeIfAbsent(leaf, _ -> new ArrayList<>())
                                .add(new Claim(ids.next(), bookingId, line, leaf, leaf, span, false));
                    }
                }
            }
        }
        return neededClaimsByResource;
    }
}
