alter table round
    add column meal     boolean not null default false,
    add column menu     text,
    -- The limits by SKU: {"set-a": 80}
    add column portions jsonb not null default '{}',
    drop constraint round_limits_are_ordered,
    add constraint round_limits_are_ordered
        check (fewest_orders between case when meal then 0 else 1 end and most_orders) not valid;

-- Empty for every day.
alter table programme add column weekdays jsonb not null default '[]';

-- Personal: a regular's name, address and note.
create table standing_order (
    id         uuid primary key,
    store_id   uuid not null,
    member_id  uuid references programme_member on delete cascade,
    terms      jsonb not null,
    created_at timestamptz not null,
    -- Its last order or change, or the end of its pause. The retention period counts from it.
    used_at    timestamptz not null,
    version    bigint not null
);
create index standing_order_of_store on standing_order (store_id, created_at desc, id desc);
create index standing_order_of_member on standing_order (member_id);

-- A standing order's one order in a meal. A cancelled order that keeps its row is a skipped day.
create table standing_order_meal (
    standing_order_id uuid not null references standing_order on delete cascade,
    round_id          uuid not null references round,
    order_id          uuid not null unique references orders,
    primary key (standing_order_id, round_id)
);
