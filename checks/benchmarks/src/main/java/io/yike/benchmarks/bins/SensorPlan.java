package io.yike.benchmarks.bins;

import io.yike.kit.time.Span;
import io.yike.recycling.collecting.domain.Cause;
import io.yike.recycling.collecting.domain.NextChance;
import io.yike.recycling.collecting.domain.WorkingTime;
import io.yike.recycling.forecast.FillForecast;
import io.yike.recycling.forecast.Level;
import io.yike.recycling.telemetry.domain.FillRules;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Sends a crew by recycling-service's rule classes, with its default settings. Crews work daily from 07:00 to 15:00,
/// and arrive three working hours after a job is raised.
final class SensorPlan implements SimulatedBin.Plan {

    private static final WorkingTime CREWS = new WorkingTime(
            ZoneOffset.UTC,
            day -> List.of(new Span(
                    day.atTime(7, 0).toInstant(ZoneOffset.UTC),
                    day.atTime(15, 0).toInstant(ZoneOffset.UTC))));
    private static final Duration ARRIVAL = Duration.ofHours(3);

    /// A crew that is this near has set out, and keeps its job.
    private static final Duration DRIVE = Duration.ofMinutes(15);

    /// How long a sensor network's reading is valid by default.
    private static final Duration VALID = Duration.ofHours(3);

    private final FillRules rules;
    private final boolean forecasts;
    private final List<Level> history = new ArrayList<>();
    private final Set<Cause> causes = EnumSet.noneOf(Cause.class);

    /// The latest reading that counts: it is from after the last visit, and its sensor is not stuck.
    private @Nullable Level latest;

    private @Nullable Instant limitAt;
    private @Nullable Instant visit;
    private boolean isJustEmptied;
    private Instant ignoredUntil = Instant.EPOCH;

    SensorPlan(FillRules rules, boolean forecasts) {
        this.rules = rules;
        this.forecasts = forecasts;
    }

    @Override
    public void read(Level reading) {
        history.removeIf(old -> old.at().isBefore(reading.at().minus(FillForecast.HORIZON)));
        if (history.isEmpty() || hourOf(history.getLast()) != hourOf(reading)) {
            history.add(reading);
        }
        if (isJustEmptied && reading.percent() >= rules.full()) {
            ignoredUntil = reading.at().plus(FillRules.STUCK_FOR);
        }
        isJustEmptied = false;
        latest = reading.at().isBefore(ignoredUntil) ? null : reading;
        limitAt = forecasts && reading.percent() >= rules.filling()
                ? FillForecast.learn(history, ZoneOffset.UTC)
                        .map(rates -> rates.reaches(rules.limit(), reading))
                        .orElse(null)
                : null;
    }

    /// The service learns from each hour's first reading.
    private static long hourOf(Level reading) {
        return reading.at().getEpochSecond() / 3600;
    }

    @Override
    public @Nullable Instant visit(Instant now) {
        Level reading = latest;
        if (reading == null || (visit != null && !now.plus(DRIVE).isBefore(visit))) {
            return visit;
        }
        NextChance chance = NextChance.of(rules, CREWS, now);
        if (!now.isAfter(reading.at().plus(VALID))) {
            chance.cause(reading.percent(), limitAt).ifPresent(causes::add);
        }
        causes.removeIf(cause -> !chance.holds(cause, reading.percent(), limitAt));
        visit = causes.isEmpty() ? null : Objects.requireNonNullElseGet(visit, () -> CREWS.after(now, ARRIVAL));
        return visit;
    }

    @Override
    public void emptied(Instant at) {
        causes.clear();
        latest = null;
        visit = null;
        isJustEmptied = true;
    }
}
