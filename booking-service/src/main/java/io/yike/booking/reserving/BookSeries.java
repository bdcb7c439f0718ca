package io.yike.booking.reserving;

import io.yike.booking.availability.domain.Recurrence;
import io.yike.booking.availability.domain.Recurrence.Parsed;
import io.yike.booking.availability.domain.Recurrence.RuleRefusal;
import io.yike.booking.availability.domain.WallClock;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.BadLine;
import io.yike.booking.reserving.domain.BookingRefusal.LineRefusal;
import io.yike.booking.reserving.domain.Decision;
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

/// Books a recurring time. Each occurrence is checked separately: available ones are confirmed, and the others are
/// reported with their refusal.
///
/// Each date has its own booking and payments, so that it is cancelled and refunded by itself.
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

    /// One occurrence of a series, and the outcome of booking it.
    public record Occurrence(Span span, Decision decision) {}

    /// The outcome of booking a series.
    public sealed interface SeriesDecision {

        /// At least one occurrence is booked.
        record Booked(UUID seriesId, List<Occurrence> occurrences) implements SeriesDecision {

            public Booked {
                occurrences = List.copyOf(occurrences);
            }
        }

        /// No occurrence is booked.
        ///
        /// @param first the refusal of the first occurrence
        record NoneBooked(BookingRefusal first) implements SeriesDecision {}

        record BadRule(RuleRefusal why) implements SeriesDecision {}
    }

    /// Books every available occurrence of the rule.
    ///
    /// @param isKeeperOf whether the caller is the keeper of a facility, whose own bookings need no approval
    @Transactional
    public SeriesDecision book(Book.Request first, String rule, Predicate<UUID> isKeeperOf) {
        Optional<Facility> facility = resources
                .find(first.lines().getFirst().resourceId())
                .filter(resource -> first.mayBookAt().test(resource.facilityId()))
                .flatMap(resource -> facilities.find(resource.facilityId()));
        if (facility.isEmpty()) {
            // Without a facility, there is no time zone in which to expand the rule.
            return new SeriesDecision.NoneBooked(new BadLine(LineRefusal.RESOURCE_UNKNOWN, 0));
        }
        ZoneId zone = facility.get().zone();
        return switch (Recurrence.parse(rule, zone)) {
            case Parsed.Invalid(var why) -> new SeriesDecision.BadRule(why);
            case Parsed.Valid(Recurrence recurrence) -> {
                List<LocalDateTime> times = recurrence.occurrencesFrom(
                        first.span().start().atZone(zone).toLocalDateTime());
                yield times.size() > Recurrence.MAX_OCCURRENCES
                        ? new SeriesDecision.BadRule(RuleRefusal.RECURRENCE_TOO_LONG)
                        : book(
                                facility.get(),
                                first,
                                rule,
                                times,
                                isKeeperOf.test(facility.get().id()));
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
                            first.mayBookAt(),
                            first.overridesLimits(),
                            first.destination()))));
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
        // An occurrence with a price stays held until it is paid, alone or with the whole series.
        booked.forEach(id -> confirmBooking.confirm(id, null, byKeeper));
        return new SeriesDecision.Booked(seriesId, occurrences);
    }
}
