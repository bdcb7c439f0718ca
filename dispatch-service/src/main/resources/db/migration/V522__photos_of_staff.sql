-- False if the uploader of a shared photo has no role that can publish pictures.
ALTER TABLE photo ADD COLUMN by_staff boolean NOT NULL DEFAULT true;
