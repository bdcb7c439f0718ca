-- Publishes the stores with holidays or special days again. In a rolling upgrade to release 6, an old instance may have
-- published or consumed their listings without those days.
UPDATE store SET listed = false
 WHERE listed AND (hours -> 'exceptions' <> '{}'
                   OR hours #> '{holidays,followed}' = 'true' AND hours #> '{holidays,dates}' <> '[]');
