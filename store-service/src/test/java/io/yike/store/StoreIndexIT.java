package io.yike.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.SecondInstance;
import io.yike.kit.testing.ServiceTest;
import io.yike.store.indexing.ChangeLog;
import io.yike.store.indexing.ChangeLog.Change;
import io.yike.store.indexing.ChangeLog.Changes;
import io.yike.store.indexing.StoreIndex;
import io.yike.store.ranking.StoreMap;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/// Every instance's index converges on the database, in whatever order transactions commit.
@ServiceTest
class StoreIndexIT {

    @Autowired
    private ApiClient api;

    @Autowired
    private EventSender events;

    @Autowired
    private MutableClock clock;

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    private TransactionTemplate transactions;

    @Autowired
    private StoreIndex index;

    @Autowired
    private ChangeLog log;

    @Autowired
    private DataSource database;

    @Autowired
    private MeterRegistry meters;

    @Autowired
    private ConfigurableEnvironment environment;

    private StoreFixtures city;

    @BeforeEach
    void createFixtures() {
        city = new StoreFixtures(api, events, clock, index);
    }

    /// The transaction that started first commits last, after the index has applied the later ones.
    @Test
    void aChangeThatCommitsLateIsNotSkipped() {
        UUID store = city.store("Store", 0);
        city.stock(store, "milk", 5);
        city.stock(store, "bread", 5);

        transactions.executeWithoutResult(_ -> {
            jdbc.sql("UPDATE item SET on_hand = 7 WHERE store_id = :store AND sku = 'milk'")
                    .param("store", store)
                    .update();
            for (int pieces = 6; pieces < 9; pieces++) {
                int counted = pieces;
                CompletableFuture.runAsync(() -> {
                            city.stock(store, "bread", counted);
                            index.catchUp();
                        })
                        .join();
            }
            assertThat(available(index, store, "bread")).isEqualTo(8);
            assertThat(available(index, store, "milk")).isEqualTo(5);
        });
        index.catchUp();

        assertThat(available(index, store, "milk")).isEqualTo(7);
    }

    /// Transaction ids are shared by the whole PostgreSQL server, so a long transaction in any database could have
    /// this effect.
    @Test
    void aLongTransactionDoesNotMakeOtherChangesBeReadAgain() throws SQLException {
        UUID store = city.store("Store", 0);
        try (Connection other = database.getConnection();
                Statement statement = other.createStatement()) {
            other.setAutoCommit(false);
            statement.execute("SELECT pg_current_xact_id()");
            var before = log.readAll(new StoreMap());
            city.stock(store, "milk", 5);

            Changes first = log.since(before);
            Changes second = log.since(first.revision());

            assertThat(first.entries()).extracting(Change::storeId).contains(store);
            assertThat(second.entries()).doesNotContainAnyElementsOf(first.entries());
            other.rollback();
        }
    }

    @Test
    void reportsItsItemsAndItsCapacity() {
        UUID store = city.store("Store", 0);
        index.catchUp();
        double before = meters.get("yike.store.index.items").gauge().value();

        city.stock(store, "milk", 5);
        city.stock(store, "bread", 5);
        index.catchUp();

        assertThat(meters.get("yike.store.index.items").gauge().value()).isEqualTo(before + 2);
        assertThat(meters.get("yike.store.index.capacity").gauge().value())
                .isEqualTo(before + 2 + (double) index.map().freeCapacity());
    }

    /// The transaction updates the index while its own change is uncommitted, then changes more and commits.
    @Test
    void pollingInsideATransactionDoesNotSkipItsLaterChanges() {
        UUID store = city.store("Store", 0);
        city.stock(store, "milk", 5);

        transactions.executeWithoutResult(_ -> {
            set(store, 6);
            CompletableFuture.runAsync(() -> city.stock(store, "bread", 1)).join();
            index.catchUp();
            set(store, 7);
        });
        index.catchUp();

        assertThat(available(index, store, "milk")).isEqualTo(7);
    }

    @Test
    void aNewInstanceLoadsEverythingAndFollowsChanges() {
        UUID store = city.store("Store", 0);
        city.stock(store, "milk", 5);

        try (SecondInstance second = SecondInstance.start(StoreServiceApplication.class, environment)) {
            StoreIndex replica = second.bean(StoreIndex.class);
            assertThat(available(replica, store, "milk")).isEqualTo(5);
            assertThat(replica.map().size()).isEqualTo(index.map().size());

            city.stock(store, "milk", 9);

            Awaitility.await()
                    .atMost(Duration.ofSeconds(5))
                    .until(() -> available(replica, store, "milk") == 9 && available(index, store, "milk") == 9);
        }
    }

    private void set(UUID store, int pieces) {
        jdbc.sql("UPDATE item SET on_hand = :pieces WHERE store_id = :store AND sku = 'milk'")
                .param("pieces", pieces)
                .param("store", store)
                .update();
    }

    private static int available(StoreIndex of, UUID store, String sku) {
        return of.map()
                .find(store)
                .flatMap(indexedStore -> Optional.ofNullable(indexedStore.find(sku)))
                .orElseThrow()
                .available();
    }
}
