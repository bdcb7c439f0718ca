package io.yike.booking.reserving.adapter;

import io.yike.booking.availability.FindFreeTimes;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.reserving.Book;
import io.yike.booking.reserving.MovePrices;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingRefusal;
import io.yike.booking.wire.Prices;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.api.MovesApi;
import io.yike.contracts.booking.model.AvailabilityJson;
import io.yike.contracts.booking.model.MoveTermsJson;
import io.yike.contracts.common.model.TimeWindowJson;
import io.yike.kit.time.Span;
import io.yike.kit.wire.WireValues;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// HTTP endpoints for the free times and prices that a caller sees before moving a booking.
@RestController
class MovesController implements MovesApi {

    private static final Duration LONGEST_RANGE = Duration.ofDays(100);
    private static final Duration LONGEST_BOOKING = Duration.ofDays(366);

    private final BookingAccess access;
    private final Book book;
    private final MovePrices prices;
    private final Facilities facilities;
    private final FindFreeTimes findFreeTimes;

    MovesController(
            BookingAccess access, Book book, MovePrices prices, Facilities facilities, FindFreeTimes findFreeTimes) {
        this.access = access;
        this.book = book;
        this.prices = prices;
        this.facilities = facilities;
        this.findFreeTimes = findFreeTimes;
    }

    @Override
    public ResponseEntity<AvailabilityJson> getFreeTimesForMove(
            OffsetDateTime from, OffsetDateTime until, UUID bookingId) {
        Booking booking = access.forOwnerOrAgent(bookingId);
        Span within = span("from", from, "until", until, LONGEST_RANGE);
        Facility facility = facilities.find(booking.facilityId()).orElseThrow();
        return ResponseEntity.ok(new AvailabilityJson(
                booking.lines().getFirst().resourceId(),
                facility.zone().getId(),
                findFreeTimes.freeForAll(facility, book.requestedLines(booking), within, bookingId).stream()
                        .map(span -> new TimeWindowJson(WireValues.time(span.start()), WireValues.time(span.end())))
                        .toList()));
    }

    @Override
    public ResponseEntity<MoveTermsJson> getBookingMoveTerms(OffsetDateTime start, OffsetDateTime end, UUID bookingId) {
        Booking booking = access.forOwnerOrAgent(bookingId);
        Span to = span("start", start, "end", end, LONGEST_BOOKING);
        boolean byKeeper = access.isKeeper(booking);
        if (!prices.isMovable(booking, byKeeper)) {
            throw BookingProblems.refused(BookingRefusal.StateRefusal.NOT_CHANGEABLE);
        }
        MovePrices.Quote quote = prices.quote(booking, to, byKeeper, true);
        return ResponseEntity.ok(new MoveTermsJson(
                Prices.of(quote.after().fee()),
                Prices.of(quote.extra()),
                Prices.of(quote.toPay()),
                Prices.of(quote.refund()),
                Prices.of(quote.kept()),
                Prices.of(quote.nonRefundable())));
    }

    private static Span span(
            String startField, OffsetDateTime start, String endField, OffsetDateTime end, Duration longest) {
        Span span = Span.find(WireValues.instant(startField, start), WireValues.instant(endField, end))
                .orElseThrow(
                        () -> Refusals.unprocessable("range_empty", "The time range ends before it starts", endField));
        if (span.length().compareTo(longest) > 0) {
            throw Refusals.unprocessable("range_too_large", "The time range is too long", endField);
        }
        return span;
    }
}
