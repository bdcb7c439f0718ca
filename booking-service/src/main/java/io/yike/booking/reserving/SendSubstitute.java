package io.yike.booking.reserving;

import io.yike.booking.availability.FindFreeTimes;
import io.yike.booking.availability.FindFreeTimes.RequestedResource;
import io.yike.booking.availability.Occupancy;
import io.yike.booking.availability.domain.Pool;
import io.yike.booking.availability.domain.TimeRules;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.Condition;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.facilities.domain.Unit;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.StateRefusal;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.visits.Visits;
import io.yike.booking.visits.domain.VisitRefusal;
import io.yike.kit.time.Span;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Gives visits to another home service of their facility. They keep their time, address, price and payments.
///
/// A named worker is a service with one unit. Bookings are not pinned to units, because free times are exact only while
/// units are interchangeable.
@Component
public class SendSubstitute {

    private static final Duration LONGEST_BUFFER = Duration.ofDays(1);

    private final Bookings bookings;
    private final Resources resources;
    private final Facilities facilities;
    private final Visits visits;
    private final ClaimUnits claimUnits;
    private final Substitutions substitutions;
    private final Disruptions disruptions;
    private final BookingConsequences consequences;
    private final BookingNotices notices;
    private final Occupancy occupancy;
    private final Clock clock;

    SendSubstitute(
            Bookings bookings,
            Resources resources,
            Facilities facilities,
            Visits visits,
            ClaimUnits claimUnits,
            Substitutions substitutions,
            Disruptions disruptions,
            BookingConsequences consequences,
            BookingNotices notices,
            Occupancy occupancy,
            Clock clock) {
        this.occupancy = occupancy;
        this.clock = clock;
        this.bookings = bookings;
        this.resources = resources;
        this.facilities = facilities;
        this.visits = visits;
        this.claimUnits = claimUnits;
        this.substitutions = substitutions;
        this.disruptions = disruptions;
        this.consequences = consequences;
        this.notices = notices;
    }

    /// What became of one visit.
    ///
    /// @param refusal null if the substitute has it
    public record TriedDate(Booking booking, @Nullable BookingRefusal refusal) {}

    /// Tries each date separately, and notifies the resident once. A date that the substitute has already is left
    /// alone.
    ///
    /// @param first a visit
    /// @param substituteId a home service of its facility
    /// @param isForRestOfSeries whether to try the same worker's later dates too that have not begun or ended
    /// @return the dates, earliest first
    @Transactional
    public List<TriedDate> send(Booking first, UUID substituteId, boolean isForRestOfSeries) {
        List<Booking> dates = lockDates(first, isForRestOfSeries);
        claimUnits.lock(Stream.concat(Stream.of(substituteId), dates.stream().map(SendSubstitute::serviceOf))
                .distinct()
                .map(id -> new RequestedResource(resources.find(id).orElseThrow(), 1))
                .toList());
        // An edit of the service or its facility locks its units, so they are read only now.
        Resource substitute = resources.find(substituteId).orElseThrow();
        Facility facility = facilities.find(first.facilityId()).orElseThrow();
        List<TriedDate> tried = new ArrayList<>();
        List<UUID> changed = new ArrayList<>();
        for (Booking date : dates) {
            boolean isNew = !serviceOf(date).equals(substituteId);
            BookingRefusal refusal = isNew
                    ? refusalsOf(date, facility)
                            .apply(substitute)
                            .or(() -> take(date, substitute))
                            .orElse(null)
                    : null;
            tried.add(new TriedDate(date, refusal));
            if (isNew && refusal == null) {
                changed.add(date.id());
            }
        }
        notices.publishWorkerChanged(changed, substitute.profile());
        return tried;
    }

