package io.yike.order.erasure;

import io.yike.kit.jdbc.Row;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Finds and erases what pickup points store about a resident who organises them. All methods run in the caller's
/// transaction.
@Repository
public class OrganiserData {

    /// The SQL condition that the point `p` has a round or a bag that has not ended at `:now`. Both its retirement and
    /// its organiser's erasure wait for that. No bag waits for as long as a month after its window.
    public static final String POINT_IS_IN_USE = """
            exists (select from round r
                where r.pickup_point_id = p.id and r.window_end > :now::timestamptz - interval '30 days'
                    and ((r.state in ('open', 'going_ahead') and r.window_end > :now) or exists (
                        select from round_order joined join orders o on o.id = joined.order_id
                        where joined.round_id = r.id and o.ended_at is null and o.fulfilment = 'pickup')))
            """;

    private final JdbcClient jdbc;

    OrganiserData(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Keeps stores from opening a round at the resident's points until the transaction ends.
    void lockPoints(UUID residentId) {
        jdbc.sql("""
                        select id from pickup_point
                        where id in (select pickup_point_id from organiser where resident_id = :resident and until is null)
                        order by id for no key update
                        """).param("resident", residentId).query(UUID.class).list();
    }

    /// Returns the resident's points that have a round or a bag that has not ended.
    List<OpenActivity> pointsInUse(UUID residentId, Instant now) {
        return jdbc.sql("""
                        select pickup_point_id from organiser join pickup_point p on p.id = pickup_point_id
                        where resident_id = :resident and until is null and
                        """ + POINT_IS_IN_USE)
                .param("resident", residentId)
                .param("now", Row.utc(now))
                .query(Row.to(row -> new OpenActivity(
                        Erasure.THIS_SERVICE,
                        "pickup_point",
                        row.uuid("pickup_point_id").toString(),
                        null)))
                .list();
    }

    /// Retires the resident's points, and erases their door and name. The store keeps the figures of its report.
    void erase(UUID residentId, Instant now) {
        jdbc.sql("""
                        with retired as (
                            update pickup_point set directions = null, invitation_hash = null,
                                invitation_expires_at = null, retired_at = :now, version = version + 1
                            where id in (
                                select pickup_point_id from organiser where resident_id = :resident and until is null))
                        update organiser set resident_id = null, name = null, until = coalesce(until, :now)
                        where resident_id = :resident
                        """).param("resident", residentId).param("now", Row.utc(now)).update();
    }
}
