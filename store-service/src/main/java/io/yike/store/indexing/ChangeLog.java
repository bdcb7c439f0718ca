package io.yike.store.indexing;

import static io.yike.kit.wire.WireValues.constantOrNull;

import io.yike.kit.jdbc.Row;
import io.yike.payments.Money;
import io.yike.store.ranking.Label;
import io.yike.store.ranking.Reduction;
import io.yike.store.ranking.ShelfItem;
import io.yike.store.ranking.StoreMap;
import io.yike.store.registering.Stores;
import io.yike.store.registering.domain.Capability;
import io.yike.store.registering.domain.Licence;
import io.yike.store.registering.domain.Store;
import io.yike.store.restrictions.CategorySetting;
import io.yike.store.restrictions.RestrictedCategories;
import io.yike.store.restrictions.RestrictionRules;
import io.yike.store.restrictions.StoreCategories;
import java.sql.SQLException;
import java.time.Instant;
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

    /// A placeholder is the item that a counter order has created for an unknown SKU. Buyers do not see it.
    private static final String ITEM_COLUMNS = """
            SELECT item.store_id, item.sku, item.name, item.category, item.picture, item.price_amount, item.price_currency,
                   item.capability, item.licence, item.on_sale, item.missing_since IS NOT NULL AS missing, item.on_hand,
                   item.second_name, item.size, item.keywords, item.kept, item.special_until, item.sold_out_until,
                   CASE WHEN item.special_amount = item.price_amount AND item.lowest_amount > item.price_amount
                        THEN least(item.lowest_amount, item.regular_amount) END AS former_amount,
                   item.name = item.sku AND item.counted_at IS NULL AND item.on_hand = item.reserved AS placeholder,
                   item.reserved, item.unit_grams, concat_ws(' ', item.barcode, item.other_barcodes) AS barcodes,
            """ + StoreCategories.COLUMNS;

    private static final String WITH_CATEGORY =
            " LEFT JOIN store_category ON store_category.store_id = item.store_id AND store_category.category = item.category ";

    /// Selects the current revision. The reader's own transaction counts as running, because it may write more.
    private static final String REVISION = """
            SELECT CAST(CAST(pg_snapshot_xmax(pg_current_snapshot()) AS text) AS bigint) AS next,
                   CAST(ARRAY(SELECT pg_snapshot_xip(pg_current_snapshot())
                              UNION ALL SELECT pg_current_xact_id_if_assigned()) AS text) AS running
            """;

    /// The fetch size, which limits how many item rows are in memory at once.
    private static final int FETCH_SIZE = 1_000;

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

    /// A position in the change log: every transaction with an id below `next` had ended, except those in
    /// `running`.
    ///
    /// @param running transaction ids, as an array literal
    public record Revision(long next, String running) {}

    /// The result of one poll of the change log.
    ///
    /// @param revision the revision from which the next poll continues
    public record Changes(Revision revision, Set<Change> entries) {}

    /// What one transaction changed about a store.
    ///
    /// @param ofItems false for the store itself or its offers
    public record Change(String transaction, UUID storeId, boolean ofItems) {}

    /// Loads all stores and items into the map, and returns the revision from which polling continues.
    public Revision readAll(StoreMap into) {
        Revision revision = oneSnapshot.execute(_ -> {
            Revision snapshot =
                    jdbc.sql(REVISION).query(Row.to(ChangeLog::revision)).single();
            jdbc.sql(STORES).query(Row.to(this::storeRow)).list().forEach(store -> store.put(into));
            into.pack();
            loadItems(jdbc.sql(ITEM_COLUMNS + "FROM item" + WITH_CATEGORY), into);
            return snapshot;
        });
        return Objects.requireNonNull(revision);
    }

    /// Returns the changes that were committed after the revision.
    public Changes since(Revision revision) {
        List<PollRow> rows = jdbc.sql("WITH revision AS MATERIALIZED (" + REVISION + """
                        )
                        SELECT revision.next, revision.running,
                               CAST(change.xid AS text) AS xid, change.store_id, change.skus IS NOT NULL AS of_items
                          FROM revision
                          LEFT JOIN index_change AS change
                            ON change.xid >= CAST(:next AS xid8) OR change.xid = ANY (CAST(:running AS xid8[]))""")
                .param("next", Long.toString(revision.next()))
                .param("running", revision.running())
                .query(Row.to(row ->
                        new PollRow(revision(row), row.findUuid("store_id").isEmpty() ? null : change(row))))
                .list();
        Set<Change> entries = new HashSet<>();
        for (PollRow row : rows) {
            if (row.change() != null) {
                entries.add(row.change());
            }
        }
        return new Changes(rows.getFirst().revision(), entries);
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
                    .query(Row.to(this::storeRow))
                    .list()
                    .forEach(store -> store.put(into));
        }
        String[] ofItems = changes.stream()
                .filter(Change::ofItems)
                .map(Change::transaction)
                .distinct()
                .toArray(String[]::new);
        if (ofItems.length > 0) {
            // Join on equal columns only. Otherwise a plan that PostgreSQL cached while there were few items would
            // compare each of 100,000 new items with each changed SKU.
            loadItems(jdbc.sql(ITEM_COLUMNS + """
                              FROM (SELECT DISTINCT change.store_id, named.sku
                                      FROM index_change AS change CROSS JOIN unnest(change.skus) AS named (sku)
                                     WHERE change.xid = ANY (CAST(:transactions AS xid8[]))) AS changed
                              JOIN item ON item.store_id = changed.store_id AND item.sku = changed.sku
                            """ + WITH_CATEGORY).param("transactions", ofItems), into);
        }
    }

    /// Reads the items of one store into a map that has the store.
    void readItems(UUID storeId, StoreMap into) {
        oneSnapshot.executeWithoutResult(_ -> loadItems(
                jdbc.sql(ITEM_COLUMNS + "FROM item" + WITH_CATEGORY + "WHERE item.store_id = :store")
                        .param("store", storeId),
                into));
    }

    private void loadItems(JdbcClient.StatementSpec items, StoreMap into) {
        RestrictionRules rules = restricted.rules();
        try (Stream<ItemRow> rows =
                items.withFetchSize(FETCH_SIZE).query(Row.to(row -> itemRow(row, rules))).stream()) {
            rows.forEach(item -> item.put(into));
        }
    }

    /// Deletes the log entries that are older than an hour, which every instance has long applied.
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

    private StoreRow storeRow(Row row) throws SQLException {
        return new StoreRow(stores.store(row), (int) row.number("open_orders"));
    }

    private static ItemRow itemRow(Row row, RestrictionRules rules) throws SQLException {
        String category = row.findText("category").orElse(null);
        CategorySetting setting = StoreCategories.setting(row);
        String barcodes = row.text("barcodes");
        Instant soldOutUntil =
                row.flag("missing") ? row.findInstant("sold_out_until").orElse(null) : null;
        int available =
                row.flag("missing") && soldOutUntil == null ? 0 : row.integer("on_hand") - row.integer("reserved");
        return new ItemRow(
                row.uuid("store_id"),
                row.text("sku"),
                new ShelfItem(
                        row.flag("on_sale") && !row.flag("placeholder") && !setting.isHidden()
                                ? available
                                : ShelfItem.OFF_SALE,
                        new Money(row.number("price_amount"), row.text("price_currency")),
                        constantOrNull(
                                Capability.class, row.findText("capability").orElse(null)),
                        Label.of(
                                row.text("name"),
                                setting.shownAs() == null ? category : setting.shownAs(),
                                row.findText("picture").orElse(setting.picture()),
                                barcodes.isEmpty() ? List.of() : List.of(barcodes.split(" ", -1)),
                                new Label.Extras(
                                        row.findText("second_name").orElse(null),
                                        row.findText("size").orElse(null),
                                        row.findText("keywords").orElse(null))),
                        rules.of(
                                constantOrNull(
                                        Licence.class, row.findText("licence").orElse(null)),
                                category,
                                setting),
                        row.integer("unit_grams") > 0,
                        row.flag("kept"),
                        reduction(row),
                        soldOutUntil));
    }

    private static @Nullable Reduction reduction(Row row) throws SQLException {
        Long former = row.findNumber("former_amount").orElse(null);
        return former == null
                ? null
                : new Reduction(new Money(former, row.text("price_currency")), row.instant("special_until"));
    }

    private record StoreRow(Store store, int openOrders) {

        void put(StoreMap into) {
            into.put(store, openOrders);
        }
    }

    private record ItemRow(UUID storeId, String sku, ShelfItem item) {

        void put(StoreMap into) {
            into.put(storeId, sku, item);
        }
    }

    private record PollRow(Revision revision, @Nullable Change change) {}
}
