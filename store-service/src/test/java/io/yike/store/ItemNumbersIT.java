package io.yike.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.ServiceTest;
import io.yike.payments.Money;
import io.yike.store.indexing.StoreIndex;
import io.yike.store.inventory.ItemDecision;
import io.yike.store.inventory.Items;
import io.yike.store.inventory.SetSpecialPrice;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/// A row of a table changes only the item of its own goods.
@ServiceTest
class ItemNumbersIT {

    private static final String PAGE = "?priceUnit=major&review=true&uncounted=missing&stockSource=till";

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

    @Autowired
    private Items items;

    @Autowired
    private SetSpecialPrice specialPrices;

    private StoreFixtures city;
    private UUID store;
    private ApiClient pos;
    private String path;

    @BeforeEach
    void createStore() {
        city = new StoreFixtures(api, events, clock, index);
        store = city.store("Store", 200);
        pos = city.pos(store);
        path = "/v1/stores/" + store;
    }

    @Test
    void goodsKeepTheirItemsWhenTheRowNumbersShift() {
        importRows(numbered("吐司面包,8.00", "调味料甲,6.00", "调味料乙,6.00"));
        reduce("1", 400);
        city.awaitOffer(city.place("1", 3), store);

        String withOil = numbered("花生油5L,129.00", "吐司面包,9.00", "调味料甲,6.00", "调味料乙,6.50");
        assertThat(tryRows(withOil).text("/changes/added")).isEqualTo("1");
        importRows(withOil);
        importRows(withOil);

        assertThat(shelf()).containsExactlyInAnyOrder("吐司面包 400", "调味料甲 600", "调味料乙 650", "花生油5L 12900");
        assertThat(city.item(store, "1").path("name").asString()).isEqualTo("吐司面包");
        assertThat(city.stockOf(store, "1")).isEqualTo("20/3/0");

        importRows(numbered("调味料乙,7.00", "花生油5L,119.00"));
        assertThat(shelf()).containsExactlyInAnyOrder("吐司面包 400", "调味料甲 600", "调味料乙 700", "花生油5L 11900");
    }

    @Test
    void aCorrectedNameFollowsItsShiftedRowToo() {
        importRows(numbered("Aple juce,5.50", "Bread,8.00", "Milk,12.50"));
        pos.put(path + "/items/1", Map.of("name", "Apple juice", "price", Map.of("amount", 550, "currency", "CNY")));

        importRows(numbered("Tea,3.00", "Aple juce,6.50", "Bread,8.00", "Milk,12.50"));

        assertThat(shelf()).containsExactlyInAnyOrder("Tea 300", "Apple juice 650", "Bread 800", "Milk 1250");
    }

    @Test
    void nothingOfTheFormerGoodsStaysWithANumber() {
        importRows("SKU,Name,Price,Stock,Barcode,Licence\nK7,Pale ale,8.00,5,4006381333931,alcohol\n");
        reduce("K7", 400);
        addPhoto("K7");

        importRows("SKU,Name,Price,Stock\nK7,Peanut oil,129.00,2\n");

        assertThat(shelf()).containsExactly("Peanut oil 12900");
        assertThat(city.item(store, "K7").propertyNames()).doesNotContain("licence", "barcode");
        assertThat(hasPhoto("K7")).isFalse();
        assertThat(pos.get(path + "/items?barcode=4006381333931").json().path("items"))
                .isEmpty();
    }

    @Test
    void goodsThatMayOnlyBeRenamedKeepTheirLicence() {
        importRows("SKU,Name,Price,Licence\nK7,Old cellar,8.00,alcohol\nM2,Milk,3.00,\nT9,Tea,5.00,\n");
        List.of("K7", "M2", "T9").forEach(sku -> reduce(sku, 200));
        addPhoto("M2");

        importRows("SKU,Name,Price\nK7,Reserva,9.00\nM2,鲜牛奶,3.00\nT9,Green tea,11.00\n");

        assertThat(shelf()).containsExactlyInAnyOrder("Reserva 900", "鲜牛奶 200", "Green tea 200");
        assertThat(city.item(store, "K7").path("licence").asString()).isEqualTo("alcohol");
        assertThat(hasPhoto("M2")).isTrue();
    }

    @Test
    void aNumberThatOrdersHoldDoesNotPassToOtherGoods() {
        importRows("SKU,Name,Price,Stock\nK7,Toast,8.00,5\n");
        city.awaitOffer(city.place("K7", 1), store);

        ApiResponse imported = importRows("SKU,Name,Price,Stock\nK7,Peanut oil,129.00,2\nM2,Milk,3.00,1\n");

        assertThat(imported.text("/errors/0/code")).isEqualTo("number_in_use");
        assertThat(shelf()).containsExactlyInAnyOrder("Toast 800", "Milk 300");
    }

    @Test
    void neitherDoesAProgramPassSuchANumberOn() {
        importRows("SKU,Name,Price,Stock\nK7,Toast,8.00,5\n");
        city.awaitOffer(city.place("K7", 1), store);
        String line = "{\"sku\":\"K7\",\"name\":\"Peanut oil\",\"price\":12900}";

        assertThat(List.of(
                        pos.post(path + "/imports", "sku,name,price\nK7,Peanut oil,129.00\n", "text/csv"),
                        pos.post(path + "/imports", line, "application/x-ndjson")))
                .extracting(refused -> refused.text("/fields/0/code"))
                .containsOnly("number_in_use");
        assertThat(shelf()).containsExactly("Toast 800");
    }

