-- An adjustment's reason may name a resident, so an erasure may replace it. Nothing else can change.
drop trigger ledger_adjustment_append_only on ledger_adjustment;

create trigger ledger_adjustment_append_only before delete or truncate on ledger_adjustment
    for each statement execute function ledger_forbid_change();

create trigger ledger_adjustment_is_only_erased before update on ledger_adjustment
    for each row when (to_jsonb(new) <> to_jsonb(old) || '{"reason": "(erased)"}')
    execute function ledger_forbid_change();
