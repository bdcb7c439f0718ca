-- Money that an operator has moved between two parties of an order, booking or pickup. Its journal has the same id.
create table ledger_adjustment (
    id uuid primary key references ledger_journal,
    subject_id uuid not null,
    payer text not null,
    payee text not null,
    amount bigint not null check (amount > 0),
    currency text not null,
    reason text not null check (length(reason) between 1 and 200),
    posted_by text not null,
    day date not null,
    posted_at timestamptz not null,
    constraint adjustment_has_two_parties check (payer <> payee)
);

create index ledger_adjustment_of_subject on ledger_adjustment (subject_id);

create trigger ledger_adjustment_append_only before update or delete or truncate on ledger_adjustment
    for each statement execute function ledger_forbid_change();
