-- Why a code has not reached its lock, once the keeper needs to know.
alter table lock_code add column problem text;

alter table lock_code add constraint lock_code_problem_is_known
    check (problem in ('lock_full', 'unreachable', 'refused')) not valid;
