CREATE INDEX CONCURRENTLY IF NOT EXISTS bin_of_point ON recycling_bin (point_id);
CREATE INDEX CONCURRENTLY IF NOT EXISTS collection_job_open ON recycling_job (point_id) WHERE state = 'open';
DROP INDEX CONCURRENTLY IF EXISTS collection_job_per_point;
