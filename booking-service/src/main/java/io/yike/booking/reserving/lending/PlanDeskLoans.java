package io.yike.booking.reserving.lending;

import io.yike.booking.BookingSettings;
import io.yike.booking.availability.FindFreeTimes;
import io.yike.booking.availability.FindFreeTimes.RequestedResource;
import io.yike.booking.availability.domain.LoanCalendar;
import io.yike.booking.availability.domain.TimeConstraints;
import io.yike.booking.availability.domain.TimeRefusal;
import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.Borrower;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.domain.OverdueTerms.UnitOut;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.facilities.domain.Rules;
import io.yike.booking.reserving.Book;
import io.yike.booking.reserving.Bookings;
import io.yike.booking.reserving.CheckFairUse;
import io.yike.booking.reserving.Claims;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingEvent;
import io.yike.booking.reserving.domain.BookingRefusal;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.Charges;
import io.yike.booking.reserving.domain.Claim;
import io.yike.booking.reserving.domain.Decision;
import io.yike.booking.reserving.domain.DeskAllocation;
import io.yike.booking.reserving.domain.DeskAllocation.Placement;
import io.yike.booking.reserving.domain.DeskLoan;
import io.yike.booking.reserving.lending.DeskPlan.Lending;
import io.yike.booking.reserving.lending.DeskPlan.Request;
import io.yike.kit.id.Ids;
import io.yike.kit.time.Span;
import io.yike.kit.wire.WireValues;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Decides on loans at the desk, and stores nothing. The tools stay locked until the caller's transaction ends.
@Component
class PlanDeskLoans {

    /// A loan is priced from the next multiple of this, so that its price holds while the keeper takes the cash.
    private static final Duration PRICE_STEP = Duration.ofMinutes(15);

    private final Resources resources;
    private final Bookings bookings;
    private final Claims claims;
    private final CheckFairUse checkFairUse;
    private final FindFreeTimes findFreeTimes;
    private final Book book;
    private final BookingSettings settings;
    private final Ids ids;
    private final Clock clock;

    PlanDeskLoans(
            Resources resources,
            Bookings bookings,
            Claims claims,
            CheckFairUse checkFairUse,
            FindFreeTimes findFreeTimes,
            Book book,
            BookingSettings settings,
            Ids ids,
            Clock clock) {
        this.resources = resources;
        this.bookings = bookings;
        this.claims = claims;
        this.checkFairUse = checkFairUse;
        this.findFreeTimes = findFreeTimes;
        this.book = book;
        this.settings = settings;
        this.ids = ids;
        this.clock = clock;
    }

    /// A locked tool, with the loans that are decided so far.
    private static final class Stock {

        private final Resource tool;
        private final Set<UUID> usableUnits;
        private DeskAllocation allocation;

        Stock(Resource tool, DeskAllocation allocation) {
            this.tool = tool;
            this.usableUnits = Set.copyOf(allocation.units());
            this.allocation = allocation;
        }
    }

    /// Decides on the units in this order.
    DeskPlan plan(Facility facility, List<Request> requests, String actor) {
        List<UUID> unitIds =
                requests.stream().map(request -> request.loan().unitId()).toList();
        Map<UUID, Stock> stockByUnit = lock(
                facility, unitIds, requests.stream().anyMatch(request -> request.loan() instanceof DeskLoan.Earlier));
        Set<UUID> out = new HashSet<>(claims.bookingIdsByUnit(unitIds).keySet());
        List<UUID> lentToolIds = new ArrayList<>();
        List<Lending> lendings = new ArrayList<>();
        for (Request request : requests) {
            UUID unitId = request.loan().unitId();
            Stock stock = stockByUnit.get(unitId);
            Lending lending = stock == null
                    ? new Lending.NotLent(new BookingRefusal.UnitUnknown(lendings.size()))
                    : out.contains(unitId)
                            ? new Lending.NotLent(BookingRefusal.UnitRefusal.UNIT_IS_OUT)
                            : decide(facility, request, stock, lentToolIds, actor);
            if (lending instanceof Lending.Lent lent) {
                out.add(unitId);
                lentToolIds.add(lent.placement().claim().resourceId());
            }
            lendings.add(lending);
        }
        return new DeskPlan(lendings, settings.currency());
    }

