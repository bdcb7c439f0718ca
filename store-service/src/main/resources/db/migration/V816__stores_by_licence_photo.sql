CREATE INDEX CONCURRENTLY IF NOT EXISTS store_by_registration_photo
    ON store (registration_photo_id) WHERE registration_photo_id IS NOT NULL;
CREATE INDEX CONCURRENTLY IF NOT EXISTS store_by_licence ON store USING gin (licences jsonb_path_ops);
