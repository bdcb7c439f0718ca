package io.yike.tables.lists;

import io.yike.tables.Columns;
import io.yike.tables.Table;
import io.yike.tables.TableFile;
import io.yike.tables.TableRow;
import io.yike.tables.TableSample;
import io.yike.tables.lists.FileQuestions.Unanswered;
import io.yike.tables.lists.ImportQuestion.Example;
import io.yike.tables.lists.ImportQuestion.Option;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The branches of an organisation that a list covers, either with columns for each or with rows for each.
public final class Branches {

    /// A list of only one branch.
    public static final Branches NONE = new Branches(Map.of(), null);

    /// A column with more values than this names branches only if most of its values repeat.
    private static final int FEW_BRANCHES = 50;

    private static final double MAX_DISTINCT_SHARE = 0.5;

    /// Branches list the same entries. A column for which this share of its entries is unique is a property of them.
    private static final double OWN_ENTRIES_SHARE = 0.8;

    /// Bounds the memory and the question. A branch beyond it can still be named in the request.
    private static final int MAX_OPTIONS = 5_000;

    private static final Pattern AROUND_NAME = Pattern.compile("^[\\s_:(（\\[-]+|[\\s_:)）\\]-]+$");

    /// The rows to show for each branch, by its name. They are empty if the branches have their own columns.
    private final Map<String, List<TableRow>> firstRows;

    private final @Nullable ColumnContent column;

    private Branches(Map<String, List<TableRow>> firstRows, @Nullable ColumnContent column) {
        this.firstRows = firstRows;
        this.column = column;
    }

    /// Returns the branches of columns that all hold the same field, such as `Stock East` and `Stock West`.
    ///
    /// @param ofFields the words that name such a field, and that are no part of a branch's name
    public static Branches inColumns(List<ColumnContent> family, Hint... ofFields) {
        Map<String, List<TableRow>> names = new LinkedHashMap<>();
        differences(family.stream().map(ColumnContent::heading).distinct().toList(), ofFields)
                .forEach(name -> names.put(name, List.of()));
        return new Branches(names, null);
    }

    /// Returns the branches that a column names in each row. It reads the whole file if a heading suggests branches,
    /// because the first branch alone may fill the sample.
    ///
    /// @param key the column that identifies an entry
    /// @param ofFields the words that show a column to be something else, as in "Store price"
    public static Branches inRows(
            TableFile file, SheetContent sheet, ColumnContent key, FileQuestions questions, Hint... ofFields)
            throws IOException {
        List<ColumnContent> candidates = sheet.columns().stream()
                .filter(column -> column.hints(Hint.BRANCH)
                        && !column.hints(ofFields)
                        && !column.equals(key)
                        && column.filled() > 0
                        && (column.distinct() <= FEW_BRANCHES || column.distinctShare() <= MAX_DISTINCT_SHARE))
                .sorted(Comparator.comparingDouble(column -> -column.wordShare()))
                .toList();
        for (ColumnContent column : candidates) {
            Branches branches = scan(file, sheet, key, column, questions.answer("branch"));
            if (!branches.names().isEmpty()) {
                return branches;
            }
        }
        return NONE;
    }

    private static Branches scan(
            TableFile file, SheetContent sheet, ColumnContent key, ColumnContent column, @Nullable String answer)
            throws IOException {
        Map<String, String> firstBranchByKey = new HashMap<>();
        sheet.rows().forEach(row -> firstBranchByKey.putIfAbsent(key.cell(row), column.cell(row)));
        firstBranchByKey.remove("");
        Set<String> sharedKeys = new HashSet<>();
        Map<String, List<TableRow>> firstRows = new LinkedHashMap<>();
        try (Table table = file.read(Map.of(sheet.sample().sheet(), Map.of()), _ -> false)) {
            for (TableRow row = table.next(); row != null; row = table.next()) {
                String name = column.cell(row);
                if (name.isEmpty() || row.flaw() != null || sheet.templateRows().containsKey(row.line())) {
                    continue;
                }
                if (!firstBranchByKey.getOrDefault(key.cell(row), name).equals(name)) {
                    sharedKeys.add(key.cell(row));
                }
                if (firstRows.size() < MAX_OPTIONS || name.equals(answer)) {
                    List<TableRow> rows = firstRows.computeIfAbsent(name, _ -> new ArrayList<>());
                    if (rows.size() < ExampleRows.SHOWN) {
                        rows.add(row);
                    }
                }
            }
        }
        double ownShare = firstBranchByKey.size() / Math.max(1.0, firstBranchByKey.size() + sharedKeys.size());
        boolean shareEntries =
                key.determines(column) < OWN_ENTRIES_SHARE || (!sharedKeys.isEmpty() && ownShare < OWN_ENTRIES_SHARE);
        return firstRows.size() > 1 && shareEntries ? new Branches(firstRows, column) : NONE;
    }

