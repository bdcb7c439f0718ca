package io.yike.benchmarks.bins;

import io.yike.recycling.forecast.Level;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A bin of 2.5 m³ that receives a real container's inflow, and whose sensor repeats that container's errors.
final class SimulatedBin {

    private static final double CUBIC_METRES = 2.5;
    private static final double HOURS_PER_YEAR = 8_766;
    private static final double STEP_HOURS = 0.25;

    /// A larger error is an object in front of the sensor, which then shows the same whatever lies below.
    private static final double BLOCKED_ERROR = 25;

    /// Decides when a crew empties the bin.
    interface Plan {

        /// Returns the time of the next visit, as it is planned now; null for none.
        @Nullable Instant visit(Instant now);

        default void read(Level reading) {}

        void emptied(Instant at);
    }

    record Result(int trips, double cubicMetres, double overflowHours, double years) {

        Result plus(Result other) {
            return new Result(
                    trips + other.trips,
                    cubicMetres + other.cubicMetres,
                    overflowHours + other.overflowHours,
                    years + other.years);
        }
    }

    private final Inflow inflow;
    private final Plan plan;
    private double level;
    private int trips;
    private double collectedPercent;
    private double overflowHours;

    private SimulatedBin(Inflow inflow, Plan plan) {
        this.inflow = inflow;
        this.plan = plan;
        this.level = inflow.floor;
    }

    static Result run(Inflow inflow, Plan plan) {
        var bin = new SimulatedBin(inflow, plan);
        for (int index = 1; index < inflow.hours.length; index++) {
            bin.fillUntil(index);
            double error = inflow.reported[index] - inflow.level[index];
            double shown = error >= BLOCKED_ERROR ? Math.max(bin.level, inflow.reported[index]) : bin.level + error;
            plan.read(new Level(instant(inflow.hours[index]), Math.clamp(shown, 0, 100)));
        }
        double years = (inflow.hours[inflow.hours.length - 1] - inflow.hours[0]) / HOURS_PER_YEAR;
        return new Result(bin.trips, bin.collectedPercent / 100 * CUBIC_METRES, bin.overflowHours, years);
    }

    /// Waste beside a full bin counts as collected.
    private void fillUntil(int reading) {
        double now = inflow.hours[reading - 1];
        double end = inflow.hours[reading];
        double rate = inflow.added[reading] / (end - now);
        while (now < end) {
            Instant planned = plan.visit(instant(now));
            double visit = planned == null ? Double.POSITIVE_INFINITY : planned.getEpochSecond() / 3600.0;
            double until = Math.min(visit, Math.min(end, now + STEP_HOURS));
            double added = rate * (until - now);
            if (level + added > 100) {
                overflowHours += (until - now) * (level >= 100 ? 1 : (level + added - 100) / added);
            }
            level += added;
            now = until;
            if (visit <= now) {
                trips++;
                collectedPercent += level - inflow.floor;
                level = inflow.floor;
                plan.emptied(instant(now));
            }
        }
    }

    static Instant instant(double hours) {
        return Instant.ofEpochSecond(Math.round(hours * 3600));
    }
}
