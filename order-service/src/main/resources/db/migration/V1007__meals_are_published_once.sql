create unique index concurrently if not exists meal_is_published_once
    on round (store_id, window_start, title, pickup_point_id) nulls not distinct
    where meal and state in ('open', 'going_ahead');
