create index concurrently if not exists orders_of_a_slot on orders (window_start)
    where ended_at is null and window_start is not null;
