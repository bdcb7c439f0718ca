-- The code of the reason that staff gave for a cancellation.
alter table booking add column cancelled_because text;