    @Test
    void norDoesAFileWithoutPrices() {
        importRows("SKU,Barcode,Name,Price,Stock\nK7,4006381333931,Toast,8.00,5\n");
        city.awaitOffer(city.place("K7", 1), store);

        ApiResponse refused = pos.post(path + "/imports", "sku,name,barcode\nK7,Lamp oil,5901234123457\n", "text/csv");

        assertThat(refused.text("/fields/0/code")).isEqualTo("number_in_use");
    }

    @Test
    void anItemNumberBeatsTheShelfCodeOfOtherGoods() {
        importRows("条码,货号,品名,零售价\n1009,002009,竹筷,2.00\n");
        String file = """
                条码,货号,品名,零售价
                ,001001,饼干,4.50
                01001,002001,饭碗,3.50
                1007,002002,洗洁精,3.60
                ,001007,钢盆,12.00
                ,1007,拖把,15.00
                ,001009,毛巾,6.00
                1500,002003,肥皂,2.50
                """;

        ApiResponse dryRun = tryRows(file);
        ApiResponse imported = importRows(file);

        assertThat(dryRun.text("/changes/added")).isEqualTo("7");
        assertThat(imported.text("/rejected")).isEqualTo("0");
        assertThat(importRows(file).text("/rejected")).isEqualTo("0");
        assertThat(shelf())
                .containsExactlyInAnyOrder(
                        "竹筷 200", "饼干 450", "饭碗 350", "洗洁精 360", "钢盆 1200", "拖把 1500", "毛巾 600", "肥皂 250");
        assertThat(city.item(store, "002002").has("barcode")).isFalse();
        assertThat(city.item(store, "002003").path("barcode").asString()).isEqualTo("1500");
    }

    @Test
    void aShortCodeStillNamesItsOwnItem() {
        importRows("货号,条码,品名,售价\n000056,,饼干,4.50\nA7,1007,饭碗,3.50\n");

        importRows("货号,品名,售价\n56,饼干,4.80\n");
        importRows("条码,品名,售价\n1007,陶瓷饭碗,3.90\n");

        assertThat(shelf()).containsExactlyInAnyOrder("饼干 480", "陶瓷饭碗 390");
    }

    @Test
    void aDryRunCountsAcrossBatchesWhatIsThenStored() {
        StringBuilder file = new StringBuilder("SKU,Barcode,Name,Price\nA,4006381333931,Pen,1.00\nB,56,Bowl,1.00\n");
        IntStream.range(0, 5_000).forEach(i -> file.append("F" + i + ",,Filler,1.00\n"));
        file.append(",4006381333931,Pen,1.10\nC,056,Soap,1.00\n000056,,Mop,1.00\n");

        ApiResponse dryRun = tryRows(file.toString());
        ApiResponse imported = importRows(file.toString());

        assertThat(List.of(dryRun.text("/rejected"), imported.text("/rejected")))
                .containsOnly("0");
        assertThat(dryRun.text("/changes/added")).isEqualTo("5004");
        assertThat(jdbc.sql("SELECT count(*) FROM item WHERE store_id = ?")
                        .param(store)
                        .query(Integer.class)
                        .single())
                .isEqualTo(5_004);
    }

    @Test
    void aStrayRowIsHeldBackUntilItIsConfirmed() {
        String file = "Name,SKU,Price\n0,,1\nBoots,B1,62.00\n501,J5,80.00\n";

        assertThat(tryRows(file).text("/changes/doubts/0/reason")).isEqualTo("stray_row");
        assertThat(importRows(file).text("/errors/0/code")).isEqualTo("stray_row");
        assertThat(shelf()).containsExactlyInAnyOrder("Boots 6200", "501 8000");

        pos.post(path + "/imports" + PAGE + "&confirmedLines=2", file, "text/csv");
        assertThat(shelf()).contains("0 100");
    }

    @Test
    void aStockWordSellsGoodsOutAndBringsThemBack() {
        String file =
                "SKU,Name,Price,Stock,Visible,Discount %,Unit,Sold by weight\nK7,Lamp,20.00,WORD,yes,10,box,yes\n";
        String answers = PAGE + "&discount=6:percent&visibilityColumn=5&soldBy=unit&nameColumn=2";

        for (String word : List.of("InStock", "OutOfStock", "InStock")) {
            pos.post(path + "/imports" + answers, file.replace("WORD", word), "text/csv");
            assertThat(city.item(store, "K7").path("onHand").asInt() > 0).isEqualTo(word.equals("InStock"));
        }
        assertThat(shelf()).containsExactly("Lamp 1800");
    }

    private static String numbered(String... rows) {
        return IntStream.range(0, rows.length)
                .mapToObj(i -> (i + 1) + "," + rows[i] + ",20\n")
                .collect(Collectors.joining("", "编号,品名,售价,库存\n", ""));
    }

    private ApiResponse tryRows(String file) {
        return pos.post(path + "/import-trials" + PAGE, file, "text/csv");
    }

    private ApiResponse importRows(String file) {
        ApiResponse imported = pos.post(path + "/imports" + PAGE, file, "text/csv");
        assertThat(imported.status()).as(imported.body()).isEqualTo(201);
        return imported;
    }

    private void reduce(String sku, int amount) {
        assertThat(specialPrices.set(
                        store, sku, new Money(amount, "CNY"), clock.instant().plus(Duration.ofDays(1))))
                .isInstanceOf(ItemDecision.Applied.class);
    }

    private void addPhoto(String sku) {
        items.setPhoto(store, sku, UUID.randomUUID(), clock.instant());
    }

    private boolean hasPhoto(String sku) {
        return items.find(store, sku).orElseThrow().photoId() != null;
    }

    /// Returns each item's name and the price that buyers pay.
    private List<String> shelf() {
        return items.list(store, Items.Filter.ALL, null, 100).stream()
                .map(item -> item.name() + " " + item.price().amount())
                .toList();
    }
}
