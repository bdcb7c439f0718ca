package io.yike.tables;

import io.yike.tables.UnreadableTable.Kind;
import java.io.IOException;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Limits how far a sheet may expand. A workbook stores a text once for any number of cells, and so does a merged cell,
/// so a small file can have gigabytes of text.
final class BoundedRecords implements Records {

    private static final long CHARACTERS_OF_ANY_FILE = 16_000_000;
    private static final long CHARACTERS_PER_BYTE = 50;

    private final Records rows;
    private final long maxCharacters;
    private long characters;

    BoundedRecords(Records rows, long fileBytes) {
        this.rows = rows;
        this.maxCharacters = CHARACTERS_OF_ANY_FILE + CHARACTERS_PER_BYTE * fileBytes;
    }

    @Override
    public @Nullable Line next() throws IOException {
        Line line = rows.next();
        if (line != null) {
            characters += line.flaw() == RowFlaw.TOO_LONG ? PackedWorkbook.MAX_ROW_LENGTH : 0;
            for (String cell : line.cells()) {
                characters += cell.length() + 1;
            }
        }
        if (characters > maxCharacters) {
            throw new UnreadableTable(
                    Kind.TOO_LARGE,
                    String.format(
                            Locale.ROOT,
                            "A sheet's cells have more than %,d characters, the limit for a file of this size",
                            maxCharacters));
        }
        return line;
    }

    @Override
    public void expect(int width, Set<Integer> numbers, DecimalMark mark) {
        rows.expect(width, numbers, mark);
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}
