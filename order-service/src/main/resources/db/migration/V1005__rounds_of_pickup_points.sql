create index concurrently if not exists round_of_pickup_point on round (pickup_point_id, opened_at desc, id desc)
    where pickup_point_id is not null;
