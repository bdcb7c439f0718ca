package io.yike.tables;

import io.yike.tables.TextLines.TextLine;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Lines of separated cells (RFC 4180, and what people make of it). A quote within a cell is a letter; one at its
/// beginning lets the cell hold separators, line ends and doubled quotes.
///
/// A quote that nobody closed costs its own line only: a record over several lines must end where one can end, and hold
/// no whole lines of the table. Otherwise, its first line is at fault and the others are read by themselves.
final class TextRecords implements Records {

    /// A longer record is reported instead of read.
    static final int LONGEST = 16_384;

    /// How much is looked at for an end of a record, for each letter of the text: whoever sends the worst text must not
    /// cost more.
    private static final int LOOKS = 8;

    private final TextLines lines;
    private final char separator;
    private int columns;
    private long looks = LONGEST * (long) LOOKS;

    TextRecords(Reader reader, char separator) {
        this.lines = new TextLines(reader, LONGEST);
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
        looks += (long) LOOKS * line.text().length();
        Cut cut = cut(line.text());
        if (cut.isOpen) {
            Line whole = overSeveral(line);
            return whole == null ? flawed(line) : whole;
        }
        return cut.isFlawed ? flawed(line) : new Line(line.number(), cut.cells, null);
    }

    private @Nullable Line overSeveral(TextLine begun) throws IOException {
        StringBuilder text = new StringBuilder(begun.text());
        for (int more = 0; ; more++) {
            TextLine next = lines.peek(more);
            if (next == null || next.isTooLong() || text.length() + next.text().length() >= LONGEST || looks < 0) {
                return null;
            }
            text.append('\n').append(next.text());
            looks -= next.text().length() + 1;
            if (next.text().indexOf('"') >= 0) {
                looks -= text.length();
                Cut cut = cut(text.toString());
                if (cut.isFlawed || (!cut.isOpen && hasSwallowedLines(cut.cells))) {
                    return null;
                }
                if (!cut.isOpen) {
                    lines.skip(more + 1);
                    return new Line(begun.number(), cut.cells, null);
                }
            }
        }
    }

    /// Whether a cell begins as the rest of one line and ends as the beginning of another.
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

    /// With its cells as they stand there, quotes included, so that somebody can mend them.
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

    /// What a text is, cut at the separators outside quotes.
    private static final class Cut {
        private final List<String> cells = new ArrayList<>();
        private boolean isOpen;
        private boolean isFlawed;
    }

    private Cut cut(String text) {
        Cut cut = new Cut();
        if (text.indexOf('"') < 0) {
            addPlain(text, 0, cut.cells);
            return cut;
        }
        int at = 0;
        while (true) {
            int begin = afterBlanks(text, at);
            if (begin < text.length() && text.charAt(begin) == '"') {
                at = quoted(text, begin + 1, cut);
                if (cut.isOpen || cut.isFlawed) {
                    return cut;
                }
            } else {
                int end = text.indexOf(separator, at);
                end = end < 0 ? text.length() : end;
                cut.cells.add(text.substring(at, end));
                at = end;
            }
            if (at >= text.length()) {
                return cut;
            }
            at++;
        }
    }

    /// Adds the cell, and says where it ends.
    private int quoted(String text, int from, Cut cut) {
        StringBuilder cell = new StringBuilder();
        int begin = from;
        while (true) {
            int quote = text.indexOf('"', begin);
            if (quote < 0) {
                cut.isOpen = true;
                return text.length();
            }
            cell.append(text, begin, quote);
            if (quote + 1 < text.length() && text.charAt(quote + 1) == '"') {
                cell.append('"');
                begin = quote + 2;
                continue;
            }
            int end = afterBlanks(text, quote + 1);
            cut.isFlawed = end < text.length() && text.charAt(end) != separator;
            cut.cells.add(cell.toString());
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
