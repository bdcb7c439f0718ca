package io.yike.booking.availability;

import io.yike.booking.BookingSettings;
import io.yike.booking.availability.domain.FreeTimes;
import io.yike.booking.availability.domain.Pool;
import io.yike.booking.availability.domain.TimeConstraints;
import io.yike.booking.availability.domain.WallClock;
import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.facilities.domain.Rules;
import io.yike.kit.time.Span;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Finds the times at which a resource, or several together, can be booked.
@Component
public class FindFreeTimes {

    /// The buffers before and after a booking never add up to more than this.
    private static final Duration LONGEST_BUFFERS = Duration.ofDays(2);

    private final Resources resources;
    private final Occupancy occupancy;
    private final BookingSettings settings;
    private final Clock clock;

    FindFreeTimes(Resources resources, Occupancy occupancy, BookingSettings settings, Clock clock) {
        this.resources = resources;
        this.occupancy = occupancy;
        this.settings = settings;
        this.clock = clock;
    }

    /// A requested quantity of one resource.
    public record RequestedResource(Resource resource, int quantity) {}

    /// Returns the hours, rules and blackouts that limit a resource's times, without its bookings.
    public TimeConstraints terms(Facility facility, Resource resource) {
        return new TimeConstraints(
                facility.zone(),
                facility.hours(),
                resource.profile().rules(),
                resources.blackouts(resource.id()),
                resource.profile().hours());
    }

    /// Like [#terms(Facility, Resource)], without a query.
    ///
    /// @param related the resource's parent rooms and parts, by id; those that are missing here are ignored
    public static TimeConstraints terms(Facility facility, Resource resource, Map<UUID, Resource> related) {
        return new TimeConstraints(
                facility.zone(),
                facility.hours(),
                resource.profile().rules(),
                blackouts(resource, related),
                resource.profile().hours());
    }

    /// Returns the spans in which this quantity of the resource can be booked, earliest first.
    @Transactional(readOnly = true)
    public List<Span> free(Facility facility, RequestedResource requested, Span within) {
        return free(facility, requested, within, null);
    }

    private List<Span> free(
            Facility facility, RequestedResource requested, Span within, @Nullable UUID ignoredBookingId) {
        Instant now = clock.instant();
        if (requested.resource().retired()) {
            return List.of();
        }
        List<UUID> leaves = resources.indivisibleParts(requested.resource().id());
        Map<UUID, Integer> unitCountByResource = occupancy.units(leaves);
        Duration buffers = requested
                .resource()
                .profile()
                .rules()
                .bufferBefore()
                .plus(requested.resource().profile().rules().bufferAfter());
        Map<UUID, List<Span>> claimedSpansByResource =
                occupancy.claimedSpans(leaves, within.widened(buffers, buffers), now, ignoredBookingId);
        List<Pool> pools = leaves.stream()
                .map(leaf -> new Pool(
                        leaf,
                        unitCountByResource.getOrDefault(leaf, 0),
                        requested.quantity(),
                        claimedSpansByResource.getOrDefault(leaf, List.of())))
                .toList();
        return FreeTimes.of(terms(facility, requested.resource()), pools, within, now);
    }

    /// Returns the free spans of one unit of each resource, by resource id. The number of queries does not depend on
    /// the number of resources.
    ///
    /// @param all all resources of the facility; parts and parent rooms that are missing here are ignored
    @Transactional(readOnly = true)
    public Map<UUID, List<Span>> freeByResource(Facility facility, List<Resource> all, Span within) {
        Map<UUID, List<Span>> free = new HashMap<>();
        timesByResource(
                        List.of(new Selection(facility, all, within)),
                        all.stream().collect(Collectors.toMap(Resource::id, resource -> resource)),
                        1)
                .forEach((id, times) -> free.put(id, times.free()));
        return free;
    }

    /// A resource's time constraints and its free spans.
    public record Times(TimeConstraints terms, List<Span> free) {}

    /// Some resources of a facility, and the period in which their free times are wanted.
    public record Selection(Facility facility, List<Resource> resources, Span within) {}

    /// All that decides the free times of one of a facility's resources. Most tools of a library share it.
    private record Situation(Rules rules, List<Span> blackouts, List<Integer> units, List<List<Span>> taken) {

        Situation(TimeConstraints terms, List<Pool> pools) {
            this(
                    terms.rules(),
                    terms.blackouts(),
                    pools.stream().map(Pool::units).toList(),
                    pools.stream().map(Pool::taken).toList());
        }
    }

