create table round (
    id uuid primary key,
    store_id uuid not null,
    store_name text not null,
    title text not null check (length(title) between 1 and 80),
    -- [{"sku": …, "name": …}]
    items jsonb not null,
    closes_at timestamptz not null,
    window_start timestamptz not null,
    window_end timestamptz not null,
    fewest_orders int not null,
    most_orders int not null,
    place text check (length(place) between 1 and 120),
    latitude double precision not null check (latitude between -90 and 90),
    longitude double precision not null check (longitude between -180 and 180),
    opened_at timestamptz not null,
    state text not null check (state in ('open', 'going_ahead', 'too_small', 'called_off')),
    -- Counted from the orders by each join, under this row's lock. Leaving does not update it, so that ending an
    -- order never waits for the round.
    places_at_last_join int not null default 0,
    -- The authorised orders when the state last changed.
    orders_at_close int,
    sequence bigint not null default 0,
    constraint round_limits_are_ordered check (fewest_orders between 1 and most_orders),
    constraint round_is_not_oversold check (places_at_last_join <= most_orders),
    constraint round_closes_before_its_window check (
        window_start - closes_at >= interval '2 hours' and window_start < window_end),
    constraint closed_round_has_its_count check ((state = 'open') = (orders_at_close is null)),
    constraint round_goes_ahead_with_enough check (state <> 'going_ahead' or orders_at_close >= fewest_orders),
    constraint round_fails_with_too_few check (state <> 'too_small' or orders_at_close < fewest_orders)
);

create index round_of_store on round (store_id, opened_at desc, id desc);
create index round_open on round (opened_at desc, id desc) where state = 'open';

-- A table of its own, so that other orders pay for no column or index.
create table round_order (
    order_id uuid primary key references orders,
    round_id uuid not null references round
);

create index round_order_of_round on round_order (round_id);
