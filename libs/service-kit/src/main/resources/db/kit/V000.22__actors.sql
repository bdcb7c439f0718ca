-- The role that caused an event. Null if it is unknown, as in the events of earlier releases.
ALTER TABLE outbox_event ADD COLUMN actor text;
ALTER TABLE outbox_published ADD COLUMN actor text;

-- Both functions copy the new column, and are otherwise unchanged.
CREATE OR REPLACE FUNCTION after_restore() RETURNS bigint LANGUAGE plpgsql AS $$
DECLARE
    events bigint;
    step   regproc;
BEGIN
    WITH published AS (DELETE FROM outbox_published RETURNING *)
    INSERT INTO outbox_event (id, position, partition, type, subject, sequence, occurred_at, data, traceparent, request_id,
                              actor)
    OVERRIDING SYSTEM VALUE
    SELECT id, position, partition, type, subject, sequence, occurred_at, data, traceparent, request_id, actor
    FROM published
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

CREATE OR REPLACE FUNCTION claim_outbox_events(due_at timestamptz, at_most integer) RETURNS SETOF outbox_event
LANGUAGE plpgsql AS $$
DECLARE
    partitions smallint[];
BEGIN
    partitions := ARRAY(
        SELECT partition FROM outbox_partition
        WHERE partition IN (SELECT partition FROM outbox_event WHERE try_at IS NULL OR try_at <= due_at)
        FOR UPDATE SKIP LOCKED);
    PERFORM set_config('synchronous_commit', 'off', true);
    RETURN QUERY
        WITH claimed AS (
            DELETE FROM outbox_event WHERE id = ANY (ARRAY(
                SELECT id FROM outbox_event
                WHERE partition = ANY (partitions) AND (try_at IS NULL OR try_at <= due_at)
                ORDER BY position
                LIMIT at_most))
            RETURNING *
        ), kept AS (
            INSERT INTO outbox_published (published_at, id, position, partition, type, subject, sequence,
                                          occurred_at, data, traceparent, request_id, actor)
            SELECT due_at, id, position, partition, type, subject, sequence, occurred_at, data, traceparent, request_id,
                   actor
            FROM claimed
            ON CONFLICT DO NOTHING
        )
        SELECT * FROM claimed;
END $$;
