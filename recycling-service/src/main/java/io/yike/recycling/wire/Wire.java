package io.yike.recycling.wire;

import io.yike.contracts.common.model.GeoPointJson;
import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.recycling.model.CollectionScheduleJson;
import io.yike.contracts.recycling.model.DayJson;
import io.yike.contracts.recycling.model.MaterialJson;
import io.yike.kit.http.EntityTag;
import io.yike.kit.name.BilingualName;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.problem.Stripped;
import io.yike.kit.time.Opening;
import io.yike.kit.time.ReportedTime;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import io.yike.recycling.points.domain.Material;
import io.yike.recycling.schedules.domain.Schedule;
import io.yike.travel.Coordinate;
import io.yike.travel.Datum;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Converts amounts, coordinates, hours and versions to and from their API form, and builds problem responses.
public final class Wire {

    private Wire() {}

    public static MaterialJson material(Material material) {
        return MaterialJson.fromValue(WireValues.wireValue(material));
    }

    public static Material material(MaterialJson material) {
        return WireValues.constant(Material.class, material.getValue());
    }

    public static DayOfWeek day(DayJson day) {
        return Stream.of(DayOfWeek.values())
                .filter(one -> day(one) == day)
                .findAny()
                .orElseThrow();
    }

    public static DayJson day(DayOfWeek day) {
        return DayJson.fromValue(day.name().substring(0, 3).toLowerCase(Locale.ROOT));
    }

    public static List<DayJson> days(Set<DayOfWeek> days) {
        return days.stream().sorted().map(Wire::day).toList();
    }

    public static Set<DayOfWeek> days(@Nullable List<DayJson> days) {
        return days == null ? Set.of() : days.stream().map(Wire::day).collect(Collectors.toSet());
    }

    public static @Nullable CollectionScheduleJson schedule(@Nullable Schedule schedule) {
        var json = new CollectionScheduleJson().weekdays(null);
        return switch (schedule) {
            case null -> null;
            case Schedule.TimesAWeek(int times) -> json.timesAWeek(times);
            case Schedule.EveryWeeks(int weeks) -> json.everyWeeks(weeks);
            case Schedule.OnWeekdays(var weekdays) -> json.weekdays(days(weekdays));
        };
    }

    /// Reads and checks a schedule.
    ///
    /// @param field the schedule's name in the request, for the problem response
    public static @Nullable Schedule schedule(@Nullable CollectionScheduleJson json, String field) {
        if (json == null) {
            return null;
        }
        Integer times = json.getTimesAWeek();
        Integer weeks = json.getEveryWeeks();
        Set<DayOfWeek> weekdays = days(json.getWeekdays());
        List<Schedule> given = new ArrayList<>();
        if (times != null) {
            given.add(new Schedule.TimesAWeek(times));
        }
        if (weeks != null) {
            given.add(new Schedule.EveryWeeks(weeks));
        }
        if (!weekdays.isEmpty()) {
            given.add(new Schedule.OnWeekdays(weekdays));
        }
        if (given.size() != 1) {
            throw new ProblemException(
                    Problem.malformed(field, "malformed", "Give exactly one of timesAWeek, everyWeeks and weekdays"));
        }
        return given.getFirst();
    }

    public static ProblemException materialCodeUnknown(String field) {
        return unprocessable("material_code_unknown", "The city has no such material", field);
    }

    public static MoneyJson money(Money money) {
        return new MoneyJson(money.amount(), money.currency());
    }

    public static Money money(MoneyJson money) {
        return new Money(money.getAmount(), money.getCurrency());
    }

    /// Converts an amount to its form in events.
    public static io.yike.contracts.event.Money eventMoney(Money money) {
        return new io.yike.contracts.event.Money(money.amount(), money.currency());
    }

    public static GeoPointJson point(Coordinate coordinate) {
        return new GeoPointJson(coordinate.latitude(), coordinate.longitude()).datum(GeoPointJson.DatumEnum.WGS84);
    }

