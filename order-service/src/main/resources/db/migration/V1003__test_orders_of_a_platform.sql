alter table platform_payment_terms add column test_orders boolean not null default false;
