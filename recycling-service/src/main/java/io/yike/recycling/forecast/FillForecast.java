package io.yike.recycling.forecast;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/// Predicts a bin's level from a fill rate for each of the 168 hours of the week.
///
/// The change between two readings is spread evenly over the hours between them. Small falls count too, so that a
/// sensor's noise cancels out. Emptyings and sudden jumps do not count, and neither does the time in which the bin was
/// full. An hour of the week has few observations, so its rate is shrunk towards that of the same hour of all days,
/// which is shrunk towards the mean of all hours (B. Efron, C. Morris, "Stein's Paradox in Statistics", Scientific
/// American 236 (5), 1977).
///
/// The error of one hour is the median absolute deviation × 1.4826, which equals the standard deviation for normal
/// errors. Hours are assumed to be independent, so the error after k hours is √k times as large.
public final class FillForecast {

    /// How far back readings count, and how far ahead a forecast reaches.
    public static final Duration HORIZON = Duration.ofDays(28);

    private static final double MIN_HISTORY_HOURS = 24;
    private static final double LONGEST_GAP_HOURS = 24;

    /// A larger fall, in percentage points, is an emptying.
    private static final double LARGEST_FALL = 15;

    /// A larger rise within [#RISE_HOURS] is a false reading or one large object. Over a longer gap, a bin may rise
    /// further.
    private static final double LARGEST_RISE = 45;

    private static final double RISE_HOURS = 12;

    /// From this level on, a sensor no longer shows what is added.
    private static final double TOP = 95;

    /// The hours of observation at which a rate counts as much as the one that it is shrunk towards.
    private static final double DAY_PRIOR_HOURS = 2;

    private static final double WEEK_PRIOR_HOURS = 8;

    private static final int WEEK = 7 * 24;
    private static final double FULL = 100;
    private static final double MAD_TO_STANDARD_DEVIATION = 1.4826;

    private final double[] rates = new double[WEEK];
    private final List<Change> changes;
    private final ZoneId zone;

    /// The change between two readings.
    ///
    /// @param from in local hours since 1970
    private record Change(double from, double hours, double percent) {

        /// Returns its time within one of the hours that it touches.
        double hoursIn(long hour) {
            return Math.min(from + hours, hour + 1.0) - Math.max(from, (double) hour);
        }
    }

    private FillForecast(List<Change> changes, ZoneId zone) {
        this.changes = changes;
        this.zone = zone;
        double[] percent = new double[WEEK];
        double[] hours = new double[WEEK];
        for (Change change : changes) {
            for (long hour = (long) change.from; hour < change.from + change.hours; hour++) {
                percent[Math.floorMod(hour, WEEK)] += change.percent / change.hours * change.hoursIn(hour);
                hours[Math.floorMod(hour, WEEK)] += change.hoursIn(hour);
            }
        }
        double mean = Arrays.stream(percent).sum() / Arrays.stream(hours).sum();
        for (int ofDay = 0; ofDay < 24; ofDay++) {
            double dailyPercent = DAY_PRIOR_HOURS * mean;
            double dailyHours = DAY_PRIOR_HOURS;
            for (int hour = ofDay; hour < WEEK; hour += 24) {
                dailyPercent += percent[hour];
                dailyHours += hours[hour];
            }
            for (int hour = ofDay; hour < WEEK; hour += 24) {
                rates[hour] = (percent[hour] + WEEK_PRIOR_HOURS * dailyPercent / dailyHours)
                        / (hours[hour] + WEEK_PRIOR_HOURS);
            }
        }
    }

    /// Learns a bin's rates; empty with less than a day of usable history.
    ///
    /// @param history oldest first, at any intervals
    public static Optional<FillForecast> learn(List<Level> history, ZoneId zone) {
        List<Change> changes = new ArrayList<>();
        for (int index = 1; index < history.size(); index++) {
            Level before = history.get(index - 1);
            Level after = history.get(index);
            double hours = (after.at().getEpochSecond() - before.at().getEpochSecond()) / 3600.0;
            double percent = after.percent() - before.percent();
            if (hours > 0
                    && hours <= LONGEST_GAP_HOURS
                    && before.percent() < TOP
                    && percent >= -LARGEST_FALL
                    && percent <= LARGEST_RISE * Math.max(1, hours / RISE_HOURS)) {
                changes.add(new Change(localHours(before.at(), zone), hours, percent));
            }
        }
        return hoursOf(changes) < MIN_HISTORY_HOURS ? Optional.empty() : Optional.of(new FillForecast(changes, zone));
    }

    /// Returns when the bin reaches a level, or else the end of the [#HORIZON].
    public Instant reaches(double percent, Level latest) {
        return reaches(percent, latest, 0);
    }

    /// Predicts when the bin is full, with an error range. Empty if that is beyond the [#HORIZON].
    public Optional<Forecast> full(Level latest) {
        Instant full = reaches(FULL, latest);
        if (full.equals(latest.at().plus(HORIZON))) {
            return Optional.empty();
        }
        double error = error();
        return Optional.of(new Forecast(
                full, reaches(FULL, latest, error), reaches(FULL, latest, -error), error, (int) hoursOf(changes)));
    }

    private Instant reaches(double percent, Level latest, double errorPerRootHour) {
        var ahead = new Change(localHours(latest.at(), zone), (double) HORIZON.toHours(), 0);
        double lacking = percent - latest.percent();
        double hours = 0;
        for (long hour = (long) ahead.from; lacking > 0 && hour < ahead.from + ahead.hours; hour++) {
            double length = ahead.hoursIn(hour);
            double added = rates[Math.floorMod(hour, WEEK)] * length
                    + errorPerRootHour * (Math.sqrt(hours + length) - Math.sqrt(hours));
            hours += added > lacking ? length * lacking / added : length;
            lacking -= added;
        }
        return latest.at().plusSeconds(Math.round(hours * 3600));
    }

    /// Estimates the standard deviation of one hour's change. Uses the mean deviation if the median is zero.
    private double error() {
        double[] deviations = changes.stream()
                .mapToDouble(change -> Math.abs(change.percent - expected(change)) / Math.sqrt(change.hours))
                .sorted()
                .toArray();
        double median = deviations[deviations.length / 2] * MAD_TO_STANDARD_DEVIATION;
        return median > 0 ? median : Arrays.stream(deviations).average().orElse(0);
    }

    private double expected(Change change) {
        return LongStream.range((long) change.from, (long) Math.ceil(change.from + change.hours))
                .mapToDouble(hour -> rates[Math.floorMod(hour, WEEK)] * change.hoursIn(hour))
                .sum();
    }

    private static double hoursOf(List<Change> changes) {
        return changes.stream().mapToDouble(Change::hours).sum();
    }

    private static double localHours(Instant at, ZoneId zone) {
        return (at.getEpochSecond() + zone.getRules().getOffset(at).getTotalSeconds()) / 3600.0;
    }
}
