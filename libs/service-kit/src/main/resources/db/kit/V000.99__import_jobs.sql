-- The progress and the end of recent imports, so that a client finds them after a lost connection.
CREATE TABLE import_job (
    client  text        NOT NULL,
    key     text        NOT NULL,
    done    bigint      NOT NULL DEFAULT 0,
    total   bigint      NOT NULL DEFAULT 0,
    -- The figures of the response; null until the import has finished.
    summary text,
    seen_at timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (client, key)
);
