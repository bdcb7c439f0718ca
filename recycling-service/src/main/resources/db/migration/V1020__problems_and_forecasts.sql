ALTER TABLE recycling_point ADD COLUMN residents_only boolean NOT NULL DEFAULT false;

ALTER TABLE stop
    -- When the crew got the stop.
    ADD COLUMN assigned_at timestamptz,
    -- What the crew found at a point.
    ADD COLUMN problem text,
    ADD COLUMN problem_closed_at timestamptz;

-- The time of the reading that a forecast starts from.
ALTER TABLE bin_forecast ADD COLUMN reading_at timestamptz;

-- Each bin gets a new forecast only with its next reading, so that the upgrade sends no crew. A forecast that was too
-- far ahead for a job is dropped. Both tables have at most one row for each bin.
INSERT INTO bin_forecast AS known (bin_id, reading_at, computed_at)
SELECT bin_id, filled_at, filled_at FROM bin_state WHERE filled_at IS NOT NULL
ON CONFLICT (bin_id) DO UPDATE SET reading_at = excluded.reading_at,
    full_at = CASE WHEN known.bin_id IN (
        SELECT bin_id FROM collection_job_bin JOIN recycling_job USING (job_id) WHERE state = 'open'
    ) THEN known.full_at END;
