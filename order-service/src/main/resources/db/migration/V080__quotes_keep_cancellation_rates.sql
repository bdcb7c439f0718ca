-- The cancellation rates at the time of the quote. Null for quotes of earlier releases, which keep the settings' rates.
alter table quote add column cancellation_rates jsonb;
