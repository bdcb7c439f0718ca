-- The tables that accept.sql writes to, as order-service had them when it was first measured. They never change,
-- so that measurements taken years apart share the same baseline.
create schema bench;

create table bench.idempotency_key (
    client text not null, operation text not null, key text not null, request_hash text not null, status integer not null,
    headers text not null, body text, created_at timestamptz not null,
    primary key (client, operation, key)
);
create index on bench.idempotency_key (created_at);

create table bench.orders (
    id uuid primary key,
    kind text not null check (kind in ('routed', 'counter')),
    fulfilment text not null check (fulfilment in ('delivery', 'pickup')),
    buyer_role text not null, buyer_id uuid not null, resident_id uuid, taken_at uuid,
    goods_total bigint not null check (goods_total > 0), delivery_fee bigint not null check (delivery_fee >= 0),
    currency char(3) not null check (currency ~ '^[A-Z]{3}$'), pay_by text not null,
    latitude double precision check (latitude between -90 and 90),
    longitude double precision check (longitude between -180 and 180),
    window_start timestamptz, window_end timestamptz, unreachable text not null, quote_id uuid unique,
    reference text check (length(reference) between 1 and 64),
    placed_at timestamptz not null, updated_at timestamptz not null check (updated_at >= placed_at),
    sequence bigint not null check (sequence >= 0), state text not null,
    status text not null generated always as (
        case state when 'authorised' then 'placed' when 'taken' then 'accepted' else state end) stored,
    detail jsonb not null, store_id uuid, delivery jsonb, ended_at timestamptz
);
create index on bench.orders (placed_at desc, id desc);
create index on bench.orders (buyer_id, placed_at desc, id desc);
create index on bench.orders (resident_id, placed_at desc, id desc) where resident_id is not null;
create index on bench.orders (store_id, placed_at desc, id desc) where store_id is not null;
create index on bench.orders (status, placed_at) where ended_at is null;

create table bench.order_line (
    order_id uuid not null references bench.orders, line int not null check (line >= 1), sku text not null, name text,
    quantity int not null check (quantity between 1 and 999), unit_price bigint not null check (unit_price >= 0),
    substitution text not null,
    primary key (order_id, line), unique (order_id, sku)
);

create table bench.order_contact (
    order_id uuid primary key references bench.orders, recipient_name text, recipient_phone text, recipient_note text,
    address text, payer_name text, payer_phone text
);

create table bench.timeline_entry (
    order_id uuid not null references bench.orders, sequence bigint not null check (sequence >= 1), type text not null,
    at timestamptz not null, entry jsonb not null,
    primary key (order_id, sequence)
);

create table bench.outbox_event (
    id uuid primary key, position bigint generated always as identity,
    partition smallint not null check (partition between 0 and 15), type text not null, subject text not null,
    sequence bigint not null, occurred_at timestamptz not null, data text not null, traceparent text, request_id text,
    attempts integer not null default 0, try_at timestamptz, last_error text
);
create index on bench.outbox_event (partition, position);

create table bench.payment (
    order_id uuid primary key references bench.orders, method text not null, amount bigint not null check (amount > 0),
    currency char(3) not null, state text not null, token text, authorisation_id text, moved bigint, reason text,
    until timestamptz, attempts int not null default 0 check (attempts >= 0), step_due_at timestamptz,
    leased_until timestamptz, refunded bigint not null default 0, refund_id uuid, refund_amount bigint
);
create index on bench.payment (step_due_at) where step_due_at is not null;

create table bench.deadline (
    kind text not null, id text not null, token uuid not null unique, due timestamptz not null,
    failures integer not null default 0, retry_at timestamptz, traceparent text,
    primary key (kind, id)
);
create index on bench.deadline (coalesce(retry_at, due));
