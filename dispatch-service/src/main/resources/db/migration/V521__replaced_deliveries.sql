CREATE INDEX CONCURRENTLY IF NOT EXISTS delivery_replaced ON delivery (former_order_id) WHERE former_order_id IS NOT NULL;
