CREATE INDEX CONCURRENTLY IF NOT EXISTS stop_with_open_problem ON stop (job_id)
    WHERE problem IS NOT NULL AND problem_closed_at IS NULL;
