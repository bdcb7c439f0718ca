package io.yike.store;

import static io.yike.store.StoreFixtures.money;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Caller;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.ServiceTest;
import io.yike.store.indexing.StoreIndex;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/// What a store's till may change, and what it can read.
@ServiceTest
class TillIT {

    @Autowired
    private DataSource database;

    @Autowired
    private ApiClient api;

    @Autowired
    private EventSender events;

    @Autowired
    private MutableClock clock;

    @Autowired
    private StoreIndex index;

    private StoreFixtures city;
    private UUID store;
    private ApiClient pos;
    private String path;
    private ApiClient owner;

    @BeforeEach
    void openAStore() {
        city = new StoreFixtures(api, events, clock, index);
        store = city.store("Store", 200);
        pos = city.pos(store);
        path = "/v1/stores/" + store;
        Caller till = StoreFixtures.pos(store.toString());
        owner = api.as(new Caller("owner", "pages", till.roles(), till.parties()));
        set(Map.of("onHand", 24, "stockSource", "till", "barcode", "6901234567892", "category", "Shelf 1"));
    }

    @Test
    void aTillThatLacksTheOrdersChangesTheStockByItsDifferences() {
        sell(1);

        assertThat(List.of(figure(24, "till"), figure(22, "till"), figure(22, "till_recounted")))
                .containsExactly(23, 21, 22);
        assertThat(pos.get(path + "/till").json().has("stockUpdatedAt")).isTrue();
    }

    @Test
    void aFigureWithoutASourceIsTheTillsOnceTheItemHasHadOne() {
        adjust(Map.of("delta", -2, "reason", "damaged"));

        pos.post(path + "/imports?priceUnit=minor", "sku,name,price,onHand\ncan,Can,500,24\n", "text/csv");
        assertThat(city.stockOf(store, "can")).isEqualTo("22/0/0");
        assertThat(set(Map.of("onHand", 23)).text("/onHand")).isEqualTo("21");
        assertThat(update(pos, Map.of("onHand", 22)).text("/onHand")).isEqualTo("20");

        Map<String, Object> count =
                Map.of("quantity", 22, "countedAt", clock.instant().toString());
        assertThat(pos.post(path + "/items/can/counts", count).text("/onHand")).isEqualTo("22");
    }

    @ParameterizedTest
    @CsvSource({"true, 22", "false, 24"})
    void aFigureWithoutASourceIsTheTillsInAStoreWithATill(boolean hasTill, String expected) {
        if (hasTill) {
            pos.put(path + "/till", Map.of("ringsUpOrders", false));
        }
        city.stock(store, "tea", 24);
        pos.post(path + "/items/tea/adjustments", Map.of("delta", -2, "reason", "damaged"));

        city.stock(store, "tea", 24);

        assertThat(city.item(store, "tea").path("onHand").asString()).isEqualTo(expected);
    }

    @Test
    void aFigureWithoutASourceStartsCountingAnUncountedItem() {
        pos.put(path + "/till", Map.of("ringsUpOrders", false));
        update(pos, Map.of("uncounted", true));

        assertThat(update(pos, Map.of("onHand", 5)).text("/onHand")).isEqualTo("5");
    }

    @Test
    void yikesOwnExportIsNoFigureOfTheTill() {
        sell(4);

        pos.post(path + "/imports", pos.get(path + "/items-export").body(), "text/csv");

        assertThat(List.of(city.item(store, "can").path("onHand").asInt(), figure(24, "till")))
                .containsExactly(20, 20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"can", "jam"})
    void savingAnItemAsItWasReadLeavesItsStock(String sku) {
        city.stock(store, sku, 24);
        String item = path + "/items/" + sku;
        pos.post(item + "/adjustments", Map.of("delta", -2, "reason", "sold_at_till"));
        Map<?, ?> read = pos.get(item).as(Map.class);
        pos.post(item + "/adjustments", Map.of("delta", -1, "reason", "sold_at_till"));

        assertThat(pos.put(item, read).text("/onHand")).isEqualTo("21");
        clock.advance(Duration.ofDays(8));
        assertThat(pos.put(item, read).text("/onHand")).isEqualTo("21");
    }

    @Test
    void aStockThatWasReadAndChangedIsSavedAsItIs() {
        city.stock(store, "jam", 24);
        pos.post(path + "/items/jam/adjustments", Map.of("delta", -2, "reason", "sold_at_till"));
        ObjectNode read = (ObjectNode) pos.get(path + "/items/jam").json();
        read.put("onHand", 30);

        assertThat(pos.put(path + "/items/jam", read).text("/onHand")).isEqualTo("30");
    }

