package io.yike.build;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;

/** Sums up the JaCoCo reports that a build with {@code -Dcoverage} wrote. */
final class CoverageSummary {

    private CoverageSummary() {}

    /** Returns a line for each module with a report from {@code since} or later, or nothing if there is none. */
    static String text(List<File> modules, long since) throws IOException {
        StringBuilder text = new StringBuilder();
        for (File module : modules.stream().sorted().toList()) {
            File report = new File(module, "target/site/jacoco/jacoco.csv");
            if (report.lastModified() >= since) {
                List<String> rows = Files.readAllLines(report.toPath());
                text.append(String.format(
                        Locale.ROOT,
                        "  %-20s %3.0f %% of lines, %3.0f %% of branches%n",
                        module.getName(),
                        percent(rows, "LINE"),
                        percent(rows, "BRANCH")));
            }
        }
        return text.isEmpty() ? "" : "Coverage; see target/site/jacoco/index.html in each module:\n" + text + "\n";
    }

    private static double percent(List<String> rows, String counter) {
        long covered = sum(rows, counter + "_COVERED");
        long total = covered + sum(rows, counter + "_MISSED");
        return total == 0 ? 100 : 100.0 * covered / total;
    }

    private static long sum(List<String> rows, String heading) {
        int column = List.of(rows.get(0).split(",", -1)).indexOf(heading);
        return rows.stream()
                .skip(1)
                .mapToLong(row -> Long.parseLong(row.split(",", -1)[column]))
                .sum();
    }
}
