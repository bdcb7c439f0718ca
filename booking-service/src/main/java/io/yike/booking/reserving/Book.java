package io.yike.booking.reserving;

import io.yike.booking.BookingSettings;
import io.yike.booking.availability.FindFreeTimes;
import io.yike.booking.availability.FindFreeTimes.RequestedResource;
import io.yike.booking.availability.domain.TimeConstraints;
import io.yike.booking.availability.domain.TimeRefusal;
import io.yike.booking.availability.domain.TimeRules;
import io.yike.booking.availability.domain.WallClock;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.domain.Kind;
import io.yike.booking.facilities.domain.Pricing;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.reserving.ClaimUnits.LockedUnits;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.Booking.Consent;
import io.yike.booking.reserving.domain.Booking.Line;
import io.yike.booking.reserving.domain.BookingEvent;
import io.yike.booking.reserving.domain.BookingRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.BadLine;
import io.yike.booking.reserving.domain.BookingRefusal.BadTime;
import io.yike.booking.reserving.domain.BookingRefusal.FairUseViolated;
import io.yike.booking.reserving.domain.BookingRefusal.LineRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.Taken;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.Charges;
import io.yike.booking.reserving.domain.Decision;
import io.yike.booking.reserving.domain.FairUse;
import io.yike.booking.visits.Visits;
import io.yike.booking.visits.domain.Destination;
import io.yike.booking.visits.domain.Visit;
import io.yike.kit.id.Ids;
import io.yike.kit.time.Span;
import io.yike.payments.Money;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Creates a held booking for all requested lines or none, and claims units so that others cannot book them.
@Component
public class Book {

    private final Facilities facilities;
    private final Resources resources;
    private final Bookings bookings;
    private final ClaimUnits claimUnits;
    private final FindFreeTimes findFreeTimes;
    private final ResidentUsage usage;
    private final CheckFairUse checkFairUse;
    private final BookingConsequences consequences;
    private final UnmetDemandCounter unmetDemand;
    private final BookingSettings settings;
    private final Ids ids;
    private final Clock clock;
    private final Visits visits;
    private final Loans loans;
    private final Substitutions substitutions;

    Book(
            Facilities facilities,
            Resources resources,
            Bookings bookings,
            ClaimUnits claimUnits,
            FindFreeTimes findFreeTimes,
            ResidentUsage usage,
            CheckFairUse checkFairUse,
            BookingConsequences consequences,
            UnmetDemandCounter unmetDemand,
            BookingSettings settings,
            Ids ids,
            Clock clock,
            Visits visits,
            Loans loans,
            Substitutions substitutions) {
        this.substitutions = substitutions;
        this.facilities = facilities;
        this.resources = resources;
        this.bookings = bookings;
        this.claimUnits = claimUnits;
        this.findFreeTimes = findFreeTimes;
        this.usage = usage;
        this.checkFairUse = checkFairUse;
        this.consequences = consequences;
        this.unmetDemand = unmetDemand;
        this.settings = settings;
        this.ids = ids;
        this.clock = clock;
        this.visits = visits;
        this.loans = loans;
    }

    /// A request to book.
    ///
    /// @param residentName the name that the keeper sees; null if the caller gave none
    /// @param mayBookAt accepts the facilities at which the caller may book
    /// @param overridesLimits whether staff set aside the limits of self-service
    /// @param destination the home to which a worker goes; null unless the booking is a visit
    public record Request(
            UUID residentId,
            @Nullable String residentName,
            @Nullable String sign,
            Span span,
            int people,
            List<Line> lines,
            String bookedBy,
            @Nullable Consent consent,
            Predicate<UUID> mayBookAt,
            boolean overridesLimits,
            @Nullable Destination destination) {

        public Request {
            lines = List.copyOf(lines);
        }
    }

