-- Publishes the facilities with special days of their own again, because a listing now has those days.
update facility set listed = false where listed and id in (select facility_id from special_day);
