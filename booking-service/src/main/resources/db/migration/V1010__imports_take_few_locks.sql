-- The lock waits for a listing that is being published. Unlike an update, it leaves no new row version for each
-- resource of an import.
create or replace function list_facility_of_resource_anew() returns trigger language plpgsql as $$
begin
    perform from facility where id = new.facility_id for no key update;
    update facility set listed = false where id = new.facility_id and listed;
    return null;
end $$;

-- Like has_nothing_new. An erasure locks the resident's borrower records, so the lock of such a record can replace the
-- advisory lock, of which PostgreSQL has only a few thousand for all its databases.
create function has_nothing_new_at_facility() returns trigger language plpgsql as $$
declare
    is_erased boolean;
begin
    perform from member
    where facility_id = new.facility_id and resident_id = new.resident_id and borrower_since is not null
    for no key update skip locked;
    if found then
        is_erased := exists (select from forgotten where digest = sha256(uuid_send(new.resident_id)));
    else
        is_erased := is_forgotten(new.resident_id);
    end if;
    if is_erased then
        raise exception 'who_was_forgotten_has_nothing_new'
            using errcode = 'check_violation', constraint = 'who_was_forgotten_has_nothing_new';
    end if;
    return new;
end $$;

create or replace trigger of_nobody_forgotten before insert on booking
    for each row execute function has_nothing_new_at_facility();
create or replace trigger of_nobody_forgotten before insert on booking_series
    for each row execute function has_nothing_new_at_facility();
create or replace trigger of_nobody_forgotten before insert on member
    for each row when (new.borrower_since is null or new.linked) execute function has_nothing_new_at_facility();
