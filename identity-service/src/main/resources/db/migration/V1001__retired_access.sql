-- What the retirement of an organisation took, so that restoring it can give it back.
CREATE TABLE retired_login (
    organisation_id uuid   NOT NULL REFERENCES organisation (id),
    subject_id      text   NOT NULL REFERENCES subject (id) ON DELETE CASCADE,
    -- The version of the disabled client or user. One that was edited or erased since then stays as it is.
    version         bigint NOT NULL,
    PRIMARY KEY (organisation_id, subject_id)
);

CREATE TABLE retired_membership (
    id              uuid        PRIMARY KEY,
    organisation_id uuid        NOT NULL REFERENCES organisation (id),
    subject_id      text        NOT NULL REFERENCES subject (id) ON DELETE CASCADE,
    role            text        NOT NULL,
    party           text        NOT NULL,
    created_at      timestamptz NOT NULL
);
