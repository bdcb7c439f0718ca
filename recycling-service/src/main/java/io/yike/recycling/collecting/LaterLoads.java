package io.yike.recycling.collecting;

import io.yike.kit.jdbc.ManyRows;
import io.yike.kit.jdbc.Row;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores the jobs that the latest plan expects a crew to collect after unloading. They are on no route yet. The next
/// search starts from them, and the console shows their times.
@Repository
class LaterLoads {

    /// @param load 1 for the crew's first load after its current one
    record LaterJob(UUID jobId, UUID crewId, int load, Instant expectedAt) {}

    private final JdbcClient jdbc;

    LaterLoads(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Lists them in each crew's order.
    List<LaterJob> list() {
        return jdbc.sql("SELECT * FROM later_job ORDER BY crew_id, load, expected_at")
                .query(Row.to(row -> new LaterJob(
                        row.uuid("job_id"), row.uuid("crew_id"), row.integer("load"), row.instant("expected_at"))))
                .list();
    }

    /// Replaces all later jobs, except those of these crews.
    ///
    /// @param plannedJobIds all jobs that the plan considered, which those crews lose too
    void replace(List<LaterJob> jobs, Set<UUID> keptCrewIds, List<UUID> plannedJobIds) {
        ManyRows.expect(jdbc, jobs.size());
        jdbc.sql("DELETE FROM later_job WHERE crew_id <> ALL (:kept) OR job_id IN (SELECT unnest(:jobIds::uuid[]))")
                .param("kept", keptCrewIds.toArray(UUID[]::new))
                .param("jobIds", plannedJobIds.toArray(UUID[]::new))
                .update();
        if (jobs.isEmpty()) {
            return;
        }
        jdbc.sql("""
                INSERT INTO later_job (job_id, crew_id, load, expected_at)
                SELECT job_id, crew_id, load, to_timestamp(second)
                FROM unnest(:jobIds::uuid[], :crewIds::uuid[], :loads::integer[], :seconds::bigint[])
                    AS given (job_id, crew_id, load, second)
                """)
                .param("jobIds", jobs.stream().map(LaterJob::jobId).toArray(UUID[]::new))
                .param("crewIds", jobs.stream().map(LaterJob::crewId).toArray(UUID[]::new))
                .param("loads", jobs.stream().map(LaterJob::load).toArray(Integer[]::new))
                .param(
                        "seconds",
                        jobs.stream()
                                .map(job -> job.expectedAt().getEpochSecond())
                                .toArray(Long[]::new))
                .update();
    }
}
