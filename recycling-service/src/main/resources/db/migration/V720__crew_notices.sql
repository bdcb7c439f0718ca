-- Changes to a crew's work by someone else. There are no foreign keys, because a change of a pickup would then lock the
-- crew and the stop against the lock order. The reason for such a change stays in pickup_change, where it is erased.
CREATE TABLE crew_notice (
    notice_id uuid PRIMARY KEY,
    crew_id   uuid NOT NULL,
    kind      text NOT NULL,
    stop_id   uuid,
    change_id uuid,
    reason    text,
    grams     bigint,
    amount    bigint,
    at        timestamptz NOT NULL
);

CREATE INDEX crew_notice_of_crew ON crew_notice (crew_id, at);
