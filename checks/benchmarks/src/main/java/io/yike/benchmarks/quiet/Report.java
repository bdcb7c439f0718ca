package io.yike.benchmarks.quiet;

import io.yike.benchmarks.quiet.Outcome.Kind;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The figures of a day.
record Report(List<Outcome> outcomes) {

    /// Whether at least 99 % of the taken orders completed, and none failed for a reason known at placing.
    boolean meetsGoal() {
        return taken() > 0 && 100 * completed() >= 99 * taken() && count(Outcome::isKnownFailure) == 0;
    }

    void print(PrintWriter out) {
        out.println("| orders | count |");
        out.println("|---|---|");
        printRow(out, "asked for", outcomes.size());
        printGroup(out, "delivery refused", each -> !each.deliveryRefusal().isEmpty(), Outcome::deliveryRefusal);
        printGroup(out, "not taken", each -> each.kind() == Kind.REFUSED, Outcome::detail);
        printRow(out, "taken", taken());
        printRow(out, "taken for delivery without a possible carrier", count(Outcome::hadNoCarrier));
        printGroup(out, "completed", each -> each.kind() == Kind.COMPLETED, Outcome::detail);
        printGroup(out, "failed", each -> each.kind() == Kind.FAILED, Outcome::detail);
        printRow(out, "failed for a reason known at placing", count(Outcome::isKnownFailure));
        out.println();
        outcomes.stream()
                .filter(each -> each.kind() == Kind.FAILED)
                .sorted(Comparator.comparingDouble(Outcome::minute))
                .forEach(each -> out.printf(
                        Locale.ROOT,
                        "The order of resident %d in minute %.0f failed: %s, %s at placing.%n",
                        each.resident(),
                        each.minute(),
                        each.detail(),
                        each.isKnownFailure() ? "known" : "not known"));
        out.printf(Locale.ROOT, "%.1f %% of the taken orders completed.%n", 100.0 * completed() / Math.max(1, taken()));
    }

    /// Compares each courier's arrival at the door with the time that its quote promised.
    void printPromises(PrintWriter out) {
        List<Double> late = outcomes.stream()
                .flatMap(each -> Stream.ofNullable(each.minutesLate()))
                .sorted()
                .toList();
        if (!late.isEmpty()) {
            out.printf(
                    Locale.ROOT,
                    "Of %d deliveries, %d came by the promised time, and %d over two minutes later. The median is %+.1f minutes.%n",
                    late.size(),
                    late.stream().filter(minutes -> minutes <= 0).count(),
                    late.stream().filter(minutes -> minutes > 2).count(),
                    late.get(late.size() / 2));
        }
    }

    private void printGroup(PrintWriter out, String name, Predicate<Outcome> filter, Function<Outcome, String> part) {
        printRow(out, name, count(filter));
        outcomes.stream()
                .filter(filter)
                .collect(Collectors.groupingBy(part, TreeMap::new, Collectors.counting()))
                .forEach((key, count) -> printRow(out, name + ": " + key, count));
    }

    private static void printRow(PrintWriter out, String name, long count) {
        out.println("| " + name + " | " + count + " |");
    }

    private long taken() {
        return count(each -> each.kind() != Kind.REFUSED);
    }

    private long completed() {
        return count(each -> each.kind() == Kind.COMPLETED);
    }

    private long count(Predicate<Outcome> filter) {
        return outcomes.stream().filter(filter).count();
    }
}
