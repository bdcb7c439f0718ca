package io.yike.tables;

import io.yike.tables.TextLines.TextLine;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A lenient parser of delimited text (RFC 4180). A quote inside a cell is an ordinary character. A quote at a cell's
/// start lets it contain separators, line breaks and doubled quotes.
///
/// An unclosed quote invalidates only its own line. A multi-line record must end validly and must not contain whole
/// rows of the table. Otherwise its first line is reported as flawed, and the others are parsed separately.
final class TextRecords implements Records {

    /// The maximum length of a record in characters. A longer one is reported as too long. Web shops export
    /// whole pages of HTML as descriptions.
    private static final int MAX_RECORD_LENGTH = 131_072;

    /// The lookahead budget per input character for finding the end of a record. It keeps parsing time linear for
    /// malicious input.
    private static final int LOOKAHEAD_PER_CHAR = 8;

    private final TextLines lines;
    private final char separator;
    private int columns;
    private long lookaheadBudget = MAX_RECORD_LENGTH * (long) LOOKAHEAD_PER_CHAR;

    TextRecords(Reader reader, char separator) {
        this.lines = new TextLines(reader, MAX_RECORD_LENGTH);
        this.separator = separator;
    }

    @Override
    public void expect(int width, Set<Integer> numbers, DecimalMark mark) {
        this.columns = width;
    }

    @Override
    public @Nullable Line next() throws IOException {
        TextLine line = lines.next();
        if (line == null) {
            return null;
        }
        if (line.isTooLong()) {
            return new Line(line.number(), List.of(), RowFlaw.TOO_LONG);
        }
        lookaheadBudget += (long) LOOKAHEAD_PER_CHAR * line.text().length();
        SplitResult split = split(line.text());
        if (split.isOpen) {
            Line whole = readMultiLineRecord(line);
            return whole == null ? flawed(line) : whole;
        }
        return split.isFlawed ? flawed(line) : new Line(line.number(), split.cells, null);
    }

    private @Nullable Line readMultiLineRecord(TextLine firstLine) throws IOException {
        StringBuilder text = new StringBuilder(firstLine.text());
        for (int more = 0; ; more++) {
            TextLine next = lines.peek(more);
            if (next == null
                    || next.isTooLong()
                    || text.length() + next.text().length() >= MAX_RECORD_LENGTH
                    || lookaheadBudget < 0) {
                return null;
            }
            text.append('\n').append(next.text());
            lookaheadBudget -= next.text().length() + 1;
            // Doubled quotes do not end the cell.
            if (next.text().replace("\"\"", "").indexOf('"') >= 0) {
                lookaheadBudget -= text.length();
                SplitResult split = split(text.toString());
                if (split.isFlawed || (!split.isOpen && hasSwallowedLines(split.cells))) {
                    return null;
                }
                if (!split.isOpen) {
                    lines.skip(more + 1);
                    return new Line(firstLine.number(), split.cells, null);
                }
            }
        }
    }

    /// Whether a quoted cell spans from the middle of one row to the middle of another, which indicates a stray quote.
    private boolean hasSwallowedLines(List<String> cells) {
        if (columns < 2) {
            return false;
        }
        for (int i = 0; i < cells.size(); i++) {
            String cell = cells.get(i);
            int firstEnd = cell.indexOf('\n');
            if (firstEnd >= 0
                    && separators(cell, 0, firstEnd) == columns - 1 - i
                    && separators(cell, cell.lastIndexOf('\n'), cell.length()) == i) {
                return true;
            }
        }
        return cells.size() > columns;
    }

    private int separators(String text, int from, int to) {
        int count = 0;
        for (int i = from; i < to; i++) {
            count += text.charAt(i) == separator ? 1 : 0;
        }
        return count;
    }

    /// Returns a flawed line with its raw cells, including quotes, so that the user can fix it.
    private Line flawed(TextLine line) {
        List<String> cells = new ArrayList<>();
        addPlain(line.text(), 0, cells);
        return new Line(line.number(), cells, RowFlaw.STRAY_QUOTE);
    }

    private void addPlain(String text, int from, List<String> cells) {
        int begin = from;
        for (int end = text.indexOf(separator, begin); end >= 0; end = text.indexOf(separator, begin)) {
            cells.add(text.substring(begin, end));
            begin = end + 1;
        }
        cells.add(text.substring(begin));
    }

    /// The result of splitting a text at the separators outside quotes.
    private static final class SplitResult {
        private final List<String> cells = new ArrayList<>();
        private boolean isOpen;
        private boolean isFlawed;
    }

    private SplitResult split(String text) {
        SplitResult split = new SplitResult();
        if (text.indexOf('"') < 0) {
            addPlain(text, 0, split.cells);
            return split;
        }
        int at = 0;
        while (true) {
            int begin = afterBlanks(text, at);
            if (begin < text.length() && text.charAt(begin) == '"') {
                at = quoted(text, begin + 1, split);
                if (split.isOpen || split.isFlawed) {
                    return split;
                }
            } else {
                int end = text.indexOf(separator, at);
                end = end < 0 ? text.length() : end;
                split.cells.add(text.substring(at, end));
                at = end;
            }
            if (at >= text.length()) {
                return split;
            }
            at++;
        }
    }

    /// Parses a quoted cell, adds it to the result and returns the position after it.
    private int quoted(String text, int from, SplitResult split) {
        StringBuilder cell = new StringBuilder();
        int begin = from;
        while (true) {
            int quote = text.indexOf('"', begin);
            if (quote < 0) {
                split.isOpen = true;
                return text.length();
            }
            cell.append(text, begin, quote);
            if (quote + 1 < text.length() && text.charAt(quote + 1) == '"') {
                cell.append('"');
                begin = quote + 2;
                continue;
            }
            int end = afterBlanks(text, quote + 1);
            split.isFlawed = end < text.length() && text.charAt(end) != separator;
            split.cells.add(cell.toString());
            return end;
        }
    }

    private static int afterBlanks(String text, int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) == ' ') {
            at++;
        }
        return at;
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}