    @Test
    void salesAfterACountThatSawADeliveryAreDeducted() {
        sell(10);
        figure(26, "shelf");

        // The till got the same 12, and has sold 3.
        assertThat(figure(33, "till")).isEqualTo(23);
    }

    @Test
    void aCountedDeliveryThatTheTillGetsDaysLaterCountsOnce() {
        sell(14);
        figure(22, "shelf");

        assertThat(List.of(figure(24, "till"), figure(36, "till"))).containsExactly(22, 22);
    }

    @Test
    void aDeliveryThatWasAlsoEnteredInYikeCountsOnce() {
        sell(4);
        figure(30, "shelf");
        assertThat(figure(34, "till")).isEqualTo(30);

        adjust(Map.of("delta", 6, "reason", "received"));
        assertThat(figure(39, "till")).isEqualTo(35);
    }

    @ParameterizedTest
    @CsvSource({"true, 30", "false, 7"})
    void missingGoodsStayOffSaleUntilTheFigureRises(boolean ringsUp, int afterDelivery) {
        pos.put(path + "/till", Map.of("ringsUpOrders", ringsUp));
        pos.post(
                "/v1/offers/" + city.awaitOffer(city.place("can", 1), store) + "/decline",
                Map.of("reason", "item_sold_out"));

        assertThat(List.of(figure(24, "till"), figure(23, "till"), figure(30, "till")))
                .containsExactly(0, 0, afterDelivery);
    }

    @Test
    void aTillsFigureLeavesAnUncountedItemAlone() {
        update(owner, Map.of("uncounted", true));

        assertThat(set(Map.of("onHand", 0, "stockSource", "till")).json().has("uncounted"))
                .isTrue();
        assertThat(figure(0, "till")).isEqualTo(1_000_000);
    }

    @Test
    void aSaleCountsOnceWhetherItIsLateRepeatedOrAboveTheStock() {
        String soldAt = clock.instant().toString();
        figure(22, "till");
        adjust(Map.of("delta", -2, "happenedAt", soldAt));
        adjust(Map.of("delta", -3, "reference", "r1"));
        adjust(Map.of("delta", -3, "reference", "r1"));

        assertThat(city.stockOf(store, "can")).isEqualTo("19/0/0");
        assertThat(adjust(Map.of("delta", -4, "reference", "r1")).code()).isEqualTo("adjustment_differs");
        assertThat(adjust(Map.of("delta", -1, "happenedAt", "2020-01-01T00:00:00Z"))
                        .code())
                .isEqualTo("happened_at_invalid");
        assertThat(adjust(Map.of("delta", -20)).json().path("available").asInt(-1))
                .isZero();
    }

    @Test
    void aFileShowsOnlyItsChangesAndCanDropWhatItNoLongerLists() {
        String heading = "sku,name,size,price,onHand\n";
        String query = "?priceUnit=minor&stockSource=till&dropAbsent=true";
        String monday = heading + "can,Can,,500,24\ntea,Tea,50 g,300,5\nsalt,Salt,,200,5\nsoap,Soap,,100,5\n";
        String tuesday = heading + "6901234567892,Can,,500,22\ntea,Tea,50 g,300,5\nsalt,Salt,,200,many\n";
        owner.post(path + "/imports" + query, monday, "text/csv");
        owner.put(path + "/items/bun", Map.of("name", "Bun", "price", money(1), "uncounted", true));

        JsonNode preview = owner.post(path + "/import-trials" + query, tuesday, "text/csv")
                .json()
                .at("/changes/differences");
        assertThat(preview.path("first").findValuesAsString("sku")).containsExactly("can");
        assertThat(preview.at("/first/0/after/stock").asInt()).isEqualTo(22);
        assertThat(preview.path("droppedNames")).hasToString("[\"Soap\"]");
        assertThat(offSale()).isEmpty();

        owner.post(path + "/imports" + query, tuesday, "text/csv");
        assertThat(offSale()).containsExactly("soap");
        update(owner, Map.of("onSale", false));
        owner.post(path + "/imports" + query, monday, "text/csv");
        assertThat(offSale()).containsExactly("can");
    }

