ALTER TABLE offer ADD COLUMN store_delivers boolean NOT NULL DEFAULT false;
