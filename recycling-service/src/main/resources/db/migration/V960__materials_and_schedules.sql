-- A point can now have several bins of a family, and several open jobs. The previous release's ON CONFLICT needs unique
-- indexes that forbid both. So the two tables get new names, and the old names become their parents, which have those
-- indexes and no rows of their own. Reading or updating a parent reaches its child, and triggers pass inserts on.
-- squawk-ignore renaming-table
ALTER TABLE bin RENAME TO recycling_bin;
-- squawk-ignore renaming-table
ALTER TABLE collection_job RENAME TO recycling_job;

CREATE TABLE bin (LIKE recycling_bin, UNIQUE (point_id, material));
ALTER TABLE recycling_bin INHERIT bin;

CREATE TABLE collection_job (LIKE recycling_job);
CREATE UNIQUE INDEX previous_job_per_point ON collection_job (point_id) WHERE state = 'open';
CREATE UNIQUE INDEX previous_job_per_pickup ON collection_job (pickup_id) WHERE state = 'open';
ALTER TABLE recycling_job INHERIT collection_job;

-- The previous release holds the point's lock, or has just created the point.
CREATE FUNCTION put_previous_bin() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE recycling_bin SET volume_litres = NEW.volume_litres, removed_at = NULL
    WHERE bin_id = (
        SELECT bin_id FROM recycling_bin WHERE point_id = NEW.point_id AND material = NEW.material
        ORDER BY removed_at IS NOT NULL, bin_id LIMIT 1);
    IF NOT FOUND THEN
        INSERT INTO recycling_bin SELECT NEW.*;
    END IF;
    RETURN NULL;
END
$$;

CREATE TRIGGER passes_bins_on BEFORE INSERT ON bin FOR EACH ROW EXECUTE FUNCTION put_previous_bin();

-- The previous release holds the lock for creating jobs. It reads the job's id with RETURNING, so the row enters the
-- parent, and leaves it at the end of the statement.
CREATE FUNCTION put_previous_job() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    known uuid;
BEGIN
    IF TG_WHEN = 'AFTER' THEN
        DELETE FROM ONLY collection_job WHERE job_id = NEW.job_id;
        RETURN NULL;
    END IF;
    WITH raised AS (
        UPDATE recycling_job SET urgency = greatest(urgency, NEW.urgency)
        WHERE state = 'open' AND (point_id = NEW.point_id OR pickup_id = NEW.pickup_id)
        RETURNING job_id, raised_at)
    SELECT job_id INTO known FROM raised ORDER BY raised_at, job_id LIMIT 1;
    IF known IS NULL THEN
        INSERT INTO recycling_job SELECT NEW.*;
    ELSE
        NEW.job_id := known;
    END IF;
    RETURN NEW;
END
$$;

CREATE TRIGGER passes_jobs_on BEFORE INSERT ON collection_job FOR EACH ROW EXECUTE FUNCTION put_previous_job();
CREATE TRIGGER keeps_no_job AFTER INSERT ON collection_job FOR EACH ROW EXECUTE FUNCTION put_previous_job();

-- A schedule is 'times:3' a week, once in 'weeks:2', or on 'days:9', where Monday is the lowest bit.
CREATE TABLE material (
    code            text COLLATE "C" PRIMARY KEY CHECK (code ~ '^[a-z][a-z0-9_]{0,39}$'),
    family          text NOT NULL CHECK (
        family IN ('paper', 'plastic', 'metal', 'glass', 'textiles', 'mixed', 'organic', 'residual', 'other')),
    -- Null: the family's name, in the reader's language.
    name            text CHECK (length(name) BETWEEN 1 AND 80),
    second_name     text CHECK (length(second_name) BETWEEN 1 AND 80),
    grams_per_litre integer NOT NULL CHECK (grams_per_litre BETWEEN 1 AND 1500),
    schedule        text CHECK (schedule ~ '^(times|weeks|days):[1-9][0-9]*$'),
    UNIQUE (code, family)
);

-- They have no schedule, so that an upgrade creates no job.
INSERT INTO material (code, family, grams_per_litre)
SELECT family, family, density
FROM (VALUES ('paper', 60), ('plastic', 60), ('metal', 60), ('glass', 300), ('textiles', 60), ('mixed', 60),
             ('organic', 300), ('residual', 120), ('other', 120)) AS standard (family, density);

