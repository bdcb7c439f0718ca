package io.yike.recycling.collecting;

import static io.yike.kit.jdbc.ManyRows.column;

import io.yike.kit.jdbc.ManyRows;
import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.collecting.domain.BinCalendar;
import io.yike.recycling.collecting.domain.Cause;
import io.yike.recycling.collecting.domain.DueBin;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores which bins are in which job, and why. A bin is in at most one open job.
@Repository
public class JobBins {

    /// The jobs at each crew's next point. The crew has set out if it has done something since it got the stop: started
    /// its shift, or finished another stop. An idle crew may not even have seen it.
    private static final String NEXT = """
            SELECT s.job_id, next.has_set_out FROM stop s JOIN recycling_job j USING (job_id) JOIN (
                SELECT first.*, state = 'arrived' OR coalesce(assigned_at, '-infinity') < greatest(started_at, (
                        SELECT max(finished_at) FROM stop done WHERE done.crew_id = first.crew_id AND done.day = first.day)
                    ) AS has_set_out
                FROM (
                    SELECT DISTINCT ON (t.crew_id) t.crew_id, t.day, t.state, t.assigned_at, w.started_at, k.point_id
                    FROM stop t JOIN recycling_job k USING (job_id) LEFT JOIN crew_shift w USING (crew_id, day)
                    WHERE t.state IN ('planned', 'arrived')
                        AND (t.state = 'arrived'
                            OR (w.ended_at IS NULL AND w.started_at > :now::timestamptz - interval '1 day'))
                    ORDER BY t.crew_id, t.state COLLATE pg_c_utf8, t.planned_at, t.position) AS first
                ) AS next ON next.crew_id = s.crew_id AND next.point_id = j.point_id
            WHERE s.state IN ('planned', 'arrived')""";

    private final JdbcClient jdbc;

