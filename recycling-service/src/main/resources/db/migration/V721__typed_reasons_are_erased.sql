-- A typed reason may name a resident, so an erasure may replace it. Nothing else in these tables can change.
DROP TRIGGER stop_correction_append_only ON stop_correction;
CREATE TRIGGER stop_correction_append_only BEFORE DELETE OR TRUNCATE ON stop_correction
    FOR EACH STATEMENT EXECUTE FUNCTION ledger_forbid_change();
CREATE TRIGGER stop_correction_is_only_erased BEFORE UPDATE ON stop_correction
    FOR EACH ROW WHEN (to_jsonb(NEW) <> to_jsonb(OLD) || '{"reason": "(erased)"}')
    EXECUTE FUNCTION ledger_forbid_change();

DROP TRIGGER weigh_in_change_append_only ON weigh_in_change;
CREATE TRIGGER weigh_in_change_append_only BEFORE DELETE OR TRUNCATE ON weigh_in_change
    FOR EACH STATEMENT EXECUTE FUNCTION ledger_forbid_change();
CREATE TRIGGER weigh_in_change_is_only_erased BEFORE UPDATE ON weigh_in_change
    FOR EACH ROW WHEN (to_jsonb(NEW) <> to_jsonb(OLD) || '{"reason": "(erased)"}')
    EXECUTE FUNCTION ledger_forbid_change();

-- note: the typed reason of a pickup's entry, which the hash does not cover. Earlier entries have it in `reason`.
ALTER TABLE custody_entry ADD COLUMN note text;

DROP TRIGGER custody_entry_append_only ON custody_entry;
CREATE TRIGGER custody_entry_append_only BEFORE DELETE OR TRUNCATE ON custody_entry
    FOR EACH STATEMENT EXECUTE FUNCTION custody_stays();
CREATE TRIGGER custody_entry_is_only_erased BEFORE UPDATE ON custody_entry
    FOR EACH ROW WHEN (OLD.pickup_id IS NULL OR to_jsonb(NEW) <> to_jsonb(OLD) || CASE
        WHEN OLD.note IS NULL THEN '{"reason": "(erased)"}'::jsonb ELSE '{"note": null}'::jsonb END)
    EXECUTE FUNCTION custody_stays();
