-- Chains whose stores' places are confirmed without an operator's review.
CREATE TABLE trusted_chain (
    chain_id   uuid PRIMARY KEY,
    trusted_by text NOT NULL,
    trusted_at timestamptz NOT NULL
);
