package io.yike.booking.reserving.adapter;

import io.yike.booking.payments.Method;
import io.yike.booking.reserving.Book;
import io.yike.booking.reserving.Bookings;
import io.yike.booking.reserving.CancelBooking;
import io.yike.booking.reserving.ChangeBooking;
import io.yike.booking.reserving.ConfirmBooking;
import io.yike.booking.reserving.MoveBooking;
import io.yike.booking.reserving.desk.AttendVisit;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingRefusal;
import io.yike.booking.reserving.domain.KeeperRefusal;
import io.yike.contracts.booking.api.BookingsApi;
import io.yike.contracts.booking.model.BookingJson;
import io.yike.contracts.booking.model.BookingPageJson;
import io.yike.contracts.booking.model.BookingStateJson;
import io.yike.contracts.booking.model.CancellationJson;
import io.yike.contracts.booking.model.ConfirmationJson;
import io.yike.contracts.booking.model.NewBookingJson;
import io.yike.contracts.booking.model.NewRefusalJson;
import io.yike.contracts.booking.model.NewTimeJson;
import io.yike.contracts.booking.model.PaymentJson;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.time.Span;
import io.yike.kit.wire.WireValues;
import io.yike.mandates.Mandates;
import io.yike.payments.paidfirst.PaidFirst;
import java.net.URI;
import java.time.OffsetDateTime;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class BookingsController implements BookingsApi {

    private final Book book;
    private final ConfirmBooking confirmBooking;
    private final MoveBooking moveBooking;
    private final CancelBooking cancelBooking;
    private final ChangeBooking changeBooking;
    private final Bookings bookings;
    private final Mandates mandates;
    private final BookingAccess access;
    private final BookingWire wire;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final AttendVisit attendVisit;

    BookingsController(
            Book book,
            ConfirmBooking confirmBooking,
            MoveBooking moveBooking,
            CancelBooking cancelBooking,
            ChangeBooking changeBooking,
            Bookings bookings,
            Mandates mandates,
            BookingAccess access,
            BookingWire wire,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            AttendVisit attendVisit) {
        this.attendVisit = attendVisit;
        this.book = book;
        this.confirmBooking = confirmBooking;
        this.moveBooking = moveBooking;
        this.cancelBooking = cancelBooking;
        this.changeBooking = changeBooking;
        this.bookings = bookings;
        this.mandates = mandates;
        this.access = access;
        this.wire = wire;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<BookingJson> createBooking(String idempotencyKey, NewBookingJson request) {
        currentCaller.get().require(Role.RESIDENT, Role.KEEPER, Role.AGENT);
        Caller caller = access.booker(request);
        return idempotency.once("createBooking", idempotencyKey, request, BookingJson.class, () -> {
            BookingJson booking = VisitWire.withoutNote(
                    wire.wire(BookingProblems.bookingOrThrow(book.book(BookingRequests.request(caller, request)))));
            return ResponseEntity.created(URI.create("/v1/bookings/" + booking.getBookingId()))
                    .body(booking);
        });
    }

    @Override
    public ResponseEntity<BookingPageJson> listBookings(
            @Nullable BookingStateJson state,
            @Nullable UUID facilityId,
            @Nullable OffsetDateTime from,
            @Nullable OffsetDateTime until,
            @Nullable UUID residentId,
            @Nullable String cursor,
            Integer limit,
            @Nullable Boolean open) {
        Caller caller = mandates.listingFor(residentId, currentCaller.get());
        caller.require(Role.RESIDENT, Role.KEEPER, Role.WORKER, Role.OPERATOR);
        Bookings.Filter filter = new Bookings.Filter(
                caller.has(Role.OPERATOR),
                BookingRequests.partyIds(caller, Role.RESIDENT, "resident"),
                BookingRequests.partyIds(caller, Role.KEEPER, "facility"),
                BookingAccess.servicesOf(caller),
                state == null ? null : state.getValue(),
                facilityId,
                WireValues.instantOrNull("from", from),
                WireValues.instantOrNull("until", until),
                residentId,
                open);
        var page = Page.of(
                limit,
                fetchLimit -> bookings.list(filter, Page.after(cursor), fetchLimit),
                booking -> new Cursor(booking.createdAt(), booking.id()));
        return ResponseEntity.ok(new BookingPageJson(wire.wire(page.items())).nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<BookingJson> getBooking(UUID bookingId) {
        return ResponseEntity.ok(wire.wire(access.forWorkerOr(access::forReader, bookingId)));
    }

    @Override
    public ResponseEntity<BookingJson> changeTime(UUID bookingId, NewTimeJson time) {
        boolean byStaff = access.isStaff(access.forOwnerAgentOrOperator(bookingId));
        Span to = BookingRequests.span(time.getStart(), time.getEnd());
        return ResponseEntity.ok(wire.wire(BookingProblems.bookingOrThrow(
                byStaff
                        ? moveBooking.moveAsStaff(
                                bookingId,
                                to,
                                agreement(time),
                                currentCaller.get().subject())
                        : moveBooking.move(bookingId, to, agreement(time)))));
    }

    @Override
    public ResponseEntity<BookingJson> confirmBooking(UUID bookingId, @Nullable ConfirmationJson confirmation) {
        Booking booking = access.forWorkerOr(access::forOwnerOrAgent, bookingId);
        ConfirmBooking.PaymentChoice paymentChoice = paymentChoice(confirmation);
        if (access.isOnlyWorker(booking)) {
            if (paymentChoice == null || paymentChoice.method() != Method.CASH) {
                throw BookingProblems.refused(BookingRefusal.PaymentRefusal.PAYMENT_METHOD_NOT_OFFERED);
            }
            return ResponseEntity.ok(wire.wire(BookingProblems.bookingOrThrow(
                    attendVisit.takeCash(bookingId, currentCaller.get().subject()))));
        }
        boolean byKeeper = access.isKeeper(booking);
        return ResponseEntity.ok(wire.wire(BookingProblems.bookingOrThrow(
                isPaidLater(confirmation)
                        ? confirmBooking.confirmUnpaid(bookingId, byKeeper)
                        : confirmBooking.confirm(bookingId, paymentChoice, byKeeper))));
    }

    /// Whether the caller asks to pay at the counter, and names no payment.
    static boolean isPaidLater(@Nullable ConfirmationJson confirmation) {
        return confirmation != null
                && confirmation.getPayment() == null
                && Boolean.TRUE.equals(confirmation.getPayAtCounter());
    }

    static ConfirmBooking.@Nullable PaymentChoice paymentChoice(@Nullable ConfirmationJson confirmation) {
        return paymentChoice(confirmation == null ? null : confirmation.getPayment());
    }

    private static MoveBooking.Agreement agreement(NewTimeJson time) {
        return new MoveBooking.Agreement(
                paymentChoice(time.getPayment()),
                BookingWire.limit(time.getCostsAtMost()),
                BookingWire.limit(time.getKeptAtMost()));
    }

    static ConfirmBooking.@Nullable PaymentChoice paymentChoice(@Nullable PaymentJson payment) {
        if (payment == null) {
            return null;
        }
        Method method = WireValues.constant(Method.class, payment.getMethod().getValue());
        return method == Method.PROVIDER && Boolean.TRUE.equals(payment.getCheckout())
                ? new ConfirmBooking.PaymentChoice(Method.CHECKOUT, PaidFirst.TOKEN)
                : new ConfirmBooking.PaymentChoice(method, Objects.requireNonNullElse(payment.getToken(), ""));
    }

    @Override
    public ResponseEntity<BookingJson> approveBooking(UUID bookingId) {
        access.forKeeper(bookingId);
        return ResponseEntity.ok(wire.wire(
                BookingProblems.bookingOrThrow(changeBooking.change(bookingId, booking -> booking.approve()))));
    }

    @Override
    public ResponseEntity<BookingJson> refuseBooking(UUID bookingId, NewRefusalJson refusal) {
        access.forKeeper(bookingId);
        KeeperRefusal why =
                WireValues.constant(KeeperRefusal.class, refusal.getReason().getValue());
        return ResponseEntity.ok(wire.wire(BookingProblems.bookingOrThrow(
                changeBooking.change(bookingId, booking -> booking.refuse(why, refusal.getNote())))));
    }

    @Override
    public ResponseEntity<BookingJson> cancelBooking(UUID bookingId, @Nullable CancellationJson cancellation) {
        boolean byStaff = access.isStaff(access.forOwnerAgentOrOperator(bookingId));
        return ResponseEntity.ok(wire.wire(BookingProblems.bookingOrThrow(
                byStaff
                        ? cancelBooking.cancelAsStaff(
                                bookingId, currentCaller.get().subject(), BookingWire.reason(cancellation))
                        : cancelBooking.cancel(bookingId, BookingWire.keptAtMost(cancellation)))));
    }
}
