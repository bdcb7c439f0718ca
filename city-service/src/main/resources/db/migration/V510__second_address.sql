ALTER TABLE outlet ADD COLUMN second_address text;
