CREATE INDEX CONCURRENTLY IF NOT EXISTS collection_job_collected ON recycling_job (ended_at) WHERE state = 'collected';
