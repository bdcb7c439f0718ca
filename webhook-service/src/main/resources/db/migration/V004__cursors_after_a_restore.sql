-- Positions that may have been given out after the backup from which this database was restored.
alter table feed add column lost int8multirange not null default '{}';

-- Such positions must not be used again, or a cursor from the lost time would skip events. The head jumps to the
-- present in microseconds, which is beyond every earlier position, including those after an earlier restore.
create function after_restore_feed() returns void language sql as $$
    update feed
    set head = jump.head, lost = lost + int8multirange(int8range(feed.head + 1, jump.head))
    from (select greatest(head + 1, (extract(epoch from clock_timestamp()) * 1000000)::bigint) as head from feed) as jump
$$;
