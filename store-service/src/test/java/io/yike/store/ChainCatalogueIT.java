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
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/// One file with the items of all of a chain's stores.
@ServiceTest
class ChainCatalogueIT {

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
    void neitherTheCatalogueNorTheBranchsFileUndoesACorrection() {
        UUID store = branch("001");
        String own = "/v1/stores/" + store;
        String catalogue = "branch,sku,name,price,onHand\n001,milk,Whole milk,12.50,5\n";
        String till = "sku,name,price,onHand\nmilk,MILK WHL,12.50,5\n";
        importFile("", catalogue);
        city.pos(store).post(own + "/imports", till, "text/csv");
        city.pos(store)
                .put(
                        own + "/items/milk",
                        Map.of("name", "Farm milk", "price", Map.of("amount", 1250, "currency", "CNY")));

        importFile("", catalogue);
        assertThat(city.pos(store).post(own + "/imports", till, "text/csv").status())
                .isEqualTo(201);

        assertThat(shelf(store)).containsExactly("milk Farm milk 1250 5");
    }

    @Test
    void aBranchsRowOverridesTheCommonOneInAnyOrder() {
        UUID first = branch("001");
        UUID second = branch("002");
        UUID rival = city.store(
                "Rival", 0, profile -> profile.putAll(Map.of("chainId", UUID.randomUUID(), "reference", "003")));

        JsonNode result = importFile("priceUnit=minor", """
                branch,sku,name,price,onHand
                2,milk,,1100,7
                ,milk,Milk,1000,99
                ,tea,Tea,600,
                001,milk,,,5
                001,buns,Buns,300,4
                003,milk,,,1
                ,bad,Bad,-1,
                """);

        assertThat(shelf(first)).containsExactly("buns Buns 300 4", "milk Milk 1000 5", "tea Tea 600 0");
        assertThat(shelf(second)).containsExactly("milk Milk 1100 7", "tea Tea 600 0");
        assertThat(shelf(rival)).isEmpty();
        assertThat(result.path("branches").findValuesAsString("accepted")).containsExactly("3", "2");
        assertThat(result.path("errors").findValuesAsString("line")).containsExactly("7", "8");
        assertThat(result.at("/unknownBranches/0").asString()).isEqualTo("003");
        assertThat(result.path("ignoredStockRows").asInt()).isEqualTo(1);
        assertThat(city.pos(first).get("/v1/stores/" + first + "/imports").body())
                .doesNotContain("sampleRows");
    }

    @Test
    void readsAHeadOfficesExportAndAsksEachQuestionOnce() {
        UUID first = branch("S01");
        UUID second = branch("S02");
        String file = """
                所属门店,商品条码,商品名称,零售价,库存数量
                S01,6901234567892,纯牛奶,12,5
                Branch S02,6901234567892,纯牛奶,13,6
                S01,6921168509256,矿泉水,2,40
                S02,6921168509256,矿泉水,2,30
                """;

        ApiResponse tried = chain.post(path + "/import-trials?ask=true&maxBranches=1", file, "text/csv");
        ApiResponse unanswered = chain.post(path + "/imports", file, "text/csv");
        assertThat(shelf(first)).isEmpty();
        importFile("priceUnit=major", file);

        assertThat(tried.json().path("questions").findValuesAsString("parameter"))
                .containsExactly("priceUnit");
        assertThat(tried.json().path("branchCount").asInt()).isEqualTo(2);
        assertThat(tried.json().at("/changes/added").asInt()).isEqualTo(2);
        assertThat(unanswered.text("/fields/0/code")).isEqualTo("price_unit_unclear");
        assertThat(shelf(second)).containsExactly("6901234567892 纯牛奶 1300 6", "6921168509256 矿泉水 200 30");
    }

