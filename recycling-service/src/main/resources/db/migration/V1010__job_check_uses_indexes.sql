-- The check runs for each of a day's bins. A plan that was made while the tables were small would read them whole each
-- time, and planning it each time would take longer than running it.
ALTER FUNCTION refuse_second_open_job() SET enable_seqscan = off SET plan_cache_mode = force_generic_plan;
