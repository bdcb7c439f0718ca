-- Whether the people were estimated from their total and the map, instead of imported from a file.
ALTER TABLE people_cell ADD COLUMN is_estimated boolean NOT NULL DEFAULT false;
ALTER TABLE coverage_day ADD COLUMN is_estimated boolean NOT NULL DEFAULT false;