-- `material` is the family. `schedule` overrides the material's.
ALTER TABLE recycling_bin
    ADD COLUMN material_code text COLLATE "C",
    ADD COLUMN schedule text,
    ADD COLUMN emptied_at timestamptz,
    ADD COLUMN refused_at timestamptz,
    DROP CONSTRAINT bin_per_material,
    DROP CONSTRAINT bin_material_check;

-- The table has one row for each bin in the streets, and does not grow with time.
UPDATE recycling_bin SET material_code = material;

-- The previous release names only the family.
CREATE FUNCTION default_material_code() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    NEW.material_code := NEW.material;
    RETURN NEW;
END
$$;

CREATE TRIGGER bin_has_a_material_code BEFORE INSERT ON recycling_bin
    FOR EACH ROW WHEN (NEW.material_code IS NULL) EXECUTE FUNCTION default_material_code();

ALTER TABLE recycling_bin
    ADD CONSTRAINT bin_material_code_check CHECK (material_code IS NOT NULL) NOT VALID,
    ADD CONSTRAINT bin_schedule_check CHECK (schedule ~ '^(times|weeks|days):[1-9][0-9]*$') NOT VALID,
    ADD CONSTRAINT bin_of_material FOREIGN KEY (material_code, material) REFERENCES material (code, family)
        ON UPDATE CASCADE NOT VALID;

ALTER TABLE material_price
    DROP CONSTRAINT material_price_material_check,
    ADD CONSTRAINT material_price_material_check CHECK (
        material IN ('paper', 'plastic', 'metal', 'glass', 'textiles', 'mixed', 'organic', 'residual', 'other'))
        NOT VALID;

ALTER TABLE custody_entry
    DROP CONSTRAINT custody_entry_stream_check,
    ADD CONSTRAINT custody_entry_stream_check CHECK (stream IN (
        'paper', 'plastic', 'metal', 'glass', 'textiles', 'mixed', 'organic', 'residual', 'other', 'bulky', 'appliance'))
        NOT VALID;

-- `weekdays` has Monday as its lowest bit. Existing crews keep working every day.
ALTER TABLE crew
    ADD COLUMN material_codes text[] NOT NULL DEFAULT '{}',
    ADD COLUMN weekdays smallint NOT NULL DEFAULT 127,
    ADD COLUMN works_on_holidays boolean NOT NULL DEFAULT true,
    ADD CONSTRAINT crew_weekdays_check CHECK (weekdays BETWEEN 1 AND 127) NOT VALID;

-- The days of each active bin that has a schedule.
CREATE TABLE bin_calendar (
    bin_id        uuid PRIMARY KEY REFERENCES recycling_bin,
    weekdays      smallint NOT NULL CHECK (weekdays BETWEEN 1 AND 127),
    every_weeks   smallint NOT NULL,
    week          smallint NOT NULL CHECK (week >= 0 AND week < every_weeks),
    -- The first visit on or after `visit_from`.
    next_visit    date NOT NULL,
    visit_from    date NOT NULL,
    -- The last visit that was counted, and `visit_from` before it, to undo it after a correction.
    counted_at    timestamptz,
    previous_from date NOT NULL,
    -- What the row was computed from. `crew_weekdays` is 0 if no crew took the material.
    schedule      text NOT NULL,
    crew_weekdays smallint NOT NULL,
    holidays_hash integer NOT NULL
);

-- `main_cause` is the most urgent of `causes`, or the last one while a crew drives to a bin that has none left. The
-- previous release writes neither, and `cause` keeps to the values that it can read.
ALTER TABLE collection_job_bin
    ADD COLUMN causes text[],
    ADD COLUMN main_cause text,
    DROP CONSTRAINT collection_job_bin_cause_check,
    ADD CONSTRAINT collection_job_bin_cause_check CHECK (
        cause IN ('full', 'soon_full', 'sensor_silent')
        AND array_remove(causes || main_cause, NULL) <@ ARRAY['full', 'requested', 'soon_full', 'sensor_silent', 'scheduled'])
        NOT VALID;

