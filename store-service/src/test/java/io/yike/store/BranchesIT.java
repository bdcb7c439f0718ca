package io.yike.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EditedListRules;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.ServiceTest;
import io.yike.kit.testing.Tokens;
import io.yike.store.indexing.StoreIndex;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/// A chain's stores: their references, their list and their hours.
@ServiceTest
class BranchesIT {

    private final UUID chainId = UUID.randomUUID();
    private final String path = "/v1/chains/" + chainId;

    @Autowired
    private ApiClient api;

    private StoreFixtures city;
    private ApiClient chain;

    @BeforeEach
    void prepare(@Autowired EventSender events, @Autowired MutableClock clock, @Autowired StoreIndex index) {
        city = new StoreFixtures(api, events, clock, index);
        chain = api.as(Tokens.caller(Role.CHAIN, "chain:" + chainId));
    }

    private UUID branch(String reference) {
        return city.store(
                "Branch " + reference,
                0,
                profile -> profile.putAll(Map.of("chainId", chainId, "reference", reference)));
    }

    @Test
    void aReferenceIsPrivateAndUniqueWithinItsChain() {
        UUID store = branch("001");
        Map<String, Object> second = city.profile("Second", 0);
        second.put("reference", "001");

        assertThat(chain.post("/v1/stores", second).code()).isEqualTo("store_reference_taken");
        assertThat(api.as(Tokens.caller(Role.CHAIN, "chain:" + UUID.randomUUID()))
                        .post("/v1/stores", second)
                        .status())
                .isEqualTo(201);
        assertThat(edit(chain, branch("002"), Map.of("reference", "001")).code())
                .isEqualTo("store_reference_taken");
        assertThat(chain.get("/v1/stores?reference=001").json().path("items").findValuesAsString("id"))
                .containsExactly(store.toString());
        assertThat(chain.get("/v1/stores?reference=001&lat=0&lng=0").status()).isEqualTo(400);
    }

    @Test
    void aStoreChoosesChainOnlyButNotItsReference() {
        UUID store = branch("001");

        assertThat(edit(city.pos(store), store, Map.of("chainOnly", true)).status())
                .isEqualTo(200);
        assertThat(edit(city.pos(store), store, Map.of("reference", "002")).status())
                .isEqualTo(400);
        ApiResponse omitted = edit(chain, store, Map.of());
        ApiResponse independent = edit(city.operator(), store, Map.of("chainId", NullNode.getInstance()));

        assertThat(omitted.text("/reference")).isEqualTo("001");
        assertThat(omitted.json().path("chainOnly").asBoolean()).isTrue();
        assertThat(independent.body()).doesNotContain("reference", "chainOnly");
        assertThat(edit(city.operator(), store, Map.of("chainOnly", true)).code())
                .isEqualTo("chain_required");
    }

    @Test
    void aListRegistersStoresThatWaitForAnOperatorAndCanBeImportedAgain() {
        String list = """
                门店清单
                序号,门店编号,门店名称,店长姓名,门店地址,经度,纬度,营业时间,配送半径(公里),食品经营许可证号
                1,001,南京路店,张伟,南京路12号,121.4737,31.2304,周一至周五 7:00-23:00；周末 8:00-22:00,2.5,JY13101
                2,002,淮海路店,李娜,淮海路8号,121.4600,31.2200,24小时,,
                3,003,无坐标店,王芳,某路1号,,,24小时,,
                4,2,重复店,王芳,某路2号,121.4600,31.2200,24小时,,
                合计,,,,,,,,,
                """;

        ApiResponse unanswered = importList("", list);
        ApiResponse tried = importList("trial=true", list);
        assertThat(chain.get("/v1/stores").json().path("items")).isEmpty();
        ApiResponse imported = importList("datum=wgs84", list);
        ApiResponse again = importList("datum=wgs84", list.replace(",001,", ",1,"));

        assertThat(unanswered.text("/fields/0/field")).isEqualTo("datum");
        assertThat(tried.text("/questions/0/parameter")).isEqualTo("datum");
        assertThat(counts(tried)).isEqualTo("2/0/0");
        assertThat(imported.json().path("errors").findValuesAsString("code"))
                .containsExactly("place_missing", "listed_twice");
        assertThat(counts(again)).isEqualTo("0/0/2");
        ApiResponse store = chain.get("/v1/stores/" + imported.text("/stores/0/storeId"));
        assertThat(store.text("/name") + store.text("/reference")).isEqualTo("南京路店001");
        assertThat(store.json().path("confirmed").asBoolean()).isFalse();
        assertThat(store.text("/proposed/licences/0/number")).isEqualTo("JY13101");
        assertThat(store.json().at("/point/lat").asDouble()).isEqualTo(31.2304);
        assertThat(store.json().at("/reach/radiusMetres").asInt()).isEqualTo(2_500);
        assertThat(store.text("/hours/weekly/6/opens")).isEqualTo("08:00");
    }

