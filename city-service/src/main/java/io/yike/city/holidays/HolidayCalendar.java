package io.yike.city.holidays;

import io.yike.city.holidays.CalendarEvents.Event;
import io.yike.facts.CityFacts;
import java.nio.charset.Charset;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.fortuna.ical4j.model.Recur;
import org.jspecify.annotations.Nullable;

/// Finds the holidays in an iCalendar file: the days of its all-day events.
final class HolidayCalendar {

    private static final int YEARS_AHEAD = 2;
    private static final int MAX_DAYS_OF_EVENT = 31;
    private static final int MAX_HOLIDAYS = 366;
    private static final int MAX_SKIPPED = 50;
    private static final int MAX_NAME_LENGTH = 80;

    /// Matches the rules by which holidays repeat. Others can have millions of occurrences.
    private static final Pattern YEARLY = Pattern.compile(
            "(?=.*FREQ=YEARLY)(?:(?:FREQ|INTERVAL|COUNT|UNTIL|WKST|BYMONTH|BYMONTHDAY|BYDAY|BYSETPOS)=[^;]{1,30};?){1,9}");

    private final ZoneId zone;
    private final LocalDate today;
    private final LocalDate lastDay;
    private final Map<LocalDate, String> names = new TreeMap<>();
    private final Set<LocalDate> daysOff = new HashSet<>();
    private final Map<LocalDate, String> workingDays = new TreeMap<>();
    private final Set<String> skipped = new LinkedHashSet<>();
    private LocalDate latest = LocalDate.MIN;

    private HolidayCalendar(ZoneId zone, LocalDate today) {
        this.zone = zone;
        this.today = today;
        this.lastDay = today.plusYears(YEARS_AHEAD);
    }

    static HolidayCalendar read(byte[] content, CityFacts city, LocalDate today) throws CalendarEvents.Unreadable {
        List<Event> events =
                CalendarEvents.read(content, Charset.forName(city.country().equals("CN") ? "GB18030" : "windows-1252"));
        // An event with a RECURRENCE-ID replaces one repetition of the event with the same UID.
        Map<String, String> replaced = events.stream()
                .filter(event -> !event.get("RECURRENCE-ID").isEmpty())
                .collect(Collectors.groupingBy(
                        event -> event.get("UID"),
                        Collectors.mapping(event -> event.get("RECURRENCE-ID"), Collectors.joining(","))));
        HolidayCalendar calendar = new HolidayCalendar(city.zone(), today);
        for (Event event : events) {
            if (!event.get("STATUS").equalsIgnoreCase("CANCELLED")) {
                boolean isSeries = event.get("RECURRENCE-ID").isEmpty();
                calendar.add(event, isSeries ? replaced.getOrDefault(event.get("UID"), "") : "");
            }
        }
        return calendar;
    }

    /// The days from today on, in order, without working days. The first event that marks a day as off names it, or
    /// else the first event.
    List<Holiday> holidays() {
        return names.entrySet().stream()
                .filter(day -> !workingDays.containsKey(day.getKey()))
                .limit(MAX_HOLIDAYS)
                .map(day -> new Holiday(day.getKey(), day.getValue()))
                .toList();
    }

    /// The dates of [#holidays] that the file marks as days off.
    List<LocalDate> daysOff() {
        return holidays().stream().map(Holiday::date).filter(daysOff::contains).toList();
    }

    List<Holiday> workingDays() {
        return workingDays.entrySet().stream()
                .limit(MAX_HOLIDAYS)
                .map(day -> new Holiday(day.getKey(), day.getValue()))
                .toList();
    }

    /// The last day of the file's events, if they are all past.
    @Nullable LocalDate endedOn() {
        return latest.isAfter(LocalDate.MIN) && latest.isBefore(today) ? latest : null;
    }

    /// The names of the events that are not past, and that give no holiday.
    List<String> skipped() {
        return skipped.stream().limit(MAX_SKIPPED).toList();
    }

