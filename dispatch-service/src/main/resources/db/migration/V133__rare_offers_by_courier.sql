-- Without it, a list of one fleet's declined offers reads those of all fleets.
CREATE INDEX CONCURRENTLY IF NOT EXISTS courier_offer_of_courier_not_accepted
    ON courier_offer (courier_id, state, offered_at DESC, offer_id DESC)
    WHERE state IN ('declined', 'expired', 'withdrawn');
