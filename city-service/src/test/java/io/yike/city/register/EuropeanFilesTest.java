package io.yike.city.register;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.yike.city.register.IdleSpaces.IdleSpace;
import io.yike.city.register.PopulationTable.Dwelling;
import io.yike.city.rules.DefaultRules;
import io.yike.city.rules.Rules;
import io.yike.facts.CityFacts;
import io.yike.kit.time.WeeklyHours;
import io.yike.osm.ExtractWriter;
import io.yike.tables.TableReading;
import io.yike.tables.TableReading.SkippedRow;
import io.yike.tables.places.Area;
import io.yike.travel.Coordinate;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/// Files as offices in Portugal save them, and as OpenStreetMap exports them.
class EuropeanFilesTest {

    private static final CategoryMatcher KINDS = new CategoryMatcher(JsonMapper.shared()
            .readValue(Objects.requireNonNull(Rules.class.getResourceAsStream("/rulebook.json")), Rules.class)
            .aliasesByCategory());
    private static final Area PORTO = new Area(41.1, -8.7, 41.2, -8.5);
    private static final TestCity CITY = new TestCity(null, PORTO, KINDS, "PT");
    private static final Coordinate CENTRE = new Coordinate(41.151, -8.611);

    @TempDir
    private Path folder;

    @Test
    void readsAPortugueseRegister() throws IOException {
        Register register = CITY.register(file("""
                Designação;Categoria;Morada;Latitude;Longitude;Área (m²);NIF
                Farmácia São João;Farmácia;Rua Um 1;41,151;-8,611;1.200,5;1
                Talho do Zé;;Rua Dois 2;41,151;8,611 O;18,5;2
                #N/D;Padaria;Rua Três 3;41,151;-8,611;;3
                Total;;;;;1.219;
                """));

        assertThat(register.lines().subList(0, 2))
                .extracting(Line::entry)
                .extracting(Entry::name, Entry::kind, Entry::place, Entry::squareMetres)
                .containsExactly(
                        tuple("Farmácia São João", "pharmacy", CENTRE, 1_201),
                        tuple("Talho do Zé", "fresh_food", CENTRE, 19));
        assertThat(register.ignored()).containsExactly("NIF");
        assertThat(register.lines()).extracting(Line::number).endsWith(4L);
    }

    @Test
    void readsAnOpenStreetMapExport() throws IOException {
        Register register = CITY.register(file("""
                name,shop,amenity,addr:street,addr:housenumber,opening_hours,@lat,@lon
                A,butcher,,Rua Um,7,24/7,41.151,-8.611
                B,,cafe,,,Mo-Fr 08:00-20:00,41.151,-8.611
                Café Moda,clothes,,,,,41.151,-8.611
                """));

        assertThat(register.lines())
                .extracting(line -> line.entry().kind(), line -> line.entry().address(), Line::flaws)
                .containsExactly(
                        tuple("fresh_food", "Rua Um 7", List.of()),
                        tuple("tea_coffee", "", List.of()),
                        tuple(null, "", List.of(Flaw.KIND_UNKNOWN)));
    }