    private void add(Event event, String replacedDates) {
        String name = name(event);
        try {
            LocalDateTime start = time(event.get("DTSTART"));
            LocalDateTime end = end(event, start);
            // Some calendars end a whole day at 23:59.
            long days = ChronoUnit.DAYS.between(start, end.plusMinutes(1));
            Set<LocalDate> starts = starts(event, start.toLocalDate());
            LocalDate last = Collections.max(starts).plusDays(Math.max(1, days) - 1);
            latest = last.isAfter(latest) ? last : latest;
            dates(event.get("EXDATE") + "," + replacedDates).forEach(starts::remove);
            starts.removeIf(first ->
                    first.isAfter(lastDay) || !first.plusDays(Math.max(1, days)).isAfter(today));
            DayKind kind = DayKind.of(event);
            boolean isWholeDays = start.toLocalTime().equals(LocalTime.MIDNIGHT) && days >= 1;
            // A working day is often entered with its office hours.
            boolean isRead = days <= MAX_DAYS_OF_EVENT && (isWholeDays || kind == DayKind.WORKING_DAY);
            if (isRead) {
                starts.stream()
                        .flatMap(first -> first.datesUntil(first.plusDays(Math.max(1, days))))
                        .filter(date -> !date.isBefore(today))
                        .forEach(date -> addDay(date, name, kind));
            }
            if ((!isRead || kind == DayKind.WORKING_DAY) && !starts.isEmpty()) {
                skipped.add(name);
            }
        } catch (DateTimeException | IllegalArgumentException | ArithmeticException unreadable) {
            skipped.add(name);
        }
    }

    private void addDay(LocalDate date, String name, DayKind kind) {
        if (kind == DayKind.WORKING_DAY) {
            workingDays.putIfAbsent(date, name);
        } else if (kind == DayKind.DAY_OFF && daysOff.add(date)) {
            names.put(date, name);
        } else {
            names.putIfAbsent(date, name);
        }
    }

    private LocalDateTime end(Event event, LocalDateTime start) {
        String duration = event.get("DURATION");
        LocalDateTime end = start;
        if (!event.get("DTEND").isEmpty()) {
            end = time(event.get("DTEND"));
        } else if (!duration.isEmpty()) {
            end = duration.contains("T") ? start.plus(Duration.parse(duration)) : start.plus(Period.parse(duration));
        }
        // The end is exclusive, but many files give a single day the same start and end.
        return end.equals(start) ? start.plusDays(1) : end;
    }

    private Set<LocalDate> starts(Event event, LocalDate first) {
        Set<LocalDate> starts = new HashSet<>(List.of(first));
        dates(event.get("RDATE")).forEach(starts::add);
        String rule = event.get("RRULE").toUpperCase(Locale.ROOT).replaceAll("(UNTIL=\\d{8})T\\d{6}Z?", "$1");
        if (!rule.isEmpty()) {
            if (!YEARLY.matcher(rule).matches()) {
                throw new IllegalArgumentException("The event does not repeat yearly");
            }
            starts.addAll(new Recur<LocalDate>(rule)
                    .getDates(first, today.minusDays(MAX_DAYS_OF_EVENT), lastDay, MAX_HOLIDAYS));
        }
        return starts;
    }

    private Stream<LocalDate> dates(String values) {
        return Stream.of(values.split(",", -1))
                .filter(value -> !value.isEmpty())
                .map(value -> time(value).toLocalDate());
    }

    /// Parses a date or a time. A time in UTC is converted to the city's zone, unless it is midnight, which some
    /// calendars write for a whole day anywhere.
    private LocalDateTime time(String value) {
        if (value.length() <= "20270101".length()) {
            return LocalDate.parse(value, DateTimeFormatter.BASIC_ISO_DATE).atStartOfDay();
        }
        LocalDateTime time = LocalDateTime.parse(
                value.replace("Z", ""), DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss", Locale.ROOT));
        return value.endsWith("Z") && !value.endsWith("T000000Z")
                ? LocalDateTime.ofInstant(time.toInstant(ZoneOffset.UTC), zone)
                : time;
    }

    private static String name(Event event) {
        String name = event.get("SUMMARY")
                .replaceAll("\\\\[nN]|\\p{Cc}", " ")
                .replaceAll("\\\\(.)", "$1")
                .strip();
        int length = Math.min(MAX_NAME_LENGTH, name.codePointCount(0, name.length()));
        return name.substring(0, name.offsetByCodePoints(0, length));
    }
}
