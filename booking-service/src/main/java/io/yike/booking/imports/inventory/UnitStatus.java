package io.yike.booking.imports.inventory;

import io.yike.booking.facilities.domain.Condition;
import io.yike.kit.wire.WireValues;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ImportQuestion.Example;
import io.yike.tables.lists.ImportQuestion.Option;
import io.yike.tables.lists.ListFile;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// What a list's status word says about a unit.
enum UnitStatus {
    GOOD,
    WORN,
    DAMAGED,
    /// The facility no longer has the unit.
    GONE;

    private static final List<String> FIELDS = List.of("status", "condition");

    /// Asks the question `otherStatus` if the file has unknown words, and returns what they mean.
    static UnitStatus askAboutUnknownWords(ListFile file) {
        Set<String> seen = new HashSet<>();
        List<Example> examples = ListFile.examples(
                file.rows().stream().filter(row -> !unknownWord(row).isEmpty() && seen.add(unknownWord(row))),
                UnitStatus::unknownWord);
        if (examples.isEmpty()) {
            return GOOD;
        }
        String answer = file.ask(
                "otherStatus",
                "The file has unknown status words",
                List.of(
                        new Option("good", "", examples),
                        new Option("damaged", "", List.of()),
                        new Option("skip", "", List.of())));
        return answer.equals("skip") ? GONE : WireValues.constant(UnitStatus.class, answer);
    }

    /// Returns the worse of a row's status and condition.
    static UnitStatus of(TableRow row, UnitStatus ofUnknownWords) {
        return FIELDS.stream()
                .map(field -> read(ListFile.cell(row, field)).orElse(ofUnknownWords))
                .max(Comparator.naturalOrder())
                .orElse(GOOD);
    }

    private static String unknownWord(TableRow row) {
        return FIELDS.stream()
                .map(field -> ListFile.cell(row, field))
                .filter(cell -> read(cell).isEmpty())
                .findFirst()
                .orElse("");
    }

    private static Optional<UnitStatus> read(String cell) {
        if (cell.isEmpty()) {
            return Optional.of(GOOD);
        }
        // "Not available" and "no damage" say the opposite of their other word, so the keeper decides.
        boolean isNegated = InventoryColumns.hint("negated").isIn(cell);
        return Stream.of(GONE, DAMAGED, WORN, GOOD)
                .filter(status -> !isNegated
                        && InventoryColumns.hint(WireValues.wireValue(status)).isIn(cell))
                .findFirst();
    }

    Condition condition() {
        return Condition.valueOf(name());
    }
}
