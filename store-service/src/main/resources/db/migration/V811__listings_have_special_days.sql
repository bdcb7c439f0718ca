-- Publishes the stores that close on holidays again, because a listing now has those days.
UPDATE store SET listed = false
 WHERE listed AND hours #> '{holidays,followed}' = 'true' AND hours #> '{holidays,dates}' <> '[]';
