-- An order can have several deliveries, one after another. The previous release relies on a unique order_id, so a
-- delivery that was replaced has its own id there, and its order in former_order_id.
ALTER TABLE delivery
    ADD COLUMN former_order_id      uuid,
    ADD COLUMN previous_delivery_id uuid,
    ADD COLUMN next_delivery_id     uuid,
    ADD COLUMN resumable            boolean NOT NULL DEFAULT false,
    ADD COLUMN card_possible        boolean NOT NULL DEFAULT false,
    -- The arrival time that was last published. Null while that is dropoff_eta.
    ADD COLUMN published_eta        timestamptz;

-- The reason that was given for a correction.
ALTER TABLE delivery_change ADD COLUMN note text;
