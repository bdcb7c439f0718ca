-- Verification codes are also sent in Portuguese. NOT VALID: existing rows met the narrower rule.
ALTER TABLE sent_code DROP CONSTRAINT sent_code_language_check,
    ADD CONSTRAINT sent_code_language_check CHECK (language ~ '^[a-z]{2}$') NOT VALID;

-- One-time links. The token is derived from the id and is not stored.
CREATE TABLE invitation (
    id                uuid        PRIMARY KEY,
    role              text        NOT NULL,
    party             text        CHECK (party ~ '^[a-z][a-z_]{1,31}:[0-9a-f-]{36}$'),
    label             text,
    -- The organisation whose owner created it; null for an operator's invitation.
    organisation_id   uuid        REFERENCES organisation (id),
    is_first_operator boolean     NOT NULL,
    created_by        text        NOT NULL,
    created_at        timestamptz NOT NULL,
    expires_at        timestamptz NOT NULL,
    accepted_by       text        REFERENCES user_account (id),
    revoked_at        timestamptz,
    CHECK (accepted_by IS NULL OR revoked_at IS NULL)
);
CREATE UNIQUE INDEX invitation_first_operator ON invitation ((true))
    WHERE is_first_operator AND accepted_by IS NULL AND revoked_at IS NULL;
CREATE INDEX invitation_newest ON invitation (created_at DESC, id DESC);
CREATE INDEX invitation_of_party ON invitation (party);

-- Applications to join as a store or courier.
CREATE TABLE application (
    id           uuid        PRIMARY KEY,
    applicant_id text        NOT NULL REFERENCES user_account (id),
    kind         text        NOT NULL CHECK (kind IN ('store', 'courier')),
    name         text        NOT NULL,
    phone        text        NOT NULL CHECK (phone ~ '^\+[1-9][0-9]{6,14}$'),
    address      text,
    note         text,
    state        text        NOT NULL CHECK (state IN ('pending', 'confirming', 'confirmed', 'refused')),
    reason       text,
    -- The store's location as the operator gave it, so that every retry sends the same request.
    lat          float8,
    lng          float8,
    datum        text,
    -- The registered store or courier.
    party_id     uuid,
    created_at   timestamptz NOT NULL,
    decided_at   timestamptz,
    decided_by   text,
    CHECK ((kind = 'store') = (address IS NOT NULL)),
    CHECK ((state = 'refused') = (reason IS NOT NULL)),
    CHECK ((state = 'pending') = (decided_at IS NULL)),
    CHECK (state <> 'confirming' OR kind <> 'store' OR lat IS NOT NULL),
    CHECK (state <> 'confirmed' OR party_id IS NOT NULL)
);
CREATE UNIQUE INDEX application_open ON application (applicant_id, kind) WHERE state IN ('pending', 'confirming');
CREATE INDEX application_of_applicant ON application (applicant_id);
CREATE INDEX application_newest ON application (created_at DESC, id DESC);

-- The audit log of the help phone. The last row holds the current number.
CREATE TABLE help_contact_change (
    id         uuid        PRIMARY KEY,
    number     bigint      GENERATED ALWAYS AS IDENTITY UNIQUE,
    old_phone  text,
    new_phone  text,
    changed_by text        NOT NULL,
    changed_at timestamptz NOT NULL
);
