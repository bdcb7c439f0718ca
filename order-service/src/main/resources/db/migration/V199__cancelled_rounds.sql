-- No release has written the old values.
alter table round drop constraint round_state_check;

update round set state = 'cancelled' where state = 'called_off';
update deadline set kind = 'round-order-cancelled' where kind = 'round-order-called-off';

alter table round add constraint round_state_check
    check (state in ('open', 'going_ahead', 'too_small', 'cancelled')) not valid;
