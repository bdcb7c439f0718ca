package io.yike.booking.reserving.adapter;

import io.yike.booking.BookingSettings;
import io.yike.booking.availability.domain.LoanCalendar;
import io.yike.booking.facilities.Borrowers;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.domain.Borrower;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.wire.BorrowerWire;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingRefusal;
import io.yike.booking.reserving.domain.Charges;
import io.yike.booking.reserving.domain.DeskLoan;
import io.yike.booking.reserving.lending.LendAtDesk;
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
import io.yike.payments.Money;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.RestController;

/// HTTP endpoints for the walk-in loan. The preview makes the same loan and rolls it back, so both follow one rule.
@RestController
class DeskLoansController implements DeskLoansApi {

    private static final int FIRST_YEAR = 2000;
    private static final int LAST_YEAR = 9000;

    private final LendAtDesk lendAtDesk;
    private final Facilities facilities;
    private final Borrowers borrowers;
    private final BorrowerWire borrowerWire;
    private final BookingWire wire;
    private final BookingSettings settings;
    private final Idempotency idempotency;
    private final TransactionTemplate transactions;
    private final CurrentCaller currentCaller;
    private final Clock clock;

    DeskLoansController(
            LendAtDesk lendAtDesk,
            Facilities facilities,
            Borrowers borrowers,
            BorrowerWire borrowerWire,
            BookingWire wire,
            BookingSettings settings,
            Idempotency idempotency,
            TransactionTemplate transactions,
            CurrentCaller currentCaller,
            Clock clock) {
        this.lendAtDesk = lendAtDesk;
        this.facilities = facilities;
        this.borrowers = borrowers;
        this.borrowerWire = borrowerWire;
        this.wire = wire;
        this.settings = settings;
        this.idempotency = idempotency;
        this.transactions = transactions;
        this.currentCaller = currentCaller;
        this.clock = clock;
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
            Borrower borrower = details == null
                    ? knownBorrower(facility, Objects.requireNonNull(request.getResidentId()))
                    : BorrowerWire.saved(() -> borrowers.add(facilityId, borrowerWire.details(details)));
            List<LendAtDesk.Lending> results = lend(facility, borrower, request);
            List<Booking> lent = results.stream()
                    .map(result -> switch (result) {
                        case LendAtDesk.Lending.Lent it -> it.booking();
                        case LendAtDesk.Lending.NotLent it -> throw BookingProblems.refused(it.why());
                    })
                    .toList();
            Money cash = total(results, Charges::fee).plus(total(results, Charges::deposit));
            if (!BookingWire.limit(request.getCostsAtMost()).allows(cash)) {
                throw BookingProblems.refused(new BookingRefusal.CostsMore(cash));
            }
            return ResponseEntity.status(HttpStatus.CREATED)
                    .body(new DeskLoansJson(borrowerWire.wire(borrower), wire.wire(lent)));
        });
    }

    @Override
    public ResponseEntity<DeskLoanPreviewJson> previewDeskLoan(UUID facilityId, NewDeskLoanJson request) {
        Facility facility = ownFacility(facilityId);
        UUID residentId = request.getResidentId();
        List<LendAtDesk.Lending> results = Objects.requireNonNull(transactions.execute(transaction -> {
            transaction.setRollbackOnly();
            return lend(
                    facility,
                    residentId == null
                            ? borrowers.add(facilityId, new Borrower.Details("Preview", null, null))
                            : knownBorrower(facility, residentId),
                    request);
        }));
        return ResponseEntity.ok(new DeskLoanPreviewJson(
                IntStream.range(0, results.size())
                        .mapToObj(at -> preview(request.getUnits().get(at).getUnitId(), results.get(at)))
                        .toList(),
                Prices.of(total(results, Charges::fee)),
                Prices.of(total(results, Charges::deposit))));
    }

    private static DeskLoanUnitPreviewJson preview(UUID unitId, LendAtDesk.Lending result) {
        return switch (result) {
            case LendAtDesk.Lending.Lent it ->
                new DeskLoanUnitPreviewJson(unitId, it.warnings())
                        .end(WireValues.time(it.booking().span().end()));
            case LendAtDesk.Lending.NotLent it ->
                new DeskLoanUnitPreviewJson(unitId, List.of())
                        .refusal(BookingProblems.code(it.why()))
                        .end(WireValues.timeOrNull(it.end()))
                        .latestEnd(WireValues.timeOrNull(it.latestEnd()));
        };
    }

    private List<LendAtDesk.Lending> lend(Facility facility, Borrower borrower, NewDeskLoanJson request) {
        LoanCalendar calendar = LoanCalendar.of(facility);
        LocalDate startedOn = request.getStartedOn();
        LocalDate dueOn = request.getDueOn();
        if (Stream.of(startedOn, dueOn)
                .anyMatch(day -> day != null && (day.getYear() < FIRST_YEAR || day.getYear() > LAST_YEAR))) {
            throw BookingProblems.refused(BookingRefusal.LoanRefusal.LOAN_DATES_INVALID);
        }
        Instant startedAt = startedOn == null ? null : calendar.startOn(startedOn, clock.instant());
        Instant due = dueOn == null ? null : calendar.endOn(dueOn);
        List<LendAtDesk.Request> wanted = request.getUnits().stream()
                .map(unit -> new DeskLoan(
                        unit.getUnitId(),
                        startedAt,
                        unit.getEnd() == null ? due : WireValues.instant("units.end", unit.getEnd()),
                        Boolean.TRUE.equals(request.getFree())))
                .map(loan -> new LendAtDesk.Request(borrower, loan))
                .toList();
        return lendAtDesk.lend(facility, wanted, currentCaller.get().subject());
    }

    private Money total(List<LendAtDesk.Lending> results, Function<Charges, Money> part) {
        return results.stream()
                .flatMap(result -> result instanceof LendAtDesk.Lending.Lent it
                        ? Stream.ofNullable(it.booking().charges())
                        : Stream.<Charges>empty())
                .map(part)
                .reduce(Money.zero(settings.currency()), Money::plus);
    }

    private Borrower knownBorrower(Facility facility, UUID residentId) {
        return borrowers
                .findLocked(facility.id(), residentId)
                .orElseThrow(() ->
                        Refusals.unprocessable("borrower_unknown", "The facility has no such borrower", "residentId"));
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
