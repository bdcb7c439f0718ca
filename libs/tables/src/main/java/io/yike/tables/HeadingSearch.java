package io.yike.tables;

import io.yike.tables.Records.Line;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds the heading among the first lines of a text or sheet.
final class HeadingSearch {

    /// What may stand above the heading.
    private static final int FIRST_LINES = 30;

    private final List<Line> lines = new ArrayList<>();
    private final Columns columns;

    /// A heading and its position.
    ///
    /// @param line 0 if the table has no heading
    /// @param twice the text of a known column that is there twice
    /// @param score of two candidates, the higher one is the heading
    record Found(Heading heading, long line, @Nullable String twice, int score) {

        boolean isBetterThan(@Nullable Found other) {
            return other == null || score > other.score;
        }
    }

    HeadingSearch(Records records, Columns columns) throws IOException {
        this.columns = columns;
        while (lines.size() < FIRST_LINES) {
            Line line = records.next();
            if (line == null) {
                break;
            }
            lines.add(line);
        }
    }

    /// The line that names the most known columns.
    @Nullable Found byNames() {
        Found best = null;
        for (Line line : lines) {
            Heading.Reading reading = Heading.read(line.cells(), columns);
            int known = reading.heading().places().size();
            Found found = new Found(reading.heading(), line.number(), reading.twice(), known);
            if (known > 0 && found.isBetterThan(best)) {
                best = found;
            }
        }
        return best;
    }

    /// For columns that the user assigns: the first line that is about as wide as the table. If that line holds a
    /// number, it is data and the table has no heading.
    @Nullable Found byShape() {
        long widest = lines.stream().mapToLong(HeadingSearch::filled).max().orElse(0);
        Line first = lines.stream()
                .filter(line -> filled(line) >= 2 && filled(line) * 2 > widest)
                .findFirst()
                .orElse(null);
        if (first == null) {
            return null;
        }
        int alike = (int) lines.stream()
                .filter(line -> line.cells().size() == first.cells().size())
                .count();
        long numbers = first.cells().stream()
                .filter(cell ->
                        Figure.read(Cells.clean(cell), DecimalMark.POINT).isPresent())
                .count();
        Heading heading = Heading.read(first.cells(), columns).heading();
        // A census may name one of its columns by a year.
        boolean isData = numbers > 1 || (numbers == 1 && heading.places().isEmpty() && filled(first) <= 2);
        if (isData) {
            int width =
                    lines.stream().mapToInt(line -> line.cells().size()).max().orElse(0);
            return new Found(
                    Heading.read(Collections.nCopies(width, ""), columns).heading(), 0, null, alike);
        }
        return new Found(heading, first.number(), null, alike);
    }

    private static long filled(Line line) {
        return line.cells().stream().filter(cell -> !cell.isBlank()).count();
    }
}
