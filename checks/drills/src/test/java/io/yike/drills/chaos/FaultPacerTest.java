package io.yike.drills.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the pacer against a model of the platform, which confirms one order a second.
class FaultPacerTest {

    private static final ChaosRun.Options USUAL =
            new ChaosRun.Options(Duration.ofMinutes(5), Duration.ofMinutes(7), 1, OptionalDouble.empty(), 1);
    private static final List<Fault> ROUND = IntStream.range(0, 12)
            .<Fault>mapToObj(number -> new Fault.Kill("part " + number, Moment.ANY))
            .toList();

    private final SteppedClock clock = new SteppedClock();
    private final Instant begun = clock.instant();
    private final List<Long> killedAtSecond = new ArrayList<>();
    private Duration restart = Duration.ZERO;
    private boolean confirmsWhileDown = true;
    private int healthyKills = Integer.MAX_VALUE;
    private Instant downUntil = begun;
    private long confirmingMillis;

    @Test
    void waitsForTheQuotaAfterAQuickRestart() {
        restart = Duration.ofSeconds(2);

        var result = run(USUAL, 1);

        assertThat(killedAtSecond).startsWith(0L, 20L, 40L).hasSize(15);
        assertThat(result).isEqualTo(new FaultPacer.Result(15, false, List.of()));
    }

    @Test
    void waitsForASlowRestartAndThenForMoreOrders() {
        restart = Duration.ofSeconds(40);

        run(USUAL, 1);

        assertThat(killedAtSecond.get(1)).isBetween(44L, 45L);
    }

    @Test
    void lowersTheQuotaForALowRate() {
        run(USUAL, 0.3);

        assertThat(killedAtSecond).startsWith(0L, 6L, 12L);
    }

    @Test
    void goesOnUntilEveryPartHasBeenKilled() {
        restart = Duration.ofSeconds(25);

        var result = run(USUAL, 1);

        assertThat(result).isEqualTo(new FaultPacer.Result(12, false, List.of()));
        assertThat(killedAtSecond.getLast()).isGreaterThan(300);
    }

    @Test
    void goesOnUntilEnoughOrdersAreConfirmed() {
        restart = Duration.ofSeconds(5);
        confirmsWhileDown = false;

        run(USUAL, 1);

        assertThat(confirmed()).isEqualTo(300);
        assertThat(killedAtSecond).hasSize(15);
    }

    @Test
    void killsNothingAfterTheLongestTimeButAwaitsTheLastRecovery() {
        restart = Duration.ofSeconds(50);

        var result = run(new ChaosRun.Options(Duration.ofMinutes(2), 1, OptionalDouble.empty(), 1), 1);

        assertThat(result).isEqualTo(new FaultPacer.Result(3, false, ROUND.subList(3, 12)));
        assertThat(clock.instant()).isAfter(downUntil);
    }

    @Test
    void stopsWhenHealthyPartsConfirmNoMoreOrders() {
        healthyKills = 2;

        var result = run(USUAL, 1);

        assertThat(result).isEqualTo(new FaultPacer.Result(2, true, List.of()));
        assertThat(killedAtSecond).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"60, 0.5, 15", "30, 0.01, 1", "120, 5, 120", "300, 0.8, 240", "420, 0.8, 300", "1200, 5, 300"})
    void requiresOrdersByTheTimeAndRate(long seconds, double rate, int required) {
        var options = new ChaosRun.Options(Duration.ofSeconds(seconds), 1, OptionalDouble.of(rate), 1);

        assertThat(options.requiredOrders(rate)).isEqualTo(required);
    }

    private FaultPacer.Result run(ChaosRun.Options options, double rate) {
        return new FaultPacer(options, rate, this::confirmed, this::isHealthy, clock, this::pass).run(_ -> ROUND, _ -> {
            assertThat(isHealthy()).as("healthy at a kill").isTrue();
            killedAtSecond.add(Duration.between(begun, clock.instant()).toSeconds());
            downUntil = clock.instant().plus(restart);
        });
    }

    private boolean pass(Duration time) {
        if ((confirmsWhileDown || isHealthy()) && killedAtSecond.size() <= healthyKills) {
            confirmingMillis += time.toMillis();
        }
        clock.advance(time);
        return true;
    }

    private int confirmed() {
        return Math.toIntExact(confirmingMillis / 1000);
    }

    private boolean isHealthy() {
        return !clock.instant().isBefore(downUntil);
    }
}
