package io.yike.drills.chaos;

import io.yike.cli.commands.Yike;
import io.yike.cli.invariants.InvariantCheck.Harm;
import io.yike.cli.invariants.InvariantCheck.Invariant;
import io.yike.demo.DemoCity.RushResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The result of a chaos run.
///
/// @param faults how many faults were injected
/// @param kills how many processes were killed without warning
/// @param caught how many kills came between an effect and its acknowledgement
/// @param survived how many times a part recovered
/// @param stillDown the parts that did not recover
/// @param repeated how many events were published again
/// @param orders how many orders the database has
/// @param ended how many of them reached a final state
/// @param longestRecovery the longest time from a part's death until it was healthy again
/// @param withoutRows the invariants that should have had rows to check, and had none
public record ChaosReport(
        int faults,
        int kills,
        int caught,
        int survived,
        List<String> stillDown,
        int repeated,
        long requests,
        RushResult rushed,
        int orders,
        int ended,
        Duration longestRecovery,
        String slowest,
        Confirmed confirmed,
        List<Invariant> invariants,
        List<String> withoutRows) {

    /// The percentage of the placed orders that must reach a final state.
    static final double MIN_ENDED_PERCENT = 95;

    /// The distinct orders that were confirmed to clients, including those of rounds and lunches.
    ///
    /// @param inAll those during the faults, and those whose retries succeeded afterwards
    /// @param required how many the run needs
    /// @param isPaced whether only those during the faults count. A short run kills all parts within seconds, so
    ///     most of its orders are confirmed after the last fault
    /// @param longestSilence the longest time without a confirmation
    public record Confirmed(int duringFaults, int inAll, int required, boolean isPaced, Duration longestSilence) {

        boolean isEnough() {
            return (isPaced ? duringFaults : inAll) >= required;
        }
    }

    public ChaosReport {
        stillDown = List.copyOf(stillDown);
        invariants = List.copyOf(invariants);
        withoutRows = List.copyOf(withoutRows);
    }

    /// Whether every invariant held on real rows, every part recovered, and enough orders were confirmed and ended.
    public boolean passed() {
        return exitCode() == Yike.OK;
    }

    /// Only a lack of confirmed orders or of rows is retryable. An order that has not ended may be stuck for ever.
    int exitCode() {
        boolean isUnharmed = invariants.stream().allMatch(Invariant::held)
                && stillDown.isEmpty()
                && orders > 0
                && percentEnded() >= MIN_ENDED_PERCENT;
        if (!isUnharmed) {
            return Yike.FAILED;
        }
        return confirmed.isEnough() && withoutRows.isEmpty() ? Yike.OK : Yike.RETRYABLE;
    }

    public double percentEnded() {
        return orders == 0 ? 0 : 100.0 * ended / orders;
    }

    public int violationCount(Harm harm) {
        return invariants.stream()
                .filter(invariant -> invariant.harm() == harm)
                .mapToInt(invariant -> invariant.violations().size())
                .sum();
    }

    /// A few lines for the console.
    public List<String> summary() {
        var lines = new ArrayList<String>();
        lines.add("kills        %5d  survived %d; %d between an effect and its acknowledgement; %d faults in all"
                .formatted(kills, survived, caught, faults));
        lines.add("requests     %5d".formatted(requests));
        lines.add("orders       %5d  of %d requested: %d confirmed, %d refused, %d without a response"
                .formatted(orders, rushed.attempted(), rushed.confirmed(), rushed.refused(), rushed.givenUp()));
        lines.add("confirmed    %5d  during the faults, %d in all; %d are required %s%s"
                .formatted(
                        confirmed.duringFaults(),
                        confirmed.inAll(),
                        confirmed.required(),
                        confirmed.isPaced() ? "during the faults" : "in all",
                        confirmed.isEnough() ? "" : ": TOO FEW"));
        lines.add(String.format(Locale.ROOT, "ended        %5d  %.1f %%", ended, percentEnded()));
        lines.add("republished  %5d  events".formatted(repeated));
        lines.add("lost         %5d".formatted(violationCount(Harm.LOST)));
        lines.add("doubled      %5d".formatted(violationCount(Harm.DOUBLED)));
        lines.add("oversold     %5d".formatted(violationCount(Harm.OVERSOLD)));
        lines.add("stuck        %5d".formatted(violationCount(Harm.STUCK)));
        lines.add("contradicted %5d".formatted(violationCount(Harm.CONTRADICTED)));
        lines.add(String.format(
                Locale.ROOT,
                "longest recovery %.1f s%s; longest time without a confirmed order %.1f s",
                longestRecovery.toMillis() / 1000.0,
                slowest.isEmpty() ? "" : " (" + slowest + ")",
                confirmed.longestSilence().toMillis() / 1000.0));
        if (!stillDown.isEmpty()) {
            lines.add("did not recover: " + String.join(", ", stillDown));
        }
        withoutRows.forEach(statement -> lines.add("nothing to check: " + statement));
        lines.add(passed() ? "everything held" : "NOT everything held");
        return lines;
    }
}
