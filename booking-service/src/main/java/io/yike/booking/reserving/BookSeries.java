package io.yike.booking.reserving;

import io.yike.booking.keeping.Facilities;
import io.yike.booking.keeping.Resources;
import io.yike.booking.keeping.domain.Facility;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.BadLine;
import io.yike.booking.reserving.domain.BookingRefusal.LineRefusal;
import io.yike.booking.reserving.domain.Decision;
import io.yike.booking.timing.domain.Recurrence;
import io.yike.booking.timing.domain.Recurrence.Parsed;
import io.yike.booking.timing.domain.Recurrence.RuleRefusal;
import io.yike.booking.timing.domain.WallClock;
import io.yike.kit.id.Ids;
import io.yike.kit.time.Span;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Books a time again and again. Each time is judged by itself: those that can be had are confirmed, the others
/// named.
@Component
public class BookSeries {

    private final Book book;
    private final ConfirmBooking confirmBooking;
    private final Bookings bookings;
    private final Facilities facilities;
    private final Resources resources;
    private final Ids ids;
    private final Clock clock;

    BookSeries(
            Book book,
            ConfirmBooking confirmBooking,
            Bookings bookings,
            Facilities facilities,
            Resources resources,
            Ids ids,
            Clock clock) {
        this.book = book;
        this.confirmBooking = confirmBooking;
        this.bookings = bookings;
        this.facilities = facilities;
        this.resources = resources;
        this.ids = ids;
        this.clock = clock;
    }

    /// One time of a series, and what became of it.
    public record Occurrence(Span span, Decision decision) {}

    /// What becomes of a series.
    public sealed interface SeriesDecision {

        /// At least one time is booked.
        record Booked(UUID seriesId, List<Occurrence> occurrences) implements SeriesDecision {

            public Booked {
                occurrences = List.copyOf(occurrences);
            }
        }

        /// No time is booked.
        ///
        /// @param first why the first is not
        record NoneBooked(BookingRefusal first) implements SeriesDecision {}

        record BadRule(RuleRefusal why) implements SeriesDecision {}
    }

    /// Books them all.
    ///
    /// @param keeps whether the caller is the keeper of that facility, who approves by it
    @Transactional
    public SeriesDecision book(Book.Request first, String rule, Predicate<UUID> keeps) {
        Optional<Facility> facility = resources
                .find(first.lines().getFirst().resourceId())
                .filter(resource -> first.mayBookAt().test(resource.facilityId()))
                .flatMap(resource -> facilities.find(resource.facilityId()));
        if (facility.isEmpty()) {
            // There is no zone by which to repeat.
            return new SeriesDecision.NoneBooked(new BadLine(LineRefusal.RESOURCE_UNKNOWN, 0));
        }
        ZoneId zone = facility.get().zone();
        return switch (Recurrence.parse(rule, zone)) {
            case Parsed.Bad(var why) -> new SeriesDecision.BadRule(why);
            case Parsed.Good(Recurrence recurrence) -> {
                List<LocalDateTime> times =
                        recurrence.from(first.span().start().atZone(zone).toLocalDateTime());
                yield times.size() > Recurrence.MOST
                        ? new SeriesDecision.BadRule(RuleRefusal.RECURRENCE_TOO_LONG)
                        : book(
                                facility.get(),
                                first,
                                rule,
                                times,
                                keeps.test(facility.get().id()));
            }
        };
    }

    private SeriesDecision book(
            Facility facility, Book.Request first, String rule, List<LocalDateTime> times, boolean byKeeper) {
        Duration length = WallClock.length(first.span(), facility.zone());
        List<Occurrence> occurrences = new ArrayList<>();
        for (LocalDateTime time : times) {
            var start = time.atZone(facility.zone()).toInstant();
            Span span = new Span(start, WallClock.end(start, length, facility.zone()));
            occurrences.add(new Occurrence(
                    span,
                    book.book(new Book.Request(
                            first.residentId(),
                            first.residentName(),
                            first.sign(),
                            span,
                            first.people(),
                            first.lines(),
                            first.bookedBy(),
                            first.consent(),
                            first.mayBookAt()))));
        }
        List<UUID> booked = occurrences.stream()
                .flatMap(it -> it.decision().findBooking().stream())
                .map(Booking::id)
                .toList();
        if (booked.isEmpty()) {
            return occurrences.stream()
                    .flatMap(it -> it.decision() instanceof Decision.Denied(BookingRefusal why)
                            ? Stream.of(why)
                            : Stream.<BookingRefusal>of())
                    .findFirst()
                    .<SeriesDecision>map(SeriesDecision.NoneBooked::new)
                    .orElseGet(() -> new SeriesDecision.BadRule(RuleRefusal.RECURRENCE_NOT_UNDERSTOOD));
        }
        UUID seriesId = ids.next();
        bookings.addSeries(seriesId, facility.id(), first.residentId(), rule, booked, clock.instant());
        // What costs something is held, and confirmed one by one with its payment.
        booked.forEach(id -> confirmBooking.confirm(id, null, byKeeper));
        return new SeriesDecision.Booked(seriesId, occurrences);
    }
}
