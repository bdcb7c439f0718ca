package io.yike.drills.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
class StockSnapshotTest {

    private static final String STORE = "01937f3c-0000-7000-8000-000000000001";

    @Test
    void comparesTheStockWithItsMovements() throws Exception {
        try (var databases = ServiceDatabases.start()) {
            databases.plant("store-service", item("tea", 20) + item("milk", 9) + moved("tea", -3));
            StockSnapshot before;
            try (var stores = databases.open("store-service")) {
                before = StockSnapshot.take(stores);
            }

            databases.plant("store-service", moved("tea", -2) + "update item set on_hand = 18 where sku = 'tea';");
            try (var stores = databases.open("store-service")) {
                assertThat(before.check(stores).violations()).isEmpty();
                assertThat(before.check(stores).rowsChecked()).isEqualTo(2);
            }

            // A further sale is recorded, but the stock does not fall.
            databases.plant("store-service", moved("tea", -2));
            try (var stores = databases.open("store-service")) {
                assertThat(before.check(stores).violations())
                        .containsExactly("of item " + STORE + "/tea there were 20, 4 left, and there are 18");
            }

            databases.plant("store-service", "update item set uncounted = true where sku = 'tea';");
            try (var stores = databases.open("store-service")) {
                assertThat(before.check(stores).violations()).isEmpty();
            }
            databases.plant("store-service", "update item set uncounted = false;");

            // A recount replaces the expected stock, so the item is left out.
            databases.plant("store-service", "update item set on_hand = 99, counted_at = now() where sku = 'tea';");
            try (var stores = databases.open("store-service")) {
                assertThat(before.check(stores).violations()).isEmpty();
                assertThat(before.check(stores).rowsChecked()).isEqualTo(1);
            }
        }
    }

    @Test
    void allowsASaleBeyondTheStockOnlyForAnOfferThatWasOpenAtAWriteOff() throws Exception {
        try (var databases = ServiceDatabases.start()) {
            for (var sku : List.of("open", "overlap", "late", "hidden", "accepted")) {
                databases.plant("store-service", item(sku, 5));
            }
            StockSnapshot before;
            try (var stores = databases.open("store-service")) {
                before = StockSnapshot.take(stores);
            }

            databases.plant("store-service", moved("open", -5, "missing") + soldOne("open", -10, 1));
            // store-service's StockLeavesIT shows that an acceptance during a write-off leaves these rows.
            databases.plant("store-service", moved("overlap", -5, "missing") + soldOne("overlap", -10, -1));
            // Offered after the write-off: alone, and beside an accepted order whose piece was kept.
            databases.plant("store-service", moved("late", -5, "missing") + soldOne("late", 1, 2));
            databases.plant(
                    "store-service",
                    moved("hidden", -4, "missing") + soldOne("hidden", 1, 2) + soldOne("hidden", -10, -1));
            // The write-off took the piece of an order that was accepted long before.
            databases.plant("store-service", moved("accepted", -5, "missing") + soldOne("accepted", -100, -90));
            databases.plant("store-service", "update item set on_hand = 0;");

            try (var stores = databases.open("store-service")) {
                assertThat(before.check(stores).violations())
                        .containsExactlyInAnyOrderElementsOf(Stream.of("late", "hidden", "accepted")
                                .map(sku -> "of item " + STORE + "/" + sku + " there were 5, 6 left, and there are 0")
                                .toList());
            }
        }
    }

    /// The times are seconds from now.
    private static String soldOne(String sku, int offeredAt, int answeredAt) {
        return """
                with accepted as (
                    insert into offer (id, order_id, store_id, attempt, state, automatic, lines, travel_seconds,
                        courier_seconds, offered_at, answered_at, promise_at)
                    values (gen_random_uuid(), gen_random_uuid(), '%s', 1, 'completed', false, '[]', 60, 60,
                        now() + interval '%s s', now() + interval '%s s', now())
                    returning store_id, order_id)
                insert into stock_movement (store_id, sku, at, delta, kind, order_id)
                select store_id, '%s', now(), -1, 'sold', order_id from accepted;
                """.formatted(STORE, offeredAt, answeredAt, sku);
    }

    private static String item(String sku, int onHand) {
        return """
                insert into item values ('%s', '%s', 'Item', 500, 'CNY', null, null, %d, 0, 0, null, now());
                """.formatted(STORE, sku, onHand);
    }

    private static String moved(String sku, int delta) {
        return moved(sku, delta, "sold");
    }

    private static String moved(String sku, int delta, String kind) {
        return """
                insert into stock_movement (store_id, sku, at, delta, kind) values ('%s', '%s', now(), %d, '%s');
                """.formatted(STORE, sku, delta, kind);
    }
}
