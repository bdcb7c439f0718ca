package io.yike.cli.commands;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the time and level of one log's lines, in order. A line without them, as in a stack trace, continues the
/// line before it.
final class LogLines {

    private static final Pattern TIME = Pattern.compile(
            "(\\d{4}-\\d\\d-\\d\\d)[T ](\\d\\d:\\d\\d:\\d\\d(?:\\.\\d+)?) ?(Z|UTC|GMT|[+-]\\d\\d(?::\\d\\d)?)");

    /// The levels of Logback and PostgreSQL, and in brackets those of RabbitMQ.
    private static final Pattern LEVEL =
            Pattern.compile("(?<warning>\\b(?:WARN|WARNING|ERROR|FATAL|PANIC)\\b|\\[(?:warning|error|critical)])"
                    + "|\\b(?:TRACE|DEBUG|INFO|LOG)\\b|\\[(?:debug|info|notice)]");

    /// The start of a line of Redis: its process and role, the local time, and `#` for a warning.
    private static final Pattern REDIS =
            Pattern.compile("\\d+:[A-Z] (?<time>\\d\\d \\w{3} \\d{4} [\\d:.]+) (?<level>[-.*#]) ");

    private static final DateTimeFormatter REDIS_TIME =
            DateTimeFormatter.ofPattern("dd MMM yyyy HH:mm:ss.SSS", Locale.ENGLISH);

    /// Redis 6 logs each normal start and stop as a warning.
    private static final Pattern REDIS_ROUTINE = Pattern.compile(
            "Redis is starting|Redis version=|Configuration loaded|Server initialized|requested shutdown|ready to exit");

    private final String part;
    private Instant time = Instant.EPOCH;
    private boolean isWarning;

    /// One line of a part's log.
    ///
    /// @param isWarning whether its level is a warning or worse
    record Line(String part, Instant time, boolean isWarning, String text) {}

    LogLines(String part) {
        this.part = part;
    }

    Line read(String text) {
        Matcher redis = REDIS.matcher(text);
        if (redis.lookingAt()) {
            time = timeOfRedis(Objects.requireNonNull(redis.group("time")));
            isWarning = "#".equals(redis.group("level"))
                    && !REDIS_ROUTINE.matcher(text).find();
            return new Line(part, time, isWarning, text);
        }
        Matcher stamp = TIME.matcher(text);
        if (stamp.find() && (stamp.start() == 0 || text.startsWith("{"))) {
            time = timeOf(stamp);
        }
        Matcher level = LEVEL.matcher(text);
        if (level.find()) {
            isWarning = level.group("warning") != null;
        }
        return new Line(part, time, isWarning, text);
    }

    private Instant timeOfRedis(String stamp) {
        try {
            return LocalDateTime.parse(stamp, REDIS_TIME)
                    .atZone(ZoneId.systemDefault())
                    .toInstant();
        } catch (DateTimeParseException notATime) {
            return time;
        }
    }

    private Instant timeOf(Matcher stamp) {
        try {
            return OffsetDateTime.parse(
                            (stamp.group(1) + "T" + stamp.group(2) + stamp.group(3)).replaceFirst("UTC|GMT", "Z"))
                    .toInstant();
        } catch (DateTimeParseException notATime) {
            return time;
        }
    }
}
