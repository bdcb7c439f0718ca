package io.yike.booking.imports.inventory;

import io.yike.booking.facilities.domain.Description;
import io.yike.tables.Cells;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ImportQuestion.Example;
import io.yike.tables.lists.ImportQuestion.Option;
import io.yike.tables.lists.ListFile;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.web.util.HtmlUtils;

/// Reads the cells that tool lists and room lists have in common.
final class InventoryCells {

    static final int LONGEST_NAME = 120;
    private static final int LONGEST_DETAILS = 2_000;
    private static final int LONGEST_FILE_NAME = 200;

    private static final Pattern HIDDEN = Pattern.compile("(?is)<(script|style)\\b.*?(?:</\\1>|$)|<!--.*?(?:-->|$)");
    private static final Pattern BREAKS = Pattern.compile("(?i)<(?:br|/p|/li|/div|/h[1-6]|/tr)\\b[^<>]*>");
    private static final Pattern TAGS = Pattern.compile("</?[A-Za-z][^<>]*>");
    private static final Pattern SPACES = Pattern.compile("[\\h\\p{Cc}&&[^\\n]]+");
    private static final Pattern LINE_ENDS = Pattern.compile(" ?\\n[ \\n]*");
    private static final Pattern PICTURE =
            Pattern.compile("(?i)(?:^|[/\\\\,;|])([^/\\\\,;|]{1,300}?\\.(?:jpe?g|png|webp|gif|heic))");

    private InventoryCells() {}

    /// Returns the key under which names, labels and categories are equal.
    static String key(String text) {
        return text.replace('\u00A0', ' ').toLowerCase(Locale.ROOT);
    }

    /// Returns the reason for skipping a row that names no room or tool.
    static Optional<String> findFlaw(TableRow row) {
        String name = ListFile.cell(row, "name");
        if (name.codePoints().noneMatch(Character::isLetterOrDigit)) {
            return Optional.of("name_missing");
        }
        return name.length() > LONGEST_NAME || ListFile.cell(row, "secondName").length() > LONGEST_NAME
                ? Optional.of("name_too_long")
                : Optional.empty();
    }

    /// Asks the question `descriptions` if the file has any, and returns whether to publish them.
    static boolean publishesDetails(ListFile file) {
        List<Example> examples = ListFile.examples(
                file.rows().stream()
                        .filter(row -> !details(row).isEmpty())
                        .sorted(Comparator.comparingInt(
                                row -> -ListFile.cell(row, "details").length())),
                InventoryCells::details);
        return !examples.isEmpty()
                && file.ask(
                                "descriptions",
                                "The file has descriptions, which may be internal notes",
                                List.of(
                                        new Option("skip", "", List.of()),
                                        new Option(
                                                "publish",
                                                file.table().heading().text("details"),
                                                examples)))
                        .equals("publish");
    }

    /// Returns the description as plain text.
    static String details(TableRow row) {
        String shown = HIDDEN.matcher(Cells.cut(ListFile.cell(row, "details"), 10 * LONGEST_DETAILS))
                .replaceAll("");
        String text = HtmlUtils.htmlUnescape(
                TAGS.matcher(BREAKS.matcher(shown).replaceAll("\n")).replaceAll(""));
        String tidy = LINE_ENDS.matcher(SPACES.matcher(text).replaceAll(" ")).replaceAll("\n");
        // The limit of the API counts UTF-16 units, of which a character may have two.
        return (tidy.length() > LONGEST_DETAILS ? Cells.cut(tidy, LONGEST_DETAILS / 2) : tidy).strip();
    }

    /// Returns the names of the picture files in a cell, without their folders or links.
    static List<String> photoNames(TableRow row) {
        return PICTURE.matcher(Cells.cut(ListFile.cell(row, "photo"), LONGEST_DETAILS))
                .results()
                .map(file -> Objects.requireNonNull(file.group(1)).strip())
                .filter(name -> name.length() <= LONGEST_FILE_NAME)
                .toList();
    }

    /// Returns a description with the values of a resource's rows. Empty cells remove nothing.
    static Description describe(
            Description current, List<TableRow> rows, List<String> categories, boolean withDetails) {
        return new Description(
                mostCommon(rows, row -> ListFile.cell(row, "secondName")).orElse(current.secondName()),
                mostCommon(rows, row -> withDetails ? details(row) : "").orElse(current.details()),
                current.secondDetails(),
                current.picture(),
                categories,
                Stream.concat(current.photoNames().stream(), rows.stream().flatMap(row -> photoNames(row).stream()))
                        .distinct()
                        .limit(100)
                        .toList());
    }

    /// Returns the value that most rows have, or the first of several. Empty values do not count.
    static Optional<String> mostCommon(List<TableRow> rows, Function<TableRow, String> value) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        rows.stream().map(value).filter(text -> !text.isEmpty()).forEach(text -> counts.merge(text, 1, Integer::sum));
        return counts.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }

    /// Returns a row's cells of these fields for the preview.
    static Map<String, String> preview(TableRow row, String... fields) {
        Map<String, String> values = new HashMap<>();
        for (String field : fields) {
            values.put(field, Cells.cut(ListFile.cell(row, field), LONGEST_NAME));
        }
        values.values().removeIf(String::isEmpty);
        return values;
    }
}
