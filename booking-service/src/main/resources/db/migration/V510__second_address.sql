alter table facility add column second_address text;
