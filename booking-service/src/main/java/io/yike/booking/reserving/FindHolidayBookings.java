package io.yike.booking.reserving;

import io.yike.booking.availability.FindFreeTimes;
import io.yike.booking.availability.domain.TimeConstraints;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.kit.time.OpeningHours;
import io.yike.kit.time.Span;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Finds the bookings that [SettleClosure] would cancel or lengthen if some days became holidays.
@Component
public class FindHolidayBookings {

    private final Bookings bookings;
    private final Facilities facilities;
    private final Resources resources;
    private final Clock clock;

    FindHolidayBookings(Bookings bookings, Facilities facilities, Resources resources, Clock clock) {
        this.bookings = bookings;
        this.facilities = facilities;
        this.resources = resources;
        this.clock = clock;
    }

    /// An affected booking.
    ///
    /// @param returnMoves whether it is a loan of which only the return is closed
    public record Affected(Booking booking, Facility facility, boolean returnMoves) {}

    /// A resource's times now, and with the new holidays.
    private record Change(Resource resource, TimeConstraints before, TimeConstraints after) {

        boolean closes(Span span) {
            return before.isAvailable(span) && !after.isAvailable(span);
        }

        boolean closesOnlyReturn(Booking booking) {
            Span span = booking.span();
            boolean canStart = booking.state() instanceof BookingState.Begun
                    || (booking.state() instanceof BookingState.Confirmed
                            && after.hours().isOpenAt(span.start(), after.zone()));
            return resource.isLent()
                    && canStart
                    && before.isOpenForReturn(span.end())
                    && !after.isOpenForReturn(span.end());
        }
    }

    /// Returns the bookings, earliest first.
    public List<Affected> on(Set<LocalDate> dates) {
        Instant now = clock.instant();
        Span future = new Span(now, now.plus(ChronoUnit.CENTURIES.getDuration()));
        List<Booking> candidates = bookings.listOpenIn(
                dates.stream()
                        .flatMap(date -> around(date).within(future).stream())
                        .toList(),
                now);
        Map<UUID, Facility> facilitiesById =
                facilities.findAll(candidates.stream().map(Booking::facilityId).toList());
        Map<UUID, OpeningHours> newHours = new HashMap<>();
        facilitiesById.forEach((id, facility) -> newHours.put(
                id, facility.hours().with(facility.hours().holidays().plus(dates))));
        Map<UUID, Resource> resourcesById = resources.findWithRelatedRooms(candidates.stream()
                .flatMap(booking -> booking.lines().stream())
                .map(Booking.Line::resourceId)
                .collect(Collectors.toSet()));
        List<Affected> affected = new ArrayList<>();
        for (Booking booking : candidates) {
            Facility facility = Objects.requireNonNull(facilitiesById.get(booking.facilityId()));
            OpeningHours hours = Objects.requireNonNull(newHours.get(facility.id()));
            List<Change> changes = booking.lines().stream()
                    .map(line -> Objects.requireNonNull(resourcesById.get(line.resourceId())))
                    .map(resource -> change(resource, FindFreeTimes.terms(facility, resource, resourcesById), hours))
                    .toList();
            boolean returnMoves = changes.stream().anyMatch(change -> change.closesOnlyReturn(booking));
            boolean isClosed = booking.state() instanceof BookingState.Upcoming
                    && changes.stream()
                            .anyMatch(change ->
                                    change.closes(booking.findConfirmedTime().orElse(booking.span())));
            if (returnMoves || isClosed) {
                affected.add(new Affected(booking, facility, returnMoves));
            }
        }
        return affected;
    }

    private static Change change(Resource resource, TimeConstraints before, OpeningHours hours) {
        return new Change(
                resource, before, new TimeConstraints(before.zone(), hours, before.rules(), before.blackouts()));
    }

    /// Returns a span with the date's opening periods in any time zone. They may end on the next day.
    private static Span around(LocalDate date) {
        return new Span(
                date.atStartOfDay(ZoneOffset.MAX).toInstant(),
                date.plusDays(2).atStartOfDay(ZoneOffset.MIN).toInstant());
    }
}
