package io.yike.booking.reserving;

import io.yike.booking.availability.FindFreeTimes.RequestedResource;
import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.domain.FairLimits;
import io.yike.booking.facilities.domain.Kind;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.facilities.domain.Rules;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.FairUse;
import io.yike.booking.reserving.domain.FairUse.Violation;
import io.yike.kit.time.Span;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Checks a booking against the fair-use rules. The caller must have locked the resident's usage and the units.
@Component
public class CheckFairUse {

    private final ResidentUsage usage;
    private final Resources resources;
    private final Clock clock;

    CheckFairUse(ResidentUsage usage, Resources resources, Clock clock) {
        this.usage = usage;
        this.resources = resources;
        this.clock = clock;
    }

    /// The booking to check.
    ///
    /// @param units the usable units by resource; a room without parts has one
    /// @param groups the resident's groups at the facility
    /// @param except the booking that is being moved and so does not count, or null
    public record Candidate(
            Facility facility,
            List<RequestedResource> lines,
            Map<UUID, List<UUID>> units,
            UUID residentId,
            Set<String> groups,
            Span span,
            @Nullable UUID except) {}

    /// Returns the first rule that is violated, or empty if the booking is allowed.
    public Optional<Violation> findViolation(Candidate candidate) {
        return findViolation(candidate, List.of());
    }

    /// Like [#findViolation(Candidate)], with further bookings of the resident that begin then and are not stored yet.
    ///
    /// @param unsaved the resource of each, of which it has one unit
    public Optional<Violation> findViolation(Candidate candidate, List<UUID> unsaved) {
        Instant now = clock.instant();
        FairLimits limits = candidate.facility().limits();
        Span week = FairUse.week(candidate.span().start(), candidate.facility().zone());
        if (limits.overdueBlocks()
                && candidate.except() == null
                && usage.hasOverdueLoan(
                        candidate.residentId(), candidate.facility().id())) {
            return Optional.of(new Violation(FairUse.Rule.LOAN_OVERDUE, now));
        }
        Optional<Violation> violation = Optional.empty();
        FairLimits.CoolDown coolDown = limits.coolDown();
        if (coolDown != null) {
            violation = FairUse.checkSuspension(
                    usage.noShows(candidate.residentId(), candidate.facility().id(), now.minus(coolDown.within())),
                    coolDown,
                    now);
        }
        Integer perWeek = limits.perWeek();
        if (violation.isEmpty() && perWeek != null) {
            violation = FairUse.checkWeeklyLimit(
                    usage.count(candidate.residentId(), candidate.facility().id(), null, week, candidate.except())
                            + unsaved.size(),
                    perWeek,
                    week);
        }
        for (RequestedResource requested : candidate.lines()) {
            int further = Collections.frequency(unsaved, requested.resource().id());
            violation = violation
                    .or(() -> findViolation(candidate, requested, further, week, now))
                    .or(() -> findUnitLimitViolation(candidate, requested.resource(), further));
        }
        return violation;
    }

    private Optional<Violation> findViolation(
            Candidate candidate, RequestedResource requested, int further, Span week, Instant now) {
        Resource resource = requested.resource();
        Rules rules = resource.profile().rules();
        Integer perWeek = rules.perWeek();
        if (perWeek != null) {
            int bookingCount = further
                    + usage.count(
                            candidate.residentId(), candidate.facility().id(), resource.id(), week, candidate.except());
            if (bookingCount >= perWeek) {
                return FairUse.checkWeeklyLimit(bookingCount, perWeek, week);
            }
        }
        return shares(resource)
                .filter(share -> !candidate.groups().contains(share.groupShare().group()))
                .flatMap(share -> findViolation(candidate, requested, share, now).stream())
                .findFirst();
    }

    /// Checks the time that an extension adds. The other rules apply only to the start of a booking.
    public Optional<Violation> findExtensionViolation(
            Facility facility, List<RequestedResource> lines, Booking booking, Instant end) {
        Span added = new Span(booking.span().end(), end);
        Candidate candidate =
                new Candidate(facility, lines, Map.of(), booking.residentId(), Set.of(), added, booking.id());
        return lines.stream()
                .flatMap(line -> findUnitLimitViolation(candidate, line.resource(), 0).stream())
                .findFirst();
    }

