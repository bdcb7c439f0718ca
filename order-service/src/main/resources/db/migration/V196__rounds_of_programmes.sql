-- The table is empty, because it is new in the same release.
-- squawk-ignore-file adding-foreign-key-constraint, constraint-missing-not-valid, require-concurrent-index-creation
alter table round
    add column programme_id uuid references programme,
    add column opens_to_all_at timestamptz,
    add constraint head_start_needs_a_programme check (opens_to_all_at is null or programme_id is not null);

create index round_of_programme on round (programme_id, opened_at desc, id desc) where programme_id is not null;