    /// Locks the units' tools, and returns them by unit id.
    private Map<UUID, Stock> lock(Facility facility, List<UUID> unitIds, boolean mayDelayBookings) {
        Map<UUID, UUID> toolIdByUnit = resources.idsByUnit(facility.id(), unitIds);
        Set<UUID> toolIds = Set.copyOf(toolIdByUnit.values());
        if (mayDelayBookings) {
            // The bookings that may be delayed come before the units in the lock order.
            bookings.lockAll(claims.stored(toolIds, clock.instant()).stream()
                    .filter(claim -> !claim.out())
                    .map(Claim::bookingId)
                    .toList());
        }
        Map<UUID, List<UUID>> units = claims.lockUnits(toolIds);
        Instant now = clock.instant();
        Map<UUID, List<Claim>> expected =
                byTool(mayDelayBookings ? claims.expected(toolIds, now) : claims.withGrace(toolIds, now));
        Map<UUID, List<Claim>> stored = byTool(claims.stored(toolIds, now));
        Map<UUID, Stock> stockByTool = resources.findAll(toolIds).stream()
                .filter(Resource::isLent)
                .collect(Collectors.toMap(
                        Resource::id,
                        tool -> new Stock(
                                tool,
                                new DeskAllocation(
                                        units.getOrDefault(tool.id(), List.of()),
                                        expected.getOrDefault(tool.id(), List.of()),
                                        stored.getOrDefault(tool.id(), List.of())))));
        Map<UUID, Stock> stockByUnit = new HashMap<>();
        toolIdByUnit.forEach((unitId, toolId) -> stockByUnit.compute(unitId, (_, _) -> stockByTool.get(toolId)));
        return stockByUnit;
    }

    private static Map<UUID, List<Claim>> byTool(List<Claim> all) {
        return all.stream().collect(Collectors.groupingBy(Claim::resourceId));
    }

    /// Decides on a unit that is not out. If it is lent, it notes that in `stock`.
    ///
    /// @param lentToolIds the tool of each loan that is decided so far
    private Lending decide(Facility facility, Request request, Stock stock, List<UUID> lentToolIds, String actor) {
        DeskLoan loan = request.loan();
        Resource tool = stock.tool;
        Instant now = clock.instant();
        Rules rules = tool.profile().rules();
        if (tool.retired() || !stock.usableUnits.contains(loan.unitId())) {
            return new Lending.NotLent(BookingRefusal.LoanRefusal.UNIT_OUT_OF_SERVICE);
        }
        Span span = loan.time(rules, LoanCalendar.of(facility), now).orElse(null);
        if (span == null) {
            return new Lending.NotLent(BookingRefusal.LoanRefusal.LOAN_DATES_INVALID);
        }
        Claim claim = new Claim(
                ids.next(),
                ids.next(),
                0,
                tool.id(),
                loan.unitId(),
                span.widened(Duration.ZERO, rules.bufferAfter()),
                true);
        Candidate candidate = new Candidate(facility, request.borrower(), stock, span, claim, actor);
        return switch (loan) {
            case DeskLoan.WalkIn walkIn -> decideWalkIn(candidate, walkIn, lentToolIds);
            case DeskLoan.Earlier _ -> {
                Placement placement = stock.allocation.place(claim).orElseGet(() -> stock.allocation.force(claim));
                yield lend(
                        candidate,
                        placement,
                        null,
                        placement.delayed().isEmpty() ? List.of() : List.of("delays_booking"));
            }
        };
    }

    /// A loan with a usable unit and possible dates.
    private record Candidate(Facility facility, Borrower borrower, Stock stock, Span span, Claim claim, String actor) {}

    private Lending decideWalkIn(Candidate candidate, DeskLoan.WalkIn loan, List<UUID> lentToolIds) {
        Facility facility = candidate.facility();
        Resource tool = candidate.stock().tool;
        DeskAllocation allocation = candidate.stock().allocation;
        Span span = candidate.span();
        Optional<UUID> reservationId = loan.isBesidesReservation()
                ? Optional.empty()
                : bookings.findReservation(candidate.borrower(), tool.id(), span);
        if (reservationId.isPresent()) {
            return new Lending.NotLent(new BookingRefusal.ReservedAlready(reservationId.get()));
        }
        Optional<Placement> placement = allocation.place(candidate.claim());
        if (placement.isEmpty()) {
            return new Lending.NotLent(
                    BookingRefusal.UnitRefusal.UNIT_NEEDED,
                    span.end(),
                    allocation
                            .latestEnd(candidate.claim())
                            .flatMap(end -> Span.find(
                                    clock.instant(),
                                    end.minus(tool.profile().rules().bufferAfter())))
                            .map(LoanCalendar.of(facility)::lastClosingIn)
                            .orElse(null));
        }
        return lend(
                candidate,
                placement.get(),
                loan.isFree() ? null : price(facility, candidate.borrower(), tool, span),
                warnings(facility, candidate.borrower(), tool, allocation.units(), span, lentToolIds));
    }

