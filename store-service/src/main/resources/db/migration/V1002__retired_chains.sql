-- The branches that were suspended because their chain was retired. Both lists are empty once it is restored.
CREATE TABLE retired_chain (
    chain_id   uuid        PRIMARY KEY,
    -- The time of the latest retirement or restoration, because their events can arrive in any order.
    changed_at timestamptz NOT NULL,
    suspended  uuid[]      NOT NULL DEFAULT '{}',
    -- Those of them that had closed until further notice.
    closed     uuid[]      NOT NULL DEFAULT '{}'
);
