-- A kept item is sold only to an order of a round or a programme. Both belong to order-service: no foreign keys.
ALTER TABLE item ADD COLUMN kept boolean NOT NULL DEFAULT false;

ALTER TABLE routing
    ADD COLUMN round_id uuid,
    ADD COLUMN programme_id uuid;
