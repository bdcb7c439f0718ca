package io.yike.recycling.collecting;

import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.collecting.domain.Cause;
import io.yike.recycling.collecting.domain.CollectionJob;
import io.yike.recycling.collecting.domain.CollectionJob.Load;
import io.yike.recycling.collecting.domain.JobState;
import io.yike.recycling.collecting.domain.Unplanned;
import io.yike.recycling.points.domain.Material;
import io.yike.recycling.telemetry.domain.BinState;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Where collection jobs live. A point, and a pickup, has at most one that is open.
@Repository
public class Jobs {

    /// What a crew has refused is not sent for again before somebody can have looked at it.
    private static final Duration REFUSED_FOR = Duration.ofHours(24);

    private final JdbcClient jdbc;
    private final RecyclingSettings settings;

    Jobs(JdbcClient jdbc, RecyclingSettings settings) {
        this.jdbc = jdbc;
        this.settings = settings;
    }

    /// A bin that fills.
    ///
    /// @param fullAt by the last forecast; empty if that is too old, or there is none
    public record Filling(BinState state, UUID pointId, Optional<Instant> fullAt) {}

    /// A pickup that somebody must fetch.
    public record WaitingPickup(UUID pickupId, boolean missed) {}

    private record LoadOf(UUID jobId, Load load) {}

