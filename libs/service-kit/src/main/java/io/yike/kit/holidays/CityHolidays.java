package io.yike.kit.holidays;

import io.yike.contracts.event.HolidaysChanged;
import io.yike.kit.event.EventHandler;
import io.yike.kit.event.EventOutcome;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;

/// A service's copy of the city's holidays, in its table `city_holidays`. The service declares this bean and its
/// [#handler], and consumes `holidays.changed.v1`.
///
/// city-service owns the list. Each service keeps a copy, so that an order needs no further call.
public final class CityHolidays {

    private static final Pattern BETWEEN_DATES = Pattern.compile("[{},]");

    private final JdbcClient jdbc;

    public CityHolidays(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public Set<LocalDate> dates() {
        return read("");
    }

    /// Returns the dates, and delays a change of them until the transaction ends. So the change finds what the
    /// transaction adds.
    public Set<LocalDate> lockDates() {
        return read(" FOR SHARE");
    }

    private Set<LocalDate> read(String lock) {
        return parse(jdbc.sql("SELECT CAST(dates AS text) FROM city_holidays" + lock)
                .query(String.class)
                .single());
    }

    /// Returns the handler that updates the copy. It ignores a list that is older than the copy.
    ///
    /// @param apply receives the dates before and after, in the same transaction
    public EventHandler<HolidaysChanged> handler(BiConsumer<Set<LocalDate>, Set<LocalDate>> apply) {
        return EventHandler.of(HolidaysChanged.TYPE, HolidaysChanged.class, _ -> "holidays", event -> {
            Optional<String> before = jdbc.sql(
                            "SELECT CAST(dates AS text) FROM city_holidays WHERE event_sequence < :sequence FOR UPDATE")
                    .param("sequence", event.sequence())
                    .query(String.class)
                    .optional();
            if (before.isEmpty()) {
                return EventOutcome.ignored("outdated");
            }
            String dates = "{" + String.join(",", event.data().dates()) + "}";
            jdbc.sql("UPDATE city_holidays SET dates = CAST(:dates AS date[]), event_sequence = :sequence")
                    .param("dates", dates)
                    .param("sequence", event.sequence())
                    .update();
            apply.accept(parse(before.get()), parse(dates));
            return EventOutcome.applied();
        });
    }

    /// Parses dates that are separated by commas, also as PostgreSQL writes an array of them.
    public static Set<LocalDate> parse(String dates) {
        return BETWEEN_DATES
                .splitAsStream(dates)
                .filter(date -> !date.isEmpty())
                .map(LocalDate::parse)
                .collect(Collectors.toUnmodifiableSet());
    }

    /// Parses the query parameter `dates`.
    ///
    /// @throws ProblemException 400 if one is not a date
    public static Set<LocalDate> parseParameter(String dates) {
        try {
            return parse(dates);
        } catch (DateTimeParseException notADate) {
            throw new ProblemException(Problem.malformed("dates", "malformed", "Write each date like 2027-01-01"));
        }
    }
}
