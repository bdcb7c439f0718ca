package io.yike.tables;

import io.yike.tables.HeadingSearch.Found;
import io.yike.tables.UnreadableTable.Kind;
import io.yike.tables.Workbook.Sheet;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A file whose kind, encoding, separator, sheets and headings have been detected.
///
/// @param parts the text, or the sheets to read; never empty
/// @param encoding null for a workbook
record TableSource(List<Part> parts, @Nullable Charset encoding, Closeable file) implements Closeable {

    private static final int FIRST_LETTERS = 1 << 16;
    private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|', '\uFF0C', '\uFF1B');

    /// A text file or a sheet, with the position of its header.
    record Part(String name, Found found, Opening rows) {}

    /// Opens the rows from the first one, any number of times.
    @FunctionalInterface
    interface Opening {

        Records open() throws IOException;
    }

    /// Opens the file.
    ///
    /// @param takesAnyTable whether every sheet with a table becomes a part, whatever its headings are
    static TableSource open(Path path, Columns columns, ReadOptions options, boolean takesAnyTable) throws IOException {
        byte[] first = new byte[4];
        try (InputStream bytes = Files.newInputStream(path)) {
            bytes.readNBytes(first, 0, first.length);
        }
        return switch (HexFormat.of().formatHex(first)) {
            case "504b0304" -> workbook(path, columns, options, takesAnyTable);
            case "d0cf11e0" -> throw new UnreadableTable(Kind.OLD_WORKBOOK, "");
            default -> text(path, columns, options, takesAnyTable);
        };
    }

    private static TableSource text(Path path, Columns columns, ReadOptions options, boolean takesAnyTable)
            throws IOException {
        Charset encoding = TextFile.encoding(path, options);
        char[] letters = new char[FIRST_LETTERS];
        int count = 0;
        try (Reader reader = TextFile.read(path, encoding)) {
            for (int read = 0; read >= 0 && count < letters.length; count += Math.max(read, 0)) {
                read = reader.read(letters, count, letters.length - count);
            }
        }
        String beginning = new String(letters, 0, count);
        if (beginning.stripLeading().startsWith("<")) {
            throw new UnreadableTable(Kind.WEB_PAGE, "");
        }
        Part foundByNames = null;
        Part foundByShape = null;
        for (char separator : SEPARATORS) {
            HeadingSearch search = new HeadingSearch(new TextRecords(new StringReader(beginning), separator), columns);
            Opening rows = () -> new TextRecords(TextFile.read(path, encoding), separator);
            Found found = takesAnyTable ? null : search.byNames();
            if (found != null && (foundByNames == null || found.isBetterThan(foundByNames.found()))) {
                foundByNames = new Part("", found, rows);
            }
            // In a tie, a later separator beats the comma, which may be the decimal mark.
            Found guessed =
                    takesAnyTable ? search.byNamesOrContent() : options.assignsColumns() ? search.byShape() : null;
            if (guessed != null
                    && (foundByShape == null || !foundByShape.found().isBetterThan(guessed))) {
                foundByShape = new Part("", guessed, rows);
            }
        }
        return new TableSource(
                choose(foundByNames == null ? List.of() : List.of(foundByNames), foundByShape), encoding, () -> {});
    }

    /// Chooses between headers found by column names and one found by the table's shape. The shape wins if fewer
    /// than two names matched, because a single match may be a title or data.
    private static List<Part> choose(List<Part> foundByNames, @Nullable Part foundByShape) throws UnreadableTable {
        if (foundByShape != null
                && (foundByNames.isEmpty() || foundByNames.getFirst().found().score() < 2)) {
            return List.of(foundByShape);
        }
        if (foundByNames.isEmpty()) {
            throw new UnreadableTable(Kind.NO_HEADING, "");
        }
        return foundByNames;
    }

    private static TableSource workbook(Path path, Columns columns, ReadOptions options, boolean takesAnyTable)
            throws IOException {
        Workbook workbook = Workbook.open(path);
        try {
            List<Part> foundByNames = new ArrayList<>();
            Part foundByShape = null;
            for (Sheet sheet : workbook.sheets()) {
                Opening rows = () -> workbook.records(sheet, columns.isForm());
                HeadingSearch search;
                try (Records records = rows.open()) {
                    search = new HeadingSearch(records, columns);
                }
                if (takesAnyTable) {
                    Optional.ofNullable(search.byNamesOrContent())
                            .ifPresent(table -> foundByNames.add(new Part(sheet.name(), table, rows)));
                    continue;
                }
                Found found = search.byNames();
                Found best =
                        foundByNames.isEmpty() ? null : foundByNames.getFirst().found();
                if (found != null && (best == null || !best.isBetterThan(found))) {
                    if (found.isBetterThan(best)) {
                        foundByNames.clear();
                    }
                    foundByNames.add(new Part(sheet.name(), found, rows));
                }
                Found guessed = foundByShape == null && options.assignsColumns() ? search.byShape() : null;
                if (guessed != null) {
                    foundByShape = new Part(sheet.name(), guessed, rows);
                }
            }
            List<Part> parts = choose(foundByNames, foundByShape);
            if (parts.size() > 1 && !options.allSheets() && !takesAnyTable) {
                throw new UnreadableTable(
                        Kind.SEVERAL_SHEETS,
                        parts.getFirst().name() + ", " + parts.getLast().name());
            }
            return new TableSource(parts, null, workbook);
        } catch (IOException | RuntimeException failure) {
            workbook.close();
            throw failure;
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