    @ParameterizedTest
    @CsvSource({
        "greengrocer, fresh_food",
        "shop=bakery;pastry, bakery",
        "fresh_food, fresh_food",
        "FARMACIA, pharmacy",
        "Restaurantes, restaurant",
        "carpets, ''",
        "bank, ''"
    })
    void findsKinds(String written, String kind) {
        assertThat(KINDS.find(written).orElse("")).isEqualTo(kind);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Mo-We 08:00-20:00 | 1:480-1200 2:480-1200 3:480-1200",
                "Sa-Mo 22:00-02:00 | 1:1320-120 6:1320-120 7:1320-120",
                "Mo 9:30-12:30, 14:30-19:00; PH off; Dec 25 off | 1:570-750 1:870-1140",
                "Mo-We 09:00-18:00; Tu off; We 10:00-00:00 | 1:540-1080 3:600-1440",
                "Mo 09:00-12:00, Mo, Su,PH 18:00-26:00 | 1:540-720 1:1080-120 7:1080-120",
                "De segunda a terça das 9h às 19h30; Sáb. 9h-13h | 1:540-1170 2:540-1170 6:540-780"
            })
    void readsOpeningHours(String text, String periods) {
        assertThat(WeeklyHours.read(text).orElseThrow().periods().stream()
                        .map(period -> period.day().getValue() + ":" + period.opens() + "-" + period.closes())
                        .collect(Collectors.joining(" ")))
                .isEqualTo(periods);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Apr-Oct 09:00-20:00",
                "Mo-Fr sunrise-sunset",
                "Mo 25:00-26:00",
                "Mo 09:00-13:00,12:00-18:00",
                "Tu 11:00-13:00; 14:00-20:00",
                "Mo-Fr 09:00-18:00; Sa[1] 09:00-12:00",
                "off"
            })
    void doesNotGuessOpeningHours(String text) {
        assertThat(WeeklyHours.read(text)).isEmpty();
    }

    @Test
    void readsPopulationAndNamesSkippedRows() throws IOException {
        List<Dwelling> dwellings = new ArrayList<>();
        Path file = file("""
                lat;lng;habitantes
                41.151;-8.611;1.250
                -8,611;41,151;840
                41.151;-8.611;muitos
                41.151;-8.611;
                ;;5
                38.7;-9.1;5
                """);

        TableReading reading = CITY.population(file, dwellings::add);

        assertThat(dwellings)
                .extracting(Dwelling::place, Dwelling::people)
                .containsExactly(tuple(CENTRE, 1_250.0), tuple(CENTRE, 840.0));
        assertThat(reading.skippedRows())
                .extracting(SkippedRow::reason)
                .containsExactly("people_invalid", "people_missing", "place_missing", "place_outside_city");
    }

    @Test
    void readsAccountingNegativesAndSkipsTheTotalOfThePopulation() throws IOException {
        List<Dwelling> dwellings = new ArrayList<>();
        Path file = file("""
                freguesia;lat;lng;habitantes
                Fonte Arcada;41,151;(8,611);10
                Sé;41,151;8,611-;20
                Total;82,302;-17,222;30
                """);

        new TestCity(null, null, KINDS, "PT").population(file, dwellings::add);

        assertThat(dwellings).extracting(Dwelling::place).containsExactly(CENTRE, CENTRE);
    }

    @Test
    void readsTheCategoriesOfSpacesAndNamesUnknownOnes() throws IOException {
        IdleSpaces read = CITY.spaces(file("""
                nome;coordenadas;área;category
                Quiosque;41,151 -8,611;18,5;pharmacy, car wash, banco
                """));

        assertThat(read.spaces())
                .extracting(IdleSpace::name, IdleSpace::place, IdleSpace::squareMetres, IdleSpace::kinds)
                .containsExactly(tuple("Quiosque", CENTRE, 19, List.of("pharmacy", "car_wash")));
        assertThat(read.unknownKinds()).containsExactly("banco");
    }

    @Test
    void putsTheHouseNumberFirstWhereTheCountryDoes() throws IOException {
        Register register = new TestCity(null, PORTO, KINDS, "GB")
                .register(file(
                        "name,shop,addr:street,addr:housenumber,@lat,@lon\nA,butcher,High Street,685,41.151,-8.611\n"));

        assertThat(register.lines().getFirst().entry().address()).isEqualTo("685 High Street");
    }

    @Test
    void readsTheHeadingsOfTheUsCensus() throws IOException {
        List<Dwelling> dwellings = new ArrayList<>();
        Path file = file("GEOID20,INTPTLAT20,INTPTLON20,POP20,HOUSING20\n1,+39.2825000,-076.6040000,54,82\n");

        new TestCity(null, null, KINDS, "US").population(file, dwellings::add);

        assertThat(dwellings)
                .extracting(Dwelling::place, Dwelling::people)
                .containsExactly(tuple(new Coordinate(39.2825, -76.604), 54.0));
    }

    @Test
    void importsThePlacesOfAnExtractThatTheRulebookKnows() throws IOException {
        Path extract = new ExtractWriter()
                .node(
                        Map.of("shop", "supermarket", "name", "Pão, \"Lda\"", "phone", "+351 222 000 000"),
                        41.151,
                        -8.611)
                .node(Map.of("amenity", "library", "name", "Municipal"), 41.152, -8.611)
                .node(Map.of("highway", "bus_stop", "name", "Bolhão"), 41.153, -8.611)
                .node(Map.of("highway", "bus_stop", "name", "Maia"), 41.21, -8.611)
                .node(Map.of("amenity", "parking", "name", "Trindade"), 41.154, -8.611)
                .node(Map.of("amenity", "school", "name", "Fell School (historical)"), 41.156, -8.611)
                .node(Map.of("amenity", "pharmacy", "name", "Antiga", "disused", "yes"), 41.157, -8.611)
                .node(Map.of("amenity", "pharmacy"), 41.155, -8.611)
                .node(Map.of("shop", "supermarket"), 41.145, -8.611)
                .node(Map.of("shop", "convenience", "brand", "Spar"), 41.146, -8.611)
                .way(Map.of("leisure", "park", "name", "Covelo"), 41.16, -8.6, 41.16, -8.61, 41.17, -8.6, 41.16, -8.6)
                .write(folder.resolve("city.osm.pbf"));
        var kinds =
                new CategoryMatcher(DefaultRules.of("PT", JsonMapper.shared()).aliasesByCategory());

        // The park lies just outside these bounds, and one stop 6 km.
        var bounds = new CityFacts.Bounds(41.14, -8.62, 41.158, -8.6);

        Register register = new TestCity(null, PORTO, kinds, "PT")
                .register(Files.writeString(
                        folder.resolve("map.csv"), MapRegister.write(extract, kinds, code -> "A " + code, bounds)));

        assertThat(register.lines())
                .allMatch(line -> line.flaws().isEmpty())
                .extracting(Line::entry)
                .anyMatch(entry -> CENTRE.equals(entry.place()))
                .extracting(Entry::name, Entry::kind, Entry::phone)
                .containsExactlyInAnyOrder(
                        tuple("Pão, \"Lda\"", "supermarket", "+351 222 000 000"),
                        tuple("A supermarket", "supermarket", ""),
                        tuple("Spar", "convenience_store", ""),
                        tuple("Municipal", "library", ""),
                        tuple("Bolhão", "transit_stop", ""),
                        tuple("Covelo", "park", ""));
    }

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("file.csv"), text, Charset.forName("windows-1252"));
    }
}
