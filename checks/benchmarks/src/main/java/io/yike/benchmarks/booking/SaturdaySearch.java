package io.yike.benchmarks.booking;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.Locale;

/// Measures the first page of the search "free on Saturday" in a library of 500 tools, and in one of 5,000.
final class SaturdaySearch {

    private static final int FEW_TOOLS = 500;
    private static final int MANY_TOOLS = 5_000;
    private static final int PAGE_SIZE = 50;

    private SaturdaySearch() {}

    private record Millis(double median, double p99) {}

    static void run(boolean quick, PrintWriter out) throws IOException {
        out.printf("%n\"Free on Saturday\": the first page of %s, with half of the tools on loan%n", PAGE_SIZE);
        out.printf("%8s %10s %10s%n", "tools", "p50 ms", "p99 ms");
        Millis few = measure(FEW_TOOLS, quick, out);
        Millis many = measure(MANY_TOOLS, quick, out);
        out.printf(Locale.ROOT, "Ten times the tools cost %.1f times as much.%n", many.median() / few.median());
        out.flush();
    }

    private static Millis measure(int tools, boolean quick, PrintWriter out) throws IOException {
        double[] times = new double[quick ? 20 : 500];
        try (BookedFacility library = BookedFacility.of(1)) {
            library.addTools(tools);
            // The rounds below zero warm up.
            for (int round = -times.length; round < times.length; round++) {
                long start = System.nanoTime();
                var results = library.freeOnSaturday(PAGE_SIZE);
                times[Math.max(0, round)] = (System.nanoTime() - start) / 1e6;
                if (results.page().items().size() != PAGE_SIZE || results.total() != tools) {
                    throw new IllegalStateException("The search did not return a full page of all the tools");
                }
            }
        }
        Arrays.sort(times);
        Millis millis = new Millis(times[times.length / 2], times[times.length * 99 / 100]);
        out.printf(Locale.ROOT, "%8d %10.1f %10.1f%n", tools, millis.median(), millis.p99());
        return millis;
    }
}
