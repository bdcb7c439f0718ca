package io.yike.city.holidays;

import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import net.fortuna.ical4j.data.CalendarParserImpl;
import net.fortuna.ical4j.data.ContentHandler;
import net.fortuna.ical4j.data.ParserException;

/// Reads the events of an iCalendar file as plain properties. It uses ical4j's parser without its model, which would
/// refuse a whole file for one odd property, and would load time zones that all-day events do not need.
final class CalendarEvents implements ContentHandler {

    private static final int MAX_EVENTS = 5_000;
    private static final Pattern FOLD = Pattern.compile("(?:\\r\\n|\\r|\\n)[ \\t]");

    /// The lines that are needed. The others are dropped before parsing, so that their mistakes do no harm.
    private static final Pattern NEEDED = Pattern.compile("(?i)(?:(?:BEGIN|END):(?:VCALENDAR|VEVENT|VALARM|VTIMEZONE)$"
            + "|(?:UID|SUMMARY|DESCRIPTION|CATEGORIES|X-APPLE-SPECIAL-DAY|STATUS|DTSTART|DTEND|DURATION|RRULE"
            + "|RDATE|EXDATE|RECURRENCE-ID)[;:])");

    /// Matches the parameters of a description, which may hold a whole web page.
    private static final Pattern DESCRIPTION_PARAMETERS =
            Pattern.compile("(?i)^DESCRIPTION;(?:\"[^\"]*+\"|[^:\"]++){0,20}+:?");

    /// One event. A property that occurs several times has its values joined by commas.
    record Event(Map<String, String> properties) {

        String get(String name) {
            return properties.getOrDefault(name, "");
        }
    }

    /// The file cannot be read. The message says why.
    static final class Unreadable extends Exception {

        Unreadable(String message) {
            super(message);
        }
    }

    private final List<Event> events = new ArrayList<>();
    private Map<String, String> properties = new HashMap<>();
    private String property = "";
    private int depth;

    private CalendarEvents() {}

    /// Reads the file.
    ///
    /// @param legacy the encoding of a file that is not Unicode
    static List<Event> read(byte[] content, Charset legacy) throws Unreadable {
        String text = decode(content, legacy)
                .replace("\uFEFF", "")
                .lines()
                .map(String::strip)
                .filter(line -> NEEDED.matcher(line).lookingAt())
                .map(line -> DESCRIPTION_PARAMETERS.matcher(line).replaceFirst("DESCRIPTION:"))
                .collect(Collectors.joining("\r\n", "", "\r\n"));
        if (!text.toUpperCase(Locale.ROOT).startsWith("BEGIN:VCALENDAR")) {
            throw new Unreadable("The file has no line BEGIN:VCALENDAR");
        }
        CalendarEvents handler = new CalendarEvents();
        try {
            new CalendarParserImpl().parse(new StringReader(text), handler);
        } catch (IOException | ParserException damaged) {
            throw new Unreadable("The file is incomplete or damaged after " + handler.events.size() + " events");
        }
        if (handler.events.size() > MAX_EVENTS) {
            throw new Unreadable("The file has more than " + MAX_EVENTS + " events");
        }
        return handler.events;
    }

    private static String decode(byte[] content, Charset legacy) {
        char first = content.length < 2 ? 0 : ByteBuffer.wrap(content).getChar();
        if (first == 0xFEFF || first == 0xFFFE) {
            return FOLD.matcher(new String(content, StandardCharsets.UTF_16)).replaceAll("");
        }
        // A line may be folded in the middle of a character, so the bytes are joined first.
        byte[] unfolded = FOLD.matcher(new String(content, StandardCharsets.ISO_8859_1))
                .replaceAll("")
                .getBytes(StandardCharsets.ISO_8859_1);
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(unfolded))
                    .toString();
        } catch (CharacterCodingException notUtf8) {
            return new String(unfolded, legacy);
        }
    }

    @Override
    public void startComponent(String name) {
        if (++depth == 1) {
            properties = new HashMap<>();
        }
    }

    @Override
    public void endComponent(String name) {
        if (--depth == 0 && name.equalsIgnoreCase("VEVENT")) {
            events.add(new Event(Map.copyOf(properties)));
        }
    }

    @Override
    public void startProperty(String name) {
        property = name.toUpperCase(Locale.ROOT);
    }

    @Override
    public void propertyValue(String value) {
        if (depth == 1) {
            properties.merge(property, value.strip(), (earlier, later) -> earlier + "," + later);
        }
    }

    @Override
    public void startCalendar() {}

    @Override
    public void endCalendar() {}

    @Override
    public void endProperty(String name) {}

    @Override
    public void parameter(String name, String value) {}
}
