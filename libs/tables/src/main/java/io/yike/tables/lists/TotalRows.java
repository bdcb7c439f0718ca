package io.yike.tables.lists;

import io.yike.tables.TableRow;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Recognises the rows that sum up a list.
public final class TotalRows {

    private static final String WORD =
            "(?iu)(?:[合总小共] *[计計]|(?:sub|grand )?totals?(?: geral| general)?|totale|totaal|summe|gesamt|итого|합계)";

    private static final Pattern LABEL = Pattern.compile(WORD + "[:：]?");
    private static final Pattern WITH_COUNT = Pattern.compile(WORD + "(?: ?[:：].*| *[0-9]+ ?\\p{L}{0,12})?");
    private static final Pattern WITH_ANY_TEXT = Pattern.compile(WORD + "[:： (（].*");
    private static final Pattern SUM = Pattern.compile("(?i)(?:sum|soma)(?:[:：].*)?");

    private TotalRows() {}

    /// Whether a cell is a word such as "Total".
    public static boolean isLabel(String cell) {
        return LABEL.matcher(cell).matches();
    }

    /// Like [#isTotal], for a list of people. Unlike a tool or a shop, nobody has a name such as "Total members".
    public static boolean isTotalOfPeople(TableRow row) {
        return isTotal(row)
                || SUM.matcher(row.firstCell()).matches()
                || Stream.of(row.firstCell(), ListFile.cell(row, "name")).anyMatch(WITH_ANY_TEXT.asMatchPredicate());
    }

    /// Whether the row's first cell or its name is such a word, alone or with a count. A place can be called Total, and
    /// has coordinates.
    public static boolean isTotal(TableRow row) {
        return Stream.of(row.firstCell(), ListFile.cell(row, "name")).anyMatch(WITH_COUNT.asMatchPredicate())
                && !(row.fields().containsKey("latitude") && row.fields().containsKey("longitude"))
                && !row.fields().containsKey("place");
    }
}
