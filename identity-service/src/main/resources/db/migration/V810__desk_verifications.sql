-- Residents whom staff have verified in person. The table resident_lookup logs who did so.
CREATE TABLE desk_verification (
    resident_id uuid PRIMARY KEY,
    phone       text UNIQUE,
    verified_at timestamptz NOT NULL
);
