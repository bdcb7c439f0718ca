package io.yike.cli.backup;

import io.yike.cli.engine.Folders;
import io.yike.csv.Csv;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the operator must check after a restore or a failover that lost commits.
///
/// @param notes what was not checked, and what to do next
public record RestoreReport(Gap gap, List<Finding> findings, List<String> notes) {

    private static final int MAX_PRINTED_FINDINGS = 20;
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    public static String fileName(Clock clock) {
        return "restore-report-" + STAMP.format(clock.instant()) + ".csv";
    }

    List<Finding> of(Finding.Kind kind) {
        return findings.stream().filter(finding -> finding.kind() == kind).toList();
    }

    /// Prints the first findings of each kind, and writes all of them to the file.
    ///
    /// @param line prints a heading or a note
    /// @param item prints one finding
    public void publish(Consumer<String> line, Consumer<String> item, Path csv) throws IOException {
        line.accept("Changes " + gap + " may be lost.");
        print(line, item, "Disagreements between the databases", of(Finding.Kind.DISAGREEMENT));
        print(line, item, "Payments to check", of(Finding.Kind.PAYMENT));
        print(line, item, "Periods to look up at providers", of(Finding.Kind.LOOK_UP));
        notes.forEach(line);
        var file = csv.toAbsolutePath();
        Folders.writePrivate(file, csv());
        line.accept("The whole report is in " + file);
    }

    private static void print(Consumer<String> line, Consumer<String> item, String title, List<Finding> findings) {
        line.accept(title + ": " + (findings.isEmpty() ? "none found" : findings.size()));
        findings.stream()
                .limit(MAX_PRINTED_FINDINGS)
                .map(one -> Stream.of(one.service(), one.reference(), one.amount())
                                .filter(text -> !text.isEmpty())
                                .map(text -> text + "  ")
                                .collect(Collectors.joining())
                        + one.problem() + ". " + one.action() + ".")
                .forEach(item);
        if (findings.size() > MAX_PRINTED_FINDINGS) {
            item.accept("and " + (findings.size() - MAX_PRINTED_FINDINGS) + " more");
        }
    }

    String csv() {
        return Csv.row("kind", "service", "reference", "subject", "amount", "problem", "action")
                + findings.stream()
                        .map(one -> Csv.row(
                                one.kind().name().toLowerCase(Locale.ROOT),
                                one.service(),
                                one.reference(),
                                one.subject(),
                                one.amount(),
                                one.problem(),
                                one.action()))
                        .collect(Collectors.joining());
    }
}