    /// Returns the other home services that could take the visit now, by name. It reserves nothing.
    public List<Resource> findFree(Booking visit) {
        Facility facility = facilities.find(visit.facilityId()).orElseThrow();
        Function<Resource, Optional<BookingRefusal>> refusals = refusalsOf(visit, facility);
        List<Resource> able = resources.list(facility.id()).stream()
                .filter(service -> service.isVisit()
                        && !service.id().equals(serviceOf(visit))
                        && refusals.apply(service).isEmpty())
                .toList();
        Map<UUID, List<Span>> claimed = occupancy.claimedSpans(
                able.stream().map(Resource::id).toList(),
                visit.span().widened(LONGEST_BUFFER, LONGEST_BUFFER),
                clock.instant(),
                null);
        int needed = visit.lines().getFirst().quantity();
        return able.stream()
                .filter(service -> new Pool(
                                        service.id(),
                                        workersOf(service).size(),
                                        needed,
                                        claimed.getOrDefault(service.id(), List.of()))
                                .freeThroughout(FindFreeTimes.terms(facility, service, Map.of())
                                        .blocked(visit.span()))
                        >= needed)
                .toList();
    }

    private List<Booking> lockDates(Booking first, boolean isForRestOfSeries) {
        UUID seriesId = first.seriesId();
        if (seriesId == null || !isForRestOfSeries) {
            return List.of(bookings.findLocked(first.id()).orElseThrow());
        }
        List<Booking> series = bookings.lockSeries(seriesId);
        UUID workerId = serviceOf(bookings.find(first.id()).orElseThrow());
        return series.stream()
                .filter(date -> date.id().equals(first.id())
                        || (date.state() instanceof BookingState.Upcoming
                                && serviceOf(date).equals(workerId)
                                && date.span().start().isAfter(first.span().start())))
                .sorted(Comparator.comparing(date -> date.span().start()))
                .toList();
    }

    /// Returns the check of a substitute, apart from whether she is free. It uses the rounded distance, which keepers
    /// know already, so that trying several radii reveals nothing about the address.
    private Function<Resource, Optional<BookingRefusal>> refusalsOf(Booking booking, Facility facility) {
        if (!(booking.state() instanceof BookingState.Confirmed)) {
            return _ -> Optional.of(
                    switch (booking.state()) {
                        case BookingState.Upcoming _ -> StateRefusal.BOOKING_NOT_CONFIRMED;
                        case BookingState.Begun _ -> StateRefusal.BOOKING_BEGUN;
                        case BookingState.Ended _ -> StateRefusal.BOOKING_ENDED;
                    });
        }
        int metres = visits.find(booking.id()).orElseThrow().distanceMetres();
        Set<String> groups = facilities.groupsOf(facility.id(), booking.residentId());
        return substitute -> Book.findRefusal(lineOf(booking, substitute), booking.people(), groups)
                .<BookingRefusal>map(why -> new BookingRefusal.BadLine(why, 0))
                .or(() -> metres
                                > Objects.requireNonNull(
                                        substitute.profile().rules().visitMetres())
                        ? Optional.of(new BookingRefusal.VisitRefused(new VisitRefusal.SubstituteOutsideArea()))
                        : Optional.empty())
                .or(() -> TimeRules.findClosure(FindFreeTimes.terms(facility, substitute, Map.of()), booking.span())
                        .map(why -> new BookingRefusal.BadTime(why, 0)));
    }

    private Optional<BookingRefusal> take(Booking booking, Resource substitute) {
        Optional<ClaimUnits.Plan> plan = claimUnits.plan(
                new ClaimUnits.LockedUnits(
                        List.of(lineOf(booking, substitute)),
                        List.of(List.of(substitute.id())),
                        Map.of(substitute.id(), workersOf(substitute))),
                booking.id(),
                booking.times());
        if (plan.isEmpty()) {
            return Optional.of(new BookingRefusal.Taken(List.of()));
        }
        claimUnits.claim(booking.id(), plan.get());
        substitutions.add(booking, substitute.id());
        visits.assign(booking.id(), null);
        disruptions.markAvailableAgain(booking.id());
        consequences.restartNoShowPeriod(bookings.find(booking.id()).orElseThrow());
        return Optional.empty();
    }

    private static List<UUID> workersOf(Resource service) {
        return service.units().stream()
                .filter(unit -> !unit.retired() && unit.condition() != Condition.DAMAGED)
                .map(Unit::id)
                .toList();
    }

    private static RequestedResource lineOf(Booking booking, Resource service) {
        return new RequestedResource(service, booking.lines().getFirst().quantity());
    }

    private static UUID serviceOf(Booking visit) {
        return visit.lines().getFirst().resourceId();
    }
}
