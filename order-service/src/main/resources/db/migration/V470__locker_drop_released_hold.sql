-- The hold whose release was last requested, so that it is requested only once.
alter table locker_drop add column released_hold_id uuid;
