-- The role that granted the refund. Its event names it, and may follow much later.
alter table refund_part add column actor_role text;
