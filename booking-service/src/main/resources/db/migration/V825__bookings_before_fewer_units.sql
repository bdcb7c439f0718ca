-- For the kind fewer_units: the quantities and refund terms that undoing the hand-out restores.
alter table booking_correction add column as_booked jsonb;
