-- The store whose item the buyer saw, or what a store declared about goods that it does not list.
alter table order_line add column source jsonb;