UPDATE collection_job_bin b SET cause = 'sensor_silent'
FROM recycling_job j JOIN recycling_bin USING (point_id) JOIN silent_alarm a USING (bin_id)
WHERE j.state = 'open' AND a.cleared_at IS NULL AND b.job_id = j.job_id AND b.bin_id = a.bin_id AND b.cause = 'soon_full';

-- The previous release takes a point to have one open job, so it may name another than the one that has the bin.
CREATE FUNCTION keep_bin_in_its_job() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    NEW.job_id := coalesce(
        (SELECT job_id FROM collection_job_bin JOIN recycling_job USING (job_id)
         WHERE bin_id = NEW.bin_id AND state = 'open'),
        NEW.job_id);
    RETURN NEW;
END
$$;

CREATE TRIGGER bin_stays_in_its_job BEFORE INSERT ON collection_job_bin
    FOR EACH ROW WHEN (NEW.causes IS NULL) EXECUTE FUNCTION keep_bin_in_its_job();

-- The lock is the one under which jobs are created.
CREATE FUNCTION refuse_second_open_job() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    PERFORM pg_advisory_xact_lock(hashtext('yike.recycling.jobs'));
    IF EXISTS (
        SELECT FROM recycling_job j
            JOIN recycling_job other ON other.point_id = j.point_id AND other.job_id <> j.job_id AND other.state = 'open'
            JOIN collection_job_bin mine ON mine.job_id = j.job_id
            JOIN collection_job_bin theirs ON theirs.job_id = other.job_id AND theirs.bin_id = mine.bin_id
        WHERE j.job_id = NEW.job_id AND j.state = 'open')
    THEN
        RAISE EXCEPTION 'a bin would be in two open jobs' USING ERRCODE = 'unique_violation';
    END IF;
    RETURN NULL;
END
$$;

CREATE TRIGGER bin_joins_one_open_job AFTER INSERT OR UPDATE OF job_id ON collection_job_bin
    FOR EACH ROW EXECUTE FUNCTION refuse_second_open_job();

CREATE TRIGGER reopened_job_shares_no_bin AFTER UPDATE OF state ON recycling_job
    FOR EACH ROW WHEN (NEW.state = 'open' AND OLD.state <> 'open') EXECUTE FUNCTION refuse_second_open_job();

-- Keeps the times of a bin's last complete emptying and last refusal, also when a report is corrected.
CREATE FUNCTION note_bin_visits() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE recycling_bin bin SET (emptied_at, refused_at) = (
        SELECT max(j.ended_at) FILTER (WHERE j.state = 'collected'), max(j.ended_at) FILTER (WHERE j.state = 'refused')
        FROM collection_job_bin b JOIN recycling_job j USING (job_id) WHERE b.bin_id = bin.bin_id)
    WHERE bin_id IN (SELECT bin_id FROM collection_job_bin WHERE job_id = NEW.job_id);
    RETURN NULL;
END
$$;

CREATE TRIGGER bins_note_their_visits AFTER UPDATE OF state ON recycling_job
    FOR EACH ROW WHEN (
        NEW.point_id IS NOT NULL AND NEW.state <> OLD.state
        AND (NEW.state IN ('collected', 'refused') OR OLD.state IN ('collected', 'refused')))
    EXECUTE FUNCTION note_bin_visits();

-- Alarms of the kind 'stuck'. They have their own table, because the previous release cannot read that kind.
CREATE TABLE stuck_alarm (
    alarm_id   uuid PRIMARY KEY,
    bin_id     uuid NOT NULL REFERENCES recycling_bin,
    -- The emptying that the sensor missed.
    emptied_at timestamptz NOT NULL,
    raised_at  timestamptz NOT NULL,
    cleared_at timestamptz CHECK (cleared_at >= raised_at)
);

CREATE UNIQUE INDEX stuck_alarm_once ON stuck_alarm (bin_id) WHERE cleared_at IS NULL;
CREATE INDEX stuck_alarm_of_bin ON stuck_alarm (bin_id, cleared_at);

ALTER TABLE stop ADD COLUMN weight_estimated boolean NOT NULL DEFAULT false;
