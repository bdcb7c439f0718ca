package io.yike.recycling.imports.points;

import io.yike.tables.TableRow;
import io.yike.tables.lists.ImportQuestion.Option;
import io.yike.tables.lists.ListFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the column that marks the points for one building's residents. Its words differ in every list, and a "yes"
/// may mean either, so the operator names the value.
final class ListedAccess {

    static final String FIELD = "residentsOnly";
    static final int MAX_VALUES = 6;

    private static final String NONE = "none";
    private static final String EMPTY = "empty";

    private final @Nullable String marking;

    /// Asks the question `residentsOnly` if the list has such a column.
    ListedAccess(ListFile file) {
        Map<String, List<TableRow>> rowsByValue = file.rows().stream()
                .filter(row -> !ListFile.cell(row, FIELD).isEmpty())
                .collect(Collectors.groupingBy(ListedAccess::valueOf, TreeMap::new, Collectors.toList()));
        List<Option> options = new ArrayList<>();
        rowsByValue.entrySet().stream()
                .sorted(Comparator.comparingInt(each -> each.getValue().size()))
                .limit(MAX_VALUES)
                .forEach(each -> options.add(new Option(
                        each.getKey(),
                        ListFile.cell(each.getValue().getFirst(), FIELD),
                        ListFile.examples(each.getValue().stream(), row -> ListFile.cell(row, FIELD)))));
        if (file.rows().stream().anyMatch(row -> valueOf(row).equals(EMPTY))) {
            options.add(new Option(EMPTY, "", List.of()));
        }
        options.add(new Option(NONE, "", List.of()));
        String answer = rowsByValue.isEmpty()
                ? NONE
                : file.ask(FIELD, "A column may mark the points for one building's residents", options);
        marking = answer.equals(NONE) ? null : answer;
    }

    /// An answer is one word without a comma, because `answers` separates them by it.
    private static String valueOf(TableRow row) {
        String cell = ListFile.cell(row, FIELD);
        return cell.isEmpty() ? EMPTY : "only:" + cell.toLowerCase(Locale.ROOT).replaceAll("[\\s,]+", "_");
    }

    /// Reads the rows of one point, of which any may have the mark. Returns null if the list does not say.
    @Nullable Boolean isResidentsOnly(Stream<TableRow> rows) {
        if (marking == null) {
            return null;
        }
        Stream<String> values = rows.map(ListedAccess::valueOf);
        return marking.equals(EMPTY) ? values.allMatch(EMPTY::equals) : values.anyMatch(marking::equals);
    }
}
