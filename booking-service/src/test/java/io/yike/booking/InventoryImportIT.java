package io.yike.booking;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EditedListRules;
import io.yike.kit.testing.ServiceTest;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/// Tests the import of tool lists and room lists.
@ServiceTest
class InventoryImportIT {

    private static final String EXPORT = """
            Item ID,Name,Manufacturer,Home Location,Location Code,Description,Status(es),Image,Daily Late Fee,Replacement Cost,Item Type,Categories
            B01,Pipe Wrench,Acme,Main,Shed,<p>14 in &amp; heavy</p><script>x()</script>,,https://example.org/a/IMG_1.jpg,1.00,19.99,Wrenches,"Plumbing, Automotive"
            B02,pipe wrench,Acme,Main,Shed,,4,,1.00,19.99,Wrenches,plumbing
            B03,Leaf Rake,,Main,Shed,,In maintenance,,1.00,9.99,Rakes,Gardening/Landscape
            B04,Leaf Rake,,Van,Shed,,,,1.00,9.99,Rakes,Gardening/Landscape
            B05,Ladder,,Main,Shed,,Lost,,1.00,59.00,Ladders,Roofing
            """;

    @Autowired
    private ApiClient api;

    @SuppressWarnings("NullAway.Init")
    private TestFacility facility;

    @BeforeEach
    void openAFacility() {
        facility = TestFacility.open(api, profile -> profile.put("location", Map.of("lat", -62, "lng", -40)));
    }

    private ApiResponse upload(String listAndQuery, String file) {
        return api.as(facility.keeper)
                .post("/v1/facilities/" + facility.id + "/imports/" + listAndQuery, file, "text/csv");
    }

    private static String counts(ApiResponse report) {
        assertThat(report.status()).as(report.body()).isEqualTo(200);
        return "%s added, %s changed, %s unchanged"
                .formatted(report.text("/added"), report.text("/changed"), report.text("/unchanged"));
    }

    private static List<String> all(JsonNode list, String field) {
        return list.valueStream().map(item -> item.path(field).asString()).toList();
    }

    private static List<String> reasons(ApiResponse report) {
        return all(report.json().at("/reading/skippedRows"), "reason");
    }

    private JsonNode resources() {
        return api.as(facility.keeper)
                .get("/v1/facilities/" + facility.id + "/resources")
                .json()
                .path("items");
    }

    /// Returns each tool as "name labels categories".
    private String inventory() {
        return resources()
                .valueStream()
                .map(tool -> tool.path("name").asString() + " " + all(tool.path("units"), "code") + " "
                        + tool.path("categories")
                                .valueStream()
                                .map(JsonNode::asString)
                                .toList())
                .collect(Collectors.joining("; "));
    }

    @Test
    void asksAboutAnExportAndImportsOneSite() {
        ApiResponse trial = upload("tools?trial=true", EXPORT);
        assertThat(all(trial.json().path("questions"), "parameter"))
                .containsExactly("branch", "otherStatus", "descriptions");
        assertThat(inventory()).isEmpty();
        assertThat(upload("tools", EXPORT).text("/fields/0/field")).isEqualTo("branch");
        assertThat(upload("tools?branch=Main", EXPORT).text("/fields/0/field")).isEqualTo("otherStatus");
        assertThat(upload("tools?branch=Moon", EXPORT).status()).isEqualTo(400);

        assertThat(upload("tools?branch=Main&otherStatus=good", EXPORT).text("/fields/0/field"))
                .isEqualTo("descriptions");
        ApiResponse imported = upload("tools?branch=Main&otherStatus=good&descriptions=skip", EXPORT);

        assertThat(counts(imported)).isEqualTo("2 added, 0 changed, 0 unchanged");
        assertThat(reasons(imported)).containsExactly("other_site", "unit_gone");
        assertThat(inventory())
                .isEqualTo("Leaf Rake [B03] [Gardening/Landscape]; Pipe Wrench [B01, B02] [Plumbing, Automotive]");
        assertThat(resources().at("/0/units/0/condition").asString()).isEqualTo("damaged");
        assertThat(resources().at("/1/photoNames/0").asString()).isEqualTo("IMG_1.jpg");
        assertThat(resources().toString()).doesNotContain("pricing", "heavy");
        assertThat(counts(upload("tools?branch=Main&otherStatus=good&descriptions=skip", EXPORT)))
                .isEqualTo("0 added, 0 changed, 2 unchanged");

        upload("tools?branch=Main&otherStatus=good&descriptions=publish", EXPORT);
        assertThat(resources().at("/1/details").asString()).isEqualTo("14 in & heavy");
    }

