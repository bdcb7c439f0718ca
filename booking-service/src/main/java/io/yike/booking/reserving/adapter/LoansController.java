package io.yike.booking.reserving.adapter;

import io.yike.booking.BookingSettings;
import io.yike.booking.availability.FindFreeTimes.RequestedResource;
import io.yike.booking.availability.domain.LoanCalendar;
import io.yike.booking.availability.domain.TimeRefusal;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.facilities.wire.Guests;
import io.yike.booking.reserving.Book;
import io.yike.booking.reserving.ChangeEnd;
import io.yike.booking.reserving.ConfirmBooking;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.Charges;
import io.yike.booking.reserving.lending.LoanDays;
import io.yike.booking.reserving.lending.RenewLoan;
import io.yike.booking.wire.Prices;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.api.LoansApi;
import io.yike.contracts.booking.model.BookingJson;
import io.yike.contracts.booking.model.LoanDayJson;
import io.yike.contracts.booking.model.LoanDayListJson;
import io.yike.contracts.booking.model.NewBookingJson;
import io.yike.contracts.booking.model.NewLineJson;
import io.yike.contracts.booking.model.NewLoanJson;
import io.yike.contracts.booking.model.RenewalJson;
import io.yike.contracts.booking.model.RenewalTermsJson;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.time.Span;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import java.net.URI;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// HTTP endpoints for loans that count in days.
@RestController
class LoansController implements LoansApi {

    /// Later days are beyond every booking horizon, and may be beyond the range of times.
    private static final int LAST_YEAR = 9000;

    private final Facilities facilities;
    private final Resources resources;
    private final LoanDays loanDays;
    private final RenewLoan renewLoan;
    private final Book book;
    private final BookingAccess access;
    private final BookingWire wire;
    private final BookingSettings settings;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final Clock clock;

    LoansController(
            Facilities facilities,
            Resources resources,
            LoanDays loanDays,
            RenewLoan renewLoan,
            Book book,
            BookingAccess access,
            BookingWire wire,
            BookingSettings settings,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            Clock clock) {
        this.facilities = facilities;
        this.resources = resources;
        this.loanDays = loanDays;
        this.renewLoan = renewLoan;
        this.book = book;
        this.access = access;
        this.wire = wire;
        this.settings = settings;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<LoanDayListJson> listLoanDays(UUID resourceId, @Nullable LocalDate from, Integer quantity) {
        Resource tool = resources.find(resourceId).filter(Guests::isVisible).orElseThrow(Refusals::notFound);
        Set<UUID> own =
                Guests.isGuest() ? Set.of() : BookingRequests.partyIds(currentCaller.get(), Role.RESIDENT, "resident");
        return days(
                new RequestedResource(tool, quantity),
                from,
                own.size() == 1 ? own.iterator().next() : null,
                null);
    }

    @Override
    public ResponseEntity<LoanDayListJson> listLoanDaysForMove(UUID bookingId, @Nullable LocalDate from) {
        Booking booking = access.forOwnerOrAgent(bookingId);
        return Boolean.TRUE.equals(wire.wire(booking).getByDays())
                ? days(book.requestedLines(booking).getFirst(), from, booking.residentId(), bookingId)
                : ResponseEntity.ok(new LoanDayListJson(List.of()));
    }

    private ResponseEntity<LoanDayListJson> days(
            RequestedResource wanted,
            @Nullable LocalDate from,
            @Nullable UUID residentId,
            @Nullable UUID ignoredBookingId) {
        Facility facility = facilities.find(wanted.resource().facilityId()).orElseThrow();
        return ResponseEntity.ok(new LoanDayListJson(
                loanDays.list(facility, wanted, from, residentId, ignoredBookingId).stream()
                        .map(day -> {
                            Charges charges =
                                    Objects.requireNonNullElse(day.charges(), Charges.none(settings.currency()));
                            return new LoanDayJson(
                                    day.day(),
                                    WireValues.time(day.span().start()),
                                    WireValues.time(day.span().end()),
                                    day.isFree(),
                                    Prices.of(charges.fee()),
                                    Prices.of(charges.deposit()));
                        })
                        .toList()));
    }

    @Override
    public ResponseEntity<BookingJson> bookLoan(String idempotencyKey, UUID resourceId, NewLoanJson loan) {
        currentCaller.get().require(Role.RESIDENT, Role.KEEPER, Role.AGENT);
        Resource tool = resources.find(resourceId).orElseThrow(Refusals::notFound);
        Caller caller = access.booker(loan.getResidentId(), loan.getConsent());
        if (!caller.has(Role.RESIDENT) && !caller.has(Role.AGENT)) {
            Refusals.requireKeeper(caller, tool.facilityId());
        }
        return idempotency.once("bookLoan", idempotencyKey, List.of(resourceId, loan), BookingJson.class, () -> {
            Span span = timeOn(tool, loan.getDay());
            NewBookingJson request = new NewBookingJson(
                            WireValues.time(span.start()),
                            WireValues.time(span.end()),
                            List.of(new NewLineJson(resourceId).quantity(loan.getQuantity())))
                    .residentId(loan.getResidentId())
                    .residentName(loan.getResidentName())
                    .consent(loan.getConsent());
            Booking held = BookingProblems.bookingOrThrow(book.bookByDays(BookingRequests.request(caller, request)));
            return ResponseEntity.created(URI.create("/v1/bookings/" + held.id()))
                    .body(wire.wire(held));
        });
    }

    private Span timeOn(Resource tool, LocalDate day) {
        if (tool.profile().rules().loan() == null) {
            throw Refusals.unprocessable("resource_unknown", "The resource is not lent by days", "resourceId");
        }
        Facility facility = facilities.find(tool.facilityId()).orElseThrow();
        boolean isLater = day.isAfter(LoanCalendar.of(facility).dayOf(clock.instant()));
        if (day.getYear() < 0 || day.getYear() > LAST_YEAR) {
            throw BookingProblems.refused(isLater ? TimeRefusal.TOO_FAR_AHEAD : TimeRefusal.TOO_SOON);
        }
        return loanDays.timeOn(facility, tool, day)
                .orElseThrow(() -> BookingProblems.refused(isLater ? TimeRefusal.CLOSED : TimeRefusal.TOO_SOON));
    }

    @Override
    public ResponseEntity<RenewalTermsJson> getRenewalTerms(UUID bookingId) {
        RenewLoan.RenewalTerms terms =
                renewLoan.terms(bookingId, access.isStaff(access.forOwnerAgentOrOperator(bookingId)));
        return ResponseEntity.ok(new RenewalTermsJson(
                        Prices.of(Objects.requireNonNullElse(terms.fee(), Money.zero(settings.currency()))),
                        terms.renewalsLeft())
                .end(WireValues.timeOrNull(terms.end()))
                .refusal(BookingProblems.code(terms.refusal())));
    }

    @Override
    public ResponseEntity<BookingJson> renewLoan(UUID bookingId, RenewalJson renewal) {
        boolean byStaff = access.isStaff(access.forOwnerAgentOrOperator(bookingId));
        ConfirmBooking.PaymentChoice payment = BookingsController.paymentChoice(renewal.getPayment());
        return ResponseEntity.ok(wire.wire(BookingProblems.bookingOrThrow(renewLoan.renew(
                bookingId,
                WireValues.instant("end", renewal.getEnd()),
                byStaff,
                Boolean.TRUE.equals(renewal.getFree()),
                payment == null
                        ? null
                        : new ChangeEnd.PaymentOffer(payment, BookingWire.limit(renewal.getCostsAtMost()))))));
    }
}
