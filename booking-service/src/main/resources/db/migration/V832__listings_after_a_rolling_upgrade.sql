-- Publishes the facilities with holidays or special days again. In a rolling upgrade to release 6, an old instance may
-- have published or consumed their listings without those days.
update facility set listed = false
where listed and (id in (select facility_id from special_day) or follows_holidays and holidays <> '{}');
