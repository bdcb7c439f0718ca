package io.yike.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.PublishedEvents;
import io.yike.kit.testing.ServiceTest;
import io.yike.store.indexing.StoreIndex;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/// When goods leave the stock: at pickup, or when the store reports them as missing.
@ServiceTest
@Tag("short")
class StockLeavesIT {

    @Autowired
    private ApiClient api;

    @Autowired
    private EventSender events;

    @Autowired
    private MutableClock clock;

    @Autowired
    private StoreIndex index;

    @Autowired
    private PublishedEvents published;

    @Autowired
    private DataSource database;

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
    void aCountAfterThePickupIsNotAdjusted() {
        UUID order = readyBag();
        pickUp(order, tick());
        awaitStock("milk", "7/0/0");

        count("milk", 7, tick());
        pickUp(order, tick());
        complete(order);

        assertThat(city.stockOf(store, "milk")).isEqualTo("7/0/0");
    }

    @Test
    void aPickupAfterABackdatedCountIsAppliedToIt() {
        UUID order = readyBag();
        Instant countedAt = tick();
        pickUp(order, tick());
        awaitStock("milk", "7/0/0");

        pos.post(path + "/imports", "sku,onHand,countedAt\nmilk,9," + countedAt + "\n", "text/csv");

        assertThat(city.stockOf(store, "milk")).isEqualTo("6/0/0");
    }

    @ParameterizedTest
    @CsvSource({"7, 7/0/0", "0, 0/0/0"})
    void aLatePickupEventDoesNotAdjustANewerCount(int counted, String stock) {
        UUID order = readyBag();
        Instant pickedUp = tick();
        count("milk", counted, tick());

        pickUp(order, pickedUp);

        awaitStock("milk", stock);
    }

    /// The pickup of a bag that was out during an upgrade is never reported.
    @Test
    void aBagWithoutAPickupEventIsDeductedOnce() {
        UUID order = readyBag();
        count("milk", 7, tick());

        complete(order);

        assertThat(city.stockOf(store, "milk")).isEqualTo("7/0/0");
    }

    @Test
    void aPickupEventAfterTheCompletionCorrectsTheEstimate() {
        UUID order = readyBag();
        count("milk", 10, tick());
        Instant pickedUp = tick();
        complete(order);

        pickUp(order, pickedUp);

        awaitStock("milk", "7/0/0");
    }

    @Test
    void aCancelledBagThatWasPickedUpIsOutOfStockUntilItIsPutBack() {
        UUID order = readyBag();
        Instant pickedUp = tick();
        city.cancel(order);
        awaitStock("milk", "10/0/0");

        pickUp(order, pickedUp);
        awaitStock("milk", "7/0/0");
        pos.post(path + "/items/milk/adjustments", Map.of("delta", 3, "reason", "returned"));

        assertThat(city.stockOf(store, "milk")).isEqualTo("10/0/0");
        assertThat(returnedBags()).containsExactly(order.toString());
    }

    @Test
    void clerksWhoRestockOneBagAtOnceAddItOnce() throws Exception {
        UUID order = readyBag();
        String restock = restockPath(order);
        assertThat(pos.post(restock, saleable("milk")).code()).isEqualTo("bag_not_returned");
        city.leaveUncollected(order, store);
        assertThat(returnedBags()).containsExactly(order.toString());
        assertThat(pos.post(restock, saleable("bun")).code()).isEqualTo("line_unknown");
        assertThat(pos.post(restock, Map.of()).status()).isEqualTo(400);
        assertThat(pos.get(path + "/returned-bags?cursor=!").status()).isEqualTo(400);

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Callable<Integer> clerk =
                    () -> city.pos(store).post(restock, saleable("milk")).status();
            for (var status : threads.invokeAll(Collections.nCopies(4, clerk))) {
                assertThat(status.get()).isEqualTo(200);
            }
        }

