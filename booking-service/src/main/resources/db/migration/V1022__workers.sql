-- A home service's own hours, like `facility.open_week`. Null if it has only the facility's.
alter table resource add column open_week int4range[];

-- The service that the resident booked, once the office has sent a substitute. Its prices and limits still apply.
alter table booking add column booked_resource_id uuid;
alter table booking
    add constraint booked_resource_is_known foreign key (booked_resource_id) references resource not valid;
