package io.yike.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EditedListRules;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.ServiceTest;
import io.yike.store.indexing.StoreIndex;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/// An import without parameters gets the same care as one on the page.
@ServiceTest
class ImportDefaultsIT {

    @Autowired
    private ApiClient api;

    @Autowired
    private EventSender events;

    @Autowired
    private MutableClock clock;

    @Autowired
    private StoreIndex index;

    @Autowired
    private JdbcClient jdbc;

    private StoreFixtures city;
    private UUID store;

    @BeforeEach
    void openAStore() {
        city = new StoreFixtures(api, events, clock, index);
        store = city.store("Store", 200);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SKU,Name,Price/a,Water,5/b,Noodles,12                     | price_unit_unclear   | priceUnit=major    | 1200
            sku,name,price/a,Lamp,250/b,Hose,320                      | price_unit_unclear   | priceUnit=minor    | 320
            sku,name,price,currency/a,Water,5,CNY/b,Noodles,12,CNY    | price_unit_unclear   | priceUnit=major    | 1200
            SKU,Name,Price,Visible/a,Lamp,2.50,yes/b,Hose,3.20,no     | visibility_unclear   | visibilityColumn=0 | 320
            SKU,Name,Price,Discount %/a,Lamp,2.50,/b,Hose,3.20,50     | discount_unclear     | discount=4:percent | 160
            SKU,Name,Price,Tax rate/a,Lamp,2.50,10%/b,Hose,3.20,10%   | price_tax_unclear    | addTax=rows        | 352
            sku,name,price,unit,weighed/b,Melon,3.20,piece,true       | sold_by_unclear      | soldBy=unit        | 320
            SKU,Name,Price,Stock/a,Lamp,2.50,0/b,Hose,3.20,0/c,Saw,9.00,0 | stock_unclear   | uncounted=all      | 320
            """)
    void refusesAFileUntilItsQuestionIsAnswered(String rows, String code, String answer, int price) {
        ApiResponse refused = upload("", rows);

        assertThat(refused.text("/fields/0/code")).isEqualTo(code);
        assertThat(refused.text("/fields/0/message")).contains("Set " + answer.substring(0, answer.indexOf('=')));
        assertThat(city.item(store, "b").path("status").asInt()).isEqualTo(404);

        upload("?" + answer, rows);
        assertThat(city.item(store, "b").at("/price/amount").asInt()).isEqualTo(price);
    }

    @Test
    void holdsBackAFreeItemUntilItIsConfirmedOnce() {
        String rows = "sku,name,price,onHand/oil,Oil,0,5/tea,Tea,3.50,5";

        assertThat(upload("", rows).text("/errors/0/code")).isEqualTo("price_zero");
        assertThat(city.item(store, "oil").path("status").asInt()).isEqualTo(404);

        assertThat(upload("?confirmedLines=2", rows).text("/accepted")).isEqualTo("2");
        assertThat(upload("", rows).text("/accepted")).isEqualTo("2");
    }

    @Test
    void asksOnceBeforeAFileChangesAnItemThatNoImportHasSet() {
        upload("", "sku,name,price,onHand/tea,Tea,3.50,5");
        jdbc.sql("DELETE FROM imported_record WHERE list = ?")
                .param("items " + store)
                .update();
        edit("tea", Map.of("name", "Green tea"));
        String morning = "sku,name,price,onHand/oil,Oil,9.00,1/tea,Tea,3.60,4";

        assertThat(upload("", "sku,price,onHand/tea,3.55,6").text("/accepted")).isEqualTo("1");
        assertThat(upload("", morning).text("/fields/0/field")).isEqualTo("existing");
        assertThat(city.item(store, "oil").path("status").asInt()).isEqualTo(404);
        upload("?existing=keep", morning);

        assertThat(upload("", morning.replace("3.60", "3.70")).text("/accepted"))
                .isEqualTo("2");
        assertThat(shelf()).containsExactly("oil Oil 900 true", "tea Green tea 370 true");
    }

    @Test
    void anItemThatIsKeptTakesNothingFromOtherGoodsWithItsNumber() {
        Map<String, Object> oil = Map.of("name", "Olive oil", "price", Map.of("amount", 6000, "currency", "CNY"));
        city.pos(store).put("/v1/stores/" + store + "/items/X1", oil);
        String rows = "sku,name,price,onHand/X1,Chewing gum,2.00,50/X2,Bread,3.00,4";

        assertThat(upload("?existing=keep", rows).text("/errors/0/code")).isEqualTo("other_goods");
        assertThat(shelf()).containsExactly("X1 Olive oil 6000 true", "X2 Bread 300 true");

        assertThat(upload("", rows).text("/errors/0/code"))
                .as("the next morning")
                .isEqualTo("other_goods");

        edit("X1", Map.of("name", "Chewing gum"));
        upload("", rows);
        assertThat(shelf()).containsExactly("X1 Chewing gum 200 true", "X2 Bread 300 true");
    }

    @Test
    void replacingAnItemGivesItsNumberToOtherGoods() {
        Map<String, Object> price = Map.of("amount", 6000, "currency", "CNY");
        city.pos(store).put("/v1/stores/" + store + "/items/X1", Map.of("name", "Olive oil", "price", price));

        upload("?existing=replace", "sku,name,price,onHand/X1,Chewing gum,2.00,50");

        assertThat(shelf()).containsExactly("X1 Chewing gum 200 true");
    }

    /// Three rows of one item, each in another batch.
    private static String oilInThreeBatches() {
        IntFunction<String> others = first -> IntStream.range(first, first + 5_000)
                .mapToObj(i -> "/x" + i * 2 + ",Tea,3.50,Tea")
                .collect(Collectors.joining());
        return "sku,name,price,category/oil,Oil,3.00,Oils" + others.apply(0) + "/oil,Oil,8.00,Offers"
                + others.apply(5_000) + "/oil,Oil,9.00,Pantry";
    }

    @Test
    void onlyTheLastRowOfAnItemCountsAcrossBatches() {
        String rows = oilInThreeBatches();
        upload("", rows);
        assertThat(city.item(store, "oil").path("category").asString()).isEqualTo("Pantry");
        assertThat(preview(rows).text("/changes/differences/changed")).isEqualTo("0");
        edit("oil", Map.of("category", "Oils"));

        upload("", rows);

        assertThat(city.item(store, "oil").path("category").asString()).isEqualTo("Oils");
    }

    @Test
    void keepsAnItemThatHasRowsInSeveralBatches() {
        Map<String, Object> price = Map.of("amount", 900, "currency", "CNY");
        city.pos(store)
                .put("/v1/stores/" + store + "/items/oil", Map.of("name", "Oil", "price", price, "category", "Mine"));

        upload("?existing=keep", oilInThreeBatches());

        assertThat(city.item(store, "oil").path("category").asString()).isEqualTo("Mine");
    }

    @ParameterizedTest
    @ValueSource(strings = {"5449000000996.0", "\"5,449,000,000,996\"", "5 449 000 000 996"})
    void readsABarcodeThatWasWrittenAsANumber(String cell) {
        upload("", "sku,name,price,barcode/cola,Cola,1.50," + cell);

        assertThat(city.item(store, "cola").path("barcode").asString()).isEqualTo("5449000000996");
    }

    @Test
    void aNumberReturnsToItsEarlierGoodsAlthoughTheOthersWereCorrected() {
        upload("", "sku,name,price,onHand/s,Strawberries,3.00,5");
        upload("", "sku,name,price,onHand/s,Chestnuts,9.00,5");
        edit("s", Map.of("name", "Roasted chestnuts"));

        upload("", "sku,name,price,onHand/s,Strawberries,3.00,5");

        assertThat(shelf()).containsExactly("s Strawberries 300 true");
    }

    @Test
    void aPreviewComparesAnItemWithItsLastRow() {
        String rows = "sku,name,price/tea,Tea,1.50/tea,Tea,3.50/oil,Oil,9.00";
        upload("", rows);

        ApiResponse preview = preview(rows + "/oil,Oil,9.50");

        assertThat(preview.text("/changes/differences/changed")).isEqualTo("1");
        assertThat(preview.text("/changes/differences/first/0/sku")).isEqualTo("oil");
        assertThat(preview.body()).doesNotContain("\"amount\":150");
    }

    @Test
    void theSameFileLiftsNoLicenceThatTheStoreHasSet() {
        String rows = "sku,name,price,onHand,licence/k,Kvass,5.50,10,";
        upload("", rows);
        edit("k", Map.of("licence", "alcohol"));

        assertThat(upload("", rows).text("/accepted")).isEqualTo("1");

        assertThat(city.item(store, "k").path("licence").asString()).isEqualTo("alcohol");
    }

    @Test
    void anOldExportUndoesNothingInTheColumnsThatNoFileHad() {
        upload("", "sku,name,price,onHand/tea,Tea,3.50,5");
        String path = "/v1/stores/" + store;
        String export = city.pos(store).get(path + "/items-export").body();
        edit("tea", Map.of("onSale", false));

        assertThat(city.pos(store).post(path + "/imports", export, "text/csv").text("/accepted"))
                .isEqualTo("1");

        assertThat(shelf()).containsExactly("tea Tea 350 false");
    }

    @Test
    void aRenamedItemIsNotTakenForOtherGoodsWhenItsPriceDoubles() {
        upload("", "sku,name,price,onHand/tea,Tea,3.50,5");
        edit("tea", Map.of("name", "龙井"));

        upload("", "sku,name,price/tea,Tea,7.50");

        assertThat(shelf()).containsExactly("tea 龙井 750 true");
        assertThat(city.item(store, "tea").path("onHand").asInt()).isEqualTo(5);
    }

    @Test
    void anItemThatAFileDroppedReturnsWithItsRow() {
        String both = "sku,name,price,onSale/oil,Oil,9.00,true/tea,Tea,3.50,true";
        upload("", both);
        upload("?dropAbsent=true", "sku,name,price,onSale/oil,Oil,9.00,true");
        assertThat(shelf()).contains("tea Tea 350 false");

        upload("", both);

        assertThat(shelf()).contains("tea Tea 350 true");
    }

    @Nested
    class Rules implements EditedListRules {

        @Override
        public List<String> lines() {
            return List.of("sku,name,price,category,onSale", "oil,Oil,9.00,Pantry,true", "tea,Tea,3.50,Drinks,true");
        }

        @Override
        public String line(int number) {
            return "s%1$s,Sauce %1$s,2.50,Pantry,true".formatted(number);
        }

        @Override
        public List<String> values() {
            return List.of(",Oil,", ",Sunflower oil,");
        }

        @Override
        public ApiClient client() {
            return city.pos(store);
        }

        @Override
        public String path(boolean isDryRun) {
            return "/v1/stores/" + store + (isDryRun ? "/import-trials" : "/imports") + "?priceUnit=major";
        }

        @Override
        public Object stored() {
            return List.of(shelf(), city.item(store, "oil").path("category").asString(""));
        }

        @Override
        public void decideByHand() {
            edit("oil", Map.of("name", "Cooking oil", "category", "Oils"));
            edit("tea", Map.of("onSale", false));
        }
    }

    private void edit(String sku, Map<String, Object> fields) {
        Map<String, Object> item = new HashMap<>(Map.of(
                "name",
                city.item(store, sku).path("name"),
                "price",
                city.item(store, sku).path("price")));
        item.putAll(fields);
        ApiResponse saved = city.pos(store).put("/v1/stores/" + store + "/items/" + sku, item);
        assertThat(saved.status()).as(saved.body()).isEqualTo(200);
    }

    private List<String> shelf() {
        return city.pos(store)
                .get("/v1/stores/" + store + "/items")
                .json()
                .path("items")
                .valueStream()
                .map(item -> Stream.of("/sku", "/name", "/price/amount", "/onSale")
                        .map(field -> item.at(field).asString())
                        .collect(Collectors.joining(" ")))
                .sorted()
                .toList();
    }

    private ApiResponse preview(String rows) {
        return city.pos(store).post("/v1/stores/" + store + "/import-trials", rows.replace('/', '\n'), "text/csv");
    }

    /// @param rows separated by slashes
    private ApiResponse upload(String query, String rows) {
        return city.pos(store).post("/v1/stores/" + store + "/imports" + query, rows.replace('/', '\n'), "text/csv");
    }
}
