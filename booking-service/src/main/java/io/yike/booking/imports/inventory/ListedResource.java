package io.yike.booking.imports.inventory;

import io.yike.booking.facilities.domain.Resource;
import io.yike.tables.TableRow;
import io.yike.tables.lists.EarlierImports;
import io.yike.tables.lists.ListFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The rows of one tool or room, with the values that they give it by field.
record ListedResource(List<TableRow> rows, Map<String, String> values) {

    private static final List<String> TEXTS =
            List.of("secondName", "photo", "categories", "loanDays", "renewals", "capacity", "partOf");

    static ListedResource of(List<TableRow> rows, ListedPrices prices, boolean withDetails) {
        Map<String, String> values = new HashMap<>(prices.values(rows));
        TEXTS.forEach(field -> values.put(field, joined(rows, field)));
        values.put("details", withDetails ? joined(rows, "details") : "");
        values.values().removeIf(String::isEmpty);
        return new ListedResource(rows, values);
    }

    private static String joined(List<TableRow> rows, String field) {
        return rows.stream()
                .map(row -> ListFile.cell(row, field))
                .filter(cell -> !cell.isEmpty())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }

    /// Returns the rows with only the cells that change a stored resource.
    ///
    /// @param differs whether some rows would change it
    List<TableRow> changesTo(Resource stored, EarlierImports earlier, Predicate<List<TableRow>> differs) {
        return only(earlier.changes(
                stored.id(), stored.profile().name(), values, field -> differs.test(only(Set.of(field)))));
    }

    private List<TableRow> only(Set<String> fields) {
        return rows.stream().map(row -> ListFile.only(row, fields::contains)).toList();
    }
}