    private Lending lend(Candidate candidate, Placement placement, @Nullable Charges charges, List<String> warnings) {
        Stock stock = candidate.stock();
        Claim placed = placement.claim();
        UnitOut out = new UnitOut(
                placed.id(),
                stock.tool.id(),
                placed.blocked().end(),
                candidate.span().end(),
                true);
        stock.allocation = stock.allocation.with(
                placement, placed.lastingUntil(settings.overdueTerms().expectedAt(out, clock.instant())));
        return new Lending.Lent(
                steps(candidate.borrower(), stock.tool, candidate.span(), charges, placed, candidate.actor()),
                placement,
                warnings,
                stock.allocation.hasUpcomingClaims());
    }

    private @Nullable Charges price(Facility facility, Borrower borrower, Resource tool, Span span) {
        long step = PRICE_STEP.toSeconds();
        Instant from = Instant.ofEpochSecond((Math.floorDiv(span.start().getEpochSecond(), step) + 1) * step);
        boolean isSameDay = LoanCalendar.of(facility)
                .dayOf(from)
                .equals(LoanCalendar.of(facility).dayOf(span.start()));
        return book.charges(
                List.of(new RequestedResource(tool, 1)),
                Span.find(from, span.end()).filter(_ -> isSameDay).orElse(span),
                facility.zone(),
                borrower.residentId());
    }

    private List<String> warnings(
            Facility facility, Borrower borrower, Resource tool, List<UUID> units, Span span, List<UUID> lentToolIds) {
        Rules rules = tool.profile().rules();
        TimeConstraints terms = findFreeTimes.terms(facility, tool);
        Set<String> groups = Set.copyOf(borrower.groups());
        List<Enum<?>> broken = new ArrayList<>();
        if (!terms.isOpenForReturn(span.start()) || !terms.isOpenForReturn(span.end())) {
            broken.add(TimeRefusal.CLOSED);
        }
        if (terms.blackouts().stream().anyMatch(span::overlaps)) {
            broken.add(TimeRefusal.BLACKED_OUT);
        }
        if (DeskLoan.isTooLong(span, rules, LoanCalendar.of(facility))) {
            broken.add(TimeRefusal.TOO_LONG);
        }
        if (!rules.admits(groups)) {
            broken.add(BookingRefusal.LineRefusal.GROUP_REQUIRED);
        }
        checkFairUse
                .findViolation(
                        new CheckFairUse.Candidate(
                                facility,
                                List.of(new RequestedResource(tool, 1)),
                                Map.of(tool.id(), units),
                                borrower.residentId(),
                                groups,
                                span,
                                null),
                        lentToolIds)
                .ifPresent(violation -> broken.add(violation.rule()));
        return broken.stream().map(WireValues::wireValue).toList();
    }

    /// Holds, confirms and starts the booking, and makes it overdue if its time is over.
    private Bookings.NewBooking steps(
            Borrower borrower, Resource tool, Span time, @Nullable Charges charges, Claim claim, String actor) {
        Instant now = clock.instant();
        Span span = new Span(claim.blocked().start(), time.end());
        // Without the consent, the booking would count as the resident's own, and open their contact details.
        Booking.Consent consent = new Booking.Consent(Booking.Consent.By.IN_PERSON, now);
        Booking held = new Booking(
                claim.bookingId(),
                borrower.facilityId(),
                borrower.residentId(),
                borrower.details().name(),
                null,
                span,
                1,
                List.of(new Booking.Line(tool.id(), 1)),
                false,
                new BookingState.Held(now),
                actor,
                consent,
                null,
                charges,
                1,
                now);
        List<Decision.Changed> steps = new ArrayList<>(List.of(new Decision.Changed(held, BookingEvent.HELD)));
        steps.add(taken(held.confirm(null)));
        steps.add(taken(steps.getLast().booking().begin(span.start())));
        if (!span.end().isAfter(now)) {
            steps.add(taken(steps.getLast().booking().end(true, now)));
        }
        return new Bookings.NewBooking(steps, tool.profile().rules().loan() != null);
    }

    private static Decision.Changed taken(Decision step) {
        if (!(step instanceof Decision.Changed changed)) {
            throw new IllegalStateException("A new loan refused a step: " + step);
        }
        return changed;
    }
}
