-- Which transaction changed which booking or resource. Rows are only added, so no writer waits for another. Triggers
-- write them, so that no code path and no instance of the previous release is missed.
create table change_log (
    xid xid8 not null default pg_current_xact_id(),
    -- The id of a booking or of a resource.
    subject uuid not null,
    at timestamptz not null default clock_timestamp()
);

create index change_log_by_xid on change_log (xid);

create function log_booking() returns trigger language plpgsql as $$
begin
    insert into change_log (subject) values (new.id);
    return null;
end $$;

create trigger logged after insert or update on booking for each row execute function log_booking();

create function log_part_of_booking() returns trigger language plpgsql as $$
begin
    insert into change_log (subject) values (coalesce(new.booking_id, old.booking_id));
    return null;
end $$;

create trigger logged after update on booking_line for each row execute function log_part_of_booking();
create trigger logged after insert or update or delete on claim for each row execute function log_part_of_booking();
create trigger logged after insert or delete on possession for each row execute function log_part_of_booking();
create trigger logged after update or delete on visit for each row execute function log_part_of_booking();
create trigger logged after insert or update on payment for each row execute function log_part_of_booking();

create function log_checkout_refund() returns trigger language plpgsql as $$
begin
    insert into change_log (subject) select booking_id from payment where id = new.payment_id;
    return null;
end $$;

create trigger logged after insert or update on checkout_refund for each row execute function log_checkout_refund();

-- A hall lists its parts.
create function log_resource() returns trigger language plpgsql as $$
begin
    insert into change_log (subject)
    select id from (values (new.id), (new.parent_id), (old.parent_id)) as changed (id) where id is not null;
    return null;
end $$;

create trigger logged after insert or update on resource for each row execute function log_resource();

create function log_unit() returns trigger language plpgsql as $$
begin
    insert into change_log (subject) values (new.resource_id);
    return null;
end $$;

create trigger logged after insert or update on unit for each row execute function log_unit();

-- The resources of a retired facility count as retired.
create function log_resources_of_facility() returns trigger language plpgsql as $$
begin
    insert into change_log (subject) select id from resource where facility_id = new.id;
    return null;
end $$;

create trigger logged after update of retired on facility
    for each row when (new.retired <> old.retired) execute function log_resources_of_facility();