    JobBins(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// An open job at a point.
    ///
    /// @param isNext whether its point is the next one of a crew on its shift
    /// @param isUnderWay whether that crew has set out or arrived
    /// @param hasStop whether it is on a route
    /// @param isDelayed whether it waits for another attempt
    record OpenJob(
            UUID id,
            UUID pointId,
            int urgency,
            boolean isNext,
            boolean isUnderWay,
            boolean hasStop,
            boolean isDelayed,
            List<DueBin> bins) {}

    /// What a point's page shows about the collection of one bin.
    ///
    /// @param calendar null without a schedule
    public record BinVisits(
            @Nullable BinCalendar calendar, @Nullable Instant emptiedAt, List<Cause> causes, boolean isUnderWay) {}

    /// Lists the open jobs that have bins, oldest first.
    List<OpenJob> listOpen(Instant now) {
        Map<UUID, OpenJob> jobs = new LinkedHashMap<>();
        jdbc.sql("""
                WITH next AS MATERIALIZED (%s)
                SELECT j.job_id, j.point_id, j.urgency, j.not_before > :now AS delayed,
                    j.job_id IN (SELECT job_id FROM next) AS is_next,
                    j.job_id IN (SELECT job_id FROM next WHERE has_set_out) AS under_way,
                    j.job_id IN (SELECT job_id FROM stop WHERE state IN ('planned', 'arrived')) AS has_stop,
                    b.bin_id, bin.material_code, b.causes, s.fill_percent,
                    f.full_at, c.next_visit,
                    b.bin_id IN (SELECT bin_id FROM stuck_alarm WHERE cleared_at IS NULL) AS stuck,
                    b.bin_id IN (SELECT bin_id FROM silent_alarm WHERE cleared_at IS NULL) AS silent
                FROM recycling_job j JOIN collection_job_bin b USING (job_id) JOIN recycling_bin bin USING (bin_id)
                    LEFT JOIN bin_state s USING (bin_id) LEFT JOIN bin_forecast f USING (bin_id)
                    LEFT JOIN bin_calendar c USING (bin_id)
                WHERE j.state = 'open'
                ORDER BY j.raised_at, j.job_id, b.bin_id
                """.formatted(NEXT))
                .param("now", Row.utc(now))
                .query(Row.to(row -> Map.entry(job(row), dueBin(row))))
                .list()
                .forEach(pair -> jobs.computeIfAbsent(pair.getKey().id(), _ -> pair.getKey())
                        .bins()
                        .add(pair.getValue()));
        return List.copyOf(jobs.values());
    }

    public Map<UUID, BinVisits> findVisits(Collection<UUID> binIds, Instant now) {
        return jdbc
                .sql("""
                        SELECT *,
                            coalesce(open.job_id IN (SELECT job_id FROM (%s) AS next WHERE has_set_out), false) AS under_way,
                            coalesce(open.open_causes, '{}') AS causes
                        FROM (SELECT bin_id, emptied_at FROM recycling_bin WHERE bin_id = ANY (:ids)) AS bin
                            LEFT JOIN bin_calendar USING (bin_id)
                            LEFT JOIN (
                                SELECT job_id, bin_id, b.causes AS open_causes
                                FROM recycling_job j JOIN collection_job_bin b USING (job_id) WHERE j.state = 'open'
                            ) AS open USING (bin_id)
                        """.formatted(NEXT))
                .param("ids", binIds.toArray(UUID[]::new))
                .param("now", Row.utc(now))
                .query(Row.to(row -> Map.entry(
                        row.uuid("bin_id"),
                        new BinVisits(
                                row.findText("schedule").isPresent() ? BinCalendars.calendar(row) : null,
                                row.findInstant("emptied_at").orElse(null),
                                causes(row).stream().sorted().toList(),
                                row.flag("under_way")))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// A bin in a job.
    record JobBin(UUID jobId, UUID binId, Set<Cause> causes) {}

    /// Creates jobs without bins.
    void addJobs(Map<UUID, UUID> pointIdByJobId, int urgency, Instant now) {
        ManyRows.expect(jdbc, pointIdByJobId.size());
        jdbc.sql("""
                INSERT INTO recycling_job (job_id, point_id, state, urgency, raised_at, not_before)
                SELECT *, 'open', :urgency, :now, :now FROM unnest(:ids::uuid[], :pointIds::uuid[])
                """)
                .param("ids", pointIdByJobId.keySet().toArray(UUID[]::new))
                .param("pointIds", pointIdByJobId.values().toArray(UUID[]::new))
                .param("urgency", urgency)
                .param("now", Row.utc(now))
                .update();
    }

    /// Adds bins to jobs, or replaces their causes. A bin without any keeps showing its last one.
    void put(Collection<JobBin> bins) {
        ManyRows.expect(jdbc, bins.size());
        jdbc.sql("""
                INSERT INTO collection_job_bin AS known (job_id, bin_id, main_cause, causes)
                SELECT job_id, bin_id, coalesce(causes[1], 'requested'), causes
                FROM unnest(:jobIds::uuid[], :binIds::uuid[], :causes::text[]) AS new (job_id, bin_id, joined),
                    string_to_array(joined, ',') AS causes
                ON CONFLICT (job_id, bin_id) DO UPDATE SET
                    causes = excluded.causes, main_cause = coalesce(excluded.causes[1], known.main_cause)
                """)
                .param("jobIds", column(bins, JobBin::jobId))
                .param("binIds", column(bins, JobBin::binId))
                .param(
                        "causes",
                        column(
                                bins,
                                bin -> bin.causes().stream()
                                        .sorted()
                                        .map(WireValues::wireValue)
                                        .collect(Collectors.joining(","))))
                .update();
    }

    void remove(List<JobBin> bins) {
        jdbc.sql("""
                DELETE FROM collection_job_bin
                WHERE (job_id, bin_id) IN (SELECT * FROM unnest(:jobIds::uuid[], :binIds::uuid[]))
                """)
                .param("jobIds", column(bins, JobBin::jobId))
                .param("binIds", column(bins, JobBin::binId))
                .update();
    }

    /// Moves bins to a new job, which has the old one's urgency and times.
    void split(UUID jobId, UUID newJobId, List<UUID> binIds) {
        for (String statement : List.of(
                """
                INSERT INTO recycling_job (job_id, point_id, state, urgency, raised_at, not_before)
                SELECT :newId, point_id, state, urgency, raised_at, not_before FROM recycling_job WHERE job_id = :id
                """, "UPDATE collection_job_bin SET job_id = :newId WHERE job_id = :id AND bin_id = ANY (:bins)")) {
            jdbc.sql(statement)
                    .param("id", jobId)
                    .param("newId", newJobId)
                    .param("bins", binIds.toArray(UUID[]::new))
                    .update();
        }
    }

    /// Has the planner consider jobs again, each with an urgency.
    void reconsider(Map<UUID, Integer> urgencyByJobId) {
        jdbc.sql("""
                UPDATE recycling_job j SET urgency = new.urgency, considered_at = NULL, unplanned = nullif(unplanned, 'no_time_left')
                FROM unnest(:ids::uuid[], :urgencies::int[]) AS new (job_id, urgency) WHERE j.job_id = new.job_id
                """)
                .param("ids", urgencyByJobId.keySet().toArray(UUID[]::new))
                .param("urgencies", urgencyByJobId.values().toArray(Integer[]::new))
                .update();
    }

    private static OpenJob job(Row row) throws SQLException {
        return new OpenJob(
                row.uuid("job_id"),
                row.uuid("point_id"),
                row.integer("urgency"),
                row.flag("is_next"),
                row.flag("under_way"),
                row.flag("has_stop"),
                row.flag("delayed"),
                new ArrayList<>());
    }

    private static DueBin dueBin(Row row) throws SQLException {
        return new DueBin(
                row.uuid("bin_id"),
                row.text("material_code"),
                causes(row),
                row.findReal("fill_percent").orElse(null),
                row.flag("stuck"),
                row.flag("silent"),
                row.findInstant("full_at").orElse(null),
                row.findText("next_visit").map(LocalDate::parse).orElse(null));
    }

    private static Set<Cause> causes(Row row) throws SQLException {
        return row.texts("causes").stream()
                .map(cause -> WireValues.constant(Cause.class, cause))
                .collect(Collectors.toSet());
    }
}
