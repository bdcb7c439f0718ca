-- Publishes the stores with special days of their own again, because a listing now has those days.
UPDATE store SET listed = false WHERE listed AND hours -> 'exceptions' <> '{}';