    @Test
    void aTrustedChainsListIsConfirmedAndEditsOnlyWhatItStates() {
        city.operator().put("/v1/trusted-chains/" + chainId, Map.of("trusted", true));
        UUID unnumbered = city.store("Old Town", 0, profile -> profile.put("chainId", chainId));
        UUID foreign = city.store(
                "Theirs", 0, profile -> profile.putAll(Map.of("chainId", UUID.randomUUID(), "reference", "8")));

        ApiResponse imported = importList("datum=wgs84&chainOnly=true&hours=7am-11pm", """
                Store #;Store name;Address;Lat;Long
                7;Old Town;;;
                8;Harbour;Quay 1;31,2304;121,4737
                """);

        assertThat(counts(imported)).isEqualTo("1/1/0");
        ApiResponse adopted = chain.get("/v1/stores/" + unnumbered);
        assertThat(adopted.text("/reference") + adopted.text("/address")).isEqualTo("7Street 1");
        assertThat(adopted.json().path("loadCap").asInt()).isEqualTo(1000);
        assertThat(adopted.json().has("chainOnly")).isFalse();
        ApiResponse added = chain.get("/v1/stores/" + imported.text("/stores/1/storeId"));
        assertThat(added.json().path("confirmed").asBoolean()).isTrue();
        assertThat(added.json().path("chainOnly").asBoolean()).isTrue();
        assertThat(added.text("/hours/weekly/0/closes")).isEqualTo("23:00");
        assertThat(city.operator().get("/v1/stores/" + foreign).text("/name")).isEqualTo("Theirs");
    }

    @Test
    void anOperatorsListDoesNotDecideAProposalUnseen() {
        importList("datum=wgs84&hours=24h", "reference,name,address,lat,lng\nA1,Harbour,Quay 1,31.23,121.47\n");

        ApiResponse refused = city.operator().post(path + "/store-imports", "reference,name\nA1,Port\n", "text/csv");

        assertThat(refused.text("/fields/0/code")).isEqualTo("awaits_review");
    }

    @Test
    void ndjsonLinesAreProfilesThatAreCheckedOneByOne(@Autowired JsonMapper json) {
        String lines = Stream.<Map<String, Object>>of(
                        Map.of("reference", "A"),
                        Map.of("reference", "B", "chainId", UUID.randomUUID()),
                        Map.of("reference", "C", "loadCap", 0),
                        Map.of("reference", "D", "timeZone", "Mars"),
                        Map.of())
                .map(fields -> {
                    Map<String, Object> profile = city.profile("Store", 0);
                    profile.putAll(fields);
                    return json.writeValueAsString(profile);
                })
                .collect(Collectors.joining("\n", "", "\n{broken\nnull"));

        ApiResponse imported = chain.post(path + "/store-imports", lines, "application/x-ndjson");

        assertThat(counts(imported)).isEqualTo("1/0/0");
        assertThat(imported.json().path("errors").findValuesAsString("field"))
                .containsExactly("chainId", "loadCap", "timeZone", "reference", "line", "reference");
        assertThat(counts(chain.post(path + "/store-imports", lines, "application/x-ndjson")))
                .isEqualTo("0/0/1");
    }

    @Test
    void twoImportsAtOnceRegisterEachStoreOnce() {
        String list = IntStream.range(0, 20)
                .mapToObj(n -> "S" + n + ",Store " + n + ",Street " + n + ",31.23,121.47")
                .collect(Collectors.joining("\n", "reference,name,address,latitude,longitude\n", ""));
        String query = "datum=wgs84&hours=24h";

        CompletableFuture<ApiResponse> other = CompletableFuture.supplyAsync(() -> importList(query, list));
        int added = importList(query, list).json().path("added").asInt()
                + other.join().json().path("added").asInt();

        assertThat(added).isEqualTo(20);
        assertThat(chain.get("/v1/stores").json().path("items")).hasSize(20);
    }

    @Test
    void refusesAListWithoutNumbersOrUsableRows() {
        assertThat(importList("", "name,address\nHarbour,Quay 1\n").text("/fields/0/code"))
                .isEqualTo("column_missing");
        assertThat(importList("", "reference,name\nA1,Harbour\n").code()).isEqualTo("nothing_imported");
        assertThat(importList("", "x".repeat((8 << 20) + 1)).status()).isEqualTo(413);
        assertThat(chain.post(path + "/store-imports", "x", "image/png").status())
                .isEqualTo(415);
        assertThat(importList("hours=often", "reference,name\nA1,Harbour\n").status())
                .isEqualTo(400);
    }

