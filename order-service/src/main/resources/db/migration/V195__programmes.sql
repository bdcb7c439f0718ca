create table programme (
    id          uuid primary key,
    platform_id uuid not null,
    name        text not null,
    store_ids   uuid[] not null,
    starts_on   date not null,
    ends_on     date check (ends_on >= starts_on),
    period      text not null check (period in ('day', 'week')),
    goods       jsonb not null,
    version     bigint not null,
    created_at  timestamptz not null
);

-- Personal. A removed member stays for the audit of earlier uses; an erasure deletes the row.
create table programme_member (
    id           uuid primary key,
    programme_id uuid not null references programme,
    resident_id  uuid not null,
    has_account  boolean not null,
    name         text not null,
    reference    text,
    phone        text,
    household    text,
    household_id uuid not null,
    subsidy      bigint not null check (subsidy >= 0),
    first        boolean not null,
    card         text unique check (card ~ '^[0-9]{16}$'),
    added_at     timestamptz not null,
    removed_at   timestamptz,
    constraint resident_is_a_member_once unique (resident_id, programme_id),
    constraint reference_names_one_member unique (programme_id, reference),
    constraint only_members_have_a_card check ((card is null) = (removed_at is not null))
);

create index programme_member_newest on programme_member (programme_id, added_at desc, id desc);

-- What a holder has used in a period: a household's pieces of a SKU or, with an empty SKU, a member's subsidy.
create table programme_use (
    holder_id    uuid not null,
    period_start date not null,
    sku          text not null,
    used         bigint not null check (used >= 0),
    most         bigint,
    primary key (holder_id, period_start, sku),
    constraint allowance_is_not_exceeded check (used <= most)
);

-- What each order contributes to programme_use. member_id has no foreign key, because it outlasts an erasure.
create table programme_order (
    order_id     uuid primary key references orders,
    programme_id uuid not null references programme,
    member_id    uuid not null,
    household_id uuid not null,
    period_start date not null,
    due_at       timestamptz not null,
    named_by     text not null check (named_by in ('card', 'login', 'agent')),
    subsidy      bigint not null check (subsidy >= 0),
    pieces       jsonb not null
);

create index programme_order_latest on programme_order (programme_id, due_at desc, order_id desc);
create index programme_order_of_member on programme_order (member_id);

alter table quote add column subsidy bigint;
