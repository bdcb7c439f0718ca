package io.yike.store.indexing;

import static io.yike.kit.wire.WireValues.constantOrNull;

import io.yike.kit.jdbc.Row;
import io.yike.payments.Money;
import io.yike.store.ranking.Label;
import io.yike.store.ranking.ShelfItem;
import io.yike.store.ranking.StoreMap;
import io.yike.store.registering.Stores;
import io.yike.store.registering.domain.Capability;
import io.yike.store.registering.domain.Licence;
import io.yike.store.registering.domain.Store;
import io.yike.store.restricting.RestrictedCategories;
import io.yike.store.restricting.RestrictionRules;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/// The log of changes to stores and items.
///
/// A revision is a PostgreSQL snapshot. The changes since then are those of the transactions that were running
/// or had not begun. So a late commit is not missed, and a long transaction holds back no other.
@Repository
public class ChangeLog {

    private static final String STORES = """
            SELECT store.*, (SELECT count(*) FROM offer
                              WHERE offer.store_id = store.id AND offer.state IN ('open', 'accepted')
                                AND offer.round_id IS NULL) AS open_orders
              FROM store
             WHERE store.confirmed_by IS NOT NULL
            """;

    private static final String SHELVED = """
            SELECT item.store_id, item.sku, item.name, item.category, item.picture, item.price_amount, item.price_currency,
                   item.capability, item.licence, item.on_sale, item.missing_since IS NOT NULL AS missing, item.on_hand,
                   item.second_name, item.size, item.keywords, item.kept,
                   item.reserved, item.unit_grams, concat_ws(' ', item.barcode, item.other_barcodes) AS barcodes
            """;

    /// A snapshot omits the reader's own transaction, which may write more.
    private static final String REVISION = """
            SELECT CAST(CAST(pg_snapshot_xmax(pg_current_snapshot()) AS text) AS bigint) AS next,
                   CAST(ARRAY(SELECT pg_snapshot_xip(pg_current_snapshot())
                              UNION ALL SELECT pg_current_xact_id_if_assigned()) AS text) AS running
            """;

    /// So many are in memory while a shelf is read.
    private static final int ITEMS_AT_ONCE = 1_000;

    private final JdbcClient jdbc;
    private final Stores stores;
    private final RestrictedCategories restricted;
    private final TransactionTemplate oneSnapshot;

    ChangeLog(
            JdbcClient jdbc, Stores stores, RestrictedCategories restricted, PlatformTransactionManager transactions) {
        this.jdbc = jdbc;
        this.stores = stores;
        this.restricted = restricted;
        this.oneSnapshot = new TransactionTemplate(transactions);
        this.oneSnapshot.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
        this.oneSnapshot.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        this.oneSnapshot.setReadOnly(true);
    }

    /// Every transaction below `next` had ended, except those in `running`.
    ///
    /// @param running transaction ids, as an array literal
    public record Revision(long next, String running) {}

    /// What changed.
    ///
    /// @param revision from which to go on
    public record Changes(Revision revision, Set<Change> named) {}

    /// What one transaction changed about a store.
    ///
    /// @param ofItems false for the store itself or its offers
    public record Change(String transaction, UUID storeId, boolean ofItems) {}

    /// Reads everything, and says from which revision to go on.
    public Revision readAll(StoreMap into) {
        Revision revision = oneSnapshot.execute(_ -> {
            Revision snapshot =
                    jdbc.sql(REVISION).query(Row.to(ChangeLog::revision)).single();
            jdbc.sql(STORES).query(Row.to(this::standing)).list().forEach(store -> store.put(into));
            into.pack();
            shelve(jdbc.sql(SHELVED + "FROM item"), into);
            return snapshot;
        });
        return Objects.requireNonNull(revision);
    }

    /// What was committed after that revision.
    public Changes since(Revision revision) {
        List<Look> rows = jdbc.sql("WITH revision AS MATERIALIZED (" + REVISION + """
                        )
                        SELECT revision.next, revision.running,
                               CAST(change.xid AS text) AS xid, change.store_id, change.skus IS NOT NULL AS of_items
                          FROM revision
                          LEFT JOIN index_change AS change
                            ON change.xid >= CAST(:next AS xid8) OR change.xid = ANY (CAST(:running AS xid8[]))""")
                .param("next", Long.toString(revision.next()))
                .param("running", revision.running())
                .query(Row.to(
                        row -> new Look(revision(row), row.findUuid("store_id").isEmpty() ? null : change(row))))
                .list();
        Set<Change> named = new HashSet<>();
        for (Look row : rows) {
            if (row.change() != null) {
                named.add(row.change());
            }
        }
        return new Changes(rows.getFirst().revision(), named);
    }

