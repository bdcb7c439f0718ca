CREATE INDEX CONCURRENTLY IF NOT EXISTS announcement_recipient_by_email
    ON announcement_recipient (attempted_at) WHERE channel = 'email';
