-- An order that is passed on has a delivery from each of its stores.
ALTER TABLE known_delivery ADD COLUMN store_id uuid;
