package io.yike.tables;

import io.yike.memory.MemoryBudget;
import io.yike.tables.UnreadableTable.Kind;
import java.io.IOException;
import java.io.PushbackReader;
import java.io.Reader;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Reads GeoJSON, or a JSON array of objects, as one sheet. A feature is a row, and its properties are the columns,
/// also nested ones. The geometry becomes the columns `longitude` and `latitude`, and a declared `crs` a column too.
final class JsonFile {

    private static final Pattern BEGINNING = Pattern.compile("\\uFEFF?\\s*(?:\\[\\s*)?\\{\\s*\"");
    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /// The members of the outermost object that hold the rows: GeoJSON's, and those of open data portals.
    private static final Set<String> ROW_ARRAYS = Set.of("features", "records", "results", "items", "data", "elements");

    /// With this member, an ArcGIS server says that it has left rows out. It becomes a heading.
    private static final String CUT_SHORT = "exceededTransferLimit";

    private static final Set<String> PROPERTIES = Set.of("properties", "attributes");
    private static final List<String> OWN_COLUMNS = List.of("longitude", "latitude", "crs");

    /// One row is parsed into a tree, which can take 45 bytes for each of its characters.
    private static final int MAX_ROW_CHARACTERS = 1_000_000;

    private static final int TREE_BYTES_PER_CHARACTER = 45;

    private final PackedWorkbook workbook = new PackedWorkbook();
    private final MemoryBudget.Holding treeMemory = MemoryBudget.holding();
    private final PackedWorkbook.Grid grid;

    /// The position of each column, by the path of its property.
    private final Map<List<String>, Integer> columns = new LinkedHashMap<>();

    private int rows;
    private String crs = "";
    private boolean isCutShort;

    /// The characters that were read for the current tree; -1 between trees.
    private int treeCharacters = -1;

    private JsonFile() throws UnreadableTable {
        grid = workbook.newGrid();
    }

    static boolean beginsLikeJson(String beginning) {
        return BEGINNING.matcher(beginning).lookingAt();
    }

    static Workbook read(Path path, Charset encoding) throws IOException {
        JsonFile file = new JsonFile();
        try (Reader reader = TextFile.read(path, encoding)) {
            int first = reader.read();
            while (first >= 0 && first != '{' && first != '[') {
                first = reader.read();
            }
            var text = new PushbackReader(reader) {
                @Override
                public int read(char[] letters, int from, int length) throws IOException {
                    file.count(length);
                    return super.read(letters, from, length);
                }
            };
            text.unread(first);
            try (JsonParser parser = JSON.createParser(text)) {
                file.readDocument(parser);
            }
        } catch (JacksonException malformed) {
            if (malformed.getCause() instanceof UnreadableTable tooLarge) {
                throw tooLarge;
            }
            UnreadableTable unreadable = new UnreadableTable(Kind.DAMAGED_JSON, "");
            unreadable.initCause(malformed);
            throw unreadable;
        }
        return file.finish();
    }

    private JsonNode readTree(JsonParser parser) {
        treeMemory.release();
        treeCharacters = 0;
        JsonNode tree = JSON.readTree(parser);
        treeCharacters = -1;
        return tree;
    }

    private void count(int characters) throws UnreadableTable {
        if (treeCharacters > MAX_ROW_CHARACTERS) {
            throw new UnreadableTable(Kind.TOO_LARGE, "One feature has more than 1,000,000 characters");
        }
        if (treeCharacters >= 0) {
            treeCharacters += characters;
            treeMemory.add((long) TREE_BYTES_PER_CHARACTER * characters);
        }
    }

