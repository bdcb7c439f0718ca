package io.yike.recycling.telemetry;

import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.forecast.FillForecast;
import io.yike.recycling.forecast.Forecast;
import io.yike.recycling.forecast.Level;
import io.yike.recycling.telemetry.domain.BinState;
import java.time.Clock;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.springframework.stereotype.Component;

/// Predicts when a bin will be full from its last four weeks. There is no forecast without a current reading.
@Component
public class ForecastFullness {

    private final Readings readings;
    private final RecyclingSettings settings;
    private final Clock clock;

    ForecastFullness(Readings readings, RecyclingSettings settings, Clock clock) {
        this.readings = readings;
        this.settings = settings;
        this.clock = clock;
    }

    public Optional<Forecast> of(BinState state) {
        return latest(state).flatMap(latest -> learn(state).flatMap(rates -> rates.full(latest)));
    }

    /// Returns when the bin reaches [FillRules#limit].
    public Optional<Instant> atLimit(BinState state) {
        double limit = settings.collecting().fillRules().limit();
        return latest(state).flatMap(latest -> learn(state).map(rates -> rates.reaches(limit, latest)));
    }

    private Optional<Level> latest(BinState state) {
        return state.fillAt(clock.instant())
                .map(percent -> new Level(Objects.requireNonNull(state.filledAt()), percent));
    }

    private Optional<FillForecast> learn(BinState state) {
        return FillForecast.learn(
                readings.hourly(state.binId(), clock.instant().minus(FillForecast.HORIZON)), settings.zone());
    }
}
