package io.yike.store.importing.reading;

import io.yike.kit.importjob.ImportProgress;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import io.yike.store.importing.ImportLines.Line;
import io.yike.store.importing.ImportReport;
import io.yike.store.inventory.ItemSetting;
import io.yike.tables.ReadOptions;
import io.yike.tables.UnreadableTable;
import io.yike.tables.lists.ImportQuestion.Option;
import io.yike.tables.lists.UnclearList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/// A list in a text file, as an import reads it.
///
/// @param lines each row as `name price`, followed by what else it states, or as its error
record ListFile(ImportReport report, List<String> lines) {

    /// Reads the text as the page's dry run does.
    ///
    /// @param answers pairs of a parameter and its value
    static ListFile read(Path folder, String text, String... answers) throws IOException {
        Map<String, String> given = new HashMap<>(Map.of("uncounted", "missing"));
        for (int i = 0; i < answers.length; i += 2) {
            given.put(answers[i], answers[i + 1]);
        }
        ImportOptions options = new ImportOptions(
                ReadOptions.in("CN"),
                null,
                "CNY",
                Instant.EPOCH,
                ZoneId.of("UTC"),
                Map.of(),
                UnitChoices.NONE,
                given,
                true);
        Path file = Files.writeString(folder.resolve("list.csv"), text);
        try (ItemTable table =
                ItemTable.open(file, ItemColumns.with(Map.of()), options, _ -> false, new ImportProgress())) {
            List<String> lines = new ArrayList<>();
            for (Line line = table.next(); line != null; line = table.next()) {
                lines.add(
                        switch (line) {
                            case Line.Valid valid -> text(valid.setting());
                            case Line.Invalid invalid ->
                                invalid.error().field() + " " + invalid.error().code();
                        });
            }
            return new ListFile(table.report(), lines);
        }
    }

    private static String text(ItemSetting item) {
        Money price = item.statement().price();
        Integer grams = item.statement().unitGrams();
        return item.statement().name()
                + (price == null ? "" : " " + price.amount())
                + (item.counted() == null ? "" : " ×" + item.counted().toPlainString())
                + (grams == null || grams == Units.PIECE ? "" : " weighed")
                + (Boolean.FALSE.equals(item.onSale()) ? " off" : "");
    }

    /// Returns the columns that are read, as `heading=field`.
    String columns() {
        return Objects.requireNonNull(report.reading()).columns().stream()
                .filter(column -> column.field() != null)
                .map(column -> column.heading() + "=" + column.field())
                .collect(Collectors.joining(", "));
    }

    /// Returns each question's parameter, followed by its options.
    List<String> questions() {
        return Objects.requireNonNull(report.questions()).stream()
                .map(question -> question.options().stream()
                        .map(Option::value)
                        .collect(Collectors.joining("|", question.parameter() + " ", "")))
                .toList();
    }

    /// Returns the field and the code with which the API refuses a file.
    static String problemOf(Throwable refusal) {
        if (refusal instanceof UnreadableTable unreadable) {
            return "body " + WireValues.wireValue(unreadable.kind());
        }
        FieldProblem cause = ((UnclearList) refusal).problem().fields().getFirst();
        return cause.field() + " " + cause.code();
    }
}
