package io.yike.tables;

import io.yike.tables.Records.Line;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds the heading among the first lines of a text or sheet.
final class HeadingSearch {

    /// The number of lines that are searched for the header row.
    private static final int FIRST_LINES = 30;

    private final List<Line> lines = new ArrayList<>();
    private final Columns columns;

    /// A candidate header row.
    /// @param line the row's line number, or 0 if the table has no header
    /// @param score the candidate's rating; the highest wins
    record Found(Heading heading, long line, int score) {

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
    private @Nullable Found byNames() {
        Found best = null;
        for (Line line : lines) {
            Heading heading = columns.read(line.cells());
            int knownColumnCount = heading.places().size();
            Found found = new Found(heading, line.number(), knownColumnCount);
            if (knownColumnCount > 0 && found.isBetterThan(best)) {
                best = found;
            }
        }
        return best;
    }

    /// Finds the header of a table whose rows have numbers, whatever its language: the line with several known names,
    /// or else the fullest line without a number, unless an equally full one precedes it.
    @Nullable Found find() {
        Found named = byNames();
        Line fullest = lines.stream()
                .filter(line -> line.flaw() == null && !hasNumber(line))
                .max(Comparator.comparingLong(HeadingSearch::filledCellCount))
                .filter(found -> filledCellCount(found) >= 2
                        && lines.stream()
                                .noneMatch(line -> line.number() < found.number()
                                        ? filledCellCount(line) >= filledCellCount(found)
                                        : filledCellCount(line) >= 2 * filledCellCount(found)))
                .orElse(null);
        // A row of goods may have cells such as "Title" and "active".
        if (named != null
                && named.score() >= 2
                && (fullest == null
                        || lines.stream()
                                .noneMatch(line -> line.number() == named.line()
                                        && line.number() > fullest.number()
                                        && hasNumber(line)))) {
            return new Found(named.heading(), named.line(), FIRST_LINES + named.score());
        }
        int width = fullest == null
                ? lines.stream().mapToInt(line -> line.cells().size()).max().orElse(0)
                : fullest.cells().size();
        if (width < 2) {
            return named;
        }
        return new Found(
                columns.read(fullest == null ? Collections.nCopies(width, "") : fullest.cells()),
                fullest == null ? 0 : fullest.number(),
                (int) lines.stream()
                        .filter(line -> line.cells().size() * 2 > width)
                        .count());
    }

    private static boolean hasNumber(Line line) {
        return line.cells().stream()
                .anyMatch(cell -> Figure.read(Figure.withoutUnit(Cells.clean(cell)), DecimalMark.POINT)
                        .isPresent());
    }

    private static long filledCellCount(Line line) {
        return line.cells().stream().filter(cell -> !cell.isBlank()).count();
    }
}