    /// The facility and the resources of a request, loaded from the database.
    private record ResolvedRequest(
            Facility facility, List<RequestedResource> lines, boolean overridesLimits, boolean isByDays, Instant now) {}

    /// Creates a booking that is held until the resident confirms it.
    @Transactional
    public Decision book(Request request) {
        return hold(request, settings.holdFor(), BookingEvent.HELD, false);
    }

    /// Creates a held loan whose time comes from [LoanDays], so that the limits on length and step do not apply.
    @Transactional
    public Decision bookByDays(Request request) {
        return hold(request, settings.holdFor(), BookingEvent.HELD, true);
    }

    /// Creates a held booking as an offer to a resident on the waiting list.
    @Transactional
    public Decision offer(Request request, Duration holdFor) {
        return hold(request, holdFor, BookingEvent.OFFERED, false);
    }

    private Decision hold(Request request, Duration holdFor, BookingEvent event, boolean isByDays) {
        List<RequestedResource> wanted = new ArrayList<>();
        for (int line = 0; line < request.lines().size(); line++) {
            Line requested = request.lines().get(line);
            Optional<Resource> resource = resources
                    .find(requested.resourceId())
                    .filter(it -> request.mayBookAt().test(it.facilityId()))
                    .filter(it -> wanted.isEmpty()
                            || it.facilityId()
                                    .equals(wanted.getFirst().resource().facilityId()));
            if (resource.isEmpty()) {
                return new Decision.Denied(new BadLine(LineRefusal.RESOURCE_UNKNOWN, line));
            }
            wanted.add(new RequestedResource(resource.get(), requested.quantity()));
        }
        Facility facility =
                facilities.find(wanted.getFirst().resource().facilityId()).orElseThrow();
        ResolvedRequest resolved =
                new ResolvedRequest(facility, wanted, request.overridesLimits(), isByDays, clock.instant());
        Destination destination = request.destination();
        Optional<BookingRefusal> refusal = findRefusal(resolved, request)
                .or(() -> Visit.findRefusal(
                                facility,
                                wanted.stream().map(RequestedResource::resource).toList(),
                                destination,
                                request.overridesLimits())
                        .map(BookingRefusal.VisitRefused::new))
                .or(() -> findRefusal(resolved, request.span()));
        if (refusal.isPresent()) {
            return new Decision.Denied(refusal.get());
        }
        usage.lock(facility.id(), request.residentId());
        LockedUnits lockedUnits = claimUnits.lock(wanted);
        Optional<BookingRefusal> lockedCheckRefusal = lockedUnits
                .findDuplicateLine()
                .map(line -> (BookingRefusal) new BadLine(LineRefusal.RESOURCE_TWICE, line))
                .or(() -> lockedUnits
                        .findLineWithTooFewUnits()
                        .map(line -> new BadLine(LineRefusal.QUANTITY_TOO_LARGE, line)))
                .or(() -> findClosure(resolved, request.span()))
                .or(() -> findFairUseViolation(resolved, lockedUnits, request.residentId(), request.span(), null));
        if (lockedCheckRefusal.isPresent()) {
            return new Decision.Denied(lockedCheckRefusal.get());
        }
        Instant now = clock.instant();
        Booking booking = new Booking(
                ids.next(),
                facility.id(),
                request.residentId(),
                request.residentName(),
                request.sign(),
                request.span(),
                request.people(),
                request.lines(),
                destination != null,
                new BookingState.Held(now.plus(holdFor)),
                request.bookedBy(),
                request.consent(),
                null,
                charges(resolved.lines(), request.span(), facility.zone(), request.residentId()),
                1,
                now);
        Optional<ClaimUnits.Plan> plan = claimUnits.plan(lockedUnits, booking.id(), booking.times());
        if (plan.isEmpty()) {
            Resource first = resolved.lines().getFirst().resource();
            // A refused request for a room or tool is reported to city-service as unmet demand.
            if (event == BookingEvent.HELD && !first.isStall() && !first.isCareSlot() && !first.isVisit()) {
                unmetDemand.count(facility.id(), first.kind());
            }
            // A resident on the waiting list keeps waiting, and needs no alternative times.
            return new Decision.Denied(
                    new Taken(event == BookingEvent.HELD ? nextFreeTimes(resolved, request.span(), null) : List.of()));
        }
        bookings.add(List.of(new Bookings.NewBooking(List.of(new Decision.Changed(booking, event)), isByDays)));
        if (destination != null) {
            visits.add(Visit.planned(booking.id(), facility, destination));
        }
        claimUnits.claim(booking.id(), plan.get());
        consequences.apply(booking, event);
        return new Decision.Changed(booking, event);
    }

