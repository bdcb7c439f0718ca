create table pickup_point (
    id                    uuid primary key,
    store_id              uuid not null,
    name                  text not null,
    second_name           text,
    latitude              double precision not null check (latitude between -90 and 90),
    longitude             double precision not null check (longitude between -180 and 180),
    -- Personal: it names the organiser's door.
    directions            text,
    share_basis_points    int not null check (share_basis_points between 0 and 10000),
    -- The hash stays after its use, so that the organiser can repeat the acceptance.
    invitation_hash       bytea,
    invitation_expires_at timestamptz,
    created_at            timestamptz not null,
    retired_at            timestamptz,
    version               bigint not null
);
create index pickup_point_of_store on pickup_point (store_id, created_at desc, id desc);

-- One resident's time as a point's organiser. An erasure clears the resident and the name.
create table organiser (
    id              uuid primary key,
    pickup_point_id uuid not null references pickup_point,
    resident_id     uuid,
    name            text,
    since           timestamptz not null,
    until           timestamptz,
    constraint current_organiser_is_known check (until is not null or resident_id is not null)
);
create unique index point_has_one_organiser on organiser (pickup_point_id) where until is null;
create index organiser_of_point on organiser (pickup_point_id);
create index organiser_of_resident on organiser (resident_id);

-- What a ledger journal means for an organiser: a bag that was handed over, or a refund of one.
create table organiser_entry (
    journal_id         uuid primary key,
    organiser_id       uuid not null references organiser,
    order_id           uuid not null references orders,
    day                date not null,
    posted_at          timestamptz not null,
    share_basis_points int not null,
    is_refund          boolean not null,
    store_price        bigint not null check (store_price >= 0),
    cash_taken         bigint not null check (cash_taken >= 0)
);
create index organiser_entry_by_day on organiser_entry (organiser_id, day);
create index organiser_entry_of_order on organiser_entry (order_id);

alter table round
    add column pickup_point_id    uuid,
    add column share_basis_points int,
    add constraint round_has_a_known_point foreign key (pickup_point_id) references pickup_point not valid,
    add constraint point_gives_the_share check ((pickup_point_id is null) = (share_basis_points is null)) not valid;

alter table round_order add column handed_over_by text;

alter table order_contact add column bag_name text;

-- An entered order is routed, but its store has taken it too.
alter table orders
    drop constraint counter_order_names_its_store,
    add constraint counter_order_names_its_store check (kind <> 'counter' or taken_at is not null) not valid;
