CREATE INDEX CONCURRENTLY IF NOT EXISTS lock_code_problem ON lock_code (resource_id) WHERE problem IS NOT NULL;
