package io.yike.booking.reserving.adapter;

import io.yike.booking.reserving.Book;
import io.yike.booking.reserving.BookSeries;
import io.yike.booking.reserving.BookSeries.SeriesDecision;
import io.yike.booking.reserving.CancelBooking;
import io.yike.booking.reserving.ConfirmSeries;
import io.yike.booking.reserving.CounterPayments;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.Charges;
import io.yike.booking.reserving.domain.Decision;
import io.yike.booking.reserving.domain.KeeperRefusal;
import io.yike.booking.wire.Prices;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.api.SeriesApi;
import io.yike.contracts.booking.model.BookingStateJson;
import io.yike.contracts.booking.model.CancellationJson;
import io.yike.contracts.booking.model.CancellationTermsJson;
import io.yike.contracts.booking.model.ConfirmationJson;
import io.yike.contracts.booking.model.NewRefusalJson;
import io.yike.contracts.booking.model.NewSeriesJson;
import io.yike.contracts.booking.model.OccurrenceJson;
import io.yike.contracts.booking.model.SeriesJson;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class SeriesController implements SeriesApi {

    private final BookSeries bookSeries;
    private final CancelBooking cancelBooking;
    private final BookingAccess access;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final ConfirmSeries confirmSeries;
    private final CounterPayments counterPayments;

    SeriesController(
            BookSeries bookSeries,
            CancelBooking cancelBooking,
            BookingAccess access,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            ConfirmSeries confirmSeries,
            CounterPayments counterPayments) {
        this.bookSeries = bookSeries;
        this.cancelBooking = cancelBooking;
        this.access = access;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.confirmSeries = confirmSeries;
        this.counterPayments = counterPayments;
    }

    @Override
    public ResponseEntity<SeriesJson> createSeries(String idempotencyKey, NewSeriesJson request) {
        currentCaller.get().require(Role.RESIDENT, Role.KEEPER, Role.AGENT);
        Caller caller = access.booker(request.getBooking());
        return idempotency.once("createSeries", idempotencyKey, request, SeriesJson.class, () -> {
            Book.Request first = BookingRequests.request(caller, request.getBooking());
            return switch (bookSeries.book(
                    first, request.getRecurrence(), facilityId -> Refusals.isKeeperOf(caller, facilityId))) {
                case SeriesDecision.Booked(UUID seriesId, var occurrences) ->
                    ResponseEntity.status(HttpStatus.CREATED)
                            .body(new SeriesJson(
                                    seriesId,
                                    occurrences.stream()
                                            .map(SeriesController::wire)
                                            .toList()));
                case SeriesDecision.NoneBooked(var why) -> throw BookingProblems.refused(why);
                case SeriesDecision.BadRule(var why) ->
                    throw Refusals.unprocessable(
                            WireValues.wireValue(why),
                            switch (why) {
                                case RECURRENCE_NOT_UNDERSTOOD -> "The recurrence rule is not supported";
                                case RECURRENCE_WITHOUT_END -> "The recurrence rule has no end";
                                case RECURRENCE_TOO_LONG -> "The recurrence rule has too many occurrences";
                            },
                            "recurrence");
            };
        });
    }

    @Override
    public ResponseEntity<SeriesJson> getSeries(UUID seriesId) {
        return ResponseEntity.ok(wire(seriesId, access.readableSeries(seriesId)));
    }

    @Override
    public ResponseEntity<SeriesJson> confirmSeries(UUID seriesId, @Nullable ConfirmationJson confirmation) {
        boolean byKeeper = access.isKeeper(access.changeableSeries(seriesId).getFirst());
        confirmSeries
                .confirm(
                        seriesId,
                        BookingsController.paymentChoice(confirmation),
                        BookingsController.isPaidLater(confirmation),
                        byKeeper)
                .ifPresent(why -> {
                    throw BookingProblems.refused(why);
                });
        return getSeries(seriesId);
    }

    @Override
    public ResponseEntity<SeriesJson> approveSeries(UUID seriesId) {
        access.requireKeeperOfSeries(seriesId);
        confirmSeries.decide(seriesId, Booking::approve);
        return getSeries(seriesId);
    }

    @Override
    public ResponseEntity<SeriesJson> refuseSeries(UUID seriesId, NewRefusalJson refusal) {
        access.requireKeeperOfSeries(seriesId);
        KeeperRefusal why =
                WireValues.constant(KeeperRefusal.class, refusal.getReason().getValue());
        confirmSeries.decide(seriesId, booking -> booking.refuse(why, refusal.getNote()));
        return getSeries(seriesId);
    }

    @Override
    public ResponseEntity<SeriesJson> cancelSeries(UUID seriesId, @Nullable CancellationJson cancellation) {
        boolean byKeeper = access.isKeeper(access.changeableSeries(seriesId).getFirst());
        cancelBooking
                .cancelSeries(
                        seriesId, byKeeper, BookingWire.keptAtMost(cancellation), BookingWire.reason(cancellation))
                .ifPresent(why -> {
                    throw BookingProblems.refused(why);
                });
        return getSeries(seriesId);
    }

    @Override
    public ResponseEntity<CancellationTermsJson> getSeriesCancellationTerms(UUID seriesId) {
        var series = access.changeableSeries(seriesId);
        return ResponseEntity.ok(
                BookingWire.wire(cancelBooking.seriesTerms(series, access.isKeeper(series.getFirst()))));
    }

    private SeriesJson wire(UUID seriesId, List<Booking> bookings) {
        Set<UUID> unpaid =
                Refusals.isKeeperOf(currentCaller.get(), bookings.getFirst().facilityId())
                        ? counterPayments.unpaid(bookings)
                        : Set.of();
        return new SeriesJson(
                        seriesId,
                        bookings.stream()
                                .map(booking -> new OccurrenceJson(
                                                WireValues.time(booking.span().start()),
                                                WireValues.time(booking.span().end()))
                                        .bookingId(booking.id())
                                        .serviceId(
                                                booking.isVisit()
                                                        ? booking.lines()
                                                                .getFirst()
                                                                .resourceId()
                                                        : null)
                                        .state(BookingStateJson.fromValue(
                                                booking.state().wireValue())))
                                .toList())
                .due(bookings.stream()
                        .filter(booking ->
                                booking.state() instanceof BookingState.Held || unpaid.contains(booking.id()))
                        .flatMap(booking -> Stream.ofNullable(booking.charges()))
                        .map(Charges::dueAtCounter)
                        .reduce(Money::plus)
                        .map(Prices::of)
                        .orElse(null));
    }

    private static OccurrenceJson wire(BookSeries.Occurrence occurrence) {
        OccurrenceJson wire = new OccurrenceJson(
                WireValues.time(occurrence.span().start()),
                WireValues.time(occurrence.span().end()));
        return switch (occurrence.decision()) {
            case Decision.Changed(Booking booking, var _) -> wire.bookingId(booking.id());
            case Decision.Ignored(Booking booking) -> wire.bookingId(booking.id());
            case Decision.Denied(var why) ->
                wire.refused(BookingProblems.refused(why).problem().code());
        };
    }
}
