-- A refund without an amount reverses the subsidy of goods that cost the member nothing. No money moves, so it is
-- done at once. Existing rows satisfy the stricter check that this one replaces.
alter table refund
    drop constraint refund_amount_check,
    add constraint refund_amount_check check (amount > 0 or (amount = 0 and status = 'done')) not valid;
