-- The jobs that the latest plan expects a crew to collect after unloading. Each plan replaces all rows.
CREATE TABLE later_job (
    job_id      uuid PRIMARY KEY REFERENCES recycling_job ON DELETE CASCADE,
    crew_id     uuid NOT NULL REFERENCES crew ON DELETE CASCADE,
    load        integer NOT NULL CHECK (load > 0),
    expected_at timestamptz NOT NULL
);