    @Test
    void aRejectedRowKeepsItsItemOnSaleWhateverIdentifiesIt() {
        String imports = path + "/imports?priceUnit=minor&stockSource=till&dropAbsent=true";
        String start = "sku,name,price,onHand\nsalt,Salt,200,5\n";
        owner.post(imports, start + "can,Can,500,24\nT/1,Tea,300,5\n,Bun,200,5\n300,Soap,100,5\n", "text/csv");

        ApiResponse second =
                owner.post(imports, start + "6901234567892,Can,500,1.5\nT/1,Tea,300,many\n,Bun,200,many\n", "text/csv");

        assertThat(second.text("/rejected")).isEqualTo("3");
        assertThat(offSale()).containsExactly("300");
    }

    @Test
    void anItemIsCountedOnceTheTillsFileHasStockOfIt() {
        String imports = path + "/imports?priceUnit=minor&stockSource=till&uncounted=missing";
        owner.post(imports, "sku,name,price\ntea,Tea,300\nbun,Bun,200\n", "text/csv");

        owner.post(imports, "sku,onHand\ntea,5\nbun,0\n", "text/csv");

        assertThat(city.stockOf(store, "tea")).isEqualTo("5/0/0");
        assertThat(city.item(store, "bun").has("uncounted")).isTrue();
    }

    @Test
    void anUpdateChangesOnlyItsFields() {
        set(Map.of("licence", "food"));

        ApiResponse updated = update(pos, Map.of("price", money(550)));

        assertThat(updated.body()).contains("\"amount\":550", "\"food\"", "\"onHand\":24", "6901234567892");
        assertThat(update(pos, Map.of("unit", "weight")).code()).isEqualTo("unit_needs_price");
        assertThat(pos.post(path + "/items/other/updates", Map.of("name", "Other", "price", money(1)))
                        .status())
                .isEqualTo(404);
    }

    @Test
    void aTillLiftsOnlyItsOwnRestrictions() {
        Map<String, Object> neither = Map.of("licence", NullNode.getInstance(), "capability", NullNode.getInstance());
        set(Map.of("licence", "alcohol", "capability", "fresh"));
        assertThat(set(Map.of()).body()).contains("alcohol", "fresh");
        assertThat(set(neither).body()).doesNotContain("alcohol", "fresh");
        update(owner, Map.of("licence", "alcohol", "capability", "fresh"));

        set(Map.of("licence", "alcohol"));
        set(Map.of("licence", "food"));
        pos.post(path + "/imports", "sku,licence,capability\ncan,,\n", "text/csv");

        assertThat(set(neither).body()).contains("\"licence\":\"alcohol\"", "fresh", "ageRestricted");
        assertThat(update(pos, Map.of("remove", List.of("licence"))).code()).isEqualTo("restriction_protected");
        assertThat(update(owner, Map.of("remove", List.of("licence"))).body()).doesNotContain("alcohol");
    }

    @Test
    void aTillLiftsNoAgeLimitThroughACategory() {
        owner.put(path + "/categories", Map.of("items", List.of(Map.of("name", "Shelf 1", "ageRestricted", true))));

        pos.put(path + "/categories", Map.of("items", List.of(Map.of("name", "Shelf 1", "picture", "goods/can/red"))));

        assertThat(set(Map.of("category", "Offers")).body()).contains("Shelf 1", "ageRestricted", "goods/can/red");
        assertThat(update(owner, Map.of("category", "Offers")).body()).doesNotContain("ageRestricted");
    }

    @Test
    void theTillReadsEachChangeThatItDidNotMake() {
        UUID sold = sell(2);
        adjust(Map.of("delta", -1));
        UUID returned = city.place("can", 4);
        String offer = pack(returned);
        city.leaveUncollected(returned, store);
        pos.post(offer + "/restock", Map.of("lines", List.of(Map.of("line", 1, "sku", "can"))));
        update(owner, Map.of("onHand", 20, "stockSource", "shelf"));

        ApiResponse first = pos.get(path + "/stock-changes?limit=1");
        ApiResponse rest = changesAfter(first);

        assertThat(first.text("/items/0/orderId")).isEqualTo(sold.toString());
        assertThat(changes(rest)).containsExactly("sold -4", "returned 4", "counted -1");
        assertThat(rest.text("/items/1/orderId")).isEqualTo(returned.toString());
        assertThat(changes(changesAfter(rest))).isEmpty();
        assertThat(changes(owner.get(path + "/items/can/stock-history")))
                .containsExactly("counted -1", "returned 4", "sold -4", "sold_at_till -1", "sold -2");
        assertThat(owner.get(path + "/goods-sold").body())
                .contains("6901234567892", "\"sold\":6", "\"returned\":4", "\"amount\":1000");
    }

