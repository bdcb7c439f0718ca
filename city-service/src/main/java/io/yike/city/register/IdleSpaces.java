package io.yike.city.register;

import io.yike.tables.Cells;
import io.yike.tables.Columns;
import io.yike.tables.Columns.KeywordRule;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.ListLayout;
import io.yike.tables.places.ListedPlaces;
import io.yike.tables.places.ListedPlaces.Surroundings;
import io.yike.travel.Coordinate;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The parsed content of a file that lists vacant shops and kiosks.
///
/// @param unplaced the numbers of the lines that lack a name or a location in the city
/// @param unknownKinds the words in the category column that match no category
public record IdleSpaces(List<IdleSpace> spaces, List<Long> unplaced, List<String> unknownKinds) {

    private static final Columns COLUMNS = new Columns(
                    Map.of(
                            "name", List.of("名称", "铺位", "商铺名称", "空间名称", "nome", "designação", "espaço"),
                            "address", List.of("地址", "详细地址", "morada", "endereço"),
                            "longitude", List.of("经度", "lng", "lon", "long"),
                            "latitude", List.of("纬度", "lat"),
                            "place", List.of("经纬度", "坐标", "coordinates", "coordenadas"),
                            "area", List.of("面积", "squareMetres", "floor area", "área útil", "m2"),
                            "kinds",
                                    List.of(
                                            "可开业态",
                                            "适合业态",
                                            "categories",
                                            "category",
                                            "kind",
                                            "type",
                                            "categorias",
                                            "categoria",
                                            "usos",
                                            "uso",
                                            "tipo")),
                    List.of(
                            new KeywordRule("place", List.of("经纬度")),
                            new KeywordRule("longitude", List.of("经度")),
                            new KeywordRule("latitude", List.of("纬度")),
                            new KeywordRule("place", List.of("坐标")),
                            new KeywordRule("area", List.of("面积", "平方")),
                            new KeywordRule("kinds", List.of("业态", "用途", "类型")),
                            new KeywordRule("address", List.of("地址", "位置", "门牌")),
                            new KeywordRule("name", List.of("名称", "铺位", "商铺", "编号"))))
            .withNumbers("area");
    public static final ListLayout LAYOUT = new PlaceList(COLUMNS, /* takesUnreadableRows= */ true);

    private static final Pattern SEPARATOR = Pattern.compile("\\s*[、，,;；/|]\\s*");
    private static final Pattern BLANKS = Pattern.compile("\\s+");
    private static final int LONGEST_NAME = 120;

    /// A vacant space from the file.
    ///
    /// @param kinds the categories that may open there; empty for any
    public record IdleSpace(
            TableRow row,
            String name,
            Coordinate place,
            @Nullable Integer squareMetres,
            List<String> kinds) {}

    /// Reads a file that was opened with [#LAYOUT]. It skips the unusable rows, and the caller reports the others.
    public static IdleSpaces read(ListFile file, Surroundings city, CategoryMatcher kinds) throws IOException {
        ListedPlaces places = new ListedPlaces(file, city);
        List<IdleSpace> spaces = new ArrayList<>();
        List<Long> unplaced = new ArrayList<>();
        Set<String> unknown = new LinkedHashSet<>();
        for (TableRow row = file.next(); row != null; row = file.next()) {
            Map<String, String> fields = PlaceList.cells(row);
            String name = fields.getOrDefault("name", fields.getOrDefault("address", ""));
            Optional<Coordinate> place = places.find(row);
            if (name.isEmpty() || place.isEmpty()) {
                unplaced.add(row.line());
                file.skip(
                        row,
                        row.flaw() != null ? "unreadable" : name.isEmpty() ? "name_missing" : places.reasonFor(row));
                continue;
            }
            spaces.add(new IdleSpace(
                    row.held(),
                    Cells.cut(name, LONGEST_NAME),
                    place.get(),
                    Register.squareMetres(
                            fields.getOrDefault("area", ""), file.table().decimalMark()),
                    kinds(fields.getOrDefault("kinds", ""), kinds, unknown)));
        }
        return new IdleSpaces(List.copyOf(spaces), List.copyOf(unplaced), List.copyOf(unknown));
    }

    /// Returns a space's values by field, as the preview shows them.
    public static Map<String, String> values(
            String name, Coordinate place, @Nullable Integer squareMetres, List<String> kinds) {
        return PlaceList.sample(place, "name", name, "area", squareMetres, "kinds", String.join(",", kinds));
    }

    /// Parses a cell into category codes. A space may separate two categories (`药店 理发`) or be part of one (`car
    /// wash`).
    ///
    /// @param unknown receives the parts that name no category
    private static List<String> kinds(String cellText, CategoryMatcher kinds, Set<String> unknown) {
        Set<String> found = new LinkedHashSet<>();
        for (String part : SEPARATOR.split(cellText, -1)) {
            List<String> matchedCategories = kinds.matchWhole(part)
                    .map(List::of)
                    .orElseGet(() -> BLANKS.splitAsStream(part)
                            .flatMap(word -> kinds.find(word).stream())
                            .toList());
            if (matchedCategories.isEmpty() && !part.isEmpty()) {
                kinds.find(part).ifPresentOrElse(found::add, () -> unknown.add(part));
            }
            found.addAll(matchedCategories);
        }
        return List.copyOf(found);
    }
}
