alter table announcement add column emergency boolean not null default false;