    /// Others who look for jobs wait until the transaction ends.
    public void lead() {
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('yike.recycling.jobs'))")
                .query((_, _) -> true)
                .list();
    }

    /// Bins to look at, the full ones first: by a current reading they are full, or so full that a forecast is worth
    /// making, and the last one is older than `forecastSince`, or says that they will be full before `soon`. They
    /// have not been emptied after the reading, and are on no job for that reason yet.
    public List<Filling> listFilling(Instant now, Instant forecastSince, Instant soon) {
        return jdbc.sql("""
                SELECT s.*, bin.point_id, n.stale_after_minutes,
                    CASE WHEN f.computed_at >= :forecastSince THEN f.full_at END AS full_at
                FROM bin_state s JOIN bin USING (bin_id) LEFT JOIN bin_forecast f USING (bin_id)
                    LEFT JOIN device d ON d.bin_id = s.bin_id AND d.retired_at IS NULL
                    LEFT JOIN sensor_network n USING (network_id)
                WHERE s.fill_percent >= :filling
                  AND s.filled_at + make_interval(secs => coalesce(60 * n.stale_after_minutes, :staleAfter)) >= :now
                  AND (s.fill_percent >= :full
                       OR f.computed_at IS NULL OR f.computed_at < :forecastSince OR f.full_at <= :soon)
                  AND NOT EXISTS (
                      SELECT FROM collection_job_bin b JOIN collection_job j USING (job_id)
                      WHERE b.bin_id = s.bin_id
                        AND (j.ended_at >= s.filled_at
                             OR (j.state = 'refused' AND j.ended_at >= s.filled_at - make_interval(secs => :refusedFor))
                             OR (j.state = 'open' AND (b.cause = 'full' OR s.fill_percent < :full))))
                ORDER BY s.fill_percent >= :full DESC, f.computed_at NULLS FIRST, s.bin_id
                """)
                .param("filling", settings.collecting().filling())
                .param("full", settings.collecting().full())
                .param("now", Row.utc(now))
                .param("staleAfter", settings.telemetry().staleAfter().toSeconds())
                .param("forecastSince", Row.utc(forecastSince))
                .param("soon", Row.utc(soon))
                .param("refusedFor", REFUSED_FOR.toSeconds())
                .query(Row.to(row -> new Filling(
                        new BinState(
                                row.uuid("bin_id"),
                                row.instant("last_measured_at"),
                                row.findInstant("filled_at").orElse(null),
                                row.findReal("fill_percent").orElse(null),
                                row.findInstant("weighed_at").orElse(null),
                                row.findNumber("weight_grams").orElse(null),
                                row.findInteger("stale_after_minutes")
                                        .map(Duration::ofMinutes)
                                        .orElse(settings.telemetry().staleAfter())),
                        row.uuid("point_id"),
                        row.findInstant("full_at"))))
                .list();
    }

    /// Puts a bin on its point's open job, or makes one.
    public void need(UUID jobId, UUID pointId, UUID binId, Cause cause, int urgency, Instant now) {
        UUID id = jdbc.sql("""
                INSERT INTO collection_job AS known (job_id, point_id, state, urgency, raised_at, not_before)
                VALUES (:id, :pointId, 'open', :urgency, :now, :now)
                ON CONFLICT (point_id) WHERE state = 'open'
                    DO UPDATE SET urgency = greatest(known.urgency, excluded.urgency)
                RETURNING job_id
                """)
                .param("id", jobId)
                .param("pointId", pointId)
                .param("urgency", urgency)
                .param("now", Row.utc(now))
                .query(UUID.class)
                .single();
        jdbc.sql("""
                INSERT INTO collection_job_bin AS known (job_id, bin_id, cause) VALUES (:id, :binId, :cause)
                ON CONFLICT (job_id, bin_id)
                    DO UPDATE SET cause = CASE WHEN excluded.cause = 'full' THEN 'full' ELSE known.cause END
                """)
                .param("id", id)
                .param("binId", binId)
                .param("cause", WireValues.word(cause))
                .update();
    }

    /// Booked and missed pickups without an open job.
    public List<WaitingPickup> listWaitingPickups() {
        return jdbc.sql("""
                SELECT pickup_id, state FROM pickup p
                WHERE state IN ('booked', 'missed')
                  AND NOT EXISTS (
                      SELECT FROM collection_job j
                      WHERE j.pickup_id = p.pickup_id AND j.state = 'open' AND (p.state = 'booked' OR j.urgency = 10))
                ORDER BY created_at, pickup_id
                """)
                .query(Row.to(row -> new WaitingPickup(
                        row.uuid("pickup_id"), row.text("state").equals("missed"))))
                .list();
    }

    /// Makes a job of a pickup, or makes the one that it has as urgent.
    public void needPickup(UUID jobId, UUID pickupId, int urgency, Instant now) {
        jdbc.sql("""
                INSERT INTO collection_job AS known (job_id, pickup_id, state, urgency, raised_at, not_before)
                VALUES (:id, :pickupId, 'open', :urgency, :now, :now)
                ON CONFLICT (pickup_id) WHERE state = 'open'
                    DO UPDATE SET urgency = greatest(known.urgency, excluded.urgency)
                """)
                .param("id", jobId)
                .param("pickupId", pickupId)
                .param("urgency", urgency)
                .param("now", Row.utc(now))
                .update();
    }

    /// Ends the jobs of pickups that have ended otherwise, and takes them from the routes.
    ///
    /// @return the crews whose routes they were on
    public List<UUID> voidEndedPickups(Instant now) {
        return jdbc.sql("""
                WITH ended AS (
                    UPDATE collection_job j SET state = CASE p.state WHEN 'collected' THEN 'collected' ELSE 'void' END,
                        ended_at = :now
                    FROM pickup p
                    WHERE p.pickup_id = j.pickup_id AND j.state = 'open' AND p.ended_at IS NOT NULL
                    RETURNING j.job_id
                )
                UPDATE stop s SET state = 'dropped' FROM ended WHERE s.job_id = ended.job_id AND s.state = 'planned'
                RETURNING s.crew_id
                """)
                .param("now", Row.utc(now))
                .query(Row.to(row -> row.uuid("crew_id")))
                .list();
    }

    /// Open ones that may be tried now, the most urgent first; those of pickups whose slot begins on that day, or in a
    /// shift that goes on after it.
    public List<CollectionJob> listDue(Instant now, Instant endOfDay) {
        return withLoads(jdbc.sql("""
                SELECT j.* FROM collection_job j LEFT JOIN pickup p USING (pickup_id) LEFT JOIN pickup_slot s USING (slot_id)
                WHERE j.state = 'open' AND j.not_before <= :now
                  AND (s.slot_id IS NULL OR s.starts_at < :endOfDay + (SELECT make_interval(mins => greatest(max(shift_end) - 1440, 0)) FROM crew))
                ORDER BY j.urgency DESC, j.raised_at, j.job_id
                """)
                .param("now", Row.utc(now))
                .param("endOfDay", Row.utc(endOfDay))
                .query(Row.to(Jobs::job))
                .list());
    }

    /// Whether there is something new to plan: a job that may be tried now, is on no route of that day of a crew that
    /// is at work or may yet come, and has not been considered since then.
    ///
    /// @param second of the day
    public boolean hasUnplanned(Instant now, Instant endOfDay, LocalDate day, int second, Instant consideredBefore) {
        return jdbc.sql("""
                SELECT EXISTS (
                    SELECT FROM collection_job j
                        LEFT JOIN pickup p USING (pickup_id) LEFT JOIN pickup_slot s USING (slot_id)
                    WHERE j.state = 'open' AND j.not_before <= :now
                      AND (s.slot_id IS NULL OR s.starts_at < :endOfDay + (SELECT make_interval(mins => greatest(max(shift_end) - 1440, 0)) FROM crew))
                      AND (j.considered_at IS NULL OR j.considered_at < :before OR j.unplanned IS NULL)
                      AND NOT EXISTS (
                          SELECT FROM stop t
                              JOIN crew c USING (crew_id)
                              LEFT JOIN crew_shift w ON w.crew_id = t.crew_id AND w.day = t.day
                          WHERE t.job_id = j.job_id
                            AND (t.state = 'arrived'
                                 OR (t.state = 'planned' AND w.ended_at IS NULL
                                     AND (t.day = :day
                                          OR (t.day = :day - 1 AND (c.shift_end + c.shift_start - 1440) * 30 > :second
                                              AND c.shift_end > 1440))
                                     AND (w.started_at IS NOT NULL
                                          OR c.shift_start * 60 + :lateBy >= :second + (:day - t.day) * 86400)))))
                """)
                .param("now", Row.utc(now))
                .param("endOfDay", Row.utc(endOfDay))
                .param("before", Row.utc(consideredBefore))
                .param("day", day)
                .param("lateBy", settings.collecting().lateBy().toSeconds())
                .param("second", second)
                .query(Boolean.class)
                .single();
    }

    /// Writes why each is on no route; nothing for those that are on one.
    void consider(Map<UUID, Optional<Unplanned>> considered, Instant at) {
        jdbc.sql("""
                UPDATE collection_job j SET unplanned = c.why, considered_at = :at
                FROM unnest(:ids::uuid[], :whys::text[]) AS c (job_id, why) WHERE c.job_id = j.job_id
                """)
                .param("ids", considered.keySet().toArray(UUID[]::new))
                .param(
                        "whys",
                        considered.values().stream()
                                .map(why -> why.map(WireValues::word).orElse(null))
                                .toArray(String[]::new))
                .param("at", Row.utc(at))
                .update();
    }

    /// What could not be planned may be possible now.
    public void reconsider() {
        jdbc.sql("UPDATE collection_job SET considered_at = NULL WHERE state = 'open' AND unplanned IS NOT NULL")
                .update();
    }

    public void end(UUID jobId, JobState state, Instant at) {
        jdbc.sql("UPDATE collection_job SET state = :state, ended_at = :at WHERE job_id = :id AND state = 'open'")
                .param("state", WireValues.word(state))
                .param("at", Row.utc(at))
                .param("id", jobId)
                .update();
    }

    public void retry(UUID jobId, Instant notBefore) {
        boolean isOpen = jdbc.sql("""
                        UPDATE collection_job SET not_before = :notBefore, considered_at = NULL
                        WHERE job_id = :id AND state = 'open'
                        """)
                        .param("notBefore", Row.utc(notBefore))
                        .param("id", jobId)
                        .update()
                == 1;
        if (isOpen) {
            jdbc.sql("UPDATE collection_job_bin SET grams = NULL, litres = NULL WHERE job_id = :id")
                    .param("id", jobId)
                    .update();
        }
    }

    /// Writes down what was in the bins then: soon they are empty.
    public void keepLoads(UUID jobId, Instant at) {
        jdbc.sql("""
                UPDATE collection_job_bin b SET
                    litres = (bin.volume_litres * coalesce(f.fill_percent, 100) / 100)::bigint,
                    grams = coalesce(
                        w.weight_grams, (bin.volume_litres * coalesce(f.fill_percent, 100) * 0.6)::bigint)
                FROM bin
                    LEFT JOIN LATERAL (
                        SELECT fill_percent FROM reading r
                        WHERE r.bin_id = bin.bin_id AND measured_at <= :at AND fill_percent IS NOT NULL
                        ORDER BY measured_at DESC LIMIT 1) f ON true
                    LEFT JOIN LATERAL (
                        SELECT weight_grams FROM reading r
                        WHERE r.bin_id = bin.bin_id AND measured_at <= :at AND weight_grams IS NOT NULL
                        ORDER BY measured_at DESC LIMIT 1) w ON true
                WHERE bin.bin_id = b.bin_id AND b.job_id = :id
                """).param("at", Row.utc(at)).param("id", jobId).update();
    }

    public void keepForecast(UUID binId, Instant computedAt, @Nullable Instant fullAt) {
        jdbc.sql("""
                INSERT INTO bin_forecast (bin_id, computed_at, full_at) VALUES (:binId, :computedAt, :fullAt)
                ON CONFLICT (bin_id) DO UPDATE SET computed_at = excluded.computed_at, full_at = excluded.full_at
                """)
                .param("binId", binId)
                .param("computedAt", Row.utc(computedAt))
                .param("fullAt", fullAt == null ? null : Row.utc(fullAt), Types.TIMESTAMP_WITH_TIMEZONE)
                .update();
    }

    public CollectionJob get(UUID jobId) {
        return withLoads(jdbc.sql("SELECT * FROM collection_job WHERE job_id = :id")
                        .param("id", jobId)
                        .query(Row.to(Jobs::job))
                        .list())
                .getFirst();
    }

    /// Newest first.
    public List<CollectionJob> list(@Nullable JobState state, @Nullable Cursor after, int limit) {
        return withLoads(jdbc.sql("""
                SELECT * FROM collection_job
                WHERE (:state::text IS NULL OR state = :state)
                  AND (:afterId::uuid IS NULL OR (raised_at, job_id) < (:afterAt, :afterId))
                ORDER BY raised_at DESC, job_id DESC
                LIMIT :limit
                """)
                .param("state", state == null ? null : WireValues.word(state))
                .param("afterId", after == null ? null : after.id())
                .param("afterAt", after == null ? null : Row.utc(after.at()), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("limit", limit)
                .query(Row.to(Jobs::job))
                .list());
    }

    /// What is in a bin, or was when the crew arrived: its weight if it is known, else 60 grams a litre.
    private List<CollectionJob> withLoads(List<CollectionJob> jobs) {
        Map<UUID, List<Load>> loads = jdbc
                .sql("""
                        SELECT b.job_id, b.bin_id, bin.material, b.cause,
                            coalesce(b.litres, (bin.volume_litres * coalesce(s.fill_percent, 100) / 100)::bigint)
                                AS litres,
                            coalesce(
                                b.grams, s.weight_grams,
                                (bin.volume_litres * coalesce(s.fill_percent, 100) * 0.6)::bigint) AS grams
                        FROM collection_job_bin b JOIN bin USING (bin_id) LEFT JOIN bin_state s USING (bin_id)
                        WHERE b.job_id = ANY (:ids)
                        ORDER BY bin.material
                        """)
                .param("ids", jobs.stream().map(CollectionJob::id).toArray(UUID[]::new))
                .query(Row.to(row -> new LoadOf(
                        row.uuid("job_id"),
                        new Load(
                                row.uuid("bin_id"),
                                WireValues.constant(Material.class, row.text("material")),
                                WireValues.constant(Cause.class, row.text("cause")),
                                row.number("grams"),
                                row.number("litres")))))
                .list()
                .stream()
                .collect(Collectors.groupingBy(LoadOf::jobId, Collectors.mapping(LoadOf::load, Collectors.toList())));
        return jobs.stream()
                .map(job -> new CollectionJob(
                        job.id(),
                        job.pointId(),
                        job.pickupId(),
                        job.state(),
                        job.urgency(),
                        loads.getOrDefault(job.id(), List.of()),
                        job.unplanned(),
                        job.raisedAt(),
                        job.notBefore()))
                .toList();
    }

    private static CollectionJob job(Row row) throws SQLException {
        return new CollectionJob(
                row.uuid("job_id"),
                row.findUuid("point_id").orElse(null),
                row.findUuid("pickup_id").orElse(null),
                WireValues.constant(JobState.class, row.text("state")),
                row.integer("urgency"),
                List.of(),
                row.findText("unplanned")
                        .map(word -> WireValues.constant(Unplanned.class, word))
                        .orElse(null),
                row.instant("raised_at"),
                row.instant("not_before"));
    }
}
