-- Whether a keeper or an operator reported the damage, and not the resident.
alter table damage add column by_staff boolean not null default true;