    /// Checks how many units the resident would have at once. All kinds of stall of a market count together.
    private Optional<Violation> findUnitLimitViolation(Candidate candidate, Resource resource, int further) {
        return resource.unitsPerResident().flatMap(limit -> {
            List<UUID> counted = resource.isStall()
                    ? resources.listStalls(Set.of(resource.facilityId())).stream()
                            .map(Resource::id)
                            .toList()
                    : List.of(resource.id());
            int wanted = candidate.lines().stream()
                    .filter(line -> counted.contains(line.resource().id()))
                    .mapToInt(RequestedResource::quantity)
                    .sum();
            List<ResidentUsage.Taken> taken =
                    usage.takenBy(candidate.residentId(), counted, candidate.span(), candidate.except());
            // The number of units only rises when a booking starts.
            int peak = taken.stream()
                    .map(one -> one.span().start())
                    .mapToInt(start -> taken.stream()
                            .filter(other -> !other.span().start().isAfter(start)
                                    && other.span().end().isAfter(start))
                            .mapToInt(ResidentUsage.Taken::quantity)
                            .sum())
                    .max()
                    .orElse(0);
            return peak + further + wanted > limit
                    ? Optional.of(new Violation(
                            FairUse.Rule.UNIT_LIMIT_REACHED, candidate.span().end()))
                    : Optional.empty();
        });
    }

    /// A share that is reserved for a group, and the resources whose bookings count against it.
    private record Share(Rules.GroupShare groupShare, List<UUID> resourceIds) {}

    /// Returns the group shares that apply to a resource. A booking of a room also uses its parts and its parent
    /// rooms, so their shares apply too.
    private Stream<Share> shares(Resource resource) {
        boolean isStandalone = resource.parentId() == null && resource.parts().isEmpty();
        return (isStandalone ? Stream.of(resource) : resources.relatedRooms(resource.id()).stream()).flatMap(room -> {
            Rules.GroupShare groupShare = room.profile().rules().groupShare();
            return groupShare == null
                    ? Stream.<Share>empty()
                    : Stream.of(new Share(
                            groupShare,
                            isStandalone
                                    ? List.of(room.id())
                                    : resources.relatedRooms(room.id()).stream()
                                            .map(Resource::id)
                                            .toList()));
        });
    }

    /// Checks the reserved share for each day of the booking. Only opening hours count.
    private Optional<Violation> findViolation(
            Candidate candidate, RequestedResource requested, Share share, Instant now) {
        ZoneId zone = candidate.facility().zone();
        boolean isRoom = requested.resource().kind() == Kind.ROOM;
        int units = isRoom
                ? 1
                : candidate
                        .units()
                        .getOrDefault(requested.resource().id(), List.of())
                        .size();
        Span day = FairUse.day(candidate.span().start(), zone);
        while (day.overlaps(candidate.span())) {
            List<Span> open = candidate.facility().hours().openings(day, zone);
            List<ResidentUsage.Taken> taken = Stream.concat(
                            usage
                                    .takenByOthers(
                                            share.resourceIds(),
                                            share.groupShare().group(),
                                            day,
                                            candidate.except())
                                    .stream(),
                            Stream.of(new ResidentUsage.Taken(candidate.span(), requested.quantity())))
                    .toList();
            Optional<Violation> violation = FairUse.checkGroupShare(
                    share.groupShare(),
                    candidate.span().start(),
                    overlap(open, open).multipliedBy(units),
                    // Simultaneous bookings of two parts of a room count only once.
                    isRoom
                            ? overlap(
                                    open,
                                    taken.stream()
                                            .map(ResidentUsage.Taken::span)
                                            .toList())
                            : taken.stream()
                                    .map(one ->
                                            overlap(open, List.of(one.span())).multipliedBy(one.quantity()))
                                    .reduce(Duration.ZERO, Duration::plus),
                    now);
            if (violation.isPresent()) {
                return violation;
            }
            day = FairUse.day(day.end(), zone);
        }
        return Optional.empty();
    }

    /// Returns how long the spans overlap the opening periods.
    private static Duration overlap(List<Span> open, List<Span> spans) {
        return Span.intersection(open, spans).stream().map(Span::length).reduce(Duration.ZERO, Duration::plus);
    }
}