    /// Checks whether a locked booking can move to the times of `moved`.
    ///
    /// @param byStaff whether the limits of self-service are set aside
    /// @param claim whether to claim the units for those times if the move is possible
    /// @return the refusal; empty if the move is possible
    Optional<BookingRefusal> move(Booking booking, Booking moved, boolean byStaff, boolean claim) {
        Span to = moved.span();
        if (booking.times().contains(to)) {
            return Optional.empty();
        }
        // Staff can change the end of a booking whose resident is late.
        Instant now = byStaff && to.start().equals(booking.span().start())
                ? Collections.min(List.of(clock.instant(), to.start()))
                : clock.instant();
        ResolvedRequest resolved = new ResolvedRequest(
                facilities.find(booking.facilityId()).orElseThrow(),
                requestedLines(booking),
                byStaff,
                loans.isByDays(booking.id()),
                now);
        Optional<BookingRefusal> refusal =
                findClosedLine(resolved, booking.residentId()).or(() -> findRefusal(resolved, to));
        if (refusal.isPresent()) {
            return refusal;
        }
        usage.lock(booking.facilityId(), booking.residentId());
        LockedUnits lockedUnits = claimUnits.lock(resolved.lines());
        Optional<BookingRefusal> violation = findClosure(resolved, to)
                .or(() -> findFairUseViolation(resolved, lockedUnits, booking.residentId(), to, booking.id()))
                .or(() -> byStaff ? Optional.empty() : findBookedLimit(booking, resolved, to));
        if (violation.isPresent()) {
            return violation;
        }
        Optional<ClaimUnits.Plan> plan = claimUnits.plan(lockedUnits, booking.id(), moved.times());
        if (plan.isEmpty()) {
            return Optional.of(new Taken(nextFreeTimes(resolved, to, booking.id())));
        }
        if (claim) {
            claimUnits.claim(booking.id(), plan.get());
        }
        return Optional.empty();
    }

    /// Loads the resources of the booking's lines.
    public List<RequestedResource> requestedLines(Booking booking) {
        return booking.lines().stream()
                .map(line ->
                        new RequestedResource(resources.find(line.resourceId()).orElseThrow(), line.quantity()))
                .toList();
    }

    /// Returns the lines whose prices and limits apply. A substitute changes neither.
    ///
    /// @param lines the booking's current ones
    List<RequestedResource> asBooked(Booking booking, List<RequestedResource> lines) {
        UUID bookedId = substitutions.bookedResources(List.of(booking)).get(booking.id());
        return bookedId == null
                ? lines
                : lines.stream()
                        .map(line ->
                                new RequestedResource(resources.find(bookedId).orElseThrow(), line.quantity()))
                        .toList();
    }

    /// Returns what the booking's price depends on.
    public Pricing.Use useOf(Booking booking) {
        ZoneId zone = facilities.find(booking.facilityId()).orElseThrow().zone();
        return use(booking.span(), zone, facilities.groupsOf(booking.facilityId(), booking.residentId()));
    }

    private static Pricing.Use use(Span span, ZoneId zone, Set<String> groups) {
        return new Pricing.Use(LocalDateTime.ofInstant(span.start(), zone), WallClock.length(span, zone), groups);
    }

