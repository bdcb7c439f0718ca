package io.yike.drills.fuzz;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The result of a fuzz run.
///
/// @param sent how many requests were sent
/// @param operations how many different operations they called
/// @param answers the number of responses by status
/// @param crashes undocumented 5xx responses, and requests without a response
/// @param breaches other responses that violate the contract
/// @param cutShort whether the time limit ended the run early
public record FuzzReport(
        long seed,
        int sent,
        int operations,
        Map<Integer, Integer> answers,
        List<Finding> crashes,
        List<Finding> breaches,
        Duration took,
        boolean cutShort) {

    private static final int MAX_SHOWN_FINDINGS = 25;

    public FuzzReport {
        answers = new TreeMap<>(answers);
        crashes = List.copyOf(crashes);
        breaches = List.copyOf(breaches);
    }

    /// One response that violates the contract.
    ///
    /// @param number the request's number; the same seed sends the same request again
    public record Finding(int number, String operation, String fault, String request, String answer) {

        @Override
        public String toString() {
            return "#%d %s: %s%n    %s%n    %s".formatted(number, operation, fault, request, answer);
        }
    }

    public boolean passed() {
        return sent > 0 && crashes.isEmpty() && breaches.isEmpty();
    }

    public List<String> summary() {
        var lines = new ArrayList<String>();
        lines.add("%,d requests of %d operations in %.0f s, seed %d%s"
                .formatted(sent, operations, took.toMillis() / 1000.0, seed, cutShort ? "; time limit reached" : ""));
        lines.add("responses by status: " + answers);
        lines.add("%s 5xx other than a documented 503: %d".formatted(crashes.isEmpty() ? "✓" : "✗", crashes.size()));
        lines.add("%s responses that violate the contract: %d"
                .formatted(breaches.isEmpty() ? "✓" : "✗", breaches.size()));
        addExamplePerKind(crashes, lines);
        addExamplePerKind(breaches, lines);
        return lines;
    }

    /// Adds one example of each kind of finding, with its count.
    private static void addExamplePerKind(List<Finding> findings, List<String> lines) {
        var first = new LinkedHashMap<String, Finding>();
        var times = new LinkedHashMap<String, Integer>();
        for (var finding : findings) {
            var kind = finding.operation() + " " + finding.fault().replaceAll("\\d+(?=])", "N");
            first.putIfAbsent(kind, finding);
            times.merge(kind, 1, Integer::sum);
        }
        first.entrySet().stream()
                .limit(MAX_SHOWN_FINDINGS)
                .forEach(kind -> lines.add("  %d × %s".formatted(times.get(kind.getKey()), kind.getValue())));
    }
}
