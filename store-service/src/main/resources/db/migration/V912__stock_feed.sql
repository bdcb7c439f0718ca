CREATE INDEX CONCURRENTLY IF NOT EXISTS stock_movement_feed ON stock_movement (store_id, feed_position, id);
CREATE UNIQUE INDEX CONCURRENTLY IF NOT EXISTS an_adjustment_counts_once
    ON stock_movement (store_id, sku, kind, reference) WHERE reference IS NOT NULL;
