-- What a stall offers. An entry of the waiting list passes its sign to the booking that it is offered.
alter table booking add column sign text;
alter table booking add constraint booking_sign_is_short check (char_length(sign) between 1 and 80) not valid;
alter table waiting add column sign text;
alter table waiting add constraint waiting_sign_is_short check (char_length(sign) between 1 and 80) not valid;

alter table member
    add column name text,
    add column requested boolean not null default false;
alter table member add constraint a_request_has_a_name check (not requested or name is not null) not valid;
