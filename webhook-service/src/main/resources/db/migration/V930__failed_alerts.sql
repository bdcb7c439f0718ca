-- The recipients whose last alert or test alert failed. The next success deletes the row.
create table failed_alert (
    party text not null,
    channel text not null check (channel in ('push', 'wechat', 'sms', 'email')),
    -- A user's id, a push subscription's id, or the party for a store's own phone.
    recipient text not null,
    failed_at timestamptz not null,
    primary key (party, channel, recipient)
);
