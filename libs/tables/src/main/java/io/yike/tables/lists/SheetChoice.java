package io.yike.tables.lists;

import io.yike.tables.lists.FileQuestions.Unanswered;
import io.yike.tables.lists.ImportQuestion.Option;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Chooses the sheets of a workbook that hold a list, and asks the question `sheet` if several fit equally well.
final class SheetChoice {

    private static final String ALL_SHEETS = "*";

    private SheetChoice() {}

    /// Returns one sheet, or several that the kind of list can read together.
    static List<ListedSheet> choose(List<ListedSheet> all, ListLayout kind, FileQuestions questions) {
        int best = all.stream().mapToInt(ListedSheet::rank).max().orElseThrow();
        List<ListedSheet> sheets = all.stream()
                .filter(sheet -> sheet.rank() == best)
                .sorted(Comparator.comparingInt(sheet -> -knownHeadings(sheet)))
                .toList();
        ListedSheet first = sheets.getFirst();
        if (sheets.size() == 1 || best == 0) {
            return List.of(first);
        }
        List<Option> options = new ArrayList<>();
        sheets.forEach(sheet -> options.add(new Option(name(sheet), name(sheet), sheet.preview())));
        List<String> headings = first.sample().headings();
        if (kind.joinsAnySheets()
                || sheets.stream().allMatch(sheet -> sheet.sample().headings().equals(headings))) {
            options.add(new Option(ALL_SHEETS, "", List.of()));
        }
        String answer =
                questions.ask("sheet", new Unanswered("body", "several_sheets", "Several sheets have a list"), options);
        return sheets.stream()
                .filter(sheet -> answer.equals(ALL_SHEETS) || answer.equals(name(sheet)))
                .toList();
    }

    private static String name(ListedSheet sheet) {
        return sheet.sample().name();
    }

    private static int knownHeadings(ListedSheet sheet) {
        return sheet.content().named().places().size();
    }
}
