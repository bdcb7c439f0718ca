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
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A file whose kind, encoding, separator, sheets and headings have been detected.
///
/// @param parts the text, or the sheets to read; never empty
/// @param encoding null for a binary workbook
/// @param isDelimited whether separators divide the cells, so that a stray one shifts them
record TableSource(List<Part> parts, @Nullable Charset encoding, boolean isDelimited, Closeable file)
        implements Closeable {

    // The first four bytes of each binary format.
    private static final String ZIP = "504b0304";
    private static final String COMPOUND_FILE = "d0cf11e0";
    private static final Pattern XLS_RECORDS = Pattern.compile("090[0248](?:04|06|08|10)00");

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
        String signature = HexFormat.of().formatHex(first);
        Workbook workbook;
        if (signature.equals(ZIP)) {
            workbook = XlsxWorkbook.open(path);
        } else if (signature.equals(COMPOUND_FILE)) {
            workbook = XlsFile.readCompound(path, options.conventions());
        } else if (XLS_RECORDS.matcher(signature).matches()) {
            workbook = XlsFile.readBare(path, options.conventions());
        } else {
            return text(path, columns, options, takesAnyTable);
        }
        return workbook(path, workbook, null, columns, options, takesAnyTable);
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
            Charset named = MarkupFile.encoding(path, beginning, encoding, options);
            return workbook(path, MarkupFile.read(path, named, beginning), named, columns, options, takesAnyTable);
        }
        if (JsonFile.beginsLikeJson(beginning)) {
            return workbook(path, JsonFile.read(path, encoding), encoding, columns, options, takesAnyTable);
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
                choose(foundByNames == null ? List.of() : List.of(foundByNames), foundByShape),
                encoding,
                true,
                () -> {});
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

    private static TableSource workbook(
            Path path,
            Workbook workbook,
            @Nullable Charset encoding,
            Columns columns,
            ReadOptions options,
            boolean takesAnyTable)
            throws IOException {
        try {
            long fileBytes = Files.size(path);
            List<Part> foundByNames = new ArrayList<>();
            Part foundByShape = null;
            for (Sheet sheet : workbook.sheets()) {
                Opening rows = () -> new BoundedRecords(sheet.rows().open(columns.isForm()), fileBytes);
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
            return new TableSource(parts, encoding, false, workbook);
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
