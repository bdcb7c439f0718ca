package io.yike.city.holidays;

import io.yike.city.holidays.CalendarEvents.Event;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What a calendar says about the days of an event. iCalendar has no property for it: Apple uses one of its own, Google
/// and Thunderbird start the description with it, and Chinese calendars put it in the name.
enum DayKind {
    DAY_OFF,
    /// A weekend day on which people work to make up for a holiday.
    WORKING_DAY,
    /// Perhaps a holiday, but perhaps a solar term or Valentine's Day.
    UNMARKED;

    private static final Pattern WORKING =
            pattern("(?<![不无需用])[补補上]班|(?<!\\p{L})班(?!\\p{L})|(?<!非)工作日|(?<!non[- ]?)\\bwork(?:ing)? ?day");
    private static final Pattern OFF_IN_NAME = pattern("(?<!\\p{L})[休假](?!\\p{L})|(?<!不)(?:放假|休假|休息)|假期|\\bday off");

    /// Matches a day off for only a part of the day, or for only some people.
    private static final Pattern PARTIAL = pattern("半天|半日|half[- ]day|halbtägig|部分(?:公民|人|地区)|周岁|\\bfor some\\b");

    /// Matches a whole label, so that "Public holiday in Bavaria" does not count.
    private static final Pattern OFF_LABEL = pattern("(?:public|national|federal|bank|statutory) holidays?|day off"
            + "|公[众眾共]假[期日]|法定节?假日|國定假日|放假|休息日?|休|feriado(?: nacional| público| obrigatório)?"
            + "|gesetzlicher feiertag|jour férié|día festivo|祝日");

    private static final Pattern WORKING_LABEL =
            pattern("(?:调休)?(?:[补補上]?班|工作)日?|(?:make-?up |special )?work(?:ing)? ?day(?: on weekend)?");
    private static final Pattern END_OF_LABEL = pattern("\\\\|\\R| -|[,.:;，。：；]");

    static DayKind of(Event event) {
        String apple = event.get("X-APPLE-SPECIAL-DAY");
        String name = event.get("SUMMARY");
        if (apple.equalsIgnoreCase("ALTERNATE-WORKDAY")
                || WORKING.matcher(name).find()
                || hasLabel(event, WORKING_LABEL)) {
            return WORKING_DAY;
        }
        boolean isOff = (OFF_IN_NAME.matcher(name).find() || hasLabel(event, OFF_LABEL))
                && !PARTIAL.matcher(name + event.get("DESCRIPTION")).find();
        return isOff || apple.equalsIgnoreCase("WORK-HOLIDAY") ? DAY_OFF : UNMARKED;
    }

    private static boolean hasLabel(Event event, Pattern label) {
        return Stream.concat(
                        END_OF_LABEL.splitAsStream(event.get("DESCRIPTION")).limit(1),
                        END_OF_LABEL.splitAsStream(event.get("CATEGORIES")))
                .map(String::strip)
                .anyMatch(label.asMatchPredicate());
    }

    private static Pattern pattern(String expression) {
        return Pattern.compile(expression, Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
    }
}
