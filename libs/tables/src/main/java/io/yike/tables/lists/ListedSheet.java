package io.yike.tables.lists;

import io.yike.tables.ReadOptions;
import io.yike.tables.TableSample;
import io.yike.tables.lists.ImportQuestion.Example;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A sheet as one kind of list reads it.
///
/// @param places the position of each field's column
/// @param rank how well the sheet fits this kind of list; 0 if it does not
/// @param preview the rows to show in the question about the sheet
public record ListedSheet(SheetContent content, Map<String, Integer> places, int rank, List<Example> preview) {

    static ListedSheet measure(TableSample sample, ListLayout kind, ReadOptions options) {
        SheetContent content = SheetContent.of(sample, kind.fields().read(sample.headings()), options.likelyMark());
        ColumnChoice choice = new ColumnChoice(content);
        kind.chooseColumns(choice);
        Map<String, Integer> places = new HashMap<>();
        choice.fields().forEach((field, column) -> places.put(field, column.place()));
        int name = places.getOrDefault("name", 0);
        List<Example> preview = ListFile.examples(
                content.rows().stream().map(row -> row.with(Map.of("name", row.cell(name)))), _ -> "");
        return new ListedSheet(content, places, content.rows().isEmpty() ? 0 : kind.rank(places.keySet()), preview);
    }

    public TableSample sample() {
        return content.sample();
    }
}
