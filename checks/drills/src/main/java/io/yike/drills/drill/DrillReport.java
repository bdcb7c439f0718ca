package io.yike.drills.drill;

import io.yike.cli.commands.Yike;
import io.yike.cli.invariants.InvariantCheck.Invariant;
import io.yike.drills.history.RunCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The outcome of one drill.
///
/// @param check empty if the drill was aborted before the invariants were checked
record DrillReport(
        String name,
        Traffic.Totals traffic,
        Optional<RunCheck.Result> check,
        List<Goal> goals,
        boolean mustLoseOrders) {

    private static final int FAILURES_SHOWN = 10;

    /// A goal of the drill and whether it was met.
    ///
    /// @param measured the measured figure, or the reason for the outcome
    /// @param dependsOnSpeed whether a busy machine alone can miss it
    record Goal(String statement, boolean isMet, String measured, boolean dependsOnSpeed) {

        private static final int SPEED_TOLERANCE = 3;

        /// A goal that measures speed, which depends on the machine. It fails only at three times its time.
        static Goal ofSpeed(String statement, Duration goal, Duration measured, String figures) {
            boolean isMet = measured.compareTo(goal.multipliedBy(SPEED_TOLERANCE)) < 0;
            String verdict =
                    isMet ? "; missed, but by less than a factor of three" : "; missed by a factor of three or more";
            return new Goal(statement, isMet, measured.compareTo(goal) <= 0 ? figures : figures + verdict, true);
        }
    }

    List<Invariant> invariants() {
        return check.map(RunCheck.Result::invariants).orElse(List.of());
    }

    /// Whether no order was lost, all invariants held and all goals were met. A drill without an acknowledged
    /// order proves nothing, so it fails.
    boolean passed() {
        return isUnharmed() && goals.stream().allMatch(Goal::isMet);
    }

    private boolean isUnharmed() {
        return check.filter(result -> result.lost() == 0).isPresent()
                && traffic.acknowledged() > 0
                && invariants().stream().allMatch(Invariant::held);
    }

    /// A failure is retryable only if it cannot hide a loss: the check found none, or no order was acknowledged yet.
    int exitCode() {
        if (passed()) {
            return Yike.OK;
        }
        var missed = goals.stream().filter(goal -> !goal.isMet()).toList();
        boolean wasOnlySlow = !missed.isEmpty() && missed.stream().allMatch(Goal::dependsOnSpeed);
        boolean hasNotBegun = check.isEmpty() && traffic.acknowledged() == 0;
        return wasOnlySlow && (hasNotBegun || isUnharmed()) ? Yike.RETRYABLE : Yike.FAILED;
    }

    /// The exit code of `drill all`.
    static int exitCodeOfAll(List<DrillReport> reports) {
        var failed = reports.stream().filter(report -> !report.isAsExpected()).toList();
        if (failed.isEmpty()) {
            return Yike.OK;
        }
        return failed.stream().allMatch(report -> report.exitCode() == Yike.RETRYABLE) ? Yike.RETRYABLE : Yike.FAILED;
    }

    /// Whether the drill passed or, for a variant that must lose orders, whether it lost some.
    boolean isAsExpected() {
        return mustLoseOrders ? check.filter(result -> result.lost() > 0).isPresent() : passed();
    }

    List<String> summary() {
        var lines = new ArrayList<String>();
        goals.forEach(goal ->
                lines.add("  %s goal: %s (%s)".formatted(goal.isMet() ? "✓" : "✗", goal.statement(), goal.measured())));
        lines.add("acknowledged orders       %6d  %s"
                .formatted(
                        traffic.acknowledged(),
                        check.map(result -> result.ended() + " have ended").orElse("")));
        lines.add("acknowledged orders lost  %6s  must be 0".formatted(lost()));
        lines.add("seconds without service   %6s".formatted(seconds(traffic.withoutService())));
        lines.add("failed orders             %6d  after retries".formatted(traffic.failedOrders()));
        lines.add("failed requests           %6d  after retries; %d of %d attempts were retried"
                .formatted(traffic.failedRequests().size(), traffic.retried(), traffic.attempts()));
        traffic.failedRequests().stream().limit(FAILURES_SHOWN).forEach(failure -> lines.add("      " + failure));
        lines.add(name + ": " + verdict() + " (exit code " + exitCode() + ")");
        return lines;
    }

    /// Formats the reports as a Markdown table, as in the manual.
    static List<String> table(List<DrillReport> reports) {
        var row = "| %-28s | %12s | %4s | %23s | %15s | %-22s |";
        var lines = new ArrayList<String>();
        lines.add(
                row.formatted("drill", "acknowledged", "lost", "seconds without service", "failed requests", "result"));
        lines.add(row.formatted("", "", "", "", "", "").replace(' ', '-'));
        for (var report : reports) {
            lines.add(row.formatted(
                    report.name,
                    report.traffic.acknowledged(),
                    report.lost(),
                    seconds(report.traffic.withoutService()),
                    report.traffic.failedRequests().size(),
                    report.verdict()));
        }
        return lines;
    }

    static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f", time.toMillis() / 1000.0);
    }

    private String lost() {
        return check.map(result -> Integer.toString(result.lost())).orElse("?");
    }

    private String verdict() {
        if (mustLoseOrders) {
            return isAsExpected() ? "failed, as it must" : "NO LOSS WAS DETECTED";
        }
        return passed() ? "passed" : "FAILED";
    }
}
