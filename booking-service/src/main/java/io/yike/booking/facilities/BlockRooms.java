package io.yike.booking.facilities;

import io.yike.kit.jdbc.Row;
import io.yike.kit.time.Span;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Blocks the time of a booking that was cancelled because its room cannot be used.
@Component
public class BlockRooms {

    /// The contract's limit for the blackouts in an edit.
    private static final int MAX_BLACKOUTS = 100;

    private final JdbcClient jdbc;

    BlockRooms(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Adds a blackout to the rooms among these resources, whose units the caller has locked.
    ///
    /// An edit must send all blackouts, so a room never gets more than an edit allows. The oldest past ones are
    /// dropped, and a room that is full of future ones stays unchanged.
    public void block(List<UUID> resourceIds, Span time, Instant now) {
        jdbc.sql("""
                        update resource set version = version + 1, blackouts = (
                            select range_agg(span) from (
                                select span from unnest(blackouts + tstzmultirange(tstzrange(:start, :end))) span
                                order by span desc limit :most) latest)
                        where id = any(:ids) and kind = 'room' and :most >= (
                            select count(*) from unnest(blackouts + tstzmultirange(tstzrange(:start, :end))) span
                            where upper(span) > :now)
                        """)
                .param("most", MAX_BLACKOUTS)
                .param("now", Row.utc(now))
                .param("ids", resourceIds.toArray(UUID[]::new))
                .param("start", Row.utc(time.start()))
                .param("end", Row.utc(time.end()))
                .update();
    }
}
