-- The categories that do not count towards grades. They are not in `rules`, where the previous release rejects unknown
-- fields. NULL: a release without ungraded categories saved this version.
ALTER TABLE rulebook ADD COLUMN ungraded text[];
