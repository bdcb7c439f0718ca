package io.yike.tables;

import io.yike.tables.HeadingSearch.Found;
import io.yike.tables.UnreadableTable.Kind;
import io.yike.tables.Workbook.Rows;
import io.yike.tables.Workbook.Sheet;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;

/// A file whose kind, encoding, separator, sheets and headings have been detected.
///
/// @param parts the text, or the sheets to read; never empty
/// @param encoding null for a workbook that stores Unicode
record TableSource(List<Part> parts, @Nullable Charset encoding, Format format, Closeable file) implements Closeable {

    // The first four bytes of each binary format.
    private static final String ZIP = "504b0304";
    private static final String COMPOUND_FILE = "d0cf11e0";
    private static final Pattern XLS_RECORDS = Pattern.compile("090[0248](?:04|06|08|10)00");

    private static final int FIRST_LETTERS = 1 << 16;
    private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|', '\uFF0C', '\uFF1B');

    enum Format {
        /// Separators divide the cells, so that a stray one shifts them.
        DELIMITED,
        /// HTML, XML or JSON.
        STRUCTURED,
        WORKBOOK
    }

    /// A text file or a sheet, with the position of its header.
    ///
    /// @param uncalculatedLines see [Sheet]
    record Part(String name, Found found, Rows rows, Map<Integer, Long> uncalculatedLines) {}

    /// Opens the file. Every sheet with a table becomes a part, whatever its headings are.
    static TableSource open(Path path, Columns columns, ReadOptions options) throws IOException {
        byte[] first = new byte[4];
        try (InputStream bytes = Files.newInputStream(path)) {
            bytes.readNBytes(first, 0, first.length);
        }
        String signature = HexFormat.of().formatHex(first);
        Workbook workbook;
        if (signature.equals(ZIP)) {
            workbook = XlsxFile.read(path);
        } else if (signature.equals(COMPOUND_FILE)) {
            workbook = XlsFile.readCompound(path, options);
        } else if (XLS_RECORDS.matcher(signature).matches()) {
            workbook = XlsFile.readBare(path, options);
        } else {
            return text(path, columns, options);
        }
        return workbook(path, workbook, workbook.encoding(), Format.WORKBOOK, columns);
    }

    private static TableSource text(Path path, Columns columns, ReadOptions options) throws IOException {
        Charset encoding = TextFile.encoding(path, MarkupFile.withNamedEncoding(path, options));
        char[] letters = new char[FIRST_LETTERS];
        String beginning;
        try (Reader reader = TextFile.read(path, encoding)) {
            beginning = new String(letters, 0, IOUtils.read(reader, letters));
        }
        boolean isMarkup = beginning.stripLeading().startsWith("<");
        if (isMarkup || JsonFile.beginsLikeJson(beginning)) {
            Workbook workbook = isMarkup ? MarkupFile.read(path, encoding, beginning) : JsonFile.read(path, encoding);
            return workbook(path, workbook, encoding, Format.STRUCTURED, columns);
        }
        Part best = null;
        for (char separator : SEPARATORS) {
            Found found = new HeadingSearch(TextRecords.trying(beginning, separator), columns).find();
            // In a tie, a later separator beats the comma, which may be the decimal mark.
            if (found != null && (best == null || !best.found().isBetterThan(found))) {
                best = new Part("", found, _ -> TextRecords.of(TextFile.read(path, encoding), separator), Map.of());
            }
        }
        if (best == null) {
            throw new UnreadableTable(Kind.NO_HEADING, "");
        }
        requireParsable(best);
        return new TableSource(List.of(best), encoding, Format.DELIMITED, () -> {});
    }

    /// Parses the whole text, so that a stray quote is found before any row has taken effect.
    private static void requireParsable(Part text) throws IOException {
        try (Records records = text.rows().open(_ -> false)) {
            for (Records.Line line = records.next(); line != null; line = records.next()) {
                if (line.number() >= text.found().line()) {
                    records.expect(text.found().heading().texts().size(), Set.of(), DecimalMark.POINT);
                }
            }
        }
    }

    private static TableSource workbook(
            Path path, Workbook workbook, @Nullable Charset encoding, Format format, Columns columns)
            throws IOException {
        try {
            long fileBytes = Files.size(path);
            List<Part> parts = new ArrayList<>();
            for (Sheet sheet : workbook.sheets()) {
                Rows rows = isFilled -> new BoundedRecords(sheet.rows().open(isFilled), fileBytes);
                try (Records records = rows.open(_ -> columns.isForm())) {
                    Optional.ofNullable(new HeadingSearch(records, columns).find())
                            .ifPresent(
                                    found -> parts.add(new Part(sheet.name(), found, rows, sheet.uncalculatedLines())));
                }
            }
            if (parts.isEmpty()) {
                throw new UnreadableTable(Kind.NO_HEADING, "");
            }
            return new TableSource(parts, encoding, format, workbook);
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
