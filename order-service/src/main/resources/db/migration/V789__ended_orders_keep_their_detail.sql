-- A refund or a capture saves an ended order again. Each release writes `detail` with its own fields, so the JSON of an
-- order that ended under another release differs although the order does not. The stored `detail` is therefore kept
-- instead of compared.
create or replace function orders_keep_their_end() returns trigger language plpgsql as $$
begin
    if old.ended_at is not null then
        if (new.state, new.ended_at) is distinct from (old.state, old.ended_at) then
            raise exception 'order % has ended', old.id using errcode = 'restrict_violation';
        end if;
        new.detail := old.detail;
    end if;
    return new;
end
$$;
