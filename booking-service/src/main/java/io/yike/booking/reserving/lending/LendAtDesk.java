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
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.facilities.domain.Rules;
import io.yike.booking.reserving.Book;
import io.yike.booking.reserving.BookingConsequences;
import io.yike.booking.reserving.Bookings;
import io.yike.booking.reserving.CheckFairUse;
import io.yike.booking.reserving.Claims;
import io.yike.booking.reserving.CounterPayments;
import io.yike.booking.reserving.ReassignUnits;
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
import io.yike.kit.deadline.Deadlines;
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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

@Component
public class LendAtDesk {

    /// A loan is priced from the next multiple of this, so that its price holds while the keeper takes the cash.
    private static final Duration PRICE_STEP = Duration.ofMinutes(15);

    /// The most loans that one statement stores, so that it ends well within the statement timeout.
    private static final int BATCH_SIZE = 1_000;

    private final Resources resources;
    private final Bookings bookings;
    private final Claims claims;
    private final CheckFairUse checkFairUse;
    private final FindFreeTimes findFreeTimes;
    private final CounterPayments counterPayments;
    private final BookingConsequences consequences;
    private final Deadlines deadlines;
    private final BookingSettings settings;
    private final Ids ids;
    private final Clock clock;
    private final Book book;

    LendAtDesk(
            Resources resources,
            Bookings bookings,
            Claims claims,
            CheckFairUse checkFairUse,
            FindFreeTimes findFreeTimes,
            CounterPayments counterPayments,
            BookingConsequences consequences,
            Deadlines deadlines,
            BookingSettings settings,
            Ids ids,
            Clock clock,
            Book book) {
        this.resources = resources;
        this.bookings = bookings;
        this.claims = claims;
        this.checkFairUse = checkFairUse;
        this.findFreeTimes = findFreeTimes;
        this.counterPayments = counterPayments;
        this.consequences = consequences;
        this.deadlines = deadlines;
        this.settings = settings;
        this.ids = ids;
        this.clock = clock;
        this.book = book;
    }

    /// What became of one unit.
    public sealed interface Lending {

        /// The unit is handed out.
        ///
        /// @param warnings the codes of the rules that would refuse a resident's own booking
        record Lent(Booking booking, List<String> warnings) implements Lending {}

        /// The unit stays where it is.
        ///
        /// @param end when it would have been due, if that is known
        /// @param latestEnd the latest end that other bookings allow, if they are the reason and allow any
        record NotLent(
                BookingRefusal why,
                @Nullable Instant end,
                @Nullable Instant latestEnd) implements Lending {

            NotLent(BookingRefusal why) {
                this(why, null, null);
            }
        }
    }

    /// A unit for a borrower whose record the caller has locked.
    public record Request(Borrower borrower, DeskLoan loan) {}

    /// A loan that is decided, and not stored yet.
    private record NewLoan(Bookings.NewBooking steps, Placement placement) {

        Booking booking() {
            return steps.booking();
        }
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

    /// Lends the units in this order, and returns what became of each. Earlier loans are stored together, so their
    /// statements do not grow with each loan.
    @Transactional(propagation = Propagation.MANDATORY)
    public List<Lending> lend(Facility facility, List<Request> requests, String actor) {
        List<UUID> unitIds =
                requests.stream().map(request -> request.loan().unitId()).toList();
        Map<UUID, Stock> stockByUnit = lock(
                facility,
                unitIds,
                requests.stream().anyMatch(request -> request.loan().startedAt() != null));
        Set<UUID> out = new HashSet<>(claims.bookingIdsByUnit(unitIds).keySet());
        List<NewLoan> unsaved = new ArrayList<>();
        List<Lending> results = new ArrayList<>();
        for (Request request : requests) {
            Stock stock = stockByUnit.get(request.loan().unitId());
            results.add(
                    stock == null
                            ? new Lending.NotLent(new BookingRefusal.UnitUnknown(results.size()))
                            : decide(facility, request, stock, out, unsaved, actor));
            // Fair use counts the stored bookings, and applies to a loan that begins now.
            if (request.loan().startedAt() == null || results.size() == requests.size()) {
                store(facility, unsaved, stockByUnit, actor);
                unsaved.clear();
            }
        }
        return results;
    }

