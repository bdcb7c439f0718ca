package io.yike.store.registering.adapter;

import io.yike.kit.time.DailyHours;
import io.yike.kit.time.Opening;
import io.yike.kit.time.OpeningHours;
import io.yike.kit.time.WeeklyHours;
import io.yike.kit.wire.WireValues;
import java.text.Normalizer;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the opening hours in a list of stores. It rewrites Chinese days and 12-hour times for [WeeklyHours].
final class ListedHours {

    private static final int LONGEST = 255;
    private static final List<String> DAYS = List.of("Mo", "Tu", "We", "Th", "Fr", "Sa", "Su", "Su");
    private static final Pattern CHINESE_DAY = Pattern.compile("(?:周|星期|礼拜)([一二三四五六日天])");
    private static final Pattern HALF_DAY = Pattern.compile("(?i)([0-9]{1,2})(?:[:.]([0-9]{2}))? ?([ap])\\.?m\\.?");
    private static final Pattern DAY_FRACTION = Pattern.compile("0[.,][0-9]{1,20}");

    private ListedHours() {}

    static Optional<OpeningHours> read(String text) {
        if (text.length() > LONGEST) {
            return Optional.empty();
        }
        String plain = Normalizer.normalize(text, Normalizer.Form.NFKC)
                .replaceAll("([0-9]:[0-9]{2}):00", "$1")
                .replaceAll("(?i)(open )?24 ?(hours|hrs)", "00:00-24:00")
                .replaceAll("(?i)daily:?|every ?day:?", "");
        String clock = HALF_DAY.matcher(plain)
                .replaceAll(time -> (Integer.parseInt(Objects.requireNonNull(time.group(1))) % 12
                                + ("p".equalsIgnoreCase(time.group(3)) ? 12 : 0))
                        + ":" + Objects.requireNonNullElse(time.group(2), "00"));
        return DailyHours.read(clock)
                .map(ListedHours::everyDay)
                .or(() -> WeeklyHours.read(inEnglish(clock)).map(WeeklyHours::toOpeningHours));
    }

    /// Returns a time of day. A spreadsheet's time becomes a fraction of the day when it loses its format.
    static String clock(String cell) {
        return DAY_FRACTION.matcher(cell).matches()
                ? WireValues.clock(
                        (int) Math.round(Double.parseDouble(cell.replace(',', '.')) * Opening.MINUTES_PER_DAY))
                : cell;
    }

    /// Writes weekly hours as [#read] reads them, such as `Mo,Tu 08:00-20:00; Sa 09:00-13:00`. Hours that are the same
    /// every day have no days.
    static String text(OpeningHours hours) {
        Map<String, List<String>> daysByTimes = new LinkedHashMap<>();
        new TreeMap<>(hours.weekly())
                .forEach((day, openings) -> daysByTimes
                        .computeIfAbsent(times(openings), _ -> new ArrayList<>())
                        .add(DAYS.get(day.getValue() - 1)));
        daysByTimes.remove("");
        return daysByTimes.entrySet().stream()
                .map(same ->
                        (same.getValue().size() == 7 ? "" : String.join(",", same.getValue()) + " ") + same.getKey())
                .collect(Collectors.joining("; "));
    }

    private static String times(List<Opening> openings) {
        return openings.stream()
                .map(opening ->
                        WireValues.clock(opening.opensMinute()) + "-" + WireValues.clock(opening.closesMinute()))
                .collect(Collectors.joining(","));
    }

    private static String inEnglish(String text) {
        return CHINESE_DAY
                .matcher(text)
                .replaceAll(day -> " " + DAYS.get("一二三四五六日天".indexOf(Objects.requireNonNull(day.group(1)))) + " ")
                .replace("工作日", " Mo-Fr ")
                .replace("周末", " Sa-Su ")
                .replace("休息", " off")
                .replace("次日", "")
                .replace('、', ',')
                .replaceAll("[至到~]", "-");
    }

    private static OpeningHours everyDay(DailyHours hours) {
        int closes =
                hours.closes() > Opening.MINUTES_PER_DAY ? hours.closes() - Opening.MINUTES_PER_DAY : hours.closes();
        return new WeeklyHours(Stream.of(DayOfWeek.values())
                        .map(day -> new WeeklyHours.Period(day, hours.opens(), closes))
                        .toList())
                .toOpeningHours();
    }
}
