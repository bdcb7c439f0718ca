-- Events that the broker has confirmed. An event that waits in a queue is in no other table, so a backup needs these.
CREATE TABLE outbox_published (
    published_at timestamptz NOT NULL,
    id           uuid        NOT NULL,
    position     bigint      NOT NULL,
    partition    smallint    NOT NULL,
    type         text        NOT NULL,
    subject      text        NOT NULL,
    sequence     bigint      NOT NULL,
    occurred_at  timestamptz NOT NULL,
    data         text        NOT NULL,
    traceparent  text,
    request_id   text,
    PRIMARY KEY (published_at, id)
);

-- When this database was restored, and when its service first ran afterwards.
CREATE TABLE database_restore (
    id          uuid        PRIMARY KEY DEFAULT gen_random_uuid(),
    restored_at timestamptz NOT NULL DEFAULT now(),
    resumed_at  timestamptz
);

-- Call once in every database after a restore, before the services start. Calling it again does no harm.
-- Moves the published events back into the outbox, in their original order, and returns their number.
-- A service adds steps of its own as functions without arguments whose names start with `after_restore_`.
CREATE FUNCTION after_restore() RETURNS bigint LANGUAGE plpgsql AS $$
DECLARE
    events bigint;
    step   regproc;
BEGIN
    WITH published AS (DELETE FROM outbox_published RETURNING *)
    INSERT INTO outbox_event (id, position, partition, type, subject, sequence, occurred_at, data, traceparent, request_id)
    OVERRIDING SYSTEM VALUE
    SELECT id, position, partition, type, subject, sequence, occurred_at, data, traceparent, request_id FROM published
    ON CONFLICT (id) DO NOTHING;
    GET DIAGNOSTICS events = ROW_COUNT;

    INSERT INTO database_restore DEFAULT VALUES;

    FOR step IN
        SELECT pg_proc.oid FROM pg_proc JOIN pg_namespace ON pg_namespace.oid = pronamespace
        WHERE nspname = current_schema() AND starts_with(proname, 'after_restore_') AND pronargs = 0
        ORDER BY proname
    LOOP
        EXECUTE format('SELECT %s()', step);
    END LOOP;
    RETURN events;
END $$;
