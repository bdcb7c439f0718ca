package io.yike.booking.reserving;

import io.yike.booking.BookingSettings;
import io.yike.booking.keeping.Resources;
import io.yike.booking.keeping.domain.Rules;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.Claim;
import io.yike.booking.reserving.domain.UnitAllocation;
import io.yike.booking.timing.FindFreeTimes.Wanted;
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
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Finds units for a booking, and exchanges those of others where that makes room. All units are locked first,
/// in the order of their ids: whoever comes at the same time waits, and then sees what has become of it.
@Component
class ClaimUnits {

    private final Claims claims;
    private final Resources resources;
    private final BookingSettings settings;
    private final Ids ids;
    private final Clock clock;

    ClaimUnits(Claims claims, Resources resources, BookingSettings settings, Ids ids, Clock clock) {
        this.claims = claims;
        this.resources = resources;
        this.settings = settings;
        this.ids = ids;
        this.clock = clock;
    }

    /// What the lines of a booking need, and what there is.
    ///
    /// @param leaves by line: the rooms without parts that it consists of, or the items themselves
    record Ground(List<Wanted> lines, List<List<UUID>> leaves, Map<UUID, List<UUID>> units) {

        /// The first line that needs more than there is at all; empty if there is none.
        Optional<Integer> tooLarge() {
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

        /// The first line that needs what another one needs; empty if there is none.
        Optional<Integer> twice() {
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

    /// Locks everything that the lines could get, and what it is judged by whether they may.
    Ground lock(List<Wanted> lines) {
        List<List<UUID>> leaves = lines.stream()
                .map(line -> resources.leaves(line.resource().id()))
                .toList();
        return new Ground(
                lines,
                leaves,
                claims.lockUnits(lines.stream()
                        .flatMap(line -> resources.contested(line.resource().id()).stream())
                        .distinct()
                        .toList()));
    }

    /// What is to be written, so that a booking has its units.
    ///
    /// @param exchanged claims of others that get other units
    record Plan(List<Claim> added, List<Claim> exchanged) {}

    /// How all of it can be had; empty if it cannot. What the booking itself has claimed does not count.
    ///
    /// @param ground what has been locked
    /// @param times all that it is to keep from others
    Optional<Plan> plan(Ground ground, UUID bookingId, List<Span> times) {
        Instant now = clock.instant();
        Map<UUID, List<Claim>> wanted = wanted(ground, bookingId, times);
        List<Claim> present = claims.active(wanted.keySet(), now, now.plus(settings.overdueFor()));
        List<Claim> added = new ArrayList<>();
        List<Claim> exchanged = new ArrayList<>();
        for (Map.Entry<UUID, List<Claim>> leaf : wanted.entrySet()) {
            List<Claim> ofLeaf = present.stream()
                    .filter(claim -> claim.resourceId().equals(leaf.getKey())
                            && !claim.bookingId().equals(bookingId))
                    .toList();
            List<Claim> all = new ArrayList<>(UnitAllocation.around(
                    leaf.getValue().stream().map(Claim::blocked).toList(), ofLeaf));
            Map<UUID, Claim> before = new LinkedHashMap<>();
            all.forEach(claim -> before.put(claim.id(), claim));
            all.addAll(leaf.getValue());
            Optional<List<Claim>> seated =
                    UnitAllocation.of(ground.units().getOrDefault(leaf.getKey(), List.of()), all);
            if (seated.isEmpty()) {
                return Optional.empty();
            }
            for (Claim claim : seated.get()) {
                Claim former = before.get(claim.id());
                if (former == null) {
                    added.add(claim);
                } else if (!former.equals(claim)) {
                    exchanged.add(claim);
                }
            }
        }
        return Optional.of(new Plan(added, exchanged));
    }

    /// The claims that must change so that these, which have begun, can be as they are; empty if there is no
    /// way.
    ///
    /// @param ground what has been locked
    Optional<List<Claim>> around(Ground ground, List<Claim> begun) {
        Instant now = clock.instant();
        Set<UUID> pools = begun.stream().map(Claim::resourceId).collect(Collectors.toSet());
        return reseated(
                ground.units(),
                claims.active(pools, now, now.plus(settings.overdueFor())),
                begun.stream().map(Claim::handedOut).toList());
    }

    /// The claims that must change so that these can be out from now on; empty if there is no way.
    static Optional<List<Claim>> reseated(Map<UUID, List<UUID>> units, List<Claim> present, List<Claim> out) {
        Map<UUID, Claim> before = new HashMap<>();
        present.forEach(claim -> before.put(claim.id(), claim));
        List<Claim> changed = new ArrayList<>(out);
        Set<UUID> own = out.stream().map(Claim::id).collect(Collectors.toSet());
        for (UUID pool : out.stream().map(Claim::resourceId).distinct().toList()) {
            List<Claim> all = present.stream()
                    .filter(claim -> claim.resourceId().equals(pool) && !own.contains(claim.id()))
                    .collect(Collectors.toCollection(ArrayList::new));
            out.stream().filter(claim -> claim.resourceId().equals(pool)).forEach(all::add);
            Optional<List<Claim>> seated = UnitAllocation.of(units.getOrDefault(pool, List.of()), all);
            if (seated.isEmpty()) {
                return Optional.empty();
            }
            seated.get().stream()
                    .filter(claim -> !own.contains(claim.id()))
                    .filter(claim -> !claim.equals(before.get(claim.id())))
                    .forEach(changed::add);
        }
        return Optional.of(changed);
    }

    /// Gives the booking what was planned, instead of what it has.
    void claim(UUID bookingId, Plan plan) {
        claims.forget(bookingId);
        claims.change(plan.exchanged());
        claims.add(plan.added());
    }

    /// Of the times that a booking has claimed it has got one: what it claimed for another is free.
    void keepOnly(Booking booking) {
        List<Claim> kept = new ArrayList<>();
        List<Claim> others = new ArrayList<>();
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
                        .map(claim::during)
                        .ifPresent(kept::add);
            } else {
                others.add(claim);
            }
        }
        claims.remove(others);
        claims.change(kept);
    }

    /// A claim for each unit that is needed, by what it is a unit of; on no unit yet. Times that overlap are one.
    private Map<UUID, List<Claim>> wanted(Ground ground, UUID bookingId, List<Span> times) {
        Map<UUID, List<Claim>> wanted = new LinkedHashMap<>();
        for (int line = 0; line < ground.lines().size(); line++) {
            Wanted of = ground.lines().get(line);
            Rules rules = of.resource().profile().rules();
            List<Span> blocked = Span.union(times.stream()
                    .map(time -> time.widened(rules.bufferBefore(), rules.bufferAfter()))
                    .toList());
            for (UUID leaf : ground.leaves().get(line)) {
                for (int i = 0; i < of.quantity(); i++) {
                    for (Span span : blocked) {
                        wanted.computeIfAbsent(leaf, _ -> new ArrayList<>())
                                .add(new Claim(ids.next(), bookingId, line, leaf, leaf, span, false));
                    }
                }
            }
        }
        return wanted;
    }
}
