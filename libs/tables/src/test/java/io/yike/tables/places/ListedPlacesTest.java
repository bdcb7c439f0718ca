package io.yike.tables.places;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.yike.tables.Columns;
import io.yike.tables.ReadOptions;
import io.yike.tables.TableReading;
import io.yike.tables.UnreadableTable;
import io.yike.tables.lists.ColumnChoice;
import io.yike.tables.lists.ImportQuestion;
import io.yike.tables.lists.ImportQuestion.Option;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.ListLayout;
import io.yike.tables.lists.Upload;
import io.yike.travel.Coordinate;
import io.yike.travel.Datum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ListedPlacesTest {

    private static final Coordinate HARBOUR = new Coordinate(41.15, -8.61);
    private static final ListedPlaces.Surroundings PORTO = around(HARBOUR, "PT");

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    private static final class NamedPlaces implements ListLayout {

        @Override
        public Columns fields() {
            Map<String, List<String>> headings = new HashMap<>(ListedPlaces.HEADINGS);
            headings.put("name", List.of());
            return new Columns(headings);
        }

        @Override
        public void chooseColumns(ColumnChoice choice) {
            ListedPlaces.chooseColumns(choice);
        }

        @Override
        public int rank(Set<String> fields) {
            return 1;
        }
    }

    private record Read(
            List<Coordinate> places, List<String> names, List<ImportQuestion> questions, TableReading reading) {}

    private static ListedPlaces.Surroundings around(@Nullable Coordinate centre, String country) {
        return new ListedPlaces.Surroundings(null, centre, country, ZoneId.of("Europe/Lisbon"), Datum.WGS84);
    }

    private Read read(String text, ListedPlaces.Surroundings city) throws IOException {
        Path path = Files.writeString(folder.resolve("list"), text);
        var upload = new Upload(path, ReadOptions.in(city.country()), Map.of(), true);
        try (ListFile file = ListFile.open(new NamedPlaces(), upload)) {
            ListedPlaces places = new ListedPlaces(file, city);
            return new Read(
                    file.rows().stream()
                            .flatMap(row -> places.findOrSkip(row).stream())
                            .toList(),
                    file.rows().stream().map(row -> ListFile.cell(row, "name")).toList(),
                    file.questions().list(),
                    file.table().reading());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "name,lat,lng\nQuay,41.15,-8.61",
                "name,Latitude,Longitude\nQuay,-8.61,41.15",
                "name;Breitengrad;Längengrad\nQuay;41,15;-8,61",
                "name;COORD_X;COORD_Y;LATITUD;LONGITUD\nQuay;1234,5;6789,1;41,15;-8,61",
                "name,X,Y\nQuay,-8.61,41.15",
                "name,the_geom\nQuay,POINT (-8.61 41.15)",
                "name;geo_point_2d\nQuay;41.1500, -8.6100",
                "name,a,b\nQuay,41.15000,-8.61000",
                "[{\"name\": \"Quay\", \"position\": {\"lat\": 41.15, \"lon\": -8.61}}]",
                "{\"features\": [{\"attributes\": {\"name\": \"Quay\"}, \"geometry\": {\"x\": -8.61, \"y\": 41.15}}]}",
                """
                \uFEFF{"type": "FeatureCollection", "features": [{"type": "Feature",
                  "properties": {"latitude": null, "data": {"name": "Quay", "longitude": "0"}},
                  "geometry": {"type": "Polygon", "coordinates": [[[-8.62, 41.14], [-8.6, 41.16], [-8.62, 41.14]]]}}]}
                """
            })
    void readsAPlaceInAnyNotation(String text) throws IOException {
        Read read = read(text, PORTO);

        assertThat(read.places()).singleElement().matches(place -> place.metresTo(HARBOUR) < 0.01);
        assertThat(read.names()).containsExactly("Quay");
        assertThat(read.questions()).isEmpty();
    }

    /// The metres were computed with PROJ.
    @ParameterizedTest
    @CsvSource(textBlock = """
            AT, 31256, 48.21, 16.37, 2814.3, 341289.4
            BE, 31370, 50.85, 4.35, 148679.5, 171066.8
            CH, 2056, 47.37, 8.54, 2683186.3, 1247156.7
            CH, 21781, 47.37, 8.54, 683186.3, 247156.7
            CZ, 5514, 50.08, 14.43, -742302.7, -1043920.7
            DE, 25833, 52.5, 13.4, 391390.7, 5817855.2
            DE, 25832, 48.14, 11.58, 691928.1, 5335080.2
            DE, 31467, 48.78, 9.18, 3513304.5, 5404737.6
            ES, 25830, 40.42, -3.7, 440615.7, 4474610.0
            FI, 3879, 60.17, 24.94, 25496669.2, 6673014.7
            FR, 2154, 48.86, 2.35, 652310.7, 6862414.6
            FR, 3948, 48.11, -1.68, 1351739.6, 7222803.5
            GB, 27700, 53.8, -1.55, 429736.8, 433837.9
            HK, 2326, 22.3, 114.17, 835559.6, 817895.8
            IE, 2157, 53.35, -6.26, 715845.9, 734720.3
            NL, 28992, 52.37, 4.9, 121819.4, 487013.8
            NZ, 2193, -41.29, 174.78, 1749045.8, 5427521.4
            PL, 2180, 52.23, 21.01, 637231.1, 486786.4
            PT, 3763, 41.15, -8.61, -40032.3, 164646.0
            PT, 3857, 41.15, -8.61, -958460.8, 5034491.9
            SG, 3414, 1.35, 103.82, 26517.8, 36901.7
            TW, 3826, 25.03, 121.56, 306513.2, 2769217.3
            CN, 4549, 31.23, 121.47, 640060.3, 3457406.4
            CN, 4528, 31.23, 121.47, 40640060.3, 3457406.4
            BR, 32723, -23.55, -46.63, 333624.2, 7394647.5
            """)
    void readsTheMetresOfAGridWhetherOrNotTheFileNamesIt(
            String country, int code, double north, double east, String x, String y) throws IOException {
        Coordinate expected = new Coordinate(north, east);
        String named = "{\"features\": [{\"properties\": {\"name\": \"Quay\"}, \"geometry\": {\"coordinates\": [" + x
                + ", " + y + "]}}], \"crs\": {\"properties\": {\"name\": \"urn:ogc:def:crs:EPSG::" + code + "\"}}}";

        assertThat(read(named, around(null, "US")).places().getFirst().metresTo(expected))
                .isLessThan(3);
        assertThat(read("name,x,y\nQuay," + x + "," + y, around(expected, country))
                        .places()
                        .getFirst()
                        .metresTo(expected))
                .isLessThan(3);
    }

    @Test
    void asksForTheOrderInACityWithoutAPlaceAndSuggestsThatOfItsTimeZone() throws IOException {
        Read read = read("name,Latitude,Longitude\nQuay,-9.2,38.7", around(null, "PT"));

        assertThat(read.places()).containsExactly(new Coordinate(38.7, -9.2));
        assertThat(read.questions().getFirst().options())
                .map(Option::value)
                .containsExactly("degrees-swapped", "degrees");
    }

    @Test
    void skipsRowsWithoutAPlaceInTheCity() throws IOException {
        Read read = read("name,lat,lng\nQuay,41.15,-8.61\nNull,0,0\nFar,52.5,13.4\nHill,41.16,-8.6", PORTO);

        assertThat(read.places()).hasSize(2);
        assertThat(read.reading().skippedRows())
                .map(TableReading.SkippedRow::reason)
                .containsExactly("place_missing", "place_outside_city");
    }

    @Test
    void refusesAnUnknownGridAndDamagedJson() {
        assertThatThrownBy(() -> read("name,x,y\nQuay,9876543,1234567", PORTO)).hasMessageContaining("no known grid");
        assertThatThrownBy(() -> read("name,x,y\nQuay,9876543,1234567", around(null, "PT")))
                .hasMessageContaining("centre");
        for (String text : List.of("{\"features\": [{\"a\": 1}", "[{\"a\": 1}, ", "{\"a\": " + "[".repeat(9_000))) {
            assertThatThrownBy(() -> read(text, PORTO))
                    .isInstanceOf(UnreadableTable.class)
                    .hasMessageContaining("JSON");
        }
    }

    private static String features(String geometry, String otherMembers) {
        return "{\"features\": [{\"properties\": {\"name\": \"Quay\"}, \"geometry\": " + geometry + "}]" + otherMembers
                + "}";
    }

    @ParameterizedTest
    @CsvSource({"23029, 532800, 4555600", "4230, -8.61, 41.15", "3395, -958460, 5006400"})
    void refusesADeclaredSystemThatItDoesNotKnow(int code, String x, String y) {
        String text = features(
                "{\"coordinates\": [" + x + ", " + y + "]}",
                ", \"crs\": {\"properties\": {\"name\": \"urn:ogc:def:crs:EPSG::" + code + "\"}}");

        assertThatThrownBy(() -> read(text, PORTO)).hasMessageContaining("EPSG:" + code + " is unknown");
    }

    @Test
    void takesCgcs2000ByItsCodeForWgs84() throws IOException {
        var hangzhou = new ListedPlaces.Surroundings(
                null, new Coordinate(30.25, 120.16), "CN", ZoneId.of("Asia/Shanghai"), Datum.GCJ02);

        Read read = read("name,lng,lat,crs\nQuay,120.16,30.25,EPSG:4490", hangzhou);

        assertThat(read.questions()).isEmpty();
        assertThat(read.places()).containsExactly(new Coordinate(30.25, 120.16));
    }

    @Test
    void asksForTheOrderOfANamedGridsAxesIfBothFit() throws IOException {
        Read read = read("name,X (EPSG:2180),Y\nQuay,520000,547000", around(new Coordinate(52.55, 19.7), "PL"));

        assertThat(read.questions()).extracting(ImportQuestion::parameter).containsExactly("coordinates");
    }

    @Test
    void readsEachPositionOfAMultiPointAndDropsAHeight() throws IOException {
        String several = features("{\"type\": \"MultiPoint\", \"coordinates\": [[-8.61, 41.15], [-8.62, 41.16]]}", "");

        assertThat(read(several, PORTO).places()).containsExactly(HARBOUR, new Coordinate(41.16, -8.62));
        assertThat(read("name,wkt\nQuay,POINT Z (-8.61 41.15 12.5)", PORTO).places())
                .containsExactly(HARBOUR);
    }

    @Test
    void asksAboutAListThatItsServerHasCutShort() throws IOException {
        String text = features("{\"x\": -8.61, \"y\": 41.15}", ", \"exceededTransferLimit\": true");

        assertThat(read(text, PORTO).questions())
                .extracting(ImportQuestion::parameter)
                .containsExactly("partial");
    }
}
