package io.yike.recycling;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.jdbc.Row;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.StoredDataTest;
import io.yike.kit.testing.Tokens;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StoredDataIT extends StoredDataTest {
    @Override
    protected Map<String, String> resources() {
        return Map.of(
                "/v1/pickups/%s", "SELECT pickup_id::text FROM pickup",
                "/v1/recycling-points/%s", "SELECT point_id::text FROM recycling_point",
                "/v1/crews/%s", "SELECT crew_id::text FROM crew",
                "/v1/collection-jobs?state=%s", "SELECT DISTINCT state FROM recycling_job");
    }

    /// Bins and jobs are compared under their present names. A copy of a parent table only repeats its child's rows.
    @Override
    protected Map<String, List<String>> intendedChanges() {
        return Map.of(
                "V960__materials_and_schedules.sql",
                List.of(
                        "ALTER TABLE bin RENAME TO recycling_bin",
                        "ALTER TABLE collection_job RENAME TO recycling_job"),
                "V1000__fill_job_causes.sql",
                List.of("UPDATE collection_job_bin SET causes = ARRAY[cause], main_cause = cause WHERE causes IS NULL"),
                "V1001__drop_parent_tables.sql",
                List.of("DROP TABLE bin, collection_job"),
                "V1020__problems_and_forecasts.sql",
                List.of("""
                        UPDATE bin_forecast SET full_at = NULL WHERE bin_id NOT IN (
                            SELECT bin_id FROM collection_job_bin JOIN recycling_job USING (job_id) WHERE state = 'open')
                        """, """
                        INSERT INTO bin_forecast (bin_id, computed_at) SELECT bin_id, filled_at FROM bin_state
                        WHERE filled_at IS NOT NULL AND bin_id NOT IN (SELECT bin_id FROM bin_forecast)
                        """));
    }

    @Test
    void fillsTheCausesOfEveryJob() {
        assertThat(jdbc.sql("""
                        SELECT causes = ARRAY[cause] AND main_cause = cause FROM collection_job_bin WHERE cause IS NOT NULL
                        """).query(Boolean.class).list()).isNotEmpty().containsOnly(true);
    }

    /// The custody entries of release 1 are slightly later than their stops.
    @Test
    void aCorrectionReversesTheCustodyEntriesOfEveryStop() {
        var stops = jdbc.sql("SELECT stop_id, grams FROM stop WHERE state = 'finished' ORDER BY finished_at")
                .query(Row.to(row -> Map.entry(row.uuid("stop_id"), row.number("grams"))))
                .list();
        assertThat(stops).isNotEmpty();

        for (var stop : stops) {
            long before = stock();

            ApiResponse corrected = api.as(Tokens.operator())
                    .post(
                            "/v1/stops/" + stop.getKey() + "/corrections",
                            Map.of("outcome", "no_access", "reason", "Wrong button"));

            assertThat(corrected.status()).as(corrected.body()).isEqualTo(200);
            assertThat(before - stock()).isEqualTo(stop.getValue());
        }
    }

    private long stock() {
        return jdbc.sql("SELECT sum(grams)::bigint FROM custody_stock WHERE holder_kind IN ('crew', 'plant')")
                .query(Long.class)
                .single();
    }
}
