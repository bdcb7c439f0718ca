-- How buyers see a store's category: under another one's name, or not at all.
ALTER TABLE store_category
    ADD COLUMN shown_as text,
    ADD COLUMN hidden boolean NOT NULL DEFAULT false;
