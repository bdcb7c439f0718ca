-- Without these, a list of one owner's cancelled orders reads all its orders, or all cancelled ones.
create index concurrently if not exists orders_of_store_not_completed
    on orders (store_id, status, placed_at desc, id desc)
    where store_id is not null and status <> 'completed' and ended_at is not null;
create index concurrently if not exists orders_of_buyer_not_completed
    on orders (buyer_id, status, placed_at desc, id desc) where status <> 'completed' and ended_at is not null;
