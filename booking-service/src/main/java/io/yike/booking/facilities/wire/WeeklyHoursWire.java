package io.yike.booking.facilities.wire;

import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.model.WeeklyOpeningJson;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.time.Opening;
import io.yike.kit.time.OpeningHours;
import io.yike.kit.wire.WireValues;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// Maps the weekly hours of a facility or a home service to and from their API types.
public final class WeeklyHoursWire {

    private WeeklyHoursWire() {}

    public static Map<DayOfWeek, List<Opening>> weekly(List<WeeklyOpeningJson> week) {
        Map<DayOfWeek, List<Opening>> weekly = new EnumMap<>(DayOfWeek.class);
        for (int i = 0; i < week.size(); i++) {
            WeeklyOpeningJson opening = week.get(i);
            weekly.computeIfAbsent(
                            WireValues.constant(
                                    DayOfWeek.class, opening.getDay().getValue()),
                            _ -> new ArrayList<>())
                    .add(opening(opening.getFrom(), opening.getTo(), "hours.weekly[" + i + "]"));
        }
        return weekly;
    }

    public static List<WeeklyOpeningJson> weekly(OpeningHours hours) {
        List<WeeklyOpeningJson> weekly = new ArrayList<>();
        for (DayOfWeek day : DayOfWeek.values()) {
            for (Opening opening : hours.weekly().getOrDefault(day, List.of())) {
                weekly.add(new WeeklyOpeningJson(
                        WeeklyOpeningJson.DayEnum.fromValue(WireValues.wireValue(day)),
                        WireValues.clock(opening.opensMinute()),
                        WireValues.clock(opening.closesMinute())));
            }
        }
        return weekly;
    }

    /// Parses an opening period. A closing time that is not after the opening time is on the next day.
    public static Opening opening(String from, String to, String field) {
        int opens = WireValues.minute(from);
        if (opens == Opening.MINUTES_PER_DAY) {
            throw invalid(field);
        }
        return new Opening(opens, WireValues.minute(to));
    }

    public static ProblemException invalid(String field) {
        return Refusals.unprocessable("hours_invalid", "The opening hours are not valid", field);
    }
}
