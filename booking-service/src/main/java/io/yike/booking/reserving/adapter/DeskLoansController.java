package io.yike.booking.reserving.adapter;

import io.yike.booking.availability.domain.LoanCalendar;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.wire.BorrowerWire;
import io.yike.booking.reserving.Bookings;
import io.yike.booking.reserving.domain.BookingRefusal;
import io.yike.booking.reserving.domain.Charges;
import io.yike.booking.reserving.domain.DeskLoan;
import io.yike.booking.reserving.lending.DeskPlan;
import io.yike.booking.reserving.lending.DeskPlan.Lending;
import io.yike.booking.reserving.lending.LendAtDesk;
import io.yike.booking.reserving.lending.LendAtDesk.LoanResult;
import io.yike.booking.reserving.lending.LendAtDesk.Person;
import io.yike.booking.wire.Prices;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.api.DeskLoansApi;
import io.yike.contracts.booking.model.BorrowerDetailsJson;
import io.yike.contracts.booking.model.DeskLoanPreviewJson;
import io.yike.contracts.booking.model.DeskLoanUnitPreviewJson;
import io.yike.contracts.booking.model.DeskLoansJson;
import io.yike.contracts.booking.model.NewDeskLoanJson;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// HTTP endpoints for the walk-in loan.
@RestController
class DeskLoansController implements DeskLoansApi {

    private static final int FIRST_YEAR = 2000;
    private static final int LAST_YEAR = 9000;

    private final LendAtDesk lendAtDesk;
    private final Facilities facilities;
    private final BorrowerWire borrowerWire;
    private final BookingWire wire;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final Clock clock;
    private final Bookings bookings;

    DeskLoansController(
            LendAtDesk lendAtDesk,
            Facilities facilities,
            BorrowerWire borrowerWire,
            BookingWire wire,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            Clock clock,
            Bookings bookings) {
        this.lendAtDesk = lendAtDesk;
        this.facilities = facilities;
        this.borrowerWire = borrowerWire;
        this.wire = wire;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.clock = clock;
        this.bookings = bookings;
    }

    @Override
    public ResponseEntity<DeskLoansJson> lendAtDesk(String idempotencyKey, UUID facilityId, NewDeskLoanJson request) {
        Facility facility = ownFacility(facilityId);
        BorrowerDetailsJson details = request.getBorrower();
        if ((details == null) == (request.getResidentId() == null)) {
            throw Refusals.unprocessable(
                    "borrower_required", "Exactly one of residentId and borrower is required", "borrower");
        }
        return idempotency.once("lendAtDesk", idempotencyKey, List.of(facilityId, request), DeskLoansJson.class, () -> {
            Person person = details == null
                    ? new Person.Known(Objects.requireNonNull(request.getResidentId()))
                    : new Person.New(borrowerWire.details(details), Boolean.TRUE.equals(request.getNewBorrower()));
            LoanResult.Planned lent = plannedOrThrow(BorrowerWire.saved(() -> lendAtDesk.lend(
                    facility,
                    person,
                    loans(facility, request),
                    BookingWire.limit(request.getCostsAtMost()),
                    currentCaller.get().subject())));
            return ResponseEntity.status(HttpStatus.CREATED)
                    .body(new DeskLoansJson(
                            borrowerWire.wire(lent.borrower()),
                            wire.wire(lent.plan().lent().stream()
                                    .map(Lending.Lent::booking)
                                    .toList())));
        });
    }

    @Override
    public ResponseEntity<DeskLoanPreviewJson> previewDeskLoan(UUID facilityId, NewDeskLoanJson request) {
        Facility facility = ownFacility(facilityId);
        BorrowerDetailsJson details = request.getBorrower();
        DeskPlan plan = plannedOrThrow(lendAtDesk.preview(
                        facility,
                        request.getResidentId(),
                        details == null ? "" : details.getName().strip(),
                        loans(facility, request),
                        currentCaller.get().subject()))
                .plan();
        return ResponseEntity.ok(new DeskLoanPreviewJson(
                IntStream.range(0, plan.lendings().size())
                        .mapToObj(at -> preview(
                                request.getUnits().get(at).getUnitId(),
                                plan.lendings().get(at)))
                        .toList(),
                Prices.of(plan.total(Charges::fee)),
                Prices.of(plan.total(Charges::deposit))));
    }

    private static LoanResult.Planned plannedOrThrow(LoanResult result) {
        return switch (result) {
            case LoanResult.Planned planned -> planned;
            case LoanResult.Denied(var why) -> throw BookingProblems.refused(why);
        };
    }

    private DeskLoanUnitPreviewJson preview(UUID unitId, Lending result) {
        return switch (result) {
            case Lending.Lent it ->
                new DeskLoanUnitPreviewJson(unitId, it.warnings())
                        .end(WireValues.time(it.booking().span().end()));
            case Lending.NotLent it ->
                new DeskLoanUnitPreviewJson(unitId, List.of())
                        .refusal(BookingProblems.code(it.why()))
                        .end(WireValues.timeOrNull(it.end()))
                        .latestEnd(WireValues.timeOrNull(it.latestEnd()))
                        .reservation(
                                it.why() instanceof BookingRefusal.ReservedAlready(UUID id)
                                        ? wire.wire(bookings.find(id).orElseThrow())
                                        : null);
        };
    }

    private List<DeskLoan> loans(Facility facility, NewDeskLoanJson request) {
        LoanCalendar calendar = LoanCalendar.of(facility);
        LocalDate startedOn = request.getStartedOn();
        LocalDate dueOn = request.getDueOn();
        if (Stream.of(startedOn, dueOn)
                .anyMatch(day -> day != null && (day.getYear() < FIRST_YEAR || day.getYear() > LAST_YEAR))) {
            throw BookingProblems.refused(BookingRefusal.LoanRefusal.LOAN_DATES_INVALID);
        }
        Instant startedAt = startedOn == null ? null : calendar.startOn(startedOn, clock.instant());
        Instant due = dueOn == null ? null : calendar.endOn(dueOn);
        return request.getUnits().stream()
                .<DeskLoan>map(unit -> {
                    Instant end = unit.getEnd() == null ? due : WireValues.instant("units.end", unit.getEnd());
                    return startedAt == null
                            ? new DeskLoan.WalkIn(
                                    unit.getUnitId(),
                                    end,
                                    Boolean.TRUE.equals(request.getFree()),
                                    Boolean.TRUE.equals(request.getBesidesReservation()))
                            : new DeskLoan.Earlier(unit.getUnitId(), startedAt, end);
                })
                .toList();
    }

    private Facility ownFacility(UUID facilityId) {
        Caller caller = currentCaller.get();
        caller.require(Role.KEEPER);
        return facilities
                .find(facilityId)
                .filter(_ -> Refusals.isKeeperOf(caller, facilityId))
                .orElseThrow(Refusals::notFound);
    }
}
