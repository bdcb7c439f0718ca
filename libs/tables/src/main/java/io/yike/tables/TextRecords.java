package io.yike.tables;

import io.yike.tables.UnreadableTable.Kind;
import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVException;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.jspecify.annotations.Nullable;

/// Reads delimited text (RFC 4180) with Commons CSV. A stray quote makes the file unreadable, because it joins rows.
final class TextRecords implements Records {

    /// A longer record is reported as too long. Web shops export whole pages of HTML as descriptions.
    private static final int MAX_RECORD_LENGTH = 131_072;

    /// A longer record makes the file unreadable. The parser would keep all text after an unclosed quote in memory.
    private static final int MAX_PARSED_LENGTH = 2_000_000;

    private static final CSVFormat STRICT =
            CSVFormat.RFC4180.builder().setIgnoreSurroundingSpaces(true).get();
    private static final CSVFormat LENIENT =
            STRICT.builder().setTrailingData(true).setLenientEof(true).get();

    /// Matches the punctuation of a sentence, and the end of an HTML entity.
    private static final Pattern PROSE = Pattern.compile("[,;] \\p{L}|&#?\\w{1,8};");

    private final CSVParser parser;
    private final Iterator<CSVRecord> records;
    private final char separator;
    private int columns;
    private long line;
    private int readForRecord;

    private TextRecords(Reader text, CSVFormat format, char separator) throws IOException {
        this.parser = format.builder().setDelimiter(separator).get().parse(new LimitedReader(text));
        this.records = parser.iterator();
        this.separator = separator;
    }

    static Records of(Reader text, char separator) throws IOException {
        return new TextRecords(text, STRICT, separator);
    }

    /// Tries a separator on the beginning of a file, which may end inside quotes.
    static Records trying(String beginning, char separator) throws IOException {
        return new TextRecords(new StringReader(beginning), LENIENT, separator);
    }

    @Override
    public void expect(int width, Set<Integer> numbers, DecimalMark mark) {
        this.columns = width;
    }

    @Override
    public @Nullable Line next() throws IOException {
        line = parser.getCurrentLineNumber() + 1;
        readForRecord = 0;
        List<String> cells;
        try {
            if (!records.hasNext()) {
                return null;
            }
            cells = List.of(records.next().values());
        } catch (UncheckedIOException failure) {
            throw failure.getCause() instanceof CSVException
                    ? UnreadableTable.atLine(Kind.STRAY_QUOTE, line)
                    : failure.getCause();
        }
        if (parser.getCurrentLineNumber() > line && hasSwallowedLines(cells)) {
            throw UnreadableTable.atLine(Kind.STRAY_QUOTE, line);
        }
        int length = cells.size();
        for (String cell : cells) {
            length += cell.length();
        }
        return length > MAX_RECORD_LENGTH ? new Line(line, List.of(), RowFlaw.TOO_LONG) : new Line(line, cells, null);
    }

    /// Whether a quoted cell spans from the middle of one row to the middle of another. Two stray quotes are valid CSV,
    /// but would give the first row the price of the last.
    private boolean hasSwallowedLines(List<String> cells) {
        for (int i = 0; columns > 1 && i < Math.min(cells.size(), columns); i++) {
            List<String> lines = cells.get(i).lines().toList();
            if (lines.size() < 2) {
                continue;
            }
            int missing =
                    columns - 1 - i - separators(PROSE.matcher(lines.getFirst()).replaceAll(""));
            int before = separators(lines.getLast());
            // Rows may lack their last cells, or have one too many.
            boolean endsARow = missing >= -1 && missing <= 2 && missing < columns - 1 - i;
            boolean beginsARow = before == i || before + cells.size() - i == columns;
            if (i == columns - 1
                    ? separators(PROSE.matcher(lines.getLast()).replaceAll("")) == i
                    : endsARow && beginsARow) {
                return true;
            }
        }
        return false;
    }

    private int separators(String text) {
        return (int) text.chars().filter(letter -> letter == separator).count();
    }

    @Override
    public void close() throws IOException {
        parser.close();
    }

    private final class LimitedReader extends FilterReader {

        private LimitedReader(Reader text) {
            super(text);
        }

        @Override
        public int read(char[] letters, int from, int length) throws IOException {
            if (readForRecord > MAX_PARSED_LENGTH) {
                throw UnreadableTable.atLine(Kind.STRAY_QUOTE, line);
            }
            int count = super.read(letters, from, length);
            readForRecord += count;
            return count;
        }
    }
}
