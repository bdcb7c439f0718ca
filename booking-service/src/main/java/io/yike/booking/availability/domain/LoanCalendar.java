package io.yike.booking.availability.domain;

import io.yike.booking.facilities.domain.Facility;
import io.yike.kit.time.Opening;
import io.yike.kit.time.OpeningHours;
import io.yike.kit.time.Span;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Turns the days of a loan into times, by a facility's opening hours.
public record LoanCalendar(OpeningHours hours, ZoneId zone) {

    /// The latest due time of a day. Midnight would read as the next day.
    private static final LocalTime LAST_MINUTE = LocalTime.of(23, 59);

    /// A loan that is booked for today starts on a multiple of this, which leaves time to pay or to cancel.
    private static final Duration START_STEP = Duration.ofMinutes(30);

    private static final int MAX_CLOSED_DAYS = 366;

    public static LoanCalendar of(Facility facility) {
        return new LoanCalendar(facility.hours(), facility.zone());
    }

    public LocalDate dayOf(Instant time) {
        return LocalDate.ofInstant(time, zone);
    }

    /// Returns the day on which a loan with this end is due. Midnight belongs to the day that it ends.
    public LocalDate dueDayOf(Instant end) {
        return dayOf(end.minusSeconds(1));
    }

    /// Returns when a loan of this day counts as begun: at opening time, or at the day's start if it is closed. Today's
    /// loan has begun by now.
    public Instant startOn(LocalDate day, Instant now) {
        Instant start = openings(day).stream().findFirst().orElse(whole(day)).start();
        return day.equals(dayOf(now)) && start.isAfter(now) ? now : start;
    }

    /// Returns the day's closing time, or its last minute if it is closed.
    public Instant endOn(LocalDate day) {
        return closingOn(day).orElse(whole(day).end());
    }

    /// Returns the closing time that many days later, or that of the next open day.
    public Instant dueAfter(LocalDate day, int days) {
        return Stream.iterate(day.plusDays(days), next -> next.plusDays(1))
                .limit(MAX_CLOSED_DAYS)
                .map(this::closingOn)
                .filter(Optional::isPresent)
                .map(Optional::orElseThrow)
                .findFirst()
                .orElseGet(() -> endOn(day.plusDays(days)));
    }

    /// Returns the last closing time after the start of a span and up to its end, or else that end.
    public Instant lastClosingIn(Span span) {
        return Stream.iterate(dayOf(span.end()), day -> !day.isBefore(dayOf(span.start())), day -> day.minusDays(1))
                .map(this::closingOn)
                .filter(Optional::isPresent)
                .map(Optional::orElseThrow)
                .filter(closing -> closing.isAfter(span.start()) && !closing.isAfter(span.end()))
                .findFirst()
                .orElse(span.end());
    }

    /// Returns the times at which a loan can end instead of a closed time, the best first: the closing time of the next
    /// open day, then its opening time. Empty if no day opens within a year.
    ///
    /// @param isByDays false for a loan by the hour, which first tries to keep its time of day
    public List<Instant> nextReturnTimes(Instant closed, boolean isByDays) {
        return hours.openings(new Span(closed, closed.plus(TimeRules.LONGEST_BOOKING)), zone).stream()
                .findFirst()
                .map(open -> {
                    LocalDate day = dayOf(open.start());
                    Instant sameTime = day.atTime(LocalTime.ofInstant(closed, zone))
                            .atZone(zone)
                            .toInstant();
                    boolean keepsTime = !isByDays && openings(day).stream().anyMatch(each -> each.touches(sameTime));
                    return List.of(keepsTime ? sameTime : endOn(day), open.start());
                })
                .orElse(List.of());
    }

    /// Returns the time of a loan that is collected on this day; empty if the day has no opening time left.
    public Optional<Span> loanOn(LocalDate day, int days, Instant notBefore) {
        long step = START_STEP.toSeconds();
        Instant earliest = Instant.ofEpochSecond(Math.ceilDiv(notBefore.getEpochSecond() + 1, step) * step);
        // During the previous night's last hours, a resident can still come at once.
        List<Span> openings = day.equals(dayOf(notBefore)) ? hours.openings(whole(day), zone) : openings(day);
        return openings.stream()
                .filter(open -> open.end().isAfter(earliest))
                .findFirst()
                .map(open -> new Span(open.start().isAfter(earliest) ? open.start() : earliest, dueAfter(day, days)));
    }

    /// Returns the due time after a renewal. If that has passed too, the days count from today.
    public Instant renewedEnd(Instant end, int days, Instant now) {
        Instant renewed = dueAfter(dueDayOf(end), days);
        return renewed.isAfter(now) ? renewed : dueAfter(dayOf(now), days);
    }

    private Optional<Instant> closingOn(LocalDate day) {
        return openings(day).reversed().stream().findFirst().map(Span::end);
    }

    /// Returns the periods that begin on a day. The end of the previous night does not make a closed day open.
    private List<Span> openings(LocalDate day) {
        Map<LocalDate, List<Opening>> exceptions = new HashMap<>();
        exceptions.put(day.minusDays(1), List.of());
        Optional.ofNullable(hours.exceptions().get(day)).ifPresent(own -> exceptions.put(day, own));
        return new OpeningHours(hours.weekly(), exceptions, hours.holidays()).openings(whole(day), zone);
    }

    private Span whole(LocalDate day) {
        return new Span(
                day.atStartOfDay(zone).toInstant(),
                day.atTime(LAST_MINUTE).atZone(zone).toInstant());
    }
}
