package io.yike.kit.time;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/// The weekly opening hours of a place, with exceptions for single dates. Times are local, so a daylight
/// saving change moves the instants and not the hours.
///
/// @param exceptions replace the opening periods that begin on that date; an empty list means closed
/// @param holidays have no opening period, unless they are an exception
public record OpeningHours(
        Map<DayOfWeek, List<Opening>> weekly, Map<LocalDate, List<Opening>> exceptions, Holidays holidays) {

    public OpeningHours {
        weekly = Map.copyOf(weekly);
        exceptions = Map.copyOf(exceptions);
        // Hours that an earlier release stored as JSON have none.
        holidays = Objects.requireNonNullElse(holidays, Holidays.NONE);
    }

    public OpeningHours(Map<DayOfWeek, List<Opening>> weekly, Map<LocalDate, List<Opening>> exceptions) {
        this(weekly, exceptions, Holidays.NONE);
    }

    public OpeningHours with(Holidays others) {
        return new OpeningHours(weekly, exceptions, others);
    }

    /// Returns the same hours with each followed holiday as an exception, for readers that know only exceptions.
    public OpeningHours withHolidaysAsExceptions() {
        Map<LocalDate, List<Opening>> all = new HashMap<>(exceptions);
        if (holidays.followed()) {
            holidays.dates().forEach(date -> all.putIfAbsent(date, List.of()));
        }
        return new OpeningHours(weekly, all);
    }

    /// Returns hours that are open around the clock on every day.
    public static OpeningHours always() {
        List<Opening> wholeDay = List.of(new Opening(0, Opening.MINUTES_PER_DAY));
        return new OpeningHours(
                Arrays.stream(DayOfWeek.values()).collect(Collectors.toMap(day -> day, _ -> wholeDay)), Map.of());
    }

    public boolean isOpenAt(Instant instant, ZoneId zone) {
        // Hot path when many stores are checked at once, so it avoids creating date objects.
        long seconds =
                instant.getEpochSecond() + zone.getRules().getOffset(instant).getTotalSeconds();
        long minutes = Math.floorDiv(seconds, 60);
        long today = Math.floorDiv(minutes, Opening.MINUTES_PER_DAY);
        int minute = Math.floorMod(minutes, Opening.MINUTES_PER_DAY);
        return isOpen(today, minute) || isOpen(today - 1, minute + Opening.MINUTES_PER_DAY);
    }

    /// Whether an opening period that begins on the day covers the minute.
    ///
    /// @param day days since 1 January 1970, a Thursday
    /// @param minute minutes since that day's midnight
    private boolean isOpen(long day, int minute) {
        List<Opening> exception = exceptions.isEmpty() ? null : exceptions.get(LocalDate.ofEpochDay(day));
        if (exception == null && holidays.close(day)) {
            return false;
        }
        List<Opening> openings =
                exception != null ? exception : weekly.getOrDefault(DayOfWeek.THURSDAY.plus(day), List.of());
        for (Opening opening : openings) {
            if (opening.coversMinute(minute)) {
                return true;
            }
        }
        return false;
    }

    /// The opening periods within a span, in order. Periods that meet at midnight are merged.
    public List<Span> openings(Span within, ZoneId zone) {
        List<Span> open = new ArrayList<>();
        LocalDate last = within.end().atZone(zone).toLocalDate();
        // A period that began the day before may still be open.
        LocalDate first = within.start().atZone(zone).toLocalDate().minusDays(1);
        for (LocalDate date = first; !date.isAfter(last); date = date.plusDays(1)) {
            for (Opening opening : openingsOf(date)) {
                Span.find(begin(date, opening.opensMinute(), zone), end(date, opening.endMinute(), zone))
                        .ifPresent(open::add);
            }
        }
        return Span.union(open).stream()
                .flatMap(span -> span.within(within).stream())
                .toList();
    }

    /// Returns those of the dates that would lose their opening periods if they were holidays, in order.
    public List<LocalDate> closedBy(Set<LocalDate> dates) {
        OpeningHours after = with(holidays.plus(dates));
        return dates.stream()
                .filter(date ->
                        !openingsOf(date).isEmpty() && after.openingsOf(date).isEmpty())
                .sorted()
                .toList();
    }

    /// Whether two opening periods that begin on the same day or on consecutive days overlap.
    public boolean overlap() {
        for (DayOfWeek day : DayOfWeek.values()) {
            if (overlaps(weekly.getOrDefault(day, List.of()), weekly.getOrDefault(day.plus(1), List.of()))) {
                return true;
            }
        }
        return exceptions.values().stream().anyMatch(openings -> overlaps(openings, List.of()));
    }

    private List<Opening> openingsOf(LocalDate date) {
        List<Opening> exception = exceptions.get(date);
        if (exception == null && holidays.close(date.toEpochDay())) {
            return List.of();
        }
        return exception != null ? exception : weekly.getOrDefault(date.getDayOfWeek(), List.of());
    }

    /// Converts a period's local opening time to an instant. If daylight saving repeats that time, the first
    /// occurrence is used. If it skips that time, the opening moves later by the length of the gap.
    private static Instant begin(LocalDate date, int minute, ZoneId zone) {
        return date.atStartOfDay().plusMinutes(minute).atZone(zone).toInstant();
    }

    private static Instant end(LocalDate date, int minute, ZoneId zone) {
        return date.atStartOfDay()
                .plusMinutes(minute)
                .atZone(zone)
                .withLaterOffsetAtOverlap()
                .toInstant();
    }

    private static boolean overlaps(List<Opening> today, List<Opening> tomorrow) {
        record Minutes(int from, int to) {}
        List<Minutes> all = new ArrayList<>();
        today.forEach(opening -> all.add(new Minutes(opening.opensMinute(), opening.endMinute())));
        tomorrow.forEach(opening -> all.add(new Minutes(
                opening.opensMinute() + Opening.MINUTES_PER_DAY, opening.endMinute() + Opening.MINUTES_PER_DAY)));
        all.sort(Comparator.comparingInt(Minutes::from));
        for (int i = 1; i < all.size(); i++) {
            if (all.get(i).from() < all.get(i - 1).to()) {
                return true;
            }
        }
        return false;
    }
}
