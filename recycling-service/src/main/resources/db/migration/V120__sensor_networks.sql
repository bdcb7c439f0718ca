-- A network server that reports for fill-level sensors. Its secret is derived from secret_id and is not stored.
CREATE TABLE sensor_network (
    network_id          uuid PRIMARY KEY,
    name                text NOT NULL CHECK (length(name) BETWEEN 1 AND 80),
    preset              text NOT NULL,
    mapping             jsonb NOT NULL,
    stale_after_minutes integer NOT NULL CHECK (stale_after_minutes BETWEEN 5 AND 10080),
    secret_id           uuid NOT NULL,
    version             integer NOT NULL DEFAULT 1,
    created_at          timestamptz NOT NULL,
    removed_at          timestamptz,
    last_message_at     timestamptz,
    last_outcome        text,
    last_body           text,
    CHECK (num_nulls(last_message_at, last_outcome, last_body) IN (0, 3))
);

-- Devices that have reported but are connected to no bin.
CREATE TABLE unknown_sensor (
    network_id           uuid NOT NULL REFERENCES sensor_network,
    external_id          text NOT NULL,
    message_count        bigint NOT NULL CHECK (message_count > 0),
    last_message_at      timestamptz NOT NULL,
    distance_millimetres double precision,
    PRIMARY KEY (network_id, external_id)
);

ALTER TABLE device
    ADD COLUMN network_id uuid,
    ADD COLUMN external_id text,
    ADD COLUMN empty_millimetres integer,
    ADD COLUMN full_millimetres integer;

ALTER TABLE device
    ADD CONSTRAINT device_network FOREIGN KEY (network_id) REFERENCES sensor_network NOT VALID,
    ADD CONSTRAINT device_external_id
        CHECK ((network_id IS NULL) = (external_id IS NULL) AND external_id = lower(external_id)) NOT VALID,
    ADD CONSTRAINT device_distances
        CHECK ((empty_millimetres IS NULL) = (full_millimetres IS NULL)
            AND full_millimetres >= 0 AND empty_millimetres > full_millimetres) NOT VALID;
