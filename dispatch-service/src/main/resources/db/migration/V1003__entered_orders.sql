alter table delivery add column entered boolean not null default false;