    /// Reads the changed stores and items again.
    public void read(Collection<Change> changes, StoreMap into) {
        String[] changed = changes.stream()
                .filter(change -> !change.ofItems())
                .map(change -> change.storeId().toString())
                .distinct()
                .toArray(String[]::new);
        if (changed.length > 0) {
            jdbc.sql(STORES + "AND store.id = ANY (CAST(:stores AS uuid[]))")
                    .param("stores", changed)
                    .query(Row.to(this::standing))
                    .list()
                    .forEach(store -> store.put(into));
        }
        String[] ofItems = changes.stream()
                .filter(Change::ofItems)
                .map(Change::transaction)
                .distinct()
                .toArray(String[]::new);
        if (ofItems.length > 0) {
            // Joined by equal columns only: a plan that PostgreSQL made while there were few items, and keeps, would
            // otherwise compare each of a hundred thousand new ones with each that was named.
            shelve(jdbc.sql(SHELVED + """
                              FROM (SELECT DISTINCT change.store_id, named.sku
                                      FROM index_change AS change CROSS JOIN unnest(change.skus) AS named (sku)
                                     WHERE change.xid = ANY (CAST(:transactions AS xid8[]))) AS changed
                              JOIN item ON item.store_id = changed.store_id AND item.sku = changed.sku
                            """).param("transactions", ofItems), into);
        }
    }

    /// Reads the items of one store into a map that has the store.
    void readItems(UUID storeId, StoreMap into) {
        oneSnapshot.executeWithoutResult(_ ->
                shelve(jdbc.sql(SHELVED + "FROM item WHERE store_id = :store").param("store", storeId), into));
    }

    private void shelve(JdbcClient.StatementSpec items, StoreMap into) {
        RestrictionRules rules = restricted.rules();
        try (Stream<Shelved> shelved =
                items.withFetchSize(ITEMS_AT_ONCE).query(Row.to(row -> shelved(row, rules))).stream()) {
            shelved.forEach(item -> item.put(into));
        }
    }

    /// Forgets what every replica has long taken in.
    public void prune() {
        jdbc.sql("DELETE FROM index_change WHERE at < now() - INTERVAL '1 hour'")
                .update();
    }

    private static Revision revision(Row row) throws SQLException {
        return new Revision(row.number("next"), row.text("running"));
    }

    private static Change change(Row row) throws SQLException {
        return new Change(row.text("xid"), row.uuid("store_id"), row.flag("of_items"));
    }

    private Standing standing(Row row) throws SQLException {
        return new Standing(stores.store(row), (int) row.number("open_orders"));
    }

    private static Shelved shelved(Row row, RestrictionRules rules) throws SQLException {
        String category = row.findText("category").orElse(null);
        String barcodes = row.text("barcodes");
        int available = row.flag("missing") ? 0 : row.integer("on_hand") - row.integer("reserved");
        return new Shelved(
                row.uuid("store_id"),
                row.text("sku"),
                new ShelfItem(
                        row.flag("on_sale") ? available : ShelfItem.OFF_SALE,
                        new Money(row.number("price_amount"), row.text("price_currency")),
                        constantOrNull(
                                Capability.class, row.findText("capability").orElse(null)),
                        Label.of(
                                row.text("name"),
                                category,
                                row.findText("picture").orElse(null),
                                barcodes.isEmpty() ? List.of() : List.of(barcodes.split(" ", -1)),
                                new Label.Extras(
                                        row.findText("second_name").orElse(null),
                                        row.findText("size").orElse(null),
                                        row.findText("keywords").orElse(null))),
                        rules.of(
                                constantOrNull(
                                        Licence.class, row.findText("licence").orElse(null)),
                                category),
                        row.integer("unit_grams") > 0,
                        row.flag("kept")));
    }

    private record Standing(Store store, int openOrders) {

        void put(StoreMap into) {
            into.put(store, openOrders);
        }
    }

    private record Shelved(UUID storeId, String sku, ShelfItem item) {

        void put(StoreMap into) {
            into.put(storeId, sku, item);
        }
    }

    private record Look(Revision revision, @Nullable Change change) {}
}