    @Test
    void hoursChangeForAllStoresAndKeepOtherDates() {
        UUID first = branch("1");
        UUID second = branch("2");
        String hours = path + "/hours-changes";
        Map<String, Object> weekly = Map.of("weekly", StoreFixtures.everyDay("08:00", "20:00"));

        chain.post(hours, Map.of("exceptions", closedOn("2099-01-01"), "storeIds", List.of(first)));
        ApiResponse tried = chain.post(hours, Map.of("exceptions", closedOn("2099-03-03"), "trial", true));
        chain.post(hours, Map.of("exceptions", closedOn("2099-02-02")));
        chain.post(hours, weekly);

        assertThat(tried.json().path("stores")).hasSize(2);
        assertThat(exceptions(first)).containsExactly("2099-01-01", "2099-02-02");
        assertThat(exceptions(second)).containsExactly("2099-02-02");
        assertThat(chain.get("/v1/stores/" + second).text("/hours/weekly/0/opens"))
                .isEqualTo("08:00");
        assertThat(chain.post(hours, weekly).json().path("unchanged").asInt()).isEqualTo(2);
        chain.post(hours, Map.of("regularDates", List.of("2099-02-02")));
        assertThat(exceptions(first)).containsExactly("2099-01-01");
    }

    @Test
    void aNewClosingTimeOnOneDayLeavesEachBranchItsOwnWeek() {
        UUID always = branch("1");
        UUID weekdays = branch("2");
        String hours = path + "/hours-changes";
        chain.post(
                hours,
                Map.of(
                        "weekly",
                        StoreFixtures.everyDay("07:00", "23:00"),
                        "days",
                        List.of(Map.of("day", "sunday")),
                        "storeIds",
                        List.of(weekdays)));

        JsonNode result = chain.post(hours, Map.of("days", List.of(Map.of("day", "sunday", "closes", "21:00"))))
                .json();

        assertThat(result.path("stores").findValuesAsString("storeId")).containsExactly(always.toString());
        assertThat(result.at("/stores/0/before/weekly/6/closes").asString()).isEqualTo("24:00");
        JsonNode week = chain.get("/v1/stores/" + always).json().at("/hours/weekly");
        assertThat(week).isEqualTo(result.at("/stores/0/after/weekly"));
        assertThat(week.findValuesAsString("opens")).hasSize(7).containsOnly("00:00");
        assertThat(week.findValuesAsString("closes")).containsOnlyOnce("21:00").endsWith("24:00", "21:00");
        assertThat(chain.get("/v1/stores/" + weekdays)
                        .json()
                        .at("/hours/weekly")
                        .findValuesAsString("closes"))
                .hasSize(6)
                .containsOnly("23:00");
    }

    @Test
    void refusesHoursThatSayNothingOverlapOrNameAnotherStore() {
        branch("1");
        String hours = path + "/hours-changes";
        List<Map<String, Object>> twice = new ArrayList<>(StoreFixtures.everyDay("08:00", "20:00"));
        twice.addAll(StoreFixtures.everyDay("09:00", "10:00"));

        assertThat(chain.post(hours, Map.of()).status()).isEqualTo(400);
        assertThat(chain.post(hours, Map.of("weekly", twice)).code()).isEqualTo("hours_overlap");
        assertThat(chain.post(
                                hours,
                                Map.of(
                                        "exceptions",
                                        closedOn("2099-01-01"),
                                        "storeIds",
                                        List.of(city.store("Theirs", 0))))
                        .status())
                .isEqualTo(404);
    }

    private static List<Object> closedOn(String date) {
        return List.of(Map.of("date", date, "openings", List.of()));
    }

    private List<String> exceptions(UUID store) {
        return chain.get("/v1/stores/" + store).json().at("/hours/exceptions").findValuesAsString("date");
    }

