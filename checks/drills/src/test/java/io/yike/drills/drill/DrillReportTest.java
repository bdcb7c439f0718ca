package io.yike.drills.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.cli.commands.Yike;
import io.yike.cli.invariants.InvariantCheck.Harm;
import io.yike.cli.invariants.InvariantCheck.Invariant;
import io.yike.drills.drill.DrillReport.Goal;
import io.yike.drills.history.RunCheck;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DrillReportTest {

    private static final Goal MET = new Goal("goal", true, "", false);
    private static final Goal MISSED = new Goal("goal", false, "", false);
    private static final Goal TOO_SLOW = new Goal("time", false, "", true);

    @Test
    void aGoalOfSpeedPrintsItsFigureAndFailsAtThreeTimesTheGoal() {
        var goal = Duration.ofSeconds(10);

        assertThat(Goal.ofSpeed("Quick", goal, goal, "10 s")).isEqualTo(new Goal("Quick", true, "10 s", true));
        assertThat(Goal.ofSpeed("Quick", goal, Duration.ofSeconds(29), "29 s"))
                .isEqualTo(new Goal("Quick", true, "29 s; missed, but by less than a factor of three", true));
        assertThat(Goal.ofSpeed("Quick", goal, Duration.ofSeconds(30), "30 s").isMet())
                .isFalse();
    }

    @Test
    void passesOnlyWithOrdersAndWithoutAnyFailure() {
        assertThat(report(5, check(0), MET, false).passed()).isTrue();

        assertThat(report(0, check(0), MET, false).passed()).isFalse();
        assertThat(report(5, check(1), MET, false).passed()).isFalse();
        assertThat(report(5, check(0, "a violation"), MET, false).passed()).isFalse();
        assertThat(report(5, check(0), MISSED, false).passed()).isFalse();
        assertThat(report(5, Optional.empty(), MET, false).passed()).isFalse();
    }

    @Test
    void acceptsAVariantThatMustFailOnlyForLostOrders() {
        var lost = report(5, check(2), MET, true);
        assertThat(lost.isAsExpected()).isTrue();
        assertThat(lost.summary().getLast()).endsWith("failed, as it must (exit code 1)");

        assertThat(report(5, check(0, "a violation"), MET, true).isAsExpected()).isFalse();
        assertThat(report(5, Optional.empty(), MET, true).isAsExpected()).isFalse();
    }

    @Test
    void isRetryableOnlyWhenNothingCanHaveBeenLost() {
        assertThat(report(5, check(0), TOO_SLOW, false).exitCode()).isEqualTo(Yike.RETRYABLE);
        assertThat(report(0, Optional.empty(), TOO_SLOW, false).exitCode()).isEqualTo(Yike.RETRYABLE);

        assertThat(List.of(
                        report(5, check(1), TOO_SLOW, false),
                        report(5, check(0, "a violation"), TOO_SLOW, false),
                        report(5, Optional.empty(), TOO_SLOW, false),
                        report(5, check(0), MISSED, false)))
                .extracting(DrillReport::exitCode)
                .containsOnly(Yike.FAILED);
    }

    @Test
    void theWorstDrillDecidesTheExitCodeOfAll() {
        var slow = report(5, check(0), TOO_SLOW, false);
        var intendedLoss = report(5, check(2), MET, true);

        assertThat(DrillReport.exitCodeOfAll(List.of(intendedLoss))).isZero();
        assertThat(DrillReport.exitCodeOfAll(List.of(intendedLoss, slow))).isEqualTo(Yike.RETRYABLE);
        assertThat(DrillReport.exitCodeOfAll(List.of(slow, report(5, check(1), MET, false))))
                .isEqualTo(Yike.FAILED);
        assertThat(DrillReport.exitCodeOfAll(List.of(report(5, check(0), MET, true))))
                .isEqualTo(Yike.FAILED);
    }

    private static Optional<RunCheck.Result> check(int lost, String... violations) {
        var invariant = new Invariant(1, Harm.STUCK, "invariant", 1, List.of(violations));
        return Optional.of(new RunCheck.Result(List.of(invariant), 5, 5, lost));
    }

    private static DrillReport report(int orders, Optional<RunCheck.Result> check, Goal goal, boolean mustLose) {
        var traffic = new Traffic.Totals(orders, 0, List.of(), orders, 0, Map.of(), Duration.ZERO);
        return new DrillReport("drill", traffic, check, List.of(goal), mustLose);
    }
}
