package io.yike.store.importing.reading;

import io.yike.tables.TableRow;
import io.yike.tables.lists.ColumnContent;
import io.yike.tables.lists.ExampleRows;
import io.yike.tables.lists.FileQuestions;
import io.yike.tables.lists.FileQuestions.Unanswered;
import io.yike.tables.lists.ImportQuestion.Option;
import java.util.ArrayList;
import java.util.List;

/// Asks which column has the items' names, if several could.
record NameChoice(ListSheet sheet, ImportOptions terms, FileQuestions questions) {

    /// Returns the sheet as it reads with the chosen column.
    ListSheet ask() {
        List<ColumnContent> candidates = new ArrayList<>(sheet.assignment().names());
        // The page repeats an answer for the next file, in which that column may score less.
        String answer = questions.answer("nameColumn");
        if (answer != null && !candidates.isEmpty()) {
            sheet.content()
                    .column(Integer.parseInt(answer) - 1)
                    .filter(column -> !candidates.contains(column))
                    .ifPresent(candidates::add);
        }
        candidates.removeIf(column -> !terms.isAuto(column));
        if (candidates.size() < 2 || terms.options().columns().contains("name")) {
            return sheet;
        }
        ExampleRows examples = sheet.examples();
        List<TableRow> rows = examples.revealing(List.of());
        List<ColumnContent> price =
                sheet.assignment().prices().stream().limit(1).toList();
        List<Option> options = candidates.stream()
                .map(column -> new Option(
                        Integer.toString(column.place() + 1),
                        column.heading(),
                        new ExampleRows(rows, column).show(rows, row -> ListSheet.figures(price, row))))
                .toList();
        int place = Integer.parseInt(questions.ask(
                        "nameColumn",
                        new Unanswered("name", "name_column_unclear", "The column of the name is unclear"),
                        options))
                - 1;
        return ListSheet.of(
                sheet.content(), sheet.isUpdate(), sheet.content().column(place).orElseThrow());
    }
}
