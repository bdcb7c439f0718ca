ALTER TABLE store ADD COLUMN registration_photo_id uuid;
