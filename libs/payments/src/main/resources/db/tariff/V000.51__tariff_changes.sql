-- The audit log of the service's tariff. The newest row applies; without a row, the service's settings apply.
create table tariff_change (
    version         integer primary key check (version >= 1),
    id              uuid not null unique,
    terms_before    jsonb not null,
    currency        text not null,
    terms           jsonb not null,
    -- The settings at the time of the change, so that a later start can detect that they were edited.
    settings        jsonb not null,
    changed_by      text not null,
    changed_at      timestamptz not null
);

create function tariff_forbid_change() returns trigger language plpgsql as $$
begin
    raise exception 'tariff_change is append-only' using errcode = 'restrict_violation';
end
$$;

create trigger tariff_change_append_only before update or delete or truncate on tariff_change
    for each statement execute function tariff_forbid_change();