    private void readDocument(JsonParser parser) throws UnreadableTable {
        if (parser.nextToken() == JsonToken.START_ARRAY) {
            readRows(parser);
            return;
        }
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = parser.currentName();
            if (parser.nextToken() == JsonToken.START_ARRAY && ROW_ARRAYS.contains(name)) {
                readRows(parser);
            } else if (name.equals(CUT_SHORT)) {
                isCutShort = parser.currentToken() == JsonToken.VALUE_TRUE;
                parser.skipChildren();
            } else if (name.equals("crs")) {
                crs = readTree(parser).at("/properties/name").asString("");
            } else if (name.equals("spatialReference")) {
                JsonNode reference = readTree(parser);
                crs = "EPSG:"
                        + reference
                                .path(reference.has("latestWkid") ? "latestWkid" : "wkid")
                                .asString("");
            } else {
                parser.skipChildren();
            }
        }
    }

    private void readRows(JsonParser parser) throws UnreadableTable {
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            JsonNode row = readTree(parser);
            if (!row.isObject()) {
                continue;
            }
            JsonNode geometry = row.path("geometry");
            JsonNode positions = geometry.path("coordinates");
            if (geometry.path("type").asString("").equals("MultiPoint") && !positions.isEmpty()) {
                for (JsonNode position : positions) {
                    addRow(row, JSON.createObjectNode().set("coordinates", position));
                }
            } else {
                addRow(row, geometry);
            }
        }
    }

    private void addRow(JsonNode row, JsonNode geometry) throws UnreadableTable {
        rows++;
        boolean isFeature = PROPERTIES.stream().anyMatch(row::has) || geometry.isObject();
        addCentre(geometry);
        for (Map.Entry<String, JsonNode> member : row.properties()) {
            String name = member.getKey();
            if (!isFeature
                    || !Set.of("type", "geometry", "bbox", "geometry_name").contains(name)) {
                add(List.of(PROPERTIES.contains(name) ? "properties" : name), member.getValue());
            }
        }
    }

    /// A line or an area counts as the centre of its bounding box.
    private void addCentre(JsonNode geometry) throws UnreadableTable {
        var east = new DoubleSummaryStatistics();
        var north = new DoubleSummaryStatistics();
        List<JsonNode> open = new ArrayList<>(geometry.findValues("coordinates"));
        if (geometry.path("x").isNumber()) {
            open.add(JSON.createArrayNode().add(geometry.path("x")).add(geometry.path("y")));
        }
        while (!open.isEmpty()) {
            JsonNode next = open.removeLast();
            if (next.path(0).isArray()) {
                next.forEach(open::add);
            } else {
                east.accept(next.path(0).asDouble(Double.NaN));
                north.accept(next.path(1).asDouble(Double.NaN));
            }
        }
        if (east.getCount() > 0) {
            grid.text(rows, column(List.of("", "longitude")), plain((east.getMin() + east.getMax()) / 2));
            grid.text(rows, column(List.of("", "latitude")), plain((north.getMin() + north.getMax()) / 2));
        }
    }

    private void add(List<String> path, JsonNode value) throws UnreadableTable {
        if (value.isObject()) {
            for (Map.Entry<String, JsonNode> member : value.properties()) {
                add(Stream.concat(path.stream(), Stream.of(member.getKey())).toList(), member.getValue());
            }
        } else if (value.isNumber()) {
            grid.number(rows, column(path), text(value), text(value));
        } else if (!value.isNull()) {
            grid.text(rows, column(path), text(value));
        }
    }

    private static String text(JsonNode value) {
        if (value.isContainer()) {
            return value.valueStream().map(JsonFile::text).collect(Collectors.joining(", "));
        }
        return value.isFloatingPointNumber() ? plain(value.asDouble(Double.NaN)) : value.asString("");
    }

    private static String plain(double number) {
        return Double.isFinite(number)
                ? BigDecimal.valueOf(number).stripTrailingZeros().toPlainString()
                : "";
    }

    private int column(List<String> path) {
        return columns.size() < PackedWorkbook.KEPT_COLUMNS
                ? columns.computeIfAbsent(path, _ -> columns.size())
                : columns.getOrDefault(path, PackedWorkbook.KEPT_COLUMNS);
    }

    /// A column's heading is its property's name, or its whole path if another column has that name.
    private Workbook finish() throws UnreadableTable {
        for (int row = 1; row <= rows && !crs.isEmpty(); row++) {
            grid.text(row, column(List.of("", "crs")), Cells.cut(crs, 100));
        }
        if (isCutShort) {
            column(List.of("", CUT_SHORT));
        }
        Set<String> taken = new HashSet<>();
        OWN_COLUMNS.stream()
                .filter(name -> columns.containsKey(List.of("", name)))
                .forEach(taken::add);
        for (Map.Entry<List<String>, Integer> column : columns.entrySet()) {
            List<String> path = column.getKey();
            boolean isShort =
                    path.getFirst().isEmpty() || taken.add(path.getLast().toLowerCase(Locale.ROOT));
            grid.text(0, column.getValue(), isShort ? path.getLast() : String.join(".", path));
        }
        workbook.add("", grid);
        return workbook;
    }
}
