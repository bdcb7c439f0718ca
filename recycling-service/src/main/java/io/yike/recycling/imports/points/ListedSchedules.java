package io.yike.recycling.imports.points;

import static io.yike.recycling.imports.points.PointWords.hint;

import io.yike.kit.wire.WireValues;
import io.yike.recycling.imports.ListedTexts;
import io.yike.recycling.points.domain.CityMaterial;
import io.yike.recycling.schedules.domain.Schedule;
import io.yike.tables.Cells;
import io.yike.tables.TableRow;
import io.yike.tables.lists.Hint;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.UnusableRow;
import java.time.DayOfWeek;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the schedules of one file, and asks once for each text that it does not understand.
final class ListedSchedules {

    private static final String NONE = "none";
    private static final int MAX_QUESTIONS = 20;
    private static final int WEEK = 7;
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");
    private static final Pattern CHINESE_TIMES = Pattern.compile("[二三四五六七]次");
    private static final Pattern RANGE = Pattern.compile("(.+?)(?: ?[-–至到] ?| (?:to|bis|a|à) )(.+)");
    private static final List<String> CHOICES = List.of(
            "times-1", "times-2", "times-3", "times-4", "times-5", "times-6", "times-7", "every-2", "every-3",
            "every-4", "every-6", "every-8", NONE);
    private static final Map<DayOfWeek, Hint> WEEKDAYS = PointWords.section("weekdays").entrySet().stream()
            .collect(Collectors.toMap(day -> DayOfWeek.valueOf(day.getKey()), day -> Hint.of(day.getValue())));

    private final ListFile file;
    private final Map<String, Optional<Schedule>> byWords = new HashMap<>();
    private int questions;

    ListedSchedules(ListFile file) {
        this.file = file;
    }

    /// Returns a row's own schedule; empty if it follows its material's.
    Optional<Schedule> of(TableRow row) {
        String cell = Cells.cut(ListFile.cell(row, "schedule"), 100);
        if (cell.isEmpty()) {
            return Optional.empty();
        }
        String key = ListedTexts.plain(cell);
        Optional<Schedule> schedule = byWords.get(key);
        if (schedule == null) {
            String heading = file.table().heading().text("schedule");
            schedule = NUMBER.matcher(cell).matches() ? guess(cell + " " + heading) : read(cell);
            if (schedule.isEmpty()) {
                if (questions++ >= MAX_QUESTIONS) {
                    throw new UnusableRow("schedule_unclear");
                }
                schedule = ask(
                        "frequency." + ListedTexts.fingerprint(cell + " " + questions),
                        "The schedule \"" + cell + "\" is unknown",
                        cell,
                        NONE);
            }
            byWords.put(key, schedule);
        }
        return schedule;
    }

    /// Asks for the schedule of a material that has none.
    ///
    /// @param isInUse whether the city has such bins already, which a schedule would send crews to
    Optional<Schedule> askFor(CityMaterial material, boolean isInUse) {
        String usual = switch (material.family()) {
            case GLASS, METAL, TEXTILES, OTHER -> "every-2";
            case PAPER, PLASTIC, MIXED -> "times-2";
            case ORGANIC, RESIDUAL -> "times-3";
        };
        return ask(
                "schedule." + material.code(), "The material has no schedule", material.code(), isInUse ? NONE : usual);
    }

    private Optional<Schedule> ask(String parameter, String reason, String subject, String first) {
        String answer = file.ask(
                parameter,
                reason,
                ListedMaterials.about(
                        subject,
                        Stream.concat(Stream.of(first), CHOICES.stream())
                                .distinct()
                                .toList()));
        if (answer.equals(NONE)) {
            return Optional.empty();
        }
        int number = Integer.parseInt(answer.substring(answer.indexOf('-') + 1));
        return answer.startsWith("times") ? timesAWeek(number) : everyWeeks(number);
    }

    /// Reads texts such as "Mon, Thu", "Mo-Fr", "3x per week", "every 2 weeks" and "daily".
    /// A text with any other word is not understood, because that word may be "except".
    static Optional<Schedule> read(String text) {
        return guess(text).filter(schedule -> Hint.explain(withDigits(text), wordsOf(schedule)));
    }

    private static Stream<Hint> wordsOf(Schedule schedule) {
        return switch (schedule) {
            case Schedule.OnWeekdays _ ->
                Stream.concat(WEEKDAYS.values().stream(), hints("filler", "every", "weekly", "week", "dayNumber"));
            case Schedule.TimesAWeek(int times)
            when times == WEEK -> hints("filler", "daily", "times", "weekly", "week");
            case Schedule.TimesAWeek _ -> hints("filler", "every", "times", "weekly", "week", "day");
            case Schedule.EveryWeeks _ -> hints("filler", "every", "fortnightly", "monthly", "week", "day");
        };
    }

