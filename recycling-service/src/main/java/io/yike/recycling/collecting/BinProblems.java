package io.yike.recycling.collecting;

import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.collecting.domain.BinProblem;
import io.yike.recycling.collecting.domain.Stop;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores the problems that crews report at recycling points, until an operator closes them.
@Repository
public class BinProblems {

    /// SQL for the stops whose problem is not closed. Reports with the same `topic` repeat each other: they say the
    /// same about the same bins, or about the access to their point.
    private static final String UNCLOSED = """
            SELECT s.*, j.point_id, j.state AS job_state,
                concat_ws(' ', CASE s.outcome WHEN 'no_access' THEN j.point_id ELSE job_id END, s.problem, s.reason) AS topic
            FROM stop s JOIN recycling_job j USING (job_id) WHERE s.problem IS NOT NULL AND s.problem_closed_at IS NULL""";

    /// SQL for the latest report of each open problem. Blocked access ends when the bins are no longer due, and a full
    /// vehicle needs no operator.
    public static final String OPEN = """
            SELECT DISTINCT ON (topic) * FROM (%s) AS report
            WHERE problem <> 'vehicle_full' AND (problem <> 'access_blocked' OR job_state = 'open')
            ORDER BY topic, finished_at DESC""".formatted(UNCLOSED);

    private final JdbcClient jdbc;

    BinProblems(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// A crew's report that waits for an operator.
    ///
    /// @param materialCode null if the report is about the access to the whole point
    public record OpenProblem(
            UUID stopId,
            UUID pointId,
            UUID crewId,
            @Nullable String materialCode,
            BinProblem problem,
            @Nullable String reason,
            List<UUID> photoIds,
            Instant reportedAt) {}

    /// Records the problem of a finished stop, if its report has one.
    void report(UUID stopId, StopReport report) {
        report.findProblem()
                .ifPresent(
                        problem -> jdbc.sql("UPDATE stop SET problem = coalesce(problem, :problem) WHERE stop_id = :id")
                                .param("problem", WireValues.wireValue(problem))
                                .param("id", stopId)
                                .update());
    }

    /// Follows a corrected report. If the bins were emptied after all, only a named problem such as damage stays.
    void correct(UUID stopId, StopReport report) {
        report(stopId, report);
        if (report.outcome() == Stop.StopOutcome.COLLECTED) {
            jdbc.sql("UPDATE stop SET problem = NULL WHERE stop_id = :id AND problem = 'other'")
                    .param("id", stopId)
                    .update();
        }
    }

    /// Lists the newest open problems.
    public List<OpenProblem> listOpen(int limit) {
        return jdbc.sql("""
                        SELECT *, (
                            SELECT min(material_code) FROM collection_job_bin b JOIN recycling_bin USING (bin_id)
                            WHERE b.job_id = open.job_id AND open.outcome <> 'no_access') AS material_code
                        FROM (%s) AS open ORDER BY finished_at DESC, stop_id LIMIT :limit
                        """.formatted(OPEN))
                .param("limit", limit)
                .query(Row.to(row -> new OpenProblem(
                        row.uuid("stop_id"),
                        row.uuid("point_id"),
                        row.uuid("crew_id"),
                        row.findText("material_code").orElse(null),
                        WireValues.constant(BinProblem.class, row.text("problem")),
                        row.findText("reason").orElse(null),
                        row.uuids("photo_ids"),
                        row.instant("finished_at"))))
                .list();
    }

    /// Closes a stop's problem, with the earlier reports that it repeats.
    public void close(UUID stopId, Instant now) {
        jdbc.sql("""
                        WITH report AS (%s)
                        UPDATE stop SET problem_closed_at = :now WHERE stop_id IN (
                            SELECT same.stop_id FROM report same JOIN report shown USING (topic)
                            WHERE shown.stop_id = :id AND same.finished_at <= shown.finished_at)
                        """.formatted(UNCLOSED))
                .param("now", Row.utc(now))
                .param("id", stopId)
                .update();
    }
}