        assertThat(published
                        .await("store.bag_restocked.v1", order)
                        .at("/data/saleable")
                        .toString())
                .isEqualTo("[{\"line\":1,\"sku\":\"milk\"}]");
        assertThat(pos.post(restock, Map.of("lines", List.of())).code()).isEqualTo("bag_restocked");
        assertThat(city.stockOf(store, "milk")).isEqualTo("10/0/0");
        assertThat(returnedBags()).isEmpty();
    }

    @Test
    void aCancelledBagIsRestockedOnlyIfItHadLeft() {
        UUID stayed = readyBag();
        city.cancel(stayed);
        city.awaitRouting(stayed, "released");
        UUID left = readyBag();
        String restock = restockPath(left);
        pickUp(left, tick());
        awaitStock("milk", "7/0/0");
        city.cancel(left);
        city.awaitRouting(left, "released");

        assertThat(returnedBags()).containsExactly(left.toString());
        assertThat(pos.post(restock, Map.of("lines", List.of())).status()).isEqualTo(200);
        assertThat(city.stockOf(store, "milk")).isEqualTo("7/0/0");
        assertThat(returnedBags()).isEmpty();
    }

    private String restockPath(UUID order) {
        return "/v1/offers/" + city.routing(order).path("offerId").asString() + "/restock";
    }

    private static Map<String, Object> saleable(String sku) {
        return Map.of("lines", List.of(Map.of("line", 1, "sku", sku)));
    }

    private List<String> returnedBags() {
        return pos.get(path + "/returned-bags").json().findValuesAsString("orderId");
    }

    @Test
    void anItemThatIsReadAndSavedKeepsItsStock() {
        city.stock(store, "milk", 3);
        count("milk", 10, tick());
        tick();
        pos.post(path + "/items/milk/adjustments", Map.of("delta", 5, "reason", "received"));
        String read = pos.get(path + "/items/milk").body();

        ApiResponse saved = pos.put(path + "/items/milk", read);

        assertThat(saved.status()).as(saved.body()).isEqualTo(200);
        assertThat(city.stockOf(store, "milk")).isEqualTo("15/0/0");
    }

    @Test
    void aRemovedItemIsOffSaleUntilItIsReceived() {
        String offer = offerOfMilkAndBuns(true);

        pos.post(offer + "/accept", Map.of("lines", List.of(Map.of("line", 1, "quantity", 1))));

        assertThat(city.stockOf(store, "milk")).isEqualTo("1/1/0");
        assertThat(missing()).containsExactly("milk");
        city.awaitRouting(city.place("milk", 1), "failed");
        pos.post(path + "/items/milk/adjustments", Map.of("delta", 5, "reason", "received"));
        assertThat(city.stockOf(store, "milk")).isEqualTo("6/1/0");
        city.awaitOffer(city.place("milk", 5), store);
    }

    @Test
    void onlyALaterCountPutsAMissingItemBackOnSale() {
        String offer = offerOfMilkAndBuns(true);
        pos.post(offer + "/accept");
        Instant before = tick();
        tick();
        pos.post(offer + "/accept", Map.of("lines", List.of(Map.of("line", 1, "quantity", 0))));

        count("milk", 10, before);
        assertThat(missing()).containsExactly("milk");
        count("milk", 4, tick());

        assertThat(missing()).isEmpty();
        assertThat(city.stockOf(store, "milk")).isEqualTo("4/0/0");
    }

    @Test
    void anotherOfferOfAMissingItemGoesToTheNextStore() {
        String offer = offerOfMilkAndBuns(false);
        UUID far = city.store("Far", 900);
        city.stock(far, "milk", 5);
        UUID other = city.place("milk", 1);
        city.awaitOffer(other, store);

        pos.post(offer + "/decline", Map.of("reason", "item_sold_out", "lines", List.of(1)));

        city.awaitOffer(other, far);
        assertThat(missing()).containsExactly("milk");
        assertThat(city.stockOf(store, "milk")).isEqualTo("0/0/0");
    }

    @Test
    void aDeclineThatNamesNoLineTakesAllOffSaleButKeepsTheirStock() {
        pos.post(offerOfMilkAndBuns(false) + "/decline", Map.of("reason", "item_sold_out"));

        assertThat(missing()).containsExactly("bun", "milk");
        assertThat(city.stockOf(store, "bun")).isEqualTo("10/0/0");
        assertThat(city.item(store, "bun").path("available").asInt()).isZero();
        city.awaitRouting(city.place("bun", 1), "failed");
    }

    @Test
    void otherReasonsLeaveTheGoodsOnSale() {
        pos.post(offerOfMilkAndBuns(false) + "/decline", Map.of("reason", "store_too_busy"));

        assertThat(missing()).isEmpty();
    }

    @Test
    void aCancellationAsSoldOutReportsTheGoodsAsMissing() {
        UUID order = readyBag();

        city.sendEvent(
                "order.cancelled.v1",
                order,
                7,
                Map.of(
                        "orderId",
                        order,
                        "from",
                        "ready",
                        "reason",
                        "item_sold_out",
                        "fault",
                        "store",
                        "fee",
                        StoreFixtures.money(0),
                        "refunded",
                        StoreFixtures.money(0),
                        "cancelledAt",
                        tick()));

        awaitStock("milk", "0/0/0");
        assertThat(missing()).containsExactly("milk");
    }

    @ParameterizedTest
    @ValueSource(strings = {"order.cancelled.v1", "order.passed_on.v1"})
    void anOrderThatIsGivenUpForOneLineLeavesItsOtherGoodsOnSale(String type) {
        String order = pos.post(offerOfMilkAndBuns(false) + "/accept").text("/orderId");
        Map<String, Object> data = new HashMap<>(
                type.equals("order.cancelled.v1")
                        ? Map.of(
                                "from",
                                "accepted",
                                "fault",
                                "store",
                                "fee",
                                StoreFixtures.money(0),
                                "refunded",
                                StoreFixtures.money(0),
                                "cancelledAt",
                                tick())
                        : Map.of("storeId", store, "routeUntil", tick().plusSeconds(300), "at", tick()));
        data.putAll(Map.of("orderId", order, "reason", "item_sold_out", "soldOutLines", List.of(1)));

        city.sendEvent(type, UUID.fromString(order), 7, data);

        awaitStock("milk", "0/0/0");
        assertThat(missing()).containsExactly("milk");
        assertThat(city.item(store, "bun").path("available").asInt()).isEqualTo(10);
    }

    /// The acceptance has the earlier time, but commits later. The platform's stock invariant must allow for that.
    @Test
    @Tag("extended")
    void anAcceptanceThatOverlapsAWriteOffEndsAsIfItFollowedIt() throws Exception {
        city.stock(store, "milk", 5);
        UUID declined = city.awaitOffer(city.place("milk", 1), store);
        UUID order = city.place("milk", 1);
        UUID accepted = city.awaitOffer(order, store);

        overlap(accepted, () -> pos.post("/v1/offers/" + accepted + "/accept"), () -> declineAsSoldOut(declined));

        assertThat(isBeforeTheWriteOff("answered_at", order)).isTrue();
        assertThat(city.stockOf(store, "milk")).isEqualTo("1/1/1");
        pickUp(order, tick());
        awaitStock("milk", "0/0/0");
    }

    @Test
    @Tag("extended")
    void aWriteOffIsDatedAfterAnOfferThatOvertookIt() throws Exception {
        city.stock(store, "milk", 5);
        UUID declined = city.awaitOffer(city.place("milk", 1), store);

        UUID overtaking = overlap(declined, () -> declineAsSoldOut(declined), () -> {
            UUID order = city.place("milk", 1);
            city.awaitOffer(order, store);
            return order;
        });

        assertThat(isBeforeTheWriteOff("offered_at", overtaking)).isTrue();
    }

    /// Holds up a response to the offer inside its transaction, and returns the result of what happens meanwhile.
    private <T> T overlap(UUID offer, Callable<ApiResponse> respond, Callable<T> meanwhile) throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                var connection = database.getConnection()) {
            connection.setAutoCommit(false);
            int holder = JdbcClient.create(new SingleConnectionDataSource(connection, true))
                    .sql("SELECT pg_backend_pid() FROM offer WHERE id = ? FOR UPDATE")
                    .param(offer)
                    .query(Integer.class)
                    .single();
            var response = threads.submit(respond);
            Awaitility.await()
                    .until(() -> JdbcClient.create(database)
                            .sql("SELECT count(*) > 0 FROM pg_stat_activity WHERE ? = ANY (pg_blocking_pids(pid))")
                            .param(holder)
                            .query(Boolean.class)
                            .single());
            T result = meanwhile.call();
            connection.rollback();
            assertThat(response.get().status()).isEqualTo(200);
            return result;
        }
    }

    private ApiResponse declineAsSoldOut(UUID offer) {
        return pos.post("/v1/offers/" + offer + "/decline", Map.of("reason", "item_sold_out"));
    }

    private boolean isBeforeTheWriteOff(String offerColumn, UUID order) {
        return JdbcClient.create(database)
                .sql("""
                SELECT offer.%s < movement.at FROM offer JOIN stock_movement movement USING (store_id)
                 WHERE offer.order_id = ? AND movement.kind = 'missing'
                """.formatted(offerColumn))
                .param(order)
                .query(Boolean.class)
                .single();
    }

    private UUID readyBag() {
        city.stock(store, "milk", 10);
        UUID order = city.place("milk", 3);
        String offer = "/v1/offers/" + city.awaitOffer(order, store);
        pos.post(offer + "/accept");
        pos.post(offer + "/ready");
        return order;
    }

    private String offerOfMilkAndBuns(boolean changeable) {
        city.stock(store, "milk", 10);
        city.stock(store, "bun", 10);
        UUID order = city.place(List.of(city.line(1, "milk", 2, changeable), city.line(2, "bun", 1, changeable)));
        return "/v1/offers/" + city.awaitOffer(order, store);
    }

    private Instant tick() {
        clock.advance(Duration.ofSeconds(1));
        return clock.instant();
    }

    private void pickUp(UUID order, Instant at) {
        UUID delivery = UUID.randomUUID();
        events.send(
                "/dispatch-service",
                "delivery.picked_up.v1",
                delivery,
                4,
                Map.of(
                        "deliveryId",
                        delivery.toString(),
                        "orderId",
                        order.toString(),
                        "at",
                        at.toString(),
                        "courierId",
                        UUID.randomUUID().toString()));
    }

    private void complete(UUID order) {
        tick();
        city.complete(order, store);
        city.awaitRouting(order, "completed");
    }

    private void count(String sku, int quantity, Instant at) {
        ApiResponse answer =
                pos.post(path + "/items/" + sku + "/counts", Map.of("quantity", quantity, "countedAt", at.toString()));
        assertThat(answer.status()).as(answer.body()).isEqualTo(201);
    }

    private void awaitStock(String sku, String stock) {
        Awaitility.await()
                .pollInterval(Duration.ofMillis(20))
                .untilAsserted(() -> assertThat(city.stockOf(store, sku)).isEqualTo(stock));
    }

    private List<String> missing() {
        return pos.get(path + "/items")
                .json()
                .path("items")
                .valueStream()
                .filter(item -> item.has("missingSince"))
                .map(item -> item.path("sku").asString())
                .toList();
    }
}
