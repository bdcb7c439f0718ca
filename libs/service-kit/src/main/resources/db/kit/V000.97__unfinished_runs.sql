-- The runs that began and have not ended, and when the latest of them was last known to be alive.
ALTER TABLE deadline ADD COLUMN unfinished_runs integer NOT NULL DEFAULT 0;
ALTER TABLE deadline ADD COLUMN alive_at timestamptz;
