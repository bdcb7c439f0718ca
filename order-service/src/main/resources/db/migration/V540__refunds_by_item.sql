-- What a refund is for. Refunds of earlier releases have no row.
create table refund_scope (
    refund_id uuid primary key references refund,
    order_id uuid not null references orders,
    items jsonb not null,
    lines integer[] not null,
    fee bigint not null check (fee >= 0),
    -- The store's price of the refunded goods; null if it gives back its share in proportion.
    store_price bigint check (store_price >= 0),
    borne_by_city boolean not null,
    forgives_debt boolean not null
);

create index refund_scope_of_order on refund_scope (order_id);

-- A bag that came back. dispatch-service names the carrier, and store-service the goods, in either order.
create table returned_bag (
    order_id uuid primary key references orders,
    -- The account of the carrier at fault; null if there is none, or the bag is still on its way.
    carrier text,
    -- The store's price of the goods that it cannot sell again; null until it has checked them.
    written_off bigint check (written_off >= 0)
);

-- An order that a resident placed while working for these stores.
create table staff_order (
    order_id uuid primary key references orders,
    store_ids uuid[] not null
);
