package io.yike.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.id.Ids;
import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.kit.retention.DetailPurge;
import io.yike.kit.retention.DetailRetention;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.LongHistory;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.ServiceTest;
import io.yike.store.indexing.StoreIndex;
import io.yike.store.inventory.ReserveStock;
import io.yike.store.routing.Routings;
import io.yike.store.routing.domain.Offer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/// Lists do not read old orders, and stock stays right when their details are purged.
@ServiceTest
class HistoryIT {

    private static final String COPY = "md5('order ' || n)";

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
    private TransactionTemplate transactions;

    @Autowired
    private Ids ids;

    @Autowired
    private Routings routings;

    @Autowired
    private ReserveStock stock;

    @Autowired
    private DetailRetention retention;

    @Autowired
    private DetailPurge purge;

    private StoreFixtures city;
    private UUID store;

    @BeforeEach
    void createStore() {
        city = new StoreFixtures(api, events, clock, index);
        store = city.store("Store", 200, profile -> profile.put("autoAccept", true));
        city.stock(store, "milk", 10);
    }

    @Test
    void noOfferListScansOldOrders() {
        UUID orderId = completed();
        String original = "order_id = '" + orderId + "'";
        LongHistory.within(transactions, jdbc, history -> {
            history.copy("routing", original, "'order_id', " + COPY);
            history.copy(
                    "offer",
                    original,
                    "'id', gen_random_uuid(), 'order_id', " + COPY
                            + ", 'number', null, 'offered_at', t.offered_at - ago");
            history.copy("stock_movement", original, "'order_id', " + COPY + ", 'at', t.at - ago");
            var longAgo = new Cursor(clock.instant().minus(Duration.ofDays(200)), orderId);

            history.isNotReadBy("a late page", () -> routings.listOffered(store, null, null, longAgo, 21));
            history.isNotReadBy("an order", () -> routings.listOffered(store, null, orderId, null, 21));
            for (Offer.State state : Offer.State.values()) {
                history.isNotReadBy(state.name(), () -> routings.listOffered(store, state, null, null, 21));
            }
            history.isNotReadBy(
                    "a late pickup",
                    () -> stock.pickedUpLate(orderId, store, Map.of("milk", 1), clock.instant(), clock.instant()));
        });
    }

    @Test
    void aPurgedOrderDoesNotComeBackAndTheStockStays() {
        UUID old = completed();
        UUID returned = accepted();
        city.leaveUncollected(returned, store);
        clock.advance(Duration.ofDays(31));
        Instant countedAt = clock.instant();
        clock.advance(Duration.ofSeconds(1));
        UUID recent = completed();

        Awaitility.await("the hourly job")
                .until(() -> jdbc.sql("select due > ? from deadline where kind = 'purge-details'")
                        .param(Row.utc(countedAt))
                        .query(Boolean.class)
                        .single());
        assertThat(rowsOf(old)).as("kept by default").isEqualTo(3);

        retention.purge(purge, Duration.ofDays(30));

        assertThat(rowsOf(old)).isZero();
        assertThat(rowsOf(recent)).isEqualTo(3);
        assertThat(rowsOf(returned)).as("its bag is not restocked").isEqualTo(3);
        assertThat(city.operator().get("/v1/routings/" + old).status()).isEqualTo(404);

        place(old);
        city.complete(old, store);
        city.cancel(old);
        Awaitility.await().until(() -> count("inbox_event where outcome = 'ignored' and subject = ?::text", old) == 4);
        assertThat(rowsOf(old)).isZero();
        assertThat(city.stockOf(store, "milk")).isEqualTo("7/0/0");

        city.pos(store)
                .post(
                        "/v1/stores/" + store + "/imports",
                        "sku,onHand,countedAt\nmilk,20," + countedAt + "\n",
                        "text/csv");
        assertThat(city.stockOf(store, "milk"))
                .as("the count less the later sale")
                .isEqualTo("19/0/0");
    }

    private void place(UUID orderId) {
        city.sendEvent("order.placed.v1", orderId, 1, city.placed(orderId, List.of(city.line(1, "milk", 1, false))));
        city.authorise(orderId, clock.instant().plus(Duration.ofMinutes(10)));
    }

    private UUID accepted() {
        UUID orderId = ids.next();
        place(orderId);
        city.awaitRouting(orderId, "accepted");
        return orderId;
    }

    private UUID completed() {
        UUID orderId = accepted();
        city.complete(orderId, store);
        city.awaitRouting(orderId, "completed");
        return orderId;
    }

    private long rowsOf(UUID orderId) {
        return List.of("routing", "offer", "stock_movement").stream()
                .mapToLong(table -> count(table + " where order_id = ?", orderId))
                .sum();
    }

    private long count(String rows, UUID orderId) {
        return jdbc.sql("select count(*) from " + rows)
                .param(orderId)
                .query(Long.class)
                .single();
    }
}
