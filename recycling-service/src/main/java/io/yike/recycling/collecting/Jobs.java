package io.yike.recycling.collecting;

import io.yike.kit.jdbc.ManyRows;
import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.collecting.domain.Cause;
import io.yike.recycling.collecting.domain.CityDay;
import io.yike.recycling.collecting.domain.CollectionJob;
import io.yike.recycling.collecting.domain.CollectionJob.Load;
import io.yike.recycling.collecting.domain.DueBin;
import io.yike.recycling.collecting.domain.JobState;
import io.yike.recycling.collecting.domain.Stop;
import io.yike.recycling.collecting.domain.Unplanned;
import io.yike.recycling.points.Materials;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores collection jobs. Each pickup has at most one open job. [JobBins] stores the bins of the others.
@Repository
public class Jobs {

    /// SQL for the level with which a bin `b` of a job is planned, from its reading `level` taken at `level_at`.
    /// A reading does not count if it is a day older than `:at`, from before the last emptying, or from a sensor
    /// that is stuck.
    private static final String FILL = """
            CASE WHEN level_at > :at::timestamptz - interval '1 day'
                    AND NOT coalesce(bin.emptied_at BETWEEN level_at AND :at, false)
                    AND NOT EXISTS (SELECT FROM stuck_alarm a WHERE a.bin_id = bin.bin_id AND a.cleared_at IS NULL)
                THEN level WHEN b.main_cause = 'scheduled' THEN :assumed ELSE 100 END""";

    private final Clock clock;
    private final JdbcClient jdbc;
    private final RecyclingSettings settings;

    Jobs(Clock clock, JdbcClient jdbc, RecyclingSettings settings) {
        this.clock = clock;
        this.jdbc = jdbc;
        this.settings = settings;
    }

    /// A pickup that needs a collection job.
    public record WaitingPickup(UUID pickupId, boolean missed) {}

    private record JobLoad(UUID jobId, Load load) {}