    /// Locks the units' tools, and returns them by unit id.
    private Map<UUID, Stock> lock(Facility facility, List<UUID> unitIds, boolean mayDelayBookings) {
        Map<UUID, UUID> toolIdByUnit = resources.idsByUnit(facility.id(), unitIds);
        Set<UUID> toolIds = Set.copyOf(toolIdByUnit.values());
        if (mayDelayBookings) {
            // The bookings that may be delayed come before the units in the lock order.
            bookings.lockAll(claims.active(toolIds, clock.instant(), Instant.EPOCH).stream()
                    .filter(claim -> !claim.out())
                    .map(Claim::bookingId)
                    .toList());
        }
        Map<UUID, List<UUID>> units = claims.lockUnits(toolIds);
        Instant now = clock.instant();
        Map<UUID, List<Claim>> expected = byTool(claims.active(toolIds, now, now.plus(settings.overdueFor())));
        Map<UUID, List<Claim>> stored = byTool(claims.active(toolIds, now, Instant.EPOCH));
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

    /// Decides on one loan. If the unit is lent, it notes that in `stock`, `out` and `unsaved`.
    private Lending decide(
            Facility facility, Request request, Stock stock, Set<UUID> out, List<NewLoan> unsaved, String actor) {
        Borrower borrower = request.borrower();
        DeskLoan loan = request.loan();
        Resource tool = stock.tool;
        DeskAllocation allocation = stock.allocation;
        Instant now = clock.instant();
        Rules rules = tool.profile().rules();
        LoanCalendar calendar = LoanCalendar.of(facility);
        if (out.contains(loan.unitId())) {
            return new Lending.NotLent(BookingRefusal.UnitRefusal.UNIT_IS_OUT);
        }
        if (tool.retired() || !stock.usableUnits.contains(loan.unitId())) {
            return new Lending.NotLent(BookingRefusal.LoanRefusal.UNIT_OUT_OF_SERVICE);
        }
        Span span = loan.time(rules, calendar, now).orElse(null);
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
        Optional<Placement> placement = allocation
                .place(claim)
                .or(() -> loan.startedAt() == null ? Optional.empty() : Optional.of(allocation.force(claim)));
        if (placement.isEmpty()) {
            return new Lending.NotLent(
                    BookingRefusal.UnitRefusal.UNIT_NEEDED,
                    span.end(),
                    allocation
                            .latestEnd(claim)
                            .flatMap(end -> Span.find(now, end.minus(rules.bufferAfter())))
                            .map(calendar::lastClosingIn)
                            .orElse(null));
        }
        List<String> warnings = new ArrayList<>(
                loan.startedAt() == null ? warnings(facility, borrower, tool, allocation.units(), span) : List.of());
        if (!placement.get().delayed().isEmpty()) {
            warnings.add("delays_booking");
        }
        Charges charges = loan.isFree() || loan.startedAt() != null ? null : price(facility, borrower, tool, span);
        Claim placed = placement.get().claim();
        NewLoan lent = new NewLoan(steps(borrower, tool, span, charges, placed, actor), placement.get());
        stock.allocation = allocation.with(
                placement.get(), Claims.asActive(placed, span.end(), now, now.plus(settings.overdueFor())));
        out.add(loan.unitId());
        unsaved.add(lent);
        return new Lending.Lent(lent.booking(), warnings);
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

    private List<String> warnings(Facility facility, Borrower borrower, Resource tool, List<UUID> units, Span span) {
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
                .findViolation(new CheckFairUse.Candidate(
                        facility,
                        List.of(new RequestedResource(tool, 1)),
                        Map.of(tool.id(), units),
                        borrower.residentId(),
                        groups,
                        span,
                        null))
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

    /// Stores the loans. Only their last state gets deadlines, so an earlier loan causes no no-show and no past
    /// reminder.
    private void store(Facility facility, List<NewLoan> loans, Map<UUID, Stock> stockByUnit, String actor) {
        Map<UUID, Claim> lastMoves = new HashMap<>();
        loans.forEach(loan -> loan.placement().moves().forEach(moved -> lastMoves.put(moved.id(), moved)));
        claims.change(lastMoves.values());
        loans.stream().gather(Gatherers.windowFixed(BATCH_SIZE)).forEach(batch -> insert(facility, batch, actor));
        loans.stream()
                .flatMap(loan -> loan.placement().delayed().stream())
                .distinct()
                .flatMap(id -> bookings.findLocked(id).stream())
                .forEach(bookings::markDelayed);
        Instant now = clock.instant();
        for (NewLoan loan : loans) {
            consequences.scheduleEnd(loan.booking(), true);
            if (loan.booking().state() instanceof BookingState.Overdue) {
                // Without an upcoming booking, there is nothing to reassign until the unit is later than assumed.
                Stock stock = Objects.requireNonNull(
                        stockByUnit.get(loan.placement().claim().unitId()));
                boolean isUrgent = stock.allocation.hasUpcomingClaims()
                        || loan.placement().claim().blocked().end().isAfter(now);
                deadlines.set(
                        ReassignUnits.LATE,
                        loan.booking().id().toString(),
                        isUrgent ? now : now.plus(settings.overdueFor()));
            }
        }
    }

    private void insert(Facility facility, List<NewLoan> loans, String actor) {
        bookings.add(loans.stream().map(NewLoan::steps).toList());
        claims.add(loans.stream().map(loan -> loan.placement().claim()).toList());
        claims.handOut(
                loans.stream()
                        .map(loan -> new Claims.HandOut(
                                ids.next(),
                                loan.placement().claim(),
                                loan.booking().span().start()))
                        .toList(),
                actor);
        for (NewLoan loan : loans) {
            Charges charges = loan.booking().charges();
            if (charges != null) {
                counterPayments.receive(loan.booking(), charges);
            }
        }
        consequences.issueCodes(
                facility.id(),
                loans.stream()
                        .map(NewLoan::booking)
                        .filter(booking -> booking.state() instanceof BookingState.InUse)
                        .toList());
    }
}