    /// Returns the constraints and free spans of the selected resources, by resource id.
    ///
    /// @param selections at least one
    /// @param related the parent rooms and parts of the selected resources, by id
    /// @param quantity the number of units needed at the same time
    @Transactional(readOnly = true)
    public Map<UUID, Times> timesByResource(List<Selection> selections, Map<UUID, Resource> related, int quantity) {
        Instant now = clock.instant();
        Map<UUID, List<UUID>> leaves = new HashMap<>();
        selections.stream()
                .flatMap(selection -> selection.resources().stream())
                .forEach(resource -> leaves.put(resource.id(), indivisiblePartIds(resource, related)));
        Set<UUID> allLeaves = leaves.values().stream().flatMap(List::stream).collect(Collectors.toSet());
        Map<UUID, Integer> unitCountByResource = occupancy.units(allLeaves);
        List<Span> periods =
                Span.union(selections.stream().map(Selection::within).toList());
        Map<UUID, List<Span>> claimedSpansByResource = occupancy.claimedSpans(
                allLeaves,
                new Span(periods.getFirst().start(), periods.getLast().end()).widened(LONGEST_BUFFERS, LONGEST_BUFFERS),
                now,
                null);
        Map<UUID, Times> times = new HashMap<>();
        for (Selection selection : selections) {
            Map<Situation, List<Span>> known = new HashMap<>();
            for (Resource resource : selection.resources()) {
                List<Pool> pools = leaves.getOrDefault(resource.id(), List.of()).stream()
                        .map(leaf -> new Pool(
                                leaf,
                                unitCountByResource.getOrDefault(leaf, 0),
                                quantity,
                                claimedSpansByResource.getOrDefault(leaf, List.of())))
                        .toList();
                TimeConstraints terms = terms(selection.facility(), resource, related);
                List<Span> free = resource.retired()
                        ? List.of()
                        : known.computeIfAbsent(
                                new Situation(terms, pools), _ -> FreeTimes.of(terms, pools, selection.within(), now));
                times.put(resource.id(), new Times(terms, free));
            }
        }
        return times;
    }

    private static List<UUID> indivisiblePartIds(Resource resource, Map<UUID, Resource> byId) {
        return resource.parts().isEmpty()
                ? List.of(resource.id())
                : resource.parts().stream()
                        .flatMap(part -> Stream.ofNullable(byId.get(part)))
                        .flatMap(part -> indivisiblePartIds(part, byId).stream())
                        .sorted()
                        .toList();
    }

    /// Returns the blackout periods of the resource, of its parent rooms and of its parts.
    private static List<Span> blackouts(Resource resource, Map<UUID, Resource> byId) {
        List<Span> blackouts = new ArrayList<>();
        addBlackoutsWithin(resource, byId, blackouts);
        UUID parentId = resource.parentId();
        while (parentId != null) {
            Resource room = byId.get(parentId);
            if (room == null) {
                break;
            }
            blackouts.addAll(room.profile().blackouts());
            parentId = room.parentId();
        }
        return blackouts;
    }

    private static void addBlackoutsWithin(Resource resource, Map<UUID, Resource> byId, List<Span> blackouts) {
        blackouts.addAll(resource.profile().blackouts());
        for (UUID part : resource.parts()) {
            Resource room = byId.get(part);
            if (room != null) {
                addBlackoutsWithin(room, byId, blackouts);
            }
        }
    }

    /// Returns the spans in which all of these resources can be booked together, earliest first.
    ///
    /// @param ignoredBookingId the booking that would give up its current time, or null
    public List<Span> freeForAll(
            Facility facility, List<RequestedResource> all, Span within, @Nullable UUID ignoredBookingId) {
        List<Span> free = List.of(within);
        for (RequestedResource requested : all) {
            free = Span.intersection(free, free(facility, requested, within, ignoredBookingId));
        }
        return free;
    }

    /// Returns the next times of this wall-clock length at which all of these resources are free.
    ///
    /// @param ignoredBookingId the booking that would give up its current time, or null
    public List<Span> nextFreeTimes(
            Facility facility,
            List<RequestedResource> all,
            Instant from,
            Duration length,
            @Nullable UUID ignoredBookingId) {
        Span within = new Span(from, WallClock.end(from.plus(settings.nextFreeWithin()), length, facility.zone()));
        List<Span> free = freeForAll(facility, all, within, ignoredBookingId);
        List<TimeConstraints> terms = all.stream()
                .map(requested -> terms(facility, requested.resource()))
                .toList();
        return FreeTimes.first(free, length, terms, settings.nextFree());
    }
}
