CREATE TABLE store_till (
    store_id        uuid PRIMARY KEY REFERENCES store,
    rings_up_orders boolean NOT NULL
);

ALTER TABLE item
    -- The till's last stock figure, and the sales that the stock could not cover since.
    ADD COLUMN till_figure bigint,
    ADD COLUMN till_figure_at timestamptz,
    ADD COLUMN till_deficit bigint,
    -- `person` or `client:ID`; null if unknown.
    ADD COLUMN licence_set_by text,
    ADD COLUMN capability_set_by text,
    ADD COLUMN category_set_by text,
    -- Why the store's files lack the item: `added_by_hand` or `dropped`.
    ADD COLUMN unlisted text;

ALTER TABLE store_category ADD COLUMN restricted_by text;

ALTER TABLE stock_movement
    ADD COLUMN made_by text,
    -- The till's own id of an adjustment.
    ADD COLUMN reference text,
    -- Whether `delta` is in grams. If null, the item's unit applies.
    ADD COLUMN weighed boolean,
    -- The place in the store's feed, which the first read after the commit assigns.
    ADD COLUMN feed_position bigint;
