package io.yike.store.assortment;

import io.yike.kit.jdbc.Row;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads the photos and descriptions of the items on a page. The index has neither, because they are
/// never searched.
@Repository
class ItemDetails {

    private final JdbcClient jdbc;

    ItemDetails(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    record Details(
            @Nullable UUID photoId,
            @Nullable String text,
            @Nullable String secondText) {

        static final Details NONE = new Details(null, null, null);
    }

    Map<ItemKey, Details> of(Collection<ItemKey> items) {
        Map<ItemKey, Details> details = new HashMap<>();
        if (!items.isEmpty()) {
            jdbc.sql("""
                            SELECT store_id, sku, photo_id, details, second_details
                              FROM unnest(CAST(:stores AS uuid[]), CAST(:skus AS text[])) AS shown (store_id, sku)
                              JOIN item USING (store_id, sku)""")
                    .param(
                            "stores",
                            items.stream().map(key -> key.storeId().toString()).toArray(String[]::new))
                    .param("skus", items.stream().map(ItemKey::sku).toArray(String[]::new))
                    .query(Row.to(row -> Map.entry(
                            new ItemKey(row.uuid("store_id"), row.text("sku")),
                            new Details(
                                    row.findUuid("photo_id").orElse(null),
                                    row.findText("details").orElse(null),
                                    row.findText("second_details").orElse(null)))))
                    .list()
                    .forEach(entry -> details.put(entry.getKey(), entry.getValue()));
        }
        return details;
    }

    /// Whether a confirmed store that is not retired shows the photo on an item that is on sale.
    boolean isPublic(UUID photoId) {
        return jdbc.sql("""
                        SELECT EXISTS (SELECT FROM item JOIN store ON store.id = item.store_id
                                        WHERE photo_id = :photo AND on_sale AND confirmed_by IS NOT NULL
                                          AND standing <> 'retired')""").param("photo", photoId).query(Boolean.class).single();
    }
}