    /// Returns the extra fee of the longer time over the paid time, or empty if it costs no more.
    Optional<Money> extraFee(List<RequestedResource> lines, Span paid, Span longer, ZoneId zone, UUID residentId) {
        Money before = fee(charges(lines, paid, zone, residentId));
        Money after = fee(charges(lines, longer, zone, residentId));
        return Optional.ofNullable(after)
                .map(fee -> before == null ? fee : fee.minus(before))
                .filter(Money::isPositive);
    }

    private static @Nullable Money fee(@Nullable Charges charges) {
        return charges == null ? null : charges.fee();
    }

    /// Returns the resident's charges for this time at the current prices; null if it is free.
    public @Nullable Charges charges(List<RequestedResource> lines, Span span, ZoneId zone, @Nullable UUID residentId) {
        return tariff(lines, zone, residentId).apply(span);
    }

    /// Like [#charges(List, Span, ZoneId, UUID)], for any number of times.
    public Function<Span, @Nullable Charges> tariff(
            List<RequestedResource> lines, ZoneId zone, @Nullable UUID residentId) {
        Set<String> groups = lines.isEmpty() || residentId == null
                ? Set.of()
                : facilities.groupsOf(lines.getFirst().resource().facilityId(), residentId);
        return span -> charges(lines, use(span, zone, groups));
    }

    /// Returns the charges for this use at the current prices; null if it is free.
    static @Nullable Charges charges(List<RequestedResource> lines, Pricing.Use use) {
        return Charges.of(
                        lines.stream()
                                .flatMap(wanted -> Stream.ofNullable(
                                                wanted.resource().profile().pricing())
                                        .map(pricing -> new Charges.PricedLine(pricing, wanted.quantity())))
                                .toList(),
                        use)
                .orElse(null);
    }

    /// Checks the time again once the units are locked, because an edit may have closed it while this request waited.
    private Optional<BookingRefusal> findClosure(ResolvedRequest resolved, Span span) {
        Facility facility = facilities.find(resolved.facility().id()).orElseThrow();
        if (facility.retired()) {
            return Optional.of(new BadLine(LineRefusal.RESOURCE_RETIRED, 0));
        }
        return findRefusal(
                new ResolvedRequest(
                        facility, resolved.lines(), resolved.overridesLimits(), resolved.isByDays(), resolved.now()),
                span);
    }

    /// Returns the fair-use rule that forbids the booking, if any.
    private Optional<BookingRefusal> findFairUseViolation(
            ResolvedRequest resolved,
            LockedUnits lockedUnits,
            UUID residentId,
            Span span,
            @Nullable UUID ignoredBookingId) {
        if (resolved.overridesLimits()) {
            return Optional.empty();
        }
        return checkFairUse
                .findViolation(new CheckFairUse.Candidate(
                        resolved.facility(),
                        resolved.lines(),
                        lockedUnits.units(),
                        residentId,
                        facilities.groupsOf(resolved.facility().id(), residentId),
                        span,
                        ignoredBookingId))
                .map(FairUseViolated::new);
    }

    /// A visit with a substitute still counts against the weekly limit of the service that was booked.
    private Optional<BookingRefusal> findBookedLimit(Booking booking, ResolvedRequest resolved, Span to) {
        Resource booked = asBooked(booking, resolved.lines()).getFirst().resource();
        Integer perWeek = booked.profile().rules().perWeek();
        Span week = FairUse.week(to.start(), resolved.facility().zone());
        return perWeek == null || !booking.isVisit()
                ? Optional.empty()
                : FairUse.checkWeeklyLimit(
                                usage.count(
                                        booking.residentId(), booking.facilityId(), booked.id(), week, booking.id()),
                                perWeek,
                                week)
                        .map(FairUseViolated::new);
    }