    @Test
    void asksAboutACategoryThatOnlyTheFirstBranchHasAnswered() {
        UUID first = branch("001");
        branch("002");
        Map<String, Object> answer = Map.of("name", "Chilled", "ageRestricted", true);
        ApiResponse saved = chain.put("/v1/stores/" + first + "/categories", Map.of("items", List.of(answer)));
        assertThat(saved.status()).as(saved.body()).isEqualTo(200);

        JsonNode categories = chain.post(
                        path + "/import-trials?priceUnit=minor",
                        "sku,name,price,category\nmilk,Milk,1000,Chilled\n",
                        "text/csv")
                .json()
                .at("/changes/categories");

        assertThat(categories.findValuesAsString("name")).containsExactly("Chilled");
        assertThat(categories.path(0).has("answered")).isFalse();
    }

    @Test
    void readsAStockColumnForEachBranch() {
        UUID first = branch("001");
        UUID second = branch("002");

        JsonNode result = importFile("", """
                Item number,Name,Price,Stock 001,Stock 002,Stock 009
                A1,Milk,10.50,5,6,7
                A2,Tea,6.20,1,2,3
                """);

        assertThat(shelf(first)).containsExactly("A1 Milk 1050 5", "A2 Tea 620 1");
        assertThat(shelf(second)).containsExactly("A1 Milk 1050 6", "A2 Tea 620 2");
        assertThat(result.at("/unknownBranches/0").asString()).isEqualTo("009");
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s库存", "库存%s", "%s Stock", "库存 %s"})
    void readsAStockColumnWhereverItsHeadingNamesTheBranch(String heading) {
        UUID first = branch("001");
        UUID second = branch("002");
        String headings = Stream.of("001", "002", "101").map(heading::formatted).collect(Collectors.joining(","));

        JsonNode result =
                importFile("", "Item number,Name,Price," + headings + "\nA1,Milk,10.50,5,6,7\nA2,Tea,6.20,1,2,3\n");

        assertThat(shelf(first)).containsExactly("A1 Milk 1050 5", "A2 Tea 620 1");
        assertThat(shelf(second)).containsExactly("A1 Milk 1050 6", "A2 Tea 620 2");
        assertThat(result.path("unknownBranches")).hasSize(1);
    }

    @Test
    void refusesColumnsThatAreHeadedByABranchAlone() {
        UUID store = branch("E1");
        branch("W2");

        ApiResponse refused =
                chain.post(path + "/imports", "Item number,Name,Price,E1,W2\nA1,Milk,10.50,5,6\n", "text/csv");

        assertThat(refused.text("/fields/0/code")).isEqualTo("branch_heading_unclear");
        assertThat(shelf(store)).isEmpty();
    }

    @Test
    void givesNoBranchTheLastPriceOfAnUnrecognisedBranchColumn() {
        UUID store = branch("001");

        JsonNode result = importFile("", """
                Where,Item number,Name,Price
                East,A1,Rice,60.00
                East,A2,Tea,6.20
                West,A1,Rice,66.00
                West,A2,Tea,6.20
                """);

        assertThat(result.path("errors").findValuesAsString("code")).containsOnly("several_prices");
        assertThat(shelf(store)).containsExactly("A2 Tea 620 0");
    }

    @Test
    void takesOtherUnitsEqualPricesAndGoodsCalledTotal() {
        branch("001");

        JsonNode result = importFile("priceUnit=major", """
                name,unit,price
                Cola,bottle,3
                Cola,box,60
                Tea,box,3.5
                Tea,box,3.50
                Total 10 ml,box,4
                Soma,box,5
                """);

        assertThat(result.path("rejected").asInt()).isZero();
        assertThat(result.path("accepted").asInt()).isEqualTo(6);
    }

    @Test
    void readsNdjson() {
        UUID store = branch("7");

        ApiResponse result = chain.post(path + "/imports", """
                {"branch":7,"sku":"milk","onHand":3}
                {"sku":"milk","name":"Milk","price":1000}
                {"sku":"tea","colour":"green"}
                """, "application/x-ndjson");

        assertThat(shelf(store)).containsExactly("milk Milk 1000 3");
        assertThat(result.text("/errors/0/code")).isEqualTo("unknown_field");
    }

    @Test
    void dropsAbsentItemsOnlyInTheStoresThatTheFileCovers() {
        UUID covered = branch("1");
        UUID other = branch("2");
        city.stock(covered, "old", 1);
        city.stock(other, "old", 1);
        String file = "branch,sku,name,price\n1,milk,Milk,1000\n";

        ApiResponse tried = chain.post(path + "/import-trials?priceUnit=minor&dropAbsent=true", file, "text/csv");
        importFile("priceUnit=minor&dropAbsent=true", file);

        assertThat(tried.json().at("/branches/0/dropped").asInt()).isEqualTo(1);
        assertThat(city.item(covered, "old").path("onSale").asBoolean(true)).isFalse();
        assertThat(city.item(other, "old").path("onSale").asBoolean(true)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/imports", "/import-trials"})
    void aRetrySkipsFinishedStoresAndRestartsTheInterruptedOne(String operation, @Autowired JdbcClient jdbc) {
        branch("1");
        UUID second = branch("2");
        String key = UUID.randomUUID().toString();
        ApiClient retrying = chain.withHeader("Idempotency-Key", key);
        String file = "sku,name,price\nmilk,Milk,10.00\n";
        retrying.post(path + operation, file, "text/csv");

        jdbc.sql("UPDATE item_import SET state = 'running' WHERE store_id = ?")
                .param(second)
                .update();
        assertThat(chain.get(path + "/import-progress?key=" + key)
                        .json()
                        .path("finishedBranches")
                        .asInt())
                .isEqualTo(1);
        assertThat(retrying.post(path + operation, file, "text/csv").status()).isEqualTo(409);
        jdbc.sql("UPDATE item_import SET progress_at = progress_at - interval '2 minutes' WHERE store_id = ?")
                .param(second)
                .update();
        ApiResponse retried = retrying.post(path + operation, file, "text/csv");

        assertThat(retried.json().path("accepted").asInt()).isEqualTo(2);
        assertThat(jdbc.sql("SELECT attempt FROM item_import WHERE idempotency_key LIKE ? ORDER BY store_id")
                        .param(key + "%")
                        .query(Integer.class)
                        .list())
                .containsExactly(1, 2);
        assertThat(retrying.post(path + operation, file + "tea,Tea,6.00\n", "text/csv")
                        .code())
                .isEqualTo("idempotency_key_reused");
    }

    @Test
    void aFileWhoseBranchesAreAllUnknownGoesToNoStore() {
        UUID store = branch("1");

        ApiResponse refused = chain.post(
                path + "/imports?priceUnit=minor", "Store,sku,name,price\nNorth,milk,Milk,1000\n", "text/csv");

        assertThat(refused.code()).isEqualTo("nothing_imported");
        assertThat(refused.text("/fields/0/code")).isEqualTo("branch_unknown");
        assertThat(shelf(store)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/imports", "/import-trials"})
    void refusesWhatIsNoCatalogueOrTooLarge(String operation) {
        branch("1");

        assertThat(chain.post(path + operation, "Dear all,\n", "text/csv").status())
                .isEqualTo(400);
        assertThat(chain.post(path + operation, "x", "image/png").status()).isEqualTo(415);
        assertThat(chain.post(path + operation, new byte[(64 << 20) + 1], "text/csv")
                        .status())
                .isEqualTo(413);
    }

    @Test
    void matchesEveryRowOfManyBranches() {
        List<UUID> stores =
                IntStream.range(0, 60).mapToObj(n -> branch("B" + n)).toList();

        JsonNode result = importFile(
                "priceUnit=minor",
                IntStream.range(0, 60)
                        .mapToObj(n -> "B" + n + ",own-" + n + ",Goods " + n + ",500," + n)
                        .collect(Collectors.joining("\n", "branch,sku,name,price,onHand\n", "")));

        assertThat(result.path("accepted").asInt()).isEqualTo(60);
        assertThat(shelf(stores.getLast())).containsExactly("own-59 Goods 59 500 59");
    }

    @Test
    void anEmptyCellOverridesNothingAndAnIgnoredStockIsNotUnlimited() {
        UUID store = branch("002");

        importFile("uncounted=missing", """
                branch,sku,name,price,onHand
                ,milk,Milk,12.50,
                ,crab,Crab,88.00,0
                002,milk,,15.00,
                002,milk,,,8
                """);

        assertThat(shelf(store)).containsExactly("crab Crab 8800 0", "milk Milk 1500 8");
        assertThat(city.item(store, "crab").path("uncounted").asBoolean(false)).isFalse();
    }

    @Test
    void keepsWhatYikeSoldIfABranchsTillDoesNotRingItUp() {
        UUID store = branch("001");
        assertThat(city.pos(store)
                        .put("/v1/stores/" + store + "/till", Map.of("ringsUpOrders", false))
                        .status())
                .isEqualTo(200);
        String file = "branch,sku,name,price,onHand\n001,milk,Milk,3.50,10";
        importFile("priceUnit=major", file);
        UUID order = city.place("milk", 8);
        String offer = "/v1/offers/" + city.awaitOffer(order, store);
        city.pos(store).post(offer + "/accept");
        city.pos(store).post(offer + "/ready");
        city.complete(order, store);
        city.awaitRouting(order, "completed");

        importFile("priceUnit=major", file);
        assertThat(shelf(store)).containsExactly("milk Milk 350 2");
        importFile("priceUnit=major", file.replace(",10", ",9"));
        assertThat(shelf(store)).containsExactly("milk Milk 350 1");
    }

    @Test
    void changesNoBranchWhileALaterOneHasAnOpenQuestion() {
        UUID first = branch("001");
        UUID second = branch("002");
        city.pos(second)
                .put(
                        "/v1/stores/" + second + "/items/milk",
                        Map.of("name", "Fresh milk", "price", Map.of("amount", 300, "currency", "CNY")));

        ApiResponse refused = chain.post(path + "/imports", "sku,name,price\nmilk,Milk,3.50", "text/csv");

        assertThat(refused.text("/fields/0/field")).isEqualTo("existing");
        assertThat(shelf(first)).isEmpty();
    }

    @Test
    void rowsWithoutABranchLeaveAVendingMachineAlone() {
        branch("001");
        UUID machine = city.store(
                "Machine",
                50,
                profile -> profile.putAll(Map.of("chainId", chainId, "reference", "M1", "unattended", true)));
        String file = "branch,sku,name,price,onHand\n,cola,Cola,3.00,\n,rice,Rice,60.00,\n";

        importFile("", file);
        assertThat(shelf(machine)).isEmpty();

        importFile("", file + "M1,cola,,4.50,6\n");
        assertThat(shelf(machine)).containsExactly("cola Cola 450 6");
    }

    private JsonNode importFile(String query, String csv) {
        ApiResponse response = chain.post(path + "/imports?" + query, csv, "text/csv");
        assertThat(response.status()).as(response.body()).isEqualTo(200);
        return response.json();
    }

    private List<String> shelf(UUID store) {
        return city.pos(store)
                .get("/v1/stores/" + store + "/items")
                .json()
                .path("items")
                .valueStream()
                .map(item -> item.path("sku").asString() + " "
                        + item.path("name").asString() + " " + item.at("/price/amount") + " " + item.path("onHand"))
                .sorted()
                .toList();
    }

    @Nested
    class Rules implements EditedListRules {

        private UUID store;

        @BeforeEach
        void openABranch() {
            store = branch("001");
        }

        @Override
        public List<String> lines() {
            return List.of("sku,name,price", "milk,Milk,3.50", "tea,Tea,6.00");
        }

        @Override
        public String line(int number) {
            return "s%1$s,Sauce %1$s,2.50".formatted(number);
        }

        @Override
        public ApiClient client() {
            return chain;
        }

        @Override
        public String path(boolean isDryRun) {
            return path + (isDryRun ? "/import-trials" : "/imports") + "?priceUnit=major";
        }

        @Override
        public Object stored() {
            return shelf(store);
        }

        @Override
        public List<String> values() {
            return List.of("Milk", "Whole milk");
        }

        @Override
        public void decideByHand() {
            city.pos(store)
                    .put(
                            "/v1/stores/" + store + "/items/milk",
                            Map.of("name", "Fresh milk", "price", Map.of("amount", 350, "currency", "CNY")));
        }
    }
}
