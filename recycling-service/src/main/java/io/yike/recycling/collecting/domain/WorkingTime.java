package io.yike.recycling.collecting.domain;

import io.yike.kit.time.Span;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Function;

/// The shifts of the crews that collect a material.
///
/// @param shiftsOn returns the shifts that start on a day, the earliest first
public record WorkingTime(ZoneId zone, Function<LocalDate, List<Span>> shiftsOn) {

    private static final int DAYS_AHEAD = 28;

    /// Returns the time by which some crew will have worked this long. Without shifts, every hour counts.
    public Instant after(Instant from, Duration work) {
        Instant at = from;
        Duration left = work;
        LocalDate today = LocalDate.ofInstant(from, zone);
        for (int day = -1; day <= DAYS_AHEAD; day++) {
            for (Span shift : shiftsOn.apply(today.plusDays(day))) {
                if (shift.end().isAfter(at)) {
                    Instant start = shift.start().isAfter(at) ? shift.start() : at;
                    if (!start.plus(left).isAfter(shift.end())) {
                        return start.plus(left);
                    }
                    left = left.minus(Duration.between(start, shift.end()));
                    at = shift.end();
                }
            }
        }
        return at.plus(left);
    }
}
