CREATE UNIQUE INDEX CONCURRENTLY IF NOT EXISTS device_in_network ON device (network_id, external_id)
    WHERE network_id IS NOT NULL AND retired_at IS NULL;
