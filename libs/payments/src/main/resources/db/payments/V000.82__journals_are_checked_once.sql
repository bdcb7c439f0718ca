-- A journal is checked once at the commit, with one query, and not again for each of its entries.
create or replace function ledger_check_journal() returns trigger language plpgsql as $$
declare
    stored bigint;
    is_unbalanced boolean;
begin
    select coalesce(sum(entry_count), 0), bool_or(total <> 0) into stored, is_unbalanced
    from (
        select count(*) as entry_count, sum(amount) as total from ledger_entry where journal_id = new.id group by currency
    ) as currencies;
    if stored <> new.entries then
        raise exception 'ledger journal % is not whole', new.id using errcode = 'check_violation';
    end if;
    if is_unbalanced then
        raise exception 'ledger journal % does not sum to zero', new.id using errcode = 'check_violation';
    end if;
    return null;
end
$$;

-- A journal that has been checked has all its entries, so any later entry is one too many.
create function ledger_refuse_extra_entries() returns trigger language plpgsql as $$
declare
    overfull uuid;
begin
    select touched.journal_id into overfull
    from (select distinct journal_id from added) as touched
    where (select count(*) from ledger_entry where journal_id = touched.journal_id)
        > (select entries from ledger_journal where id = touched.journal_id)
    limit 1;
    if found then
        raise exception 'ledger journal % is not whole', overfull using errcode = 'check_violation';
    end if;
    return null;
end
$$;

create trigger ledger_entry_fits_journal after insert on ledger_entry
    referencing new table as added for each statement execute function ledger_refuse_extra_entries();

drop trigger ledger_entry_balances on ledger_entry;
