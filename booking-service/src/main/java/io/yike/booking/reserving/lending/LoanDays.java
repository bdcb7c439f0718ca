package io.yike.booking.reserving.lending;

import io.yike.booking.availability.FindFreeTimes;
import io.yike.booking.availability.FindFreeTimes.RequestedResource;
import io.yike.booking.availability.Occupancy;
import io.yike.booking.availability.domain.LoanCalendar;
import io.yike.booking.availability.domain.Pool;
import io.yike.booking.availability.domain.TimeConstraints;
import io.yike.booking.availability.domain.TimeRefusal;
import io.yike.booking.availability.domain.TimeRules;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.domain.LoanTerms;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.facilities.domain.Rules;
import io.yike.booking.reserving.Book;
import io.yike.booking.reserving.domain.Charges;
import io.yike.kit.time.Span;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Finds the times and prices of loans by days.
@Component
public class LoanDays {

    private static final int LISTED_DAYS = 28;

    private final FindFreeTimes findFreeTimes;
    private final Occupancy occupancy;
    private final Clock clock;
    private final Book book;

    LoanDays(FindFreeTimes findFreeTimes, Occupancy occupancy, Clock clock, Book book) {
        this.findFreeTimes = findFreeTimes;
        this.occupancy = occupancy;
        this.clock = clock;
        this.book = book;
    }

    /// A day on which a loan can start.
    ///
    /// @param isFree whether enough units are free for the whole loan
    /// @param charges null if the loan costs nothing
    public record LoanDay(
            LocalDate day,
            Span span,
            boolean isFree,
            @Nullable Charges charges) {}

    /// Returns the time of a loan that is collected on this day; empty if the tool has no such loan.
    public Optional<Span> timeOn(Facility facility, Resource tool, LocalDate day) {
        Rules rules = tool.profile().rules();
        LoanTerms loan = rules.loan();
        return loan == null
                ? Optional.empty()
                : LoanCalendar.of(facility)
                        .loanOn(day, loan.days(), clock.instant().plus(rules.lead()));
    }

    /// Returns the open days among the four weeks from a day, up to the booking horizon.
    ///
    /// @param from null for today
    /// @param residentId whose groups decide the price; null for none
    /// @param ignoredBookingId the booking that would give up its current time, or null
    @Transactional(readOnly = true)
    public List<LoanDay> list(
            Facility facility,
            RequestedResource wanted,
            @Nullable LocalDate from,
            @Nullable UUID residentId,
            @Nullable UUID ignoredBookingId) {
        Instant now = clock.instant();
        Resource tool = wanted.resource();
        LoanCalendar calendar = LoanCalendar.of(facility);
        LocalDate today = calendar.dayOf(now);
        LocalDate first = from == null || from.isBefore(today) ? today : from;
        if (tool.retired()
                || first.isAfter(today.plusDays(tool.profile().rules().horizonDays()))) {
            return List.of();
        }
        TimeConstraints terms = findFreeTimes.terms(facility, tool);
        List<Span> spans = first.datesUntil(first.plusDays(LISTED_DAYS))
                .flatMap(day -> timeOn(facility, tool, day).stream())
                .filter(span ->
                        !TimeRules.findLoanRefusal(terms, span, now).equals(Optional.of(TimeRefusal.TOO_FAR_AHEAD)))
                .toList();
        if (spans.isEmpty()) {
            return List.of();
        }
        Set<UUID> ids = Set.of(tool.id());
        Span all =
                terms.blocked(new Span(spans.getFirst().start(), spans.getLast().end()));
        Pool pool = new Pool(
                tool.id(),
                occupancy.units(ids).getOrDefault(tool.id(), 0),
                wanted.quantity(),
                occupancy.claimedSpans(ids, all, now, ignoredBookingId).getOrDefault(tool.id(), List.of()));
        Function<Span, @Nullable Charges> tariff = book.tariff(List.of(wanted), facility.zone(), residentId);
        return spans.stream()
                .map(span -> new LoanDay(
                        calendar.dayOf(span.start()),
                        span,
                        terms.isAvailable(span) && pool.freeThroughout(terms.blocked(span)) >= wanted.quantity(),
                        tariff.apply(span)))
                .toList();
    }
}
