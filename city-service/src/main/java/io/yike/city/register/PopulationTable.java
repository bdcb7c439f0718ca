package io.yike.city.register;

import io.yike.tables.Cells;
import io.yike.tables.Columns;
import io.yike.tables.Figure;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.ListLayout;
import io.yike.tables.places.Area;
import io.yike.tables.places.ListedPlaces;
import io.yike.tables.places.ListedPlaces.Surroundings;
import io.yike.travel.Coordinate;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads a population file one row at a time, because a population grid can have a million rows.
public final class PopulationTable {

    private static final Columns COLUMNS = new Columns(Map.of(
                    "latitude", List.of("lat", "纬度", "y", "intptlat", "intptlat20", "intptlat10"),
                    "longitude",
                            List.of(
                                    "lng",
                                    "lon",
                                    "经度",
                                    "x",
                                    "long",
                                    "intptlon",
                                    "intptlong",
                                    "intptlon20",
                                    "intptlon10"),
                    "place", List.of("经纬度", "坐标", "coordinates", "coordenadas"),
                    "people",
                            List.of(
                                    "population",
                                    "residents",
                                    "人口",
                                    "人数",
                                    "人口数",
                                    "常住人口",
                                    "实有人口",
                                    "总人口",
                                    "pop",
                                    "z",
                                    "população",
                                    "população residente",
                                    "habitantes",
                                    "residentes",
                                    "pessoas",
                                    "moradores",
                                    "n_individuos",
                                    "pop20",
                                    "pop10",
                                    "pop100",
                                    "total population"),
                    "community", List.of("小区", "社区", "comunidade", "urbanização", "condomínio"),
                    "communityPeople", List.of("小区人口", "社区人口", "população da comunidade"),
                    "floorArea", List.of("area", "建筑面积", "面积", "área construída"),
                    "district", List.of("所属街道", "街道", "街镇", "镇街", "乡镇", "freguesia", "bairro", "distrito")))
            .withNumbers("floorArea")
            .withCounts("people", "communityPeople");

    /// Scientific notation, which programs use for the cells of a population grid.
    private static final Pattern SCIENTIFIC =
            Pattern.compile("[-+]?(?:[0-9]+[.,]?[0-9]*|[.,][0-9]+)(?:[eE][-+]?[0-9]{1,3})?");

    private static final int LONGEST_NAME = 120;

    public static final ListLayout LAYOUT = new PlaceList(COLUMNS, /* takesUnreadableRows= */ false);

    private final ListFile file;
    private final ListedPlaces places;

    /// A cell or building. It has its own people, or belongs to a community.
    ///
    /// @param district empty if the row names none
    public record Dwelling(
            long line,
            Coordinate place,
            @Nullable Double people,
            @Nullable String community,
            @Nullable Double communityPeople,
            @Nullable Double floorArea,
            String district) {}

    private PopulationTable(ListFile file, ListedPlaces places) {
        this.file = file;
        this.places = places;
    }

    /// Passes each usable row of a file that was opened with [#LAYOUT] to `dwellings`.
    ///
    /// @return the number of rows that it could not use, without totals and notes
    public static int read(ListFile file, Surroundings city, Consumer<Dwelling> dwellings) throws IOException {
        // The first rows of a sorted grid do not show how far the city extends.
        Surroundings bounded = city.within(Objects.requireNonNullElse(city.knownArea(), Area.EARTH));
        PopulationTable population = new PopulationTable(file, new ListedPlaces(file, bounded));
        int skipped = 0;
        for (TableRow row = file.next(); row != null; row = file.next()) {
            Optional<String> reason = population.processRow(row.with(PlaceList.cells(row)), dwellings);
            if (reason.isPresent()) {
                file.skip(row, reason.get());
                skipped++;
            }
        }
        return skipped + Math.toIntExact(file.table().log().skippedCount("unreadable"));
    }

    /// Passes a usable row to `dwellings` and returns empty; otherwise returns the reason for skipping the row.
    private Optional<String> processRow(TableRow row, Consumer<Dwelling> dwellings) {
        Coordinate place = places.find(row).orElse(null);
        if (place == null) {
            return Optional.of(places.reasonFor(row));
        }
        Dwelling dwelling = new Dwelling(
                row.line(),
                place,
                number(row, "people"),
                row.fields().get("community"),
                number(row, "communityPeople"),
                number(row, "floorArea"),
                Cells.cut(row.fields().getOrDefault("district", ""), LONGEST_NAME));
        if (dwelling.people() == null && dwelling.community() == null) {
            return Optional.of(row.fields().containsKey("people") ? "people_invalid" : "people_missing");
        }
        if (dwelling.people() == null && dwelling.communityPeople() == null && isFilled(row, "communityPeople")) {
            return Optional.of("people_invalid");
        }
        dwellings.accept(dwelling);
        file.used(
                row,
                () -> PlaceList.sample(
                        place,
                        "people",
                        dwelling.people(),
                        "community",
                        dwelling.community(),
                        "communityPeople",
                        dwelling.communityPeople(),
                        "floorArea",
                        dwelling.floorArea(),
                        "district",
                        dwelling.district()));
        return Optional.empty();
    }

    private static boolean isFilled(TableRow row, String column) {
        return row.fields().getOrDefault(column, "").chars().anyMatch(Character::isLetterOrDigit);
    }

    private @Nullable Double number(TableRow row, String column) {
        String text = row.fields().get(column);
        if (text == null) {
            return null;
        }
        return Figure.read(text, file.table().decimalMark())
                .map(figure -> figure.value().doubleValue())
                .or(() -> SCIENTIFIC.matcher(text).matches()
                        ? Optional.of(Double.valueOf(text.replace(',', '.')))
                        : Optional.empty())
                .filter(Double::isFinite)
                .orElse(null);
    }
}