    static Stream<Arguments> layouts() {
        return Stream.of(
                Arguments.of(
                        "共享工具屋物品登记表,,,,\n序号,工具名称,规格型号,数量,单位\n1,电钻,220V,2把,把\n2,人字梯,2米,1,架\n合计,,,3,\n",
                        "人字梯 [3] []; 电钻 [1, 2] []"),
                Arguments.of("No,Tool\n1,Saw\n2,Saw\n3,Axe\n", "Axe [3] []; Saw [1, 2] []"),
                Arguments.of(
                        "Item,Description,Brand\nT-1,Hand saw,Acme\nT-2,Hand saw,Bolt\n", "Hand saw [T-1, T-2] []"),
                Arguments.of(
                        "Tool,Qty\nGARDEN,\nRake,2\nHoe,1\nWOOD,\nSaw,1\n",
                        "Hoe [3] [GARDEN]; Rake [1, 2] [GARDEN]; Saw [4] [WOOD]"),
                Arguments.of(
                        "Código;Designação;Quantidade;Categoria\nA1, A2;Serrote;2;Madeira\nB;Pá;2;Jardim\n",
                        "Pá [B, B-2] [Jardim]; Serrote [A1, A2] [Madeira]"),
                Arguments.of(
                        "Sticker,What it is\nK-7,Garden fork\nK-8,Garden fork\nK-9,Mallet\n",
                        "Garden fork [K-7, K-8] []; Mallet [K-9] []"),
                Arguments.of("Tools\nSaw\nSaw\nAxe\n", "Axe [3] []; Saw [1, 2] []"),
                Arguments.of("Label,Name\n2,Saw\n,Saw\n,Axe\n", "Axe [3] []; Saw [1, 2] []"));
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void readsALayoutAndChangesNothingTheSecondTime(String file, String expected) {
        counts(upload("tools", file));
        assertThat(inventory()).isEqualTo(expected);

        assertThat(counts(upload("tools", file))).startsWith("0 added, 0 changed");
        assertThat(inventory()).isEqualTo(expected);
    }

    @Test
    void readsEachSheetAsACategory() {
        String sheet =
                "<Worksheet ss:Name='%s'><Table><Row><Cell><Data>Tool</Data></Cell><Cell><Data>Qty</Data></Cell></Row>"
                        + "<Row><Cell><Data>%s</Data></Cell><Cell><Data>1</Data></Cell></Row></Table></Worksheet>";
        String workbook = "<?xml version='1.0'?><Workbook xmlns='urn:schemas-microsoft-com:office:spreadsheet'"
                + " xmlns:ss='urn:schemas-microsoft-com:office:spreadsheet'>" + sheet.formatted("Garden", "Rake")
                + sheet.formatted("Wood", "Saw") + "</Workbook>";

        assertThat(upload("tools", workbook).text("/fields/0/code")).isEqualTo("several_sheets");
        counts(upload("tools?sheet=*", workbook));

        assertThat(inventory()).isEqualTo("Rake [1] [Garden]; Saw [2] [Wood]");
    }

    @Test
    void aLaterListRemovesNothingAndTakesNoLabelFromAnotherTool() {
        upload("tools", "label,name,category\na1,Saw,Wood\na2,Axe,Wood\n");

        ApiResponse later = upload("tools", "label,name,category\nA1,Saw,\nA2,Drill,\nA3,Saw,Garden\na3,Saw,\n");

        assertThat(reasons(later)).containsExactly("label_taken", "label_twice");
        assertThat(inventory()).isEqualTo("Axe [a2] [Wood]; Saw [A3, a1] [Wood, Garden]");
        assertThat(api.as(facility.keeper)
                        .post(
                                "/v1/resources/"
                                        + resources().at("/0/resourceId").asString() + "/units",
                                Map.of("code", "A1"))
                        .status())
                .as("a released client may still add a label that differs only in case")
                .isEqualTo(201);
    }

    @Test
    void refusesAFileThatIsTooLargeOrOfAnotherType() {
        String path = "/v1/facilities/" + facility.id + "/imports/tools";

        assertThat(upload("tools", "name\n" + "x".repeat(8 << 20)).status()).isEqualTo(413);
        assertThat(api.as(facility.keeper).post(path, "Saw", "image/png").status())
                .isEqualTo(415);
    }

    @Test
    void takesTheLoanTermsFromTheFileOrElseFromTheFacility() {
        facility = TestFacility.open(api, profile -> profile.put("loanDefaults", Map.of("loanDays", 3, "renewals", 2)));

        upload("tools", "Name,Default Loan Length,Maximum number of renewals\nAxe,7,0\nHoe,2 weeks,\nSaw,,\n");

        assertThat(resources().valueStream().map(tool -> tool.at("/rules/loanDays") + "/" + tool.at("/rules/renewals")))
                .containsExactly("7/0", "14/2", "3/2");
    }

    @Test
    void chargesAPriceOnlyAsTheKeeperAnswers() {
        String file = "Name,Price,Deposit\nDrill,5.00,50\n";

        assertThat(upload("tools", file).text("/fields/0/field")).isEqualTo("pricePer");
        upload("tools?pricePer=none", file);
        assertThat(resources().at("/0/pricing/perBooking/amount").asInt()).isZero();
        assertThat(resources().at("/0/pricing/deposit/amount").asInt()).isEqualTo(5000);
        upload("tools?pricePer=day", file);
        assertThat(resources().at("/0/pricing/rates/0/perDay/amount").asInt()).isEqualTo(500);
        assertThat(counts(upload("tools?pricePer=day", file))).endsWith("1 unchanged");
    }

    @Test
    void importsRoomsWithTheirHallsAndWeekendPrices() {
        String file = """
                Room,Capacity,Hourly rate,Weekend rate,Part of
                Clubroom,10-24,20,35,Whole building
                Whole building,"60 seated, 100 standing",50,,
                Loft,8,Free,,Annex
                clubroom,5,,,
                Cellar,4,£9,,
                """;

        ApiResponse imported = upload("rooms?pricePer=hour", file);

        assertThat(counts(imported)).isEqualTo("2 added, 0 changed, 0 unchanged");
        assertThat(reasons(imported)).containsExactly("parent_unknown", "room_twice", "price_invalid");
        JsonNode club = resources().path(0);
        assertThat(club.path("parentId")).isEqualTo(resources().at("/1/resourceId"));
        assertThat(club.at("/rules/capacity").asInt()).isEqualTo(24);
        assertThat(club.at("/pricing/perHour/amount").asInt()).isEqualTo(2000);
        assertThat(club.at("/pricing/rates/0/perHour/amount").asInt()).isEqualTo(3500);
        assertThat(resources().at("/1/rules/capacity").asInt()).isEqualTo(100);
        assertThat(counts(upload("rooms?pricePer=hour", file))).isEqualTo("0 added, 0 changed, 2 unchanged");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ca. 20 or 30", "#DIV/0!", "#REF!", "#N/A", "sob consulta", "####", "?"})
    void importsNoRoomForFreeBecauseItsPriceIsUnreadable(String price) {
        String file = "Room,Capacity,Price\nLoft,8," + price + "\n";

        assertThat(upload("rooms", file).text("/fields/0/field")).isEqualTo("pricePer");
        assertThat(reasons(upload("rooms?pricePer=hour&trial=true", file))).containsExactly("price_invalid");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-", "Free", "gratuito", "免费"})
    void importsARoomThatIsListedAsFree(String price) {
        String file = "Room,Capacity,Price\nHall,80,20\nLoft,8," + price + "\n";

        assertThat(upload("rooms?pricePer=hour&trial=true", file).text("/added"))
                .isEqualTo("2");
    }

    @Test
    void readsPastedText() {
        counts(upload("rooms", "Room,Capacity,Part of\nMain\u00A0hall,1\u00A0200,\nStage,２０人,Main hall\n```,,\n"));

        assertThat(resources()
                        .valueStream()
                        .map(room -> room.at("/rules/capacity").asInt()))
                .containsExactly(1200, 20);
    }

    @Test
    void refusesWhatIsNoList() {
        assertThat(upload("tools", "name,qty\nSaw,0\n").code()).isEqualTo("nothing_imported");
        assertThat(upload("tools", "<html><p>Hello</p></html>").text("/fields/0/code"))
                .isEqualTo("web_page");
        assertThat(upload("tools", "name,qty\n" + "Saw,1000\n".repeat(21)).text("/fields/0/code"))
                .isEqualTo("too_large");
        assertThat(upload("boats", "name\nSaw\n").status()).isEqualTo(400);
        assertThat(inventory()).isEmpty();
    }

    @Test
    void countsTheTotalCopiesOfATool() {
        assertThat(upload("tools", "name,total_copies\nDrill,6\nSaw,2\n").text("/unitsAdded"))
                .isEqualTo("8");
    }

    @Test
    void skipsARoomWhoseWeekendPriceCannotBeCharged() {
        ApiResponse tried =
                upload("rooms?trial=true&pricePer=booking", "name,price,weekend price\nHall,0,80\nStudio,20,20\n");

        assertThat(reasons(tried)).containsExactly("weekend_price_unusable");
    }

    @Nested
    class RulesForTools implements EditedListRules {

        @Autowired
        private JdbcClient database;

        @Override
        public List<String> lines() {
            return List.of("name,quantity,loan days", "Drill,2,14", "Saw,1,3");
        }

        @Override
        public List<String> values() {
            return List.of("14", "21");
        }

        @Override
        public String line(int number) {
            return "Tool " + number + ",1,7";
        }

        @Override
        public ApiClient client() {
            return api.as(facility.keeper);
        }

        @Override
        public String path(boolean isDryRun) {
            return "/v1/facilities/" + facility.id + "/imports/tools?trial=" + isDryRun;
        }

        @Override
        public Object stored() {
            return resources();
        }

        @Override
        public void decideByHand() {
            database.sql(
                            "update resource set loan_days = 5, name = 'Power drill' where facility_id = ? and name = 'Drill'")
                    .param(facility.id)
                    .update();
        }
    }

    @Nested
    class RulesForRooms implements EditedListRules {

        @Autowired
        private JdbcClient database;

        @Override
        public List<String> lines() {
            return List.of("name,capacity", "Hall,120", "Studio,8");
        }

        @Override
        public List<String> values() {
            return List.of("120", "90");
        }

        @Override
        public String line(int number) {
            return "Room " + number + ",4";
        }

        @Override
        public ApiClient client() {
            return api.as(facility.keeper);
        }

        @Override
        public String path(boolean isDryRun) {
            return "/v1/facilities/" + facility.id + "/imports/rooms?trial=" + isDryRun;
        }

        @Override
        public Object stored() {
            return resources();
        }

        @Override
        public void decideByHand() {
            database.sql(
                            "update resource set capacity = 60, name = 'Great hall' where facility_id = ? and name = 'Hall'")
                    .param(facility.id)
                    .update();
        }
    }
}
