package io.yike.recycling.forecast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FillForecastTest {

    private static final ZoneId SHANGHAI = ZoneId.of("Asia/Shanghai");
    /// A Monday, 08:00 in Shanghai.
    private static final Instant MONDAY = Instant.parse("2026-11-23T00:00:00Z");

    /// At a constant 2 % an hour from 40 %, the bin is full in 30 hours, with no error.
    @Test
    void extrapolatesAConstantRate() {
        List<Level> history = history(7 * 24, _ -> 2);

        Forecast forecast = forecast(history, 40).orElseThrow();

        assertThat(forecast.fullAt()).isEqualTo(MONDAY.plus(Duration.ofHours(30)));
        assertThat(forecast.errorPercent()).isZero();
        assertThat(forecast.earliest()).isEqualTo(forecast.fullAt()).isEqualTo(forecast.latest());
        assertThat(forecast.hoursKnown()).isGreaterThan(150);
    }

    /// The bin fills only from 18:00 to 20:00, at 10 % an hour. On Monday morning, it is predicted to be full that
    /// evening.
    @Test
    void waitsForTheHoursInWhichItFills() {
        List<Level> history = history(28 * 24, hour -> hour.getHour() == 18 || hour.getHour() == 19 ? 10 : 0);

        Forecast forecast = forecast(history, 85).orElseThrow();

        assertThat(forecast.fullAt().atZone(SHANGHAI).toLocalDate())
                .isEqualTo(MONDAY.atZone(SHANGHAI).toLocalDate());
        assertThat(forecast.fullAt().atZone(SHANGHAI).getHour()).isBetween(18, 20);
    }

    /// The sensor reports each morning, and the bin is emptied on Sundays and Wednesdays.
    @Test
    void learnsTheBusyDayFromOneReadingADay() {
        double[] fromMonday = {5, 10, 15, 0, 5, 20, 80};
        List<Level> history = IntStream.rangeClosed(-28, 0)
                .mapToObj(day -> new Level(MONDAY.plus(Duration.ofDays(day)), fromMonday[Math.floorMod(day, 7)]))
                .toList();
        Instant saturday = MONDAY.plus(Duration.ofDays(5));

        Instant reached = FillForecast.learn(history, SHANGHAI).orElseThrow().reaches(90, new Level(saturday, 65));

        assertThat(reached).isBefore(saturday.plus(Duration.ofDays(1)));
    }

    /// One outlier from a knocked sensor barely changes the forecast.
    @Test
    void toleratesASensorOutlier() {
        List<Level> quiet = history(14 * 24, _ -> 1);
        List<Level> knocked = new ArrayList<>(quiet);
        knocked.set(100, new Level(quiet.get(100).at(), 99));

        Instant expected = forecast(quiet, 50).orElseThrow().fullAt();
        Instant actual = forecast(knocked, 50).orElseThrow().fullAt();

        assertThat(Math.abs(Duration.between(expected, actual).toHours())).isLessThanOrEqualTo(2);
    }

    /// The reported error matches the noise of 1 % an hour, and the range usually contains the true time.
    @Test
    @Tag("extended")
    void reportsAnErrorThatMatchesTheNoise() {
        int inside = 0;
        for (int seed = 1; seed <= 200; seed++) {
            Random random = new Random(seed);
            List<Level> history = history(28 * 24, _ -> Math.max(0, 2 + random.nextGaussian()));
            Forecast forecast = forecast(history, 20).orElseThrow();
            assertThat(forecast.errorPercent()).isCloseTo(1, within(0.3));
            double fill = 20;
            Instant at = MONDAY;
            while (fill < 100) {
                fill += Math.max(0, 2 + random.nextGaussian());
                at = at.plus(Duration.ofHours(1));
            }
            boolean early = at.isBefore(forecast.earliest().minus(Duration.ofHours(1)));
            boolean late = at.isAfter(forecast.latest().plus(Duration.ofHours(1)));
            inside += early || late ? 0 : 1;
        }

        assertThat(inside).isBetween(120, 195);
    }

    /// A forecast needs at least one day of history.
    @Test
    void givesNoForecastFromAShortHistory() {
        assertThat(forecast(history(20, _ -> 2), 40)).isEmpty();
        assertThat(forecast(List.of(), 40)).isEmpty();
    }

    /// An unused bin does not become full within four weeks.
    @Test
    void givesNoForecastForABinThatDoesNotFill() {
        assertThat(forecast(history(14 * 24, _ -> 0), 40)).isEmpty();
    }

    @Test
    void predictsTheCurrentTimeForAFullBin() {
        assertThat(forecast(history(14 * 24, _ -> 1), 100).orElseThrow().fullAt())
                .isEqualTo(MONDAY);
    }

    /// A gap in the history does not count as an hour without a rise.
    @Test
    void ignoresHoursWithoutAReading() {
        List<Level> history = history(14 * 24, _ -> 2).stream()
                .filter(hour -> hour.at().getEpochSecond() / 3600 % 5 < 3)
                .toList();

        assertThat(forecast(history, 40).orElseThrow().fullAt()).isEqualTo(MONDAY.plus(Duration.ofHours(30)));
    }

    @Test
    void learnsFromReadingsThatAreHoursApartAndWaver() {
        Random random = new Random(1);
        List<Level> history = IntStream.range(0, 100)
                .mapToObj(index -> new Level(
                        MONDAY.minus(Duration.ofMinutes(390L * (100 - index))),
                        10 + 0.65 * index + random.nextInt(-5, 6)))
                .toList();

        Duration toFull =
                Duration.between(MONDAY, forecast(history, 80).orElseThrow().fullAt());

        assertThat(toFull.toHours()).as("0.1 % an hour").isBetween(150L, 250L);
    }

    private static Optional<Forecast> forecast(List<Level> history, double fill) {
        return FillForecast.learn(history, SHANGHAI).flatMap(rates -> rates.full(new Level(MONDAY, fill)));
    }

    /// Builds a history of `hours` hours before Monday. The bin is emptied whenever it is full.
    private static List<Level> history(int hours, ToDoubleFunction<ZonedDateTime> rise) {
        List<Level> history = new ArrayList<>();
        double fill = 0;
        for (int hour = hours; hour >= 0; hour--) {
            Instant at = MONDAY.minus(Duration.ofHours(hour));
            history.add(new Level(at, fill));
            fill += rise.applyAsDouble(at.atZone(SHANGHAI));
            fill = fill > 100 ? 0 : fill;
        }
        return history;
    }
}
