-- The rounds that go ahead. An order of any other round only holds its stock.
CREATE TABLE confirmed_round (
    round_id     uuid PRIMARY KEY,
    confirmed_at timestamptz NOT NULL
);

-- The offers of a round do not count against the store's load cap.
ALTER TABLE offer ADD COLUMN round_id uuid;
