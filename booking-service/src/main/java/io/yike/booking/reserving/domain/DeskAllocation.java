package io.yike.booking.reserving.domain;

import io.yike.kit.time.Span;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/// Fits a unit that leaves the desk among the other claims of its tool.
///
/// @param units the tool's usable units
/// @param expected the tool's active claims, with each lent unit until it is expected back
/// @param stored the same claims as they are stored, so that none overlap
public record DeskAllocation(List<UUID> units, List<Claim> expected, List<Claim> stored) {

    /// The place of a loan among the claims.
    ///
    /// @param moves the claims of other bookings that get other units
    /// @param delayed the bookings that it leaves without a unit
    public record Placement(Claim claim, List<Claim> moves, Set<UUID> delayed) {}

    /// Places a handed-out claim, unless it takes a unit from a booking that has one.
    public Optional<Placement> place(Claim lent) {
        if (stored.stream()
                .anyMatch(other -> other.out()
                        && other.unitId().equals(lent.unitId())
                        && other.blocked().overlaps(lent.blocked()))) {
            return Optional.empty();
        }
        if (!hasUpcomingClaims()) {
            return Optional.of(new Placement(lent, List.of(), Set.of()));
        }
        return movesFor(lent, expected)
                .or(() -> delayedBy(lent).isEmpty() ? movesFor(lent, stored) : Optional.empty())
                .map(moves -> new Placement(lent, moves, Set.of()));
    }

    /// Places a loan that is a fact. Claims cannot overlap, so its claim ends where the next one of its unit begins.
    public Placement force(Claim lent) {
        Instant end = stored.stream()
                .filter(other -> other.unitId().equals(lent.unitId()))
                .map(other -> other.blocked().start())
                .filter(lent.blocked().end()::isAfter)
                .min(Comparator.naturalOrder())
                .orElse(lent.blocked().end());
        Instant start = Collections.min(List.of(lent.blocked().start(), end.minusSeconds(1)));
        return new Placement(lent.withSpan(new Span(start, end)), List.of(), delayedBy(lent));
    }

    /// Returns the latest end, before its own, with which the claim can be placed.
    public Optional<Instant> latestEnd(Claim lent) {
        return movable(stored)
                .map(claim -> claim.blocked().start())
                .filter(start -> start.isAfter(lent.blocked().start())
                        && start.isBefore(lent.blocked().end()))
                .sorted(Comparator.reverseOrder())
                .filter(end -> place(lent.withSpan(new Span(lent.blocked().start(), end)))
                        .isPresent())
                .findFirst();
    }

    /// Whether a booking is still to get one of the tool's units.
    public boolean hasUpcomingClaims() {
        return stored.stream().anyMatch(claim -> !claim.out());
    }

    /// Returns the allocation after a loan was placed.
    ///
    /// @param untilBack the loan's claim, until its unit is expected back
    public DeskAllocation with(Placement placement, Claim untilBack) {
        return new DeskAllocation(
                units,
                with(expected, placement.moves(), untilBack),
                with(stored, placement.moves(), placement.claim()));
    }

    private static List<Claim> with(List<Claim> claims, List<Claim> moves, Claim lent) {
        List<Claim> all = new ArrayList<>(claims);
        moves.forEach(moved -> all.replaceAll(claim -> claim.id().equals(moved.id()) ? moved : claim));
        all.add(lent);
        return all;
    }

    private Optional<List<Claim>> movesFor(Claim lent, List<Claim> others) {
        List<Claim> all = new ArrayList<>(others.stream().filter(Claim::out).toList());
        all.add(lent);
        movable(others).forEach(all::add);
        return UnitAllocation.of(units, all)
                .map(allocated -> allocated.stream()
                        .filter(claim -> !claim.out() && !others.contains(claim))
                        .toList());
    }

    private Set<UUID> delayedBy(Claim lent) {
        Set<UUID> delayed = unserved(List.of(lent));
        delayed.removeAll(unserved(List.of()));
        return delayed;
    }

    /// Returns the bookings that get no unit if these claims are added.
    private Set<UUID> unserved(List<Claim> added) {
        return UnitAllocation.unserved(
                units,
                Stream.of(added.stream(), expected.stream().filter(Claim::out), movable(expected))
                        .flatMap(claims -> claims)
                        .toList());
    }

    /// Omits the claims that wait on a damaged unit, because they must not block those that have a unit.
    private Stream<Claim> movable(List<Claim> claims) {
        return claims.stream().filter(claim -> !claim.out() && units.contains(claim.unitId()));
    }
}
