package io.yike.city.addresses;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.city.addresses.Place.Kind;
import io.yike.osm.ExtractWriter;
import io.yike.travel.Coordinate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExtractAddressesTest {

    private static final AddressStyle LOCAL = new AddressStyle("CN", "");

    @Test
    void readsStreetsHousesEstatesAndTheirBuildings(@TempDir Path folder) throws IOException {
        Path file = new ExtractWriter()
                .way(Map.of("highway", "residential", "name", "桂影街", "name:en", "Cassia Street"), 31, 121, 31, 121.02)
                .way(Map.of("landuse", "residential", "name", "桂影里"), square(31.002, 121.002, 0.001))
                .way(Map.of("building", "yes", "name", "3号楼"), square(31.002, 121.002, 0.0001))
                .way(Map.of("building", "yes", "name", "4号楼"), square(31.009, 121.002, 0.0001))
                .node(Map.of("addr:housenumber", "5", "addr:place", "桂影里"), 31.004, 121.002)
                .node(Map.of("addr:housenumber", "18;20", "addr:street", "桂影街"), 31.0001, 121.001)
                .node(Map.of("amenity", "school", "name", "望篱小学"), 31.005, 121.005)
                .write(folder.resolve("city.osm.pbf"));
        AddressCollector collector = new AddressCollector();

        new ExtractAddresses("CN", List.of("zh", "en"), collector).read(file, 1_000);

        AddressIndex index = collector.build();
        assertThat(index.search("桂影里", null, LOCAL, 3))
                .extracting(match -> match.place().name())
                .containsExactly("桂影里", "桂影里3号楼", "桂影里5号楼");
        assertThat(first(index, "桂影里4号楼").kind()).isEqualTo(Kind.ESTATE);
        assertThat(first(index, "20 Cassia St").name()).isEqualTo("桂影街20号");
        assertThat(first(index, "望篱小学").kind()).isEqualTo(Kind.LANDMARK);
        assertThat(index.lookUp(new Coordinate(31.0002, 121.012), LOCAL, 5))
                .extracting(match -> match.place().name())
                .containsExactly("桂影街");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            南7楼, 南7楼, ''
            南7楼3单元201, 南7楼, 3单元201
            北京市海淀区南七号楼, 南7楼, ''
            望篱大学南7楼201, 南7楼, 201
            西南11楼2单元, 西南11, 2单元
            西南11号楼, 西南11, ''
            10楼2单元, 10号楼, 2单元
            10号楼 桂影里, 桂影里, 10号楼
            成府路85号院2号楼501, 成府路85号2号楼, 501
            成府路85号院9号楼, 成府路85号, 9号楼
            """)
    void findsABuildingByItsNameOnTheMap(String typed, String name, String unit, @TempDir Path folder)
            throws IOException {
        Path file = new ExtractWriter()
                .way(Map.of("building", "yes", "name", "南7楼"), square(31.001, 121, 0.0001))
                .way(Map.of("building", "yes", "name", "西南1"), square(31.002, 121, 0.0001))
                .way(Map.of("building", "yes", "name", "西南11"), square(31.003, 121, 0.0001))
                .way(Map.of("building", "yes", "name", "10号楼"), square(31.004, 121, 0.0001))
                .way(
                        Map.of("building", "yes", "name", "2号楼", "addr:street", "成府路", "addr:housenumber", "85"),
                        square(31.005, 121, 0.0001))
                .way(Map.of("landuse", "residential", "name", "桂影里"), square(31.02, 121, 0.001))
                .node(Map.of("amenity", "university", "name", "望篱大学"), 31.002, 121.002)
                .write(folder.resolve("campus.osm.pbf"));
        AddressCollector collector = new AddressCollector();

        new ExtractAddresses("CN", List.of("zh"), collector).read(file, 1_000);

        assertThat(first(collector.build(), typed))
                .extracting(Place::name, Place::detail)
                .containsExactly(name, unit);
    }

    private static Place first(AddressIndex index, String text) {
        return index.search(text, null, LOCAL, 8).getFirst().place();
    }

    private static double[] square(double lat, double lng, double half) {
        double south = lat - half;
        double west = lng - half;
        return new double[] {south, west, south, lng + half, lat + half, lng + half, lat + half, west, south, west};
    }
}
