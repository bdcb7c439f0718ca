-- An open pickup order of a round names the round's own place.
update orders o
set agreement = o.agreement || jsonb_build_object('pickupPlace', jsonb_strip_nulls(jsonb_build_object(
        'name', r.place,
        'secondName', r.second_place)))
from round_order joined join round r on r.id = joined.round_id
where o.id = joined.order_id and o.ended_at is null and o.fulfilment = 'pickup' and r.place is not null
    and o.agreement -> 'amendments' ->> 'changedToPickupAt' is null;