    private List<Span> nextFreeTimes(ResolvedRequest resolved, Span span, @Nullable UUID ignoredBookingId) {
        return findFreeTimes.nextFreeTimes(
                resolved.facility(),
                resolved.lines(),
                span.start(),
                WallClock.length(span, resolved.facility().zone()),
                ignoredBookingId);
    }

    /// Returns the refusal of the first line that is not bookable for this resident, quantity or number of people.
    private Optional<BookingRefusal> findRefusal(ResolvedRequest resolved, Request request) {
        Set<String> groups = facilities.groupsOf(resolved.facility().id(), request.residentId());
        for (int line = 0; line < resolved.lines().size(); line++) {
            Optional<LineRefusal> why = findRefusal(resolved.lines().get(line), request.people(), groups);
            if (why.isPresent()) {
                return Optional.of(new BadLine(why.get(), line));
            }
        }
        return Optional.empty();
    }

    static Optional<LineRefusal> findRefusal(RequestedResource wanted, int people, Set<String> groups) {
        Resource resource = wanted.resource();

        if (resource.retired()) {
            return Optional.of(LineRefusal.RESOURCE_RETIRED);
        }
        if (resource.kind() == Kind.ROOM && wanted.quantity() > 1) {
            return Optional.of(LineRefusal.QUANTITY_TOO_LARGE);
        }
        if (people > resource.profile().rules().capacity()) {
            return Optional.of(LineRefusal.TOO_MANY_PEOPLE);
        }
        return resource.profile().rules().admits(groups) ? Optional.empty() : Optional.of(LineRefusal.GROUP_REQUIRED);
    }

    /// Returns the refusal of the first line that is retired, or needs a group that the resident is not in.
    private Optional<BookingRefusal> findClosedLine(ResolvedRequest resolved, UUID residentId) {
        Set<String> groups = facilities.groupsOf(resolved.facility().id(), residentId);
        return IntStream.range(0, resolved.lines().size())
                .boxed()
                .<BookingRefusal>flatMap(line ->
                        findRefusal(resolved.lines().get(line), 1, groups).map(why -> new BadLine(why, line)).stream())
                .findFirst();
    }

    /// Returns why the resident cannot book this line at any time, or empty if some time is possible.
    Optional<LineRefusal> findPermanentRefusal(RequestedResource wanted, int people, UUID residentId) {
        Resource resource = wanted.resource();
        long units = resource.units().stream().filter(unit -> !unit.retired()).count();
        return findRefusal(wanted, people, facilities.groupsOf(resource.facilityId(), residentId))
                .or(() -> resource.kind() == Kind.ITEMS
                                && wanted.quantity()
                                        > Math.min(
                                                units,
                                                resource.unitsPerResident().orElse(Integer.MAX_VALUE))
                        ? Optional.of(LineRefusal.QUANTITY_TOO_LARGE)
                        : Optional.empty());
    }

    private static Optional<TimeRefusal> findTimeRefusal(ResolvedRequest resolved, TimeConstraints terms, Span span) {
        if (resolved.overridesLimits()) {
            return TimeRules.findRefusalForStaff(terms, span, resolved.now());
        }
        return resolved.isByDays()
                ? TimeRules.findLoanRefusal(terms, span, resolved.now())
                : TimeRules.findRefusal(terms, span, resolved.now());
    }

    /// Returns the refusal of the first resource whose time rules forbid the span.
    private Optional<BookingRefusal> findRefusal(ResolvedRequest resolved, Span span) {
        for (int line = 0; line < resolved.lines().size(); line++) {
            int lineIndex = line;
            TimeConstraints terms = findFreeTimes.terms(
                    resolved.facility(), resolved.lines().get(line).resource());
            Optional<BookingRefusal> refusal =
                    findTimeRefusal(resolved, terms, span).map(why -> new BadTime(why, lineIndex));
            if (refusal.isPresent()) {
                return refusal;
            }
        }
        return Optional.empty();
    }
}
