-- The change log holds transaction ids of the server that was backed up, which mean nothing on another one.
-- Every instance reads the whole index at its start, so the log can be emptied.
CREATE FUNCTION after_restore_change_log() RETURNS void LANGUAGE sql AS 'DELETE FROM index_change';
