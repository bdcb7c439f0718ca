alter table waiting add column resident_name text, add column people integer not null default 1;
