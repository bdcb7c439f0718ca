package io.yike.recycling.figures;

import io.yike.kit.jdbc.Row;
import io.yike.kit.name.BilingualName;
import io.yike.kit.name.Named;
import io.yike.travel.Coordinate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Queries the recycling statistics of a period.
@Repository
public class Figures {

    private final JdbcClient jdbc;

    Figures(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// The number of jobs that ended, and of those that one visit completed.
    public record Visits(long ended, long firstTime) {}

    /// A point with one of its bins, or with none if it has no bins.
    record MapRow(
            UUID pointId,
            BilingualName names,
            Coordinate place,
            @Nullable UUID binId,
            @Nullable String family) implements Named {}

    private record Collected(String stream, long grams) {}

    /// Lists the public points that are not retired, newest first, and each point's bins, oldest first.
    List<MapRow> listMapRows() {
        return jdbc.sql("""
                SELECT p.point_id, name, second_name, latitude, longitude, bin_id, material
                FROM recycling_point p LEFT JOIN recycling_bin b ON b.point_id = p.point_id AND b.removed_at IS NULL
                WHERE retired_at IS NULL AND NOT residents_only ORDER BY registered_at DESC, p.point_id DESC, bin_id
                """)
                .query(Row.to(row -> new MapRow(
                        row.uuid("point_id"),
                        row.names(),
                        new Coordinate(row.real("latitude"), row.real("longitude")),
                        row.findUuid("bin_id").orElse(null),
                        row.findText("material").orElse(null))))
                .list();
    }

    /// Returns the grams that plants accepted, by waste stream, after corrections.
    public Map<String, Long> collected(Instant from, Instant until) {
        Map<String, Long> grams = new TreeMap<>();
        jdbc.sql("""
                SELECT stream, greatest(sum(CASE taker_kind WHEN 'plant' THEN accepted_grams ELSE -accepted_grams END), 0)::bigint
                    AS grams
                FROM custody_entry
                WHERE at >= :from AND at < :until
                  AND ((taker_kind = 'plant' AND giver_kind <> 'plant')
                       OR (taker_kind IN ('resident', 'point') AND giver_kind = 'plant'))
                GROUP BY stream
                """)
                .param("from", Row.utc(from))
                .param("until", Row.utc(until))
                .query(Row.to(row -> new Collected(row.text("stream"), row.number("grams"))))
                .list()
                .forEach(one -> grams.put(one.stream(), one.grams()));
        return grams;
    }

    /// Returns the total time for which bins were at least 95 % full. A reading counts for at most `staleAfter`, or for
    /// its sensor network's own limit.
    public Duration overflow(Instant from, Instant until, Duration staleAfter) {
        double seconds = jdbc.sql("""
                WITH measured AS (
                    SELECT device_id, measured_at, fill_percent,
                        lead(measured_at, 1, :until::timestamptz) OVER (PARTITION BY bin_id ORDER BY measured_at) AS next
                    FROM reading
                    WHERE fill_percent IS NOT NULL AND measured_at >= :from AND measured_at < :until
                )
                SELECT coalesce(sum(least(
                    extract(epoch FROM next - measured_at),
                    coalesce(60 * stale_after_minutes, :believed))), 0)::double precision AS seconds
                FROM measured LEFT JOIN device USING (device_id) LEFT JOIN sensor_network USING (network_id)
                WHERE fill_percent >= 95
                """)
                .param("from", Row.utc(from))
                .param("until", Row.utc(until))
                .param("believed", staleAfter.toSeconds())
                .query(Row.to(row -> row.real("seconds")))
                .single();
        return Duration.ofSeconds(Math.round(seconds));
    }

    /// Returns the total distance that crews drove.
    public long metres(Instant from, Instant until) {
        return jdbc.sql("""
                SELECT (SELECT coalesce(sum(metres), 0) FROM stop WHERE finished_at >= :from AND finished_at < :until)
                    + (SELECT coalesce(sum(metres), 0) FROM unloading WHERE at >= :from AND at < :until)
                    + (SELECT coalesce(sum(metres), 0) FROM crew_shift WHERE ended_at >= :from AND ended_at < :until)
                """)
                .param("from", Row.utc(from))
                .param("until", Row.utc(until))
                .query(Long.class)
                .single();
    }

    /// Counts the jobs that ended, and those that one visit completed.
    public Visits visits(Instant from, Instant until) {
        return jdbc.sql("""
                SELECT count(*) AS ended,
                    count(*) FILTER (
                        WHERE state = 'collected'
                          AND (SELECT count(*) FROM stop s WHERE s.job_id = j.job_id AND s.state = 'finished') <= 1)
                    AS at_once
                FROM recycling_job j
                WHERE state IN ('collected', 'refused') AND ended_at >= :from AND ended_at < :until
                """)
                .param("from", Row.utc(from))
                .param("until", Row.utc(until))
                .query(Row.to(row -> new Visits(row.number("ended"), row.number("at_once"))))
                .single();
    }

    /// Counts the residents with a weigh-in or a collected pickup.
    public long residents(Instant from, Instant until) {
        return jdbc.sql("""
                SELECT count(*) FROM (
                    SELECT resident_id FROM weigh_in WHERE weighed_at >= :from AND weighed_at < :until
                    UNION
                    SELECT resident_id FROM pickup
                    WHERE state = 'collected' AND ended_at >= :from AND ended_at < :until) AS participants
                """)
                .param("from", Row.utc(from))
                .param("until", Row.utc(until))
                .query(Long.class)
                .single();
    }
}