    @Test
    void aWorkbooksBranchClosesAtMidnightAndThePreviewShowsIt() throws IOException {
        var file = new ByteArrayOutputStream();
        try (var book = new XSSFWorkbook()) {
            var time = book.createCellStyle();
            time.setDataFormat(20);
            var headings = book.createSheet().createRow(0);
            var row = headings.getSheet().createRow(1);
            List.of("reference", "name", "address", "lat", "lng", "opens", "closes")
                    .forEach(text -> headings.createCell(headings.getPhysicalNumberOfCells())
                            .setCellValue(text));
            List.of("9", "Harbour", "Quay 1", "31.2304", "121.4737")
                    .forEach(text ->
                            row.createCell(row.getPhysicalNumberOfCells()).setCellValue(text));
            for (double days : List.of(7 / 24.0, 1.0)) {
                var cell = row.createCell(row.getPhysicalNumberOfCells());
                cell.setCellValue(days);
                cell.setCellStyle(time);
            }
            book.write(file);
        }

        ApiResponse imported = chain.post(path + "/store-imports?datum=wgs84", file.toByteArray(), "text/csv");

        assertThat(counts(imported)).isEqualTo("1/0/0");
        assertThat(imported.text("/reading/sampleRows/0/values/hours")).isEqualTo("07:00-24:00");
        assertThat(chain.get("/v1/stores/" + imported.text("/stores/0/storeId")).text("/hours/weekly/0/closes"))
                .isEqualTo("24:00");
    }

    private ApiResponse importList(String query, String csv) {
        return chain.post(path + "/store-imports?" + query, csv, "text/csv");
    }

    private static String counts(ApiResponse response) {
        assertThat(response.status()).as(response.body()).isEqualTo(200);
        JsonNode json = response.json();
        return json.path("added") + "/" + json.path("changed") + "/" + json.path("unchanged");
    }

    private ApiResponse edit(ApiClient editor, UUID store, Map<String, Object> fields) {
        Map<String, Object> profile = city.profile("Edited", 0);
        profile.putAll(fields);
        String own = "/v1/stores/" + store;
        return editor.withHeader("If-Match", editor.get(own).header("ETag")).put(own, profile);
    }

    @Test
    void asksBeforeItChangesAStoreThatNoImportHasSet() {
        UUID store = branch("5");
        String list = "reference,name,address,lat,lng,hours\n6,New,Quay 6,31.23,121.47,24h\n5,Branch 5,Quay 5,,,\n";

        assertThat(importList("datum=wgs84", list).text("/fields/0/field")).isEqualTo("existing");
        assertThat(chain.get("/v1/stores").json().path("items")).hasSize(1);
        assertThat(counts(importList("datum=wgs84&existing=keep", list))).isEqualTo("1/0/1");
        assertThat(counts(importList("datum=wgs84", list))).isEqualTo("0/0/2");
        assertThat(chain.get("/v1/stores/" + store).text("/address")).isEqualTo("Street 1");
    }

    @Nested
    class Rules implements EditedListRules {

        @Override
        public List<String> lines() {
            return List.of(
                    "reference,name,address,lat,lng,hours,radiusMetres",
                    "1,Harbour,Quay 1,31.23,121.47,24h,2500",
                    "2,Market,Quay 2,31.24,121.47,24h,3000");
        }

        @Override
        public List<String> values() {
            return List.of("2500", "1800");
        }

        @Override
        public String line(int number) {
            return "%1$s,Branch %1$s,Quay %1$s,31.23,121.47,24h,2500".formatted(number);
        }

        @Override
        public ApiClient client() {
            return chain;
        }

        @Override
        public String path(boolean isDryRun) {
            return path + "/store-imports?datum=wgs84&trial=" + isDryRun;
        }

        @Override
        public Object stored() {
            return chain.get("/v1/stores")
                    .json()
                    .path("items")
                    .valueStream()
                    .map(store -> store.path("name") + " "
                            + chain.get("/v1/stores/" + store.path("id").asString())
                                    .json()
                                    .path("reach"))
                    .toList();
        }

        @Test
        void aSoldBranchStaysAwayUnderANewName() {
            upload(false, lines());
            decideByHand();

            ApiResponse again = upload(false, String.join("\n", lines()).replace("Market", "Old market"));

            assertThat(again.text("/errors/0/code")).isEqualTo("removed_since");
        }

        @Override
        public void decideByHand() {
            for (JsonNode store : chain.get("/v1/stores").json().path("items")) {
                String url = "/v1/stores/" + store.path("id").asString();
                ApiResponse read = city.operator().get(url);
                var edited = (ObjectNode) read.json();
                if (store.path("name").asString().equals("Harbour")) {
                    edited.putObject("reach").put("radiusMetres", 900);
                } else {
                    edited.putNull("chainId").putNull("reference");
                }
                ApiResponse saved = city.operator()
                        .withHeader("If-Match", read.header("ETag"))
                        .put(url, edited);
                assertThat(saved.status()).as(saved.body()).isEqualTo(200);
            }
        }
    }
}
