-- What earlier imports said, as keyed hashes, so that an old file does not undo a later decision.
CREATE TABLE import_secret (
    secret     uuid PRIMARY KEY DEFAULT gen_random_uuid(),
    -- Imports before this time left no hashes.
    created_at timestamptz NOT NULL DEFAULT now()
);
INSERT INTO import_secret DEFAULT VALUES;

-- The record that a row of a list was. It is null after the record's erasure.
CREATE TABLE imported_row (
    list      text NOT NULL,
    row_hash  uuid NOT NULL,
    record_id text,
    PRIMARY KEY (list, row_hash)
);
CREATE INDEX imported_row_by_record ON imported_row (record_id);

-- The hashes of each field's name and of its last imported value, in turn.
CREATE TABLE imported_record (
    list      text  NOT NULL,
    record_id text  NOT NULL,
    hashes    bytea NOT NULL,
    PRIMARY KEY (list, record_id)
);
CREATE INDEX imported_record_by_record ON imported_record (record_id);