    /// Converts a point to WGS 84.
    public static Coordinate coordinate(GeoPointJson point) {
        return Datum.convert(point.getLat(), point.getLng(), point.getDatum());
    }

    /// Parses an opening period from API times between `00:00` and `24:00`.
    ///
    /// @param field the name of the start field, for the problem response
    /// @param closes the closing time, which is on the next day if it is not after `opens`
    public static Opening opening(String field, String opens, String closes) {
        int opensMinute = WireValues.minute(opens);
        if (opensMinute == Opening.MINUTES_PER_DAY) {
            throw new ProblemException(
                    Problem.malformed(field, "malformed", "An opening period cannot start at 24:00"));
        }
        int closesMinute = WireValues.minute(closes);
        return new Opening(opensMinute, closesMinute == 0 ? Opening.MINUTES_PER_DAY : closesMinute);
    }

    /// Applies an optional text of a request: an absent one keeps the current value, and a blank one removes it.
    public static @Nullable String updatedText(@Nullable String given, @Nullable String current) {
        if (given == null) {
            return current;
        }
        return given.isBlank() ? null : given.strip();
    }

    /// Returns a request's names. An absent second name keeps the current one.
    public static BilingualName names(String name, @Nullable String secondName, @Nullable String currentSecondName) {
        return new BilingualName(Stripped.text(name, "name"), updatedText(secondName, currentSecondName));
    }

    /// Parses a UUID array column.
    ///
    /// @param joined the ids, separated by commas
    public static List<UUID> ids(String joined) {
        return Stream.of(joined.split(",", -1))
                .filter(id -> !id.isEmpty())
                .map(UUID::fromString)
                .toList();
    }

    /// Returns the time of an action that an app may have recorded offline.
    ///
    /// @throws ProblemException 422 if the time is not plausible
    public static Instant happenedAt(@Nullable OffsetDateTime reportedAt, Instant now) {
        return ReportedTime.of(WireValues.instantOrNull("happenedAt", reportedAt), now)
                // The chain of custody hashes the time, so it must have the precision of the database.
                .map(reported -> reported.at().truncatedTo(ChronoUnit.MICROS))
                .orElseThrow(Wire::invalidHappenedAt);
    }

    public static ProblemException invalidHappenedAt() {
        return unprocessable("happened_at_invalid", "The reported time is not valid", "happenedAt");
    }

    /// Checks `If-Match` against the current version, and returns that version.
    ///
    /// @throws ProblemException 412 if it does not match
    public static int requireVersion(String ifMatch, int version) {
        if (!EntityTag.matches(ifMatch, version)) {
            throw stale();
        }
        return version;
    }

    public static ProblemException stale() {
        return new ProblemException(
                new Problem(412, "stale", "The resource has changed since it was read", null, List.of(), null));
    }

    /// Returns a 422 problem: the field's value breaks a business rule.
    public static ProblemException unprocessable(String code, String title, String field) {
        return new ProblemException(Problem.unprocessable(code, title, new FieldProblem(field, code, null)));
    }

    /// Returns a 409 problem: the resource's state does not allow the request.
    public static ProblemException conflict(String code, String title) {
        return new ProblemException(Problem.conflict(code, title));
    }

    /// Refuses a request that would cancel more pickups than the caller agreed to, and names the first 20.
    public static void requireCancelsAtMost(int cancelsAtMost, List<UUID> pickupIds) {
        if (pickupIds.size() <= cancelsAtMost) {
            return;
        }
        List<FieldProblem> fields = new ArrayList<>();
        fields.add(new FieldProblem("cancelsAtMost", "bookings_now", String.valueOf(pickupIds.size())));
        pickupIds.stream()
                .limit(20)
                .forEach(id -> fields.add(new FieldProblem("cancelsAtMost", "booking", id.toString())));
        throw new ProblemException(Problem.conflict(
                "bookings_affected",
                "The request would cancel more pickups than cancelsAtMost",
                fields.toArray(FieldProblem[]::new)));
    }
}
