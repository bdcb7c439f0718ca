package io.yike.recycling;

import static io.yike.recycling.CrewVisits.ok;
import static io.yike.recycling.CrewVisits.with;
import static io.yike.recycling.RecyclingFixture.item;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EditedListRules;
import io.yike.recycling.pickups.EraseOldAddresses;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/// A fee list is imported, and residents find their item in it or describe their own.
class BulkyListIT extends WithBookedPickups {

    private static final String FEES = """
            n,fee,m,en
            ソファー（1人用）,90,収集のみ,Lounge Sofa (1 seat)
            ソファー（2人用）,230,収集のみ,Lounge Sofa (2+ seats)
            マットレス（シングル）,130,収集のみ,Spring Mattress (Single)
            マットレス（ダブル）,230,収集のみ,Spring Mattress (Double+)
            ダブルベッド,230,収集のみ,Double Bed
            自転車,90,収集のみ,Bicycle (adult)
            健康器具,130,収集のみ,Exercise Bike
            自転車用かご,40,収集のみ,Bicycle Basket
            ダンベル,40,収集のみ,Dumbbell (under 10kg)
            傘立て,40,収集のみ,Umbrella Stand
            金庫,要相談,収集のみ,Safe
            """;

    @Autowired
    private EraseOldAddresses eraseOldAddresses;

    private ApiResponse upload(String query, String file) {
        return city.operator().post("/v1/recycling-imports/items" + query, file, "text/csv");
    }

    private List<JsonNode> find(String typed) {
        return ok(api.anonymous().get("/v1/pickup-items?q=" + URLEncoder.encode(typed, StandardCharsets.UTF_8)))
                .json()
                .path("items")
                .valueStream()
                .toList();
    }

    private List<String> namesFound(String typed) {
        return find(typed).stream()
                .map(item -> item.path("secondName").asString(""))
                .toList();
    }

    @Test
    void aFeeListIsImportedOnceAndSearchedInEverydayWords() {
        assertThat(upload("?trial=true", FEES).text("/added")).isEqualTo("10");
        assertThat(find("umbrella")).isEmpty();

        ApiResponse imported = ok(upload("", FEES));

        assertThat(imported.text("/reading/skippedRows/0/reason")).isEqualTo("price_invalid");
        assertThat(upload("", FEES).text("/unchanged")).isEqualTo("10");
        for (String typed : List.of("an old sofa", "couch", "旧沙发", "sofá velho", "ソファ")) {
            assertThat(namesFound(typed)).as(typed).contains("Lounge Sofa (1 seat)", "Lounge Sofa (2+ seats)");
        }
        assertThat(namesFound("double mattress")).first().isEqualTo("Spring Mattress (Double+)");
        assertThat(namesFound("bike")).first().isEqualTo("Bicycle (adult)");
        JsonNode sofa = find("lounge sofa 2 seats").getFirst();
        assertThat(sofa.at("/terms/0/price/amount").asLong()).isEqualTo(23_000);
        assertThat(sofa.path("picture").asString()).startsWith("goods/sofa/");
        assertThat(sofa.path("twoPersons").asBoolean()).isTrue();
        assertThat(find("bicycle basket").getFirst().path("litres").asInt()).isEqualTo(80);
        assertThat(find("dumbbell").getFirst().path("weightGrams").asInt()).isEqualTo(10_000);
    }

    @Test
    void aLaterListChangesFeesAndLeavesRetiredItemsAlone() {
        ok(upload("", "품목;규격;수수료\n피아노;대형;12,50\n피아노;소형;무료\n거울;;3\n"));
        ok(city.operator()
                .post("/v1/pickup-items/" + find("거울").getFirst().path("code").asString() + "/retire"));

        ApiResponse later = ok(upload("", "품목;규격;수수료\n피아노;대형;15\n피아노;대형;16\n거울;;4\n"));

        assertThat(later.text("/changed")).isEqualTo("1");
        assertThat(later.json().at("/reading/skippedRows").findValuesAsString("reason"))
                .containsExactly("room_twice", "retired");
        assertThat(find("피아노"))
                .map(item -> item.at("/terms/0/price/amount").asLong())
                .containsExactlyInAnyOrder(1500L, 0L);
    }

    @Test
    void refusesWhatIsNoFeeList() {
        assertThat(upload("", "name,fee\nHarp,5 €\n").code()).isEqualTo("nothing_imported");
        assertThat(upload("", "[{\"name\": ").text("/fields/0/code")).isEqualTo("damaged_json");
        assertThat(upload("?answers=yes", FEES).status()).isEqualTo(400);
        assertThat(upload("", "name\n" + "x".repeat(16 << 20)).status()).isEqualTo(413);
        assertThat(city.operator()
                        .post("/v1/recycling-imports/items", FEES, "image/png")
                        .status())
                .isEqualTo(415);
    }

    @Test
    void theCrewReadsADescriptionThatCustodyNeverHas() {
        ok(city.putItem(
                "other-medium",
                RecyclingFixture.newItem("Unlisted", "bulky", RecyclingFixture.terms("broken", 5000, 0))));
        assertThat(find("unlisted")).isEmpty();
        UUID crewId = city.newCrew(Map.of());
        UUID pickup = city.booked(
                resident,
                city.slot(Duration.ofHours(3), 1),
                "at_door",
                with(item("other-medium", "broken", 1), "description", " Mimi's cat tree "));
        String stop = visits().atPickup(crewId, city.advanceToSlot(pickup));

        ApiResponse finished = ok(city.crew(crewId).post(stop + "/finish", Map.of("outcome", "collected")));

        assertThat(finished.json().findValuesAsString("description")).contains("Mimi's cat tree");
        assertThat(read(pickup).text("/lines/0/description")).isEqualTo("Mimi's cat tree");
        assertThat(ok(city.operator().get(path(pickup) + "/certificate")).body())
                .contains("Unlisted")
                .doesNotContain("Mimi");
        city.pass(Duration.ofDays(31));
        eraseOldAddresses.erase();
        assertThat(read(pickup).body()).doesNotContain("Mimi");
    }

    @Test
    void aMergedNameAppliesToEachOfItsSizes() {
        String table =
                "<table><tr><td>name<td>size<td>fee<tr><td rowspan=2>Harp<td>small<td>10<tr><td>large<td>20</table>";

        assertThat(upload("?trial=true", table).json().at("/reading/sampleRows").findValuesAsString("name"))
                .containsExactly("Harp (small)", "Harp (large)");
    }

    @Nested
    class Rules implements EditedListRules {

        private final String name = "Organ " + UUID.randomUUID();

        @Override
        public List<String> lines() {
            return List.of("name,fee,kilograms", name + " A,10,35", name + " B,20,5");
        }

        @Override
        public List<String> values() {
            return List.of(",35", ",45");
        }

        @Override
        public String line(int number) {
            return name + " " + number + ",10,5";
        }

        @Override
        public ApiClient client() {
            return city.operator();
        }

        @Override
        public String path(boolean isDryRun) {
            return "/v1/recycling-imports/items?trial=" + isDryRun;
        }

        @Override
        public Object stored() {
            return jdbc.sql("SELECT * FROM pickup_item WHERE strpos(name, ?) > 0 ORDER BY code")
                    .param(name)
                    .query()
                    .listOfRows();
        }

        @Override
        public void decideByHand() {
            jdbc.sql("UPDATE pickup_item SET weight_grams = 9000, name = name || 'x' WHERE name = ?")
                    .param(name + " A")
                    .update();
        }
    }
}
