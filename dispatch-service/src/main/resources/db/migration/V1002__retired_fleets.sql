CREATE TABLE fleet_standing (
    fleet_id   uuid        PRIMARY KEY,
    retired    boolean     NOT NULL,
    -- The time of the latest retirement or restoration, because their events can arrive in any order.
    changed_at timestamptz NOT NULL
);
