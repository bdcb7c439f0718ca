package io.yike.store.importing.reading;

import io.yike.store.importing.ImportLines;
import io.yike.store.importing.ImportReport;
import io.yike.store.importing.ItemImports.LineError;
import io.yike.tables.DecimalMark;
import io.yike.tables.RowFlaw;
import io.yike.tables.TableRow;
import io.yike.tables.TextFile;
import io.yike.tables.UnreadableTable;
import io.yike.tables.lists.UnclearList;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Reads an import with one JSON object per line. Programs write these, so prices are in minor units unless the request
/// states otherwise.
public final class NdjsonLines implements ImportLines {

    private static final int LONGEST_LINE = 16_384;

    private static final Set<String> FLAGS = Set.of("onSale", "cold", "weighed", "uncounted");

    private final Reader reader;
    private final JsonMapper json;
    private final ImportOptions importOptions;
    private long number;

    private NdjsonLines(Reader reader, JsonMapper json, ImportOptions importOptions) {
        this.reader = reader;
        this.json = json;
        this.importOptions = importOptions;
    }

    /// Opens the file.
    ///
    /// @throws UnclearList if it is not a text file
    public static NdjsonLines open(Path file, ImportOptions importOptions, JsonMapper json) throws IOException {
        try {
            return new NdjsonLines(TextFile.open(file, importOptions.options()), json, importOptions);
        } catch (UnreadableTable noText) {
            throw new UnclearList("body", "malformed", "The body is not UTF-8");
        }
    }

    @Override
    public ImportReport report() {
        return new ImportReport(ItemColumns.FIELDS, List.of(), null, null, null);
    }

    @Override
    public @Nullable Line next() throws IOException {
        TableRow row = nextRow(false);
        return row == null ? null : parse(row, importOptions);
    }

    /// Returns the next line's fields, including empty ones. An unreadable line has a flaw, and its cells are the
    /// field, code and message of its error.
    @Nullable TableRow nextRow(boolean allowsBranch) throws IOException {
        StringBuilder text = new StringBuilder();
        while (true) {
            text.setLength(0);
            boolean tooLong = false;
            int next = reader.read();
            if (next < 0) {
                return null;
            }
            number++;
            for (; next >= 0 && next != '\n'; next = reader.read()) {
                tooLong |= text.length() >= LONGEST_LINE;
                if (!tooLong) {
                    text.append((char) next);
                }
            }
            if (tooLong) {
                return unreadable(null, "too_long", "at most 16,384 characters");
            }
            if (!text.toString().isBlank()) {
                return row(text.toString(), allowsBranch);
            }
        }
    }

    private TableRow row(String text, boolean allowsBranch) {
        JsonNode object;
        try {
            object = json.readTree(text);
        } catch (JacksonException malformed) {
            return unreadable(null, "malformed", "not a JSON object");
        }
        if (!object.isObject()) {
            return unreadable(null, "malformed", "not a JSON object");
        }
        Map<String, String> fields = new HashMap<>();
        object.propertyNames().forEach(name -> fields.put(name, ""));
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            if (field.getKey().equals("barcodes") && field.getValue().isArray()) {
                if (!field.getValue().isEmpty()) {
                    fields.put(
                            "barcodes",
                            field.getValue()
                                    .valueStream()
                                    .map(code -> code.asString("?"))
                                    .collect(Collectors.joining(" ")));
                }
                continue;
            }
            if (!ItemColumns.FIELDS.contains(field.getKey())
                    && !(allowsBranch && field.getKey().equals(CatalogueFile.BRANCH))) {
                return unreadable(
                        LineFields.isText(field.getKey()) ? field.getKey() : null, "unknown_field", "no such field");
            }
            if (field.getValue().isContainer() || (field.getValue().isBoolean() && !FLAGS.contains(field.getKey()))) {
                return unreadable(field.getKey(), "malformed", "must be a string or a number");
            }
            String value = field.getValue().isNull() ? "" : field.getValue().asString();
            if (!value.isEmpty()) {
                fields.put(field.getKey(), value);
            }
        }
        return new TableRow(number, List.of(), fields, null);
    }

    static Line parse(TableRow row, ImportOptions importOptions) {
        if (row.flaw() != null) {
            String field = row.cell(0).isEmpty() ? null : row.cell(0);
            return new Line.Invalid(new LineError(row.line(), field, row.cell(1), row.cell(2), List.of()));
        }
        Map<String, String> fields = new HashMap<>(row.fields());
        fields.values().removeIf(String::isEmpty);
        List<String> cells = ItemColumns.FIELDS.stream()
                .map(field -> fields.getOrDefault(field, ""))
                .toList();
        return new LineFields(row.line(), cells, fields, row.fields().keySet(), importOptions, DecimalMark.POINT)
                .read(false);
    }

    private TableRow unreadable(@Nullable String field, String code, String message) {
        return new TableRow(number, List.of(field == null ? "" : field, code, message), Map.of(), RowFlaw.MALFORMED);
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
