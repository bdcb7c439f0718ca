-- former_resident_id lets a repeated request find a member whom the first request has linked or unlinked.
alter table programme_member
    add column linked_by_phone boolean not null default false,
    add column former_resident_id uuid;

update programme_member set linked_by_phone = true where has_account and phone is not null;
