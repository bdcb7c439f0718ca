ALTER TABLE item
    -- `on_hand` of such an item is a large figure that sales do not lower, so the previous release sells it too.
    ADD COLUMN uncounted boolean NOT NULL DEFAULT false,
    -- When `missing_since` ends by itself.
    ADD COLUMN sold_out_until timestamptz;

ALTER TABLE item ADD CONSTRAINT a_kept_item_is_counted CHECK (NOT (kept AND uncounted)) NOT VALID;