    /// Returns the names as the file writes them; empty if the list has only one branch.
    public Set<String> names() {
        return Collections.unmodifiableSet(firstRows.keySet());
    }

    /// Asks the question `branch`, and returns the answer.
    ///
    /// @param hasAssignedColumns whether the request assigns the columns, which picks those of one branch
    /// @param examples shows a branch, given its name and its first rows if it has its own
    public String choose(
            FileQuestions questions,
            boolean hasAssignedColumns,
            BiFunction<String, List<TableRow>, List<Example>> examples) {
        List<Option> options = new ArrayList<>();
        firstRows.forEach((name, rows) -> options.add(new Option(name, name, examples.apply(name, rows))));
        if (hasAssignedColumns && column == null && questions.answer("branch") == null) {
            return options.getFirst().value();
        }
        return questions.ask(
                "branch", new Unanswered("body", "column_twice", "The file has several branches"), options);
    }

    /// Measures the sheet again without the rows and columns of the other branches.
    public SheetContent only(String branch, SheetContent sheet, TableFile file, Columns known) throws IOException {
        TableSample sample = column == null
                ? sheet.sample()
                : file.samples(row -> includes(branch, row)).get(sheet.sample().sheet());
        List<String> all = sheet.sample().headings();
        IntPredicate isRead = place -> of(all.get(place)).orElse(branch).equals(branch);
        List<String> headings = IntStream.range(0, all.size())
                .mapToObj(place -> isRead.test(place) ? all.get(place) : "")
                .toList();
        return SheetContent.of(
                new TableSample(sample.sheet(), sample.name(), all, sample.rows()),
                known.read(headings),
                sheet.templateRows(),
                sheet.mark(),
                isRead);
    }

    /// Whether a row applies to the branch.
    public boolean includes(String branch, TableRow row) {
        return column == null || row.cell(column.place()).equals(branch);
    }

    /// Returns what follows the words that all headings begin with. A heading without such a rest stays whole.
    private static List<String> differences(List<String> headings, Hint... ofFields) {
        if (headings.size() < 2) {
            return List.of();
        }
        String first = headings.getFirst();
        int start = 0;
        for (int i = 1; i < first.length(); i++) {
            String prefix = first.substring(0, i);
            if (!headings.stream().allMatch(heading -> heading.startsWith(prefix))) {
                break;
            }
            if (!Character.isLetterOrDigit(first.charAt(i - 1))) {
                start = i;
                // The words after the one for the field belong to the name, as in "Quantity Branch A".
                if (Hint.anyIn(prefix, ofFields)) {
                    break;
                }
            }
        }
        int from = start;
        return headings.stream()
                .map(heading -> {
                    String name = trimmed(heading.substring(Math.max(from, heading.indexOf('['))));
                    return name.isEmpty() ? heading : name;
                })
                .toList();
    }

    private static String trimmed(String text) {
        return AROUND_NAME.matcher(text).replaceAll("");
    }

    /// Returns the branch that a column belongs to; empty if it applies to all.
    public Optional<String> of(String heading) {
        String text = trimmed(heading);
        return firstRows.keySet().stream()
                .filter(name -> column == null
                        && text.endsWith(name)
                        && (text.equals(name)
                                || !Character.isLetterOrDigit(text.charAt(text.length() - name.length() - 1))))
                .max(Comparator.comparingInt(String::length));
    }
}