    private static Stream<Hint> hints(String... keys) {
        return Stream.of(keys).map(PointWords::hint);
    }

    private static String withDigits(String text) {
        return CHINESE_TIMES
                .matcher(ListedTexts.plain(text)
                        .replaceAll("twice|zweimal|两次", " 2 x ")
                        .replace("一次", "")
                        .replace('×', 'x'))
                .replaceAll(times -> " " + ("二三四五六七".indexOf(times.group().charAt(0)) + 2) + " x ");
    }

    private static Optional<Schedule> guess(String text) {
        String plain = withDigits(text);
        List<Integer> numbers = NUMBER.matcher(plain)
                .results()
                .map(number -> number.group().length() > 3 ? 0 : Integer.parseInt(number.group()))
                .toList();
        if (numbers.isEmpty()) {
            return hint("fortnightly").isIn(plain)
                    ? everyWeeks(2)
                    : hint("monthly").isIn(plain)
                            ? everyWeeks(4)
                            : onWeekdays(plain)
                                    .or(() -> hint("daily").isIn(plain) ? timesAWeek(WEEK) : Optional.empty())
                                    .or(() -> hint("weekly").isIn(plain) || plain.equals("每周")
                                            ? timesAWeek(1)
                                            : Optional.empty());
        }
        int number = numbers.getFirst();
        if (numbers.size() > 1) {
            return Optional.empty();
        }
        if (hint("week").isIn(plain)) {
            if (hint("times").isIn(plain) || plain.contains("/")) {
                return timesAWeek(number);
            }
            return hint("every").isIn(plain) || plain.matches("每 ?[0-9]+ ?周") ? everyWeeks(number) : Optional.empty();
        }
        return hint("day").isIn(plain) && !hint("times").isIn(plain) && number % WEEK == 0
                ? everyWeeks(number / WEEK)
                : Optional.empty();
    }

    private static Optional<Schedule> onWeekdays(String text) {
        Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
        // "周一、三、五" writes the word for "week" once.
        for (String part : text.replaceAll("(?<![周期])([一二三四五六])", "周$1")
                .replace("-feira", "")
                .split("[,;/、，]", -1)) {
            Set<DayOfWeek> named = weekdaysIn(part);
            Matcher range = RANGE.matcher(part.strip());
            if (named.size() == 2
                    && range.matches()
                    && weekdaysIn(Objects.requireNonNull(range.group(1))).size() == 1) {
                DayOfWeek day = weekdaysIn(Objects.requireNonNull(range.group(1)))
                        .iterator()
                        .next();
                for (day = day.plus(1); !named.contains(day); day = day.plus(1)) {
                    days.add(day);
                }
            }
            days.addAll(named);
        }
        return days.isEmpty() ? Optional.empty() : Optional.of(new Schedule.OnWeekdays(days));
    }

    private static Set<DayOfWeek> weekdaysIn(String text) {
        return WEEKDAYS.entrySet().stream()
                .filter(day -> day.getValue().isIn(text))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private static Optional<Schedule> timesAWeek(int times) {
        return times >= 1 && times <= WEEK ? Optional.of(new Schedule.TimesAWeek(times)) : Optional.empty();
    }

    private static Optional<Schedule> everyWeeks(int weeks) {
        return weeks > 1 && weeks <= Schedule.MAX_WEEKS
                ? Optional.of(new Schedule.EveryWeeks(weeks))
                : timesAWeek(weeks).filter(_ -> weeks == 1);
    }

    /// Writes a schedule for the web apps, such as `times-3`, `every-2` or `on-mon-fri`.
    static String code(Schedule schedule) {
        return switch (schedule) {
            case Schedule.TimesAWeek(int times) -> "times-" + times;
            case Schedule.EveryWeeks(int weeks) -> "every-" + weeks;
            case Schedule.OnWeekdays(Set<DayOfWeek> days) ->
                days.stream()
                        .sorted()
                        .map(day -> WireValues.wireValue(day).substring(0, 3))
                        .collect(Collectors.joining("-", "on-", ""));
        };
    }

    static double visitsAWeek(Schedule schedule, int workingDays) {
        return switch (schedule) {
            case Schedule.TimesAWeek(int times) -> Math.min(times, workingDays);
            case Schedule.EveryWeeks(int weeks) -> 1.0 / weeks;
            case Schedule.OnWeekdays(Set<DayOfWeek> weekdays) -> weekdays.size();
        };
    }
}