    /// Takes the lock that serialises job creation, until the transaction ends.
    public void lockJobCreation() {
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('yike.recycling.jobs'))")
                .query((_, _) -> true)
                .list();
    }

    /// Lists booked and missed pickups that have no open job, and missed ones whose job is not yet the most urgent.
    public List<WaitingPickup> listWaitingPickups() {
        return jdbc.sql("""
                SELECT pickup_id, state FROM pickup p
                WHERE state IN ('booked', 'missed')
                  AND NOT EXISTS (
                      SELECT FROM recycling_job j
                      WHERE j.pickup_id = p.pickup_id AND j.state = 'open' AND (p.state = 'booked' OR j.urgency = 10))
                ORDER BY created_at, pickup_id
                """)
                .query(Row.to(row -> new WaitingPickup(
                        row.uuid("pickup_id"), row.text("state").equals("missed"))))
                .list();
    }

    /// Creates a job for a pickup, or raises the urgency of its open job.
    public void addPickup(UUID jobId, UUID pickupId, int urgency, Instant now) {
        jdbc.sql("""
                INSERT INTO recycling_job AS known (job_id, pickup_id, state, urgency, raised_at, not_before)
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

    /// Ends the open jobs of pickups that have ended, and removes their planned stops.
    ///
    /// @return the crews whose routes changed
    public List<UUID> voidEndedPickups(Instant now) {
        return jdbc.sql("""
                WITH ended AS (
                    UPDATE recycling_job j SET state = CASE p.state WHEN 'collected' THEN 'collected' ELSE 'void' END,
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

    /// Takes the pickups whose slot, place or items have changed off their routes, so that they are planned again. A
    /// pickup that is being changed right now waits for the next run.
    ///
    /// @return the crews whose routes changed
    public List<UUID> replanChangedPickups() {
        return jdbc.sql("""
                WITH changed AS (
                    UPDATE pickup SET needs_replanning = false
                    WHERE pickup_id IN (
                        SELECT pickup_id FROM pickup WHERE state IN ('booked', 'missed') AND needs_replanning
                        FOR NO KEY UPDATE SKIP LOCKED)
                    RETURNING pickup_id
                ), reopened AS (
                    UPDATE recycling_job j SET considered_at = NULL, unplanned = NULL
                    FROM changed WHERE j.pickup_id = changed.pickup_id AND j.state = 'open'
                    RETURNING j.job_id
                )
                UPDATE stop s SET state = 'dropped' FROM reopened WHERE s.job_id = reopened.job_id AND s.state = 'planned'
                RETURNING s.crew_id
                """).query(Row.to(row -> row.uuid("crew_id"))).list();
    }

    /// Ends a pickup's job, also one that has already ended.
    ///
    /// @param pickupId the pickup that holds the outcome, which may replace the job's earlier one
    void endPickup(UUID jobId, UUID pickupId, JobState state, Instant at) {
        jdbc.sql("UPDATE recycling_job SET pickup_id = :pickupId, state = :state, ended_at = :at WHERE job_id = :id")
                .param("pickupId", pickupId)
                .param("state", WireValues.wireValue(state))
                .param("at", Row.utc(at))
                .param("id", jobId)
                .update();
    }

    /// Sets the state of a point's job after a correction of its stop. Nothing changes if a crew has been there since.
    /// A job whose bins are already in another open job becomes void instead of open.
    ///
    /// @return whether the job changed
    boolean correct(Stop stop, JobState state, Instant finishedAt) {
        return jdbc.sql("""
                        UPDATE recycling_job j
                        SET state = new.state, ended_at = CASE WHEN new.state <> 'open' THEN :at END, considered_at = NULL
                        FROM (
                            SELECT CASE WHEN :state = 'open' AND EXISTS (
                                SELECT FROM collection_job_bin mine JOIN collection_job_bin theirs USING (bin_id)
                                    JOIN recycling_job other ON other.job_id = theirs.job_id
                                WHERE mine.job_id = :id AND other.job_id <> :id AND other.state = 'open')
                            THEN 'void' ELSE :state END AS state) AS new
                        WHERE job_id = :id AND j.state <> new.state
                          AND NOT EXISTS (
                              SELECT FROM stop s WHERE s.job_id = j.job_id AND (s.state = 'arrived' OR s.finished_at > :at))
                        """)
                        .param("state", WireValues.wireValue(state))
                        .param("at", Row.utc(finishedAt))
                        .param("id", stop.jobId())
                        .update()
                == 1;
    }

    /// Lists the open jobs that may be attempted now, most urgent first. A pickup's slot must start today, or during a
    /// shift that runs past midnight.
    ///
    /// @param jobIds null for all
    public List<CollectionJob> listDue(Instant now, Instant endOfDay, @Nullable Set<UUID> jobIds) {
        return withLoads(jdbc.sql("""
                SELECT j.* FROM recycling_job j LEFT JOIN pickup p USING (pickup_id) LEFT JOIN pickup_slot s USING (slot_id)
                WHERE j.state = 'open' AND j.not_before <= :now
                  AND (:ids::uuid[] IS NULL OR j.job_id IN (SELECT unnest(:ids::uuid[])))
                  AND (s.slot_id IS NULL OR s.starts_at < :endOfDay + (SELECT make_interval(mins => greatest(max(shift_end) - 1440, 0)) FROM crew))
                ORDER BY j.urgency DESC, j.raised_at, j.job_id
                """)
                .param("now", Row.utc(now))
                .param("endOfDay", Row.utc(endOfDay))
                .param("ids", jobIds == null ? null : jobIds.toArray(UUID[]::new))
                .query(Row.to(Jobs::job))
                .list());
    }

    /// Returns the jobs that need a new plan: they are due, are on no current route of a crew that is on duty or still
    /// expected, and have not been considered since `consideredBefore`.
    ///
    /// @param second the current second of the day
    public Set<UUID> listToPlan(Instant now, Instant endOfDay, LocalDate day, int second, Instant consideredBefore) {
        return jdbc.sql("""
                SELECT j.job_id FROM recycling_job j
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
                                      OR c.shift_start * 60 + :lateBy >= :second + (:day - t.day) * 86400))))
                """)
                .param("now", Row.utc(now))
                .param("endOfDay", Row.utc(endOfDay))
                .param("before", Row.utc(consideredBefore))
                .param("day", day)
                .param("lateBy", settings.collecting().lateBy().toSeconds())
                .param("second", second)
                .query(Row.to(row -> row.uuid("job_id")))
                .set();
    }

    /// Stores why each job is unplanned; an empty reason means that it is on a route.
    void saveUnplannedReasons(Map<UUID, Optional<Unplanned>> reasonByJobId, Instant at) {
        ManyRows.expect(jdbc, reasonByJobId.size());
        jdbc.sql("""
                UPDATE recycling_job j SET unplanned = c.why, considered_at = :at
                FROM unnest(:ids::uuid[], :whys::text[]) AS c (job_id, why) WHERE c.job_id = j.job_id
                """)
                .param("ids", reasonByJobId.keySet().toArray(UUID[]::new))
                .param(
                        "whys",
                        reasonByJobId.values().stream()
                                .map(why -> why.map(WireValues::wireValue).orElse(null))
                                .toArray(String[]::new))
                .param("at", Row.utc(at))
                .update();
    }

    /// Makes the planner consider the unplanned jobs again, because they may be possible now. Any one of them starts a
    /// plan for all, so it skips locked jobs: waiting could deadlock with a run that changes many in another order.
    public void reconsider() {
        jdbc.sql("""
                UPDATE recycling_job SET considered_at = NULL
                WHERE job_id IN (
                    SELECT job_id FROM recycling_job WHERE state = 'open' AND unplanned IS NOT NULL
                    FOR NO KEY UPDATE SKIP LOCKED)
                """).update();
    }

    /// Ends points' jobs. That includes a withdrawn one, whose crew came all the same.
    public void end(List<UUID> jobIds, JobState state, Instant at) {
        jdbc.sql(
                        "UPDATE recycling_job SET state = :state, ended_at = :at WHERE job_id = ANY (:ids) AND state IN ('open', 'void')")
                .param("state", WireValues.wireValue(state))
                .param("at", Row.utc(at))
                .param("ids", jobIds.toArray(UUID[]::new))
                .update();
    }

    /// Keeps a point's job due after a visit that left waste behind. After a second visit in vain, it waits for the
    /// next day, or a blocked full bin would draw one crew after another.
    void retryAfterVisit(UUID jobId, Instant at) {
        CityDay day = CityDay.of(at, settings.zone());
        int inVain = jdbc.sql("""
                SELECT count(*) FROM stop WHERE job_id = :id AND outcome IN ('refused', 'no_access') AND finished_at >= :since
                """)
                .param("id", jobId)
                .param("since", Row.utc(day.at(0)))
                .query(Integer.class)
                .single();
        Instant later = at.plus(settings.collecting().retryAfter());
        retry(jobId, inVain > 1 && day.ends().isAfter(later) ? day.ends() : later);
    }

    void retry(UUID jobId, Instant notBefore) {
        boolean isOpen = jdbc.sql("""
                        UPDATE recycling_job SET not_before = :notBefore, considered_at = NULL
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

    /// Stores the bins' contents at the crew's arrival, because later readings show them empty.
    public void saveLoads(UUID jobId, Instant at) {
        jdbc.sql("""
                UPDATE collection_job_bin target SET
                    litres = (volume_litres * fill / 100)::bigint,
                    grams = coalesce(weight_grams, (volume_litres * fill / 100 * grams_per_litre)::bigint)
                FROM (
                    SELECT b.bin_id, bin.volume_litres, m.grams_per_litre, w.weight_grams, %s AS fill
                    FROM collection_job_bin b JOIN recycling_bin bin USING (bin_id)
                        JOIN material m ON m.code = bin.material_code
                        LEFT JOIN LATERAL (
                            SELECT fill_percent AS level, measured_at AS level_at FROM reading r
                            WHERE r.bin_id = bin.bin_id AND measured_at <= :at AND fill_percent IS NOT NULL
                            ORDER BY measured_at DESC LIMIT 1) f ON true
                        LEFT JOIN LATERAL (
                            SELECT weight_grams FROM reading r
                            WHERE r.bin_id = bin.bin_id AND measured_at <= :at AND weight_grams IS NOT NULL
                              AND NOT coalesce(bin.emptied_at BETWEEN measured_at AND :at, false)
                            ORDER BY measured_at DESC LIMIT 1) w ON true
                    WHERE b.job_id = :id) AS contents
                WHERE target.job_id = :id AND target.bin_id = contents.bin_id
                """.formatted(FILL))
                .param("at", Row.utc(at))
                .param("assumed", DueBin.ASSUMED_FILL_PERCENT)
                .param("id", jobId)
                .update();
    }

    public CollectionJob get(UUID jobId) {
        return withLoads(jdbc.sql("SELECT * FROM recycling_job WHERE job_id = :id")
                        .param("id", jobId)
                        .query(Row.to(Jobs::job))
                        .list())
                .getFirst();
    }

    public Map<UUID, CollectionJob> find(List<UUID> jobIds) {
        if (jobIds.isEmpty()) {
            return Map.of();
        }
        return withLoads(jdbc.sql("SELECT * FROM recycling_job WHERE job_id = ANY (:ids)")
                        .param("ids", jobIds.toArray(UUID[]::new))
                        .query(Row.to(Jobs::job))
                        .list())
                .stream()
                .collect(Collectors.toMap(CollectionJob::id, job -> job));
    }

    /// Lists the matching rows, newest first.
    public List<CollectionJob> list(@Nullable JobState state, @Nullable Cursor after, int limit) {
        return withLoads(jdbc.sql("""
                SELECT * FROM recycling_job
                WHERE (:state::text IS NULL OR state = :state)
                  AND (:afterId::uuid IS NULL OR (raised_at, job_id) < (:afterAt, :afterId))
                ORDER BY raised_at DESC, job_id DESC
                LIMIT :limit
                """)
                .param("state", state == null ? null : WireValues.wireValue(state))
                .param("afterId", after == null ? null : after.id())
                .param("afterAt", after == null ? null : Row.utc(after.at()), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("limit", limit)
                .query(Row.to(Jobs::job))
                .list());
    }

    /// Adds each bin's current contents, or those at the crew's arrival. An unknown weight follows from the material's
    /// density.
    private List<CollectionJob> withLoads(List<CollectionJob> jobs) {
        Map<UUID, List<Load>> loads = jdbc
                .sql("""
                        SELECT b.job_id, b.bin_id, b.main_cause AS cause, c.next_visit, bin.volume_litres, %s,
                            coalesce(b.litres, (bin.volume_litres * fill / 100)::bigint) AS litres,
                            coalesce(
                                b.grams,
                                CASE WHEN s.weighed_at > coalesce(bin.emptied_at, '-infinity') THEN s.weight_grams END,
                                (bin.volume_litres * fill / 100 * m.grams_per_litre)::bigint) AS grams
                        FROM collection_job_bin b JOIN recycling_bin bin USING (bin_id)
                            LEFT JOIN bin_state s USING (bin_id) LEFT JOIN bin_calendar c USING (bin_id)
                            JOIN material m ON m.code = bin.material_code
                            CROSS JOIN LATERAL (
                                SELECT %s AS fill FROM (SELECT s.fill_percent AS level, s.filled_at AS level_at) AS latest) f
                        WHERE b.job_id = ANY (:ids)
                        ORDER BY m.code COLLATE pg_c_utf8, b.bin_id
                        """.formatted(Materials.COLUMNS, FILL))
                .param("at", Row.utc(clock.instant()))
                .param("assumed", DueBin.ASSUMED_FILL_PERCENT)
                .param("ids", jobs.stream().map(CollectionJob::id).toArray(UUID[]::new))
                .query(Row.to(row -> new JobLoad(
                        row.uuid("job_id"),
                        new Load(
                                row.uuid("bin_id"),
                                Materials.material(row),
                                row.integer("volume_litres"),
                                WireValues.constant(Cause.class, row.text("cause")),
                                row.findText("next_visit").map(LocalDate::parse).orElse(null),
                                row.number("grams"),
                                row.number("litres")))))
                .list()
                .stream()
                .collect(Collectors.groupingBy(JobLoad::jobId, Collectors.mapping(JobLoad::load, Collectors.toList())));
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
