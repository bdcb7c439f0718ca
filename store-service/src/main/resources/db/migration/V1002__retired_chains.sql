CREATE TABLE retired_chain (
    chain_id   uuid        PRIMARY KEY,
    -- The time of the latest retirement or restoration, because their events can arrive in any order.
    changed_at timestamptz NOT NULL
);

-- A branch that is suspended because its chain was retired, and its availability before that.
CREATE TABLE retired_branch (
    chain_id uuid NOT NULL REFERENCES retired_chain,
    store_id uuid NOT NULL REFERENCES store (id) ON DELETE CASCADE,
    state    text NOT NULL,
    until    timestamptz,
    PRIMARY KEY (chain_id, store_id)
);
