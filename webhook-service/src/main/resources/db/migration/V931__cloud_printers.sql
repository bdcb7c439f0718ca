-- A store's cloud printer. Its key is not stored.
create table printer (
    store_id uuid primary key,
    party text not null unique generated always as ('store:' || store_id::text) stored,
    machine_code text not null constraint a_printer_has_one_store unique,
    paper_width integer not null check (paper_width between 58 and 80),
    language text not null,
    problem text check (problem in ('offline', 'out_of_paper', 'refused', 'unknown')),
    problem_detail text,
    last_printed_at timestamptz
);

-- A ticket to print. Its text is written when it is sent, and never stored.
create table print_job (
    -- The id of its event, if it has one, so that a replayed event has the same id at the provider.
    id uuid primary key,
    store_id uuid not null references printer on delete cascade,
    kind text not null check (kind in ('offered', 'accepted', 'changed_to_pickup', 'cancelled', 'copy', 'test')),
    order_id uuid,
    number integer,
    state text not null default 'waiting' check (state in ('waiting', 'late', 'printed', 'dropped')),
    -- The printer's number. It is stored before the provider is called, because the response can be lost.
    sent_to text,
    provider_id text,
    leases integer not null default 0,
    leased_until timestamptz,
    due_at timestamptz,
    created_at timestamptz not null,
    constraint only_open_jobs_are_due check ((state in ('waiting', 'late')) = (due_at is not null)),
    constraint only_a_test_has_no_order check ((kind = 'test') = (order_id is null))
);

create unique index an_order_is_printed_once on print_job (store_id, order_id, kind)
    where kind in ('accepted', 'changed_to_pickup', 'cancelled');
create unique index one_waiting_copy on print_job (store_id, coalesce(order_id, store_id))
    where kind in ('copy', 'test') and due_at is not null;
create index print_job_due on print_job (due_at) where due_at is not null;
create index print_job_by_store on print_job (store_id, created_at);

-- The access token that all instances share. It is useless without the application's secret.
create table printer_token (
    -- A digest of the account's settings, so that corrected settings are tried at once.
    account uuid primary key,
    token text,
    -- The requests for a token since the last one that succeeded.
    tries integer not null,
    requested_at timestamptz not null
);