    @Test
    void theFeedMissesNoChangeThatCommitsLate() throws SQLException {
        try (var slow = database.getConnection()) {
            slow.setAutoCommit(false);
            JdbcClient.create(new SingleConnectionDataSource(slow, true))
                    .sql(
                            "INSERT INTO stock_movement (store_id, sku, at, delta, kind) VALUES (?, 'can', now(), -1, 'damaged')")
                    .param(store)
                    .update();
            update(owner, Map.of("onHand", 20, "stockSource", "shelf"));
            ApiResponse first = pos.get(path + "/stock-changes");
            slow.commit();

            assertThat(changes(first)).containsExactly("counted -4");
            assertThat(changes(changesAfter(first))).containsExactly("damaged -1");
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 20, 20, 20", "0, 20, 18, 18", "3, 17, 20, 17", "3, 17, 15, 12"})
    void salesThatACountHasSeenAreDeductedOnce(int ordered, int counted, int file, int expected) {
        if (ordered > 0) {
            sell(ordered);
        }
        figure(counted, "shelf");

        assertThat(List.of(figure(file, "till"), figure(file - 1, "till"))).containsExactly(expected, expected - 1);
    }

    @Test
    void aCountThatOvertakesAFileHidesNoLaterSales() {
        sell(5);
        String exportedAt = clock.instant().toString();
        figure(15, "shelf");
        pos.post(path + "/items/can/counts", Map.of("quantity", 20, "countedAt", exportedAt, "stockSource", "till"));

        assertThat(figure(17, "till")).isEqualTo(12);
    }

    @ParameterizedTest
    @CsvSource({"true, 19", "false, 15"})
    void anUnchangedFigureLeavesACountedLoss(boolean ringsUp, int afterSales) {
        pos.put(path + "/till", Map.of("ringsUpOrders", ringsUp));
        figure(20, "shelf");

        assertThat(List.of(figure(24, "till"), figure(24, "till"), figure(19, "till")))
                .containsExactly(20, 20, afterSales);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void goodsThatWereCountedForAGroupBuyOutlastTheFileAndArriveOnce(boolean ringsUp) {
        pos.put(path + "/till", Map.of("ringsUpOrders", ringsUp));
        figure(3, "till_recounted");
        figure(50, "shelf");
        UUID roundId = UUID.randomUUID();
        orderForTomorrow(4, Map.of("roundId", roundId));
        orderForTomorrow(4, Map.of("roundId", roundId));

        assertThat(preview(2).propertyNames()).containsExactlyInAnyOrder("sku", "before", "after");
        assertThat(List.of(figure(2, "till"), figure(2, "till"), figure(1, "till")))
                .containsExactly(41, 41, 40);
        // The other 47 arrive, and the till sells 3 of them.
        assertThat(figure(45, "till")).isEqualTo(37);
        assertThat(city.stockOf(store, "can")).isEqualTo("45/8/0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOrderForTomorrowKeepsTheGoodsThatWereCountedForIt(boolean ringsUp) {
        pos.put(path + "/till", Map.of("ringsUpOrders", ringsUp));
        figure(50, "shelf");
        orderForTomorrow(30, Map.of());

        figure(22, "till");
        assertThat(city.stockOf(store, "can")).isEqualTo("30/30/0");
        assertThat(figure(48, "till")).isEqualTo(18);
    }

    @Test
    void thePreviewWarnsOfOrdersLeftShortAndOfACountThatIsLost() {
        figure(50, "shelf");
        assertThat(preview(23).path("shortOfCount").asInt()).isEqualTo(27);

        figure(24, "till_recounted");
        orderForTomorrow(8, Map.of());
        assertThat(preview(2).path("shortForOrders").asInt()).isEqualTo(6);
        assertThat(preview(8).has("shortForOrders")).isFalse();
    }

    private JsonNode preview(int stock) {
        return owner.post(
                        path + "/import-trials?priceUnit=minor&stockSource=till",
                        "sku,name,price,onHand\ncan,Can,500," + stock + "\n",
                        "text/csv")
                .json()
                .at("/changes/differences/first/0");
    }

    private void orderForTomorrow(int pieces, Map<String, Object> terms) {
        UUID order = UUID.randomUUID();
        Instant start = clock.instant().plus(Duration.ofDays(1));
        Instant end = start.plus(Duration.ofHours(2));
        Map<String, Object> placed = city.placed(order, List.of(city.line(1, "can", pieces, true)));
        placed.putAll(
                Map.of("fulfilment", "pickup", "onlyStoreId", store, "window", Map.of("start", start, "end", end)));
        placed.putAll(terms);
        city.sendEvent("order.placed.v1", order, 1, placed);
        city.authorise(order, end);
        city.awaitRouting(order, "scheduled");
    }

    @Test
    void aTillThatPollsIsQuietAfterAQuarterOfAnHourUntilItReturns() {
        for (int poll = 0; poll < 7; poll++) {
            clock.advance(Duration.ofMinutes(10));
            pos.get(path + "/stock-changes");
        }
        Instant stopped = clock.instant();
        assertThat(isQuietAfter(Duration.ofMinutes(14))).isFalse();
        owner.get(path + "/stock-changes");
        update(owner, Map.of("onHand", 20, "stockSource", "till"));

        assertThat(isQuietAfter(Duration.ofMinutes(2))).isTrue();
        assertThat(OffsetDateTime.parse(owner.get(path + "/till").text("/quietSince"))
                        .toInstant())
                .isBetween(stopped.minusSeconds(60), stopped);

        pos.get(path + "/stock-changes");
        assertThat(isQuietAfter(Duration.ZERO)).isFalse();
    }

    @Test
    void aTillThatSendsOnceADayIsQuietAfterAMissedDayAndForgottenAfterAMonth() {
        List<Runnable> contacts = List.of(
                () -> figure(20, "till"),
                () -> adjust(Map.of("delta", -1)),
                () -> update(pos, Map.of("onHand", 18, "stockSource", "till")));
        for (Runnable contact : contacts) {
            assertThat(isQuietAfter(Duration.ofHours(25))).isFalse();
            contact.run();
        }

        assertThat(isQuietAfter(Duration.ofHours(25))).isFalse();
        assertThat(isQuietAfter(Duration.ofHours(2))).isTrue();
        assertThat(isQuietAfter(Duration.ofDays(30))).isFalse();
    }

    private boolean isQuietAfter(Duration pause) {
        clock.advance(pause);
        ApiResponse till = owner.get(path + "/till");
        assertThat(till.status()).isEqualTo(200);
        return till.json().has("quietSince");
    }

    private List<String> offSale() {
        return pos.get(path + "/items?stock=off_sale").json().findValuesAsString("sku");
    }

    private ApiResponse changesAfter(ApiResponse page) {
        return pos.get(path + "/stock-changes?cursor=" + page.text("/nextCursor"));
    }

    private static List<String> changes(ApiResponse page) {
        return page.json()
                .path("items")
                .valueStream()
                .map(each -> each.path("reason").asString() + " "
                        + each.path("delta").asInt())
                .toList();
    }

    private ApiResponse set(Map<String, Object> fields) {
        Map<String, Object> item = new HashMap<>(Map.of("name", "Can", "price", money(500)));
        item.putAll(fields);
        return pos.put(path + "/items/can", item);
    }

    private ApiResponse update(ApiClient caller, Map<String, Object> fields) {
        return caller.post(path + "/items/can/updates", fields);
    }

    private ApiResponse adjust(Map<String, Object> fields) {
        Map<String, Object> adjustment = new HashMap<>(fields);
        adjustment.putIfAbsent("reason", "sold_at_till");
        return pos.post(path + "/items/can/adjustments", adjustment);
    }

    /// Reports a figure, and returns what is available afterwards.
    private int figure(int quantity, String source) {
        Map<String, Object> count =
                Map.of("quantity", quantity, "countedAt", clock.instant().toString(), "stockSource", source);
        return pos.post(path + "/items/can/counts", count)
                .json()
                .path("available")
                .asInt(-1);
    }

    private String pack(UUID order) {
        String offer = "/v1/offers/" + city.awaitOffer(order, store);
        pos.post(offer + "/accept");
        pos.post(offer + "/ready");
        return offer;
    }

    private UUID sell(int pieces) {
        UUID order = city.place("can", pieces);
        pack(order);
        city.complete(order, store);
        city.awaitRouting(order, "completed");
        return order;
    }
}
