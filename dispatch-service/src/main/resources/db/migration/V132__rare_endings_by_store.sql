-- Without it, a list of one store's cancelled deliveries reads all its deliveries, or all cancelled ones.
CREATE INDEX CONCURRENTLY IF NOT EXISTS delivery_of_store_not_delivered
    ON delivery (store_id, state, created_at DESC, delivery_id DESC) WHERE state IN ('returned', 'cancelled');
