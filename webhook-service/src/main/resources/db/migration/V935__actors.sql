-- The role that caused the event. Null if it is unknown, as in the events of earlier releases.
alter table published_event add column actor text;
