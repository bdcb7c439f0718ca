-- Publishes the facilities that close on holidays again, because a listing now has those days.
update facility set listed = false where listed and follows_holidays and holidays <> '{}';
