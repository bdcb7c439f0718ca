-- Counts only while the unit is retired.
alter table unit add column lost boolean not null default false;

update unit set lost = true
where retired and condition = 'damaged' and id in (
    select unit_id from handover join booking_correction using (booking_id)
    where what = 'back' and handover.condition = 'damaged' and kind = 'unit_lost');

-- A resource shows who has each of its units, and until when.
create function log_unit_of_possession() returns trigger language plpgsql as $$
begin
    insert into change_log (subject) select resource_id from unit where id = coalesce(new.unit_id, old.unit_id);
    return null;
end $$;

create trigger unit_logged after insert or delete on possession
    for each row execute function log_unit_of_possession();

create function log_units_of_booking() returns trigger language plpgsql as $$
begin
    insert into change_log (subject)
    select resource_id from possession join unit on unit.id = unit_id where booking_id = new.id;
    return null;
end $$;

create trigger units_logged after update of state, during, resident_name on booking
    for each row when (new.state in ('in_use', 'overdue')) execute function log_units_of_booking();
