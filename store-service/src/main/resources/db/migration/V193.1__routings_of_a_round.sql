CREATE INDEX CONCURRENTLY IF NOT EXISTS routing_of_round ON routing (round_id) WHERE round_id IS NOT NULL;
