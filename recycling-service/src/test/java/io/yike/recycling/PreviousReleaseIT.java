package io.yike.recycling;

import static io.yike.recycling.CrewVisits.ok;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.jdbc.Row;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/// Runs the statements of release 0.7.0, copied from its `Points` and `Jobs`, beside this release.
class PreviousReleaseIT extends WithBins {

    private static final String ADD_BIN = """
            INSERT INTO bin (bin_id, point_id, material, volume_litres)
            VALUES (:id, :pointId, :material, :litres)
            """;
    private static final String PUT_BIN = """
            INSERT INTO bin (bin_id, point_id, material, volume_litres) VALUES (:id, :pointId, :material, :litres)
            ON CONFLICT (point_id, material) DO UPDATE SET volume_litres = excluded.volume_litres, removed_at = NULL
            """;
    private static final String REMOVE_BIN = "UPDATE bin SET removed_at = :at WHERE bin_id = :id";
    private static final String LOCK_BIN = "SELECT FROM bin WHERE bin_id = :binId FOR UPDATE";
    private static final String LOCK_JOBS = "SELECT pg_advisory_xact_lock(hashtext('yike.recycling.jobs'))";
    private static final String ADD_POINT_JOB = """
            INSERT INTO collection_job AS known (job_id, point_id, state, urgency, raised_at, not_before)
            VALUES (:id, :pointId, 'open', :urgency, :now, :now)
            ON CONFLICT (point_id) WHERE state = 'open'
                DO UPDATE SET urgency = greatest(known.urgency, excluded.urgency)
            RETURNING job_id
            """;
    private static final String ADD_JOB_BIN = """
            INSERT INTO collection_job_bin AS known (job_id, bin_id, cause) VALUES (:id, :binId, :cause)
            ON CONFLICT (job_id, bin_id)
                DO UPDATE SET cause = CASE WHEN excluded.cause = 'full' THEN 'full' ELSE known.cause END
            """;
    private static final String ADD_PICKUP_JOB = """
            INSERT INTO collection_job AS known (job_id, pickup_id, state, urgency, raised_at, not_before)
            VALUES (:id, :pickupId, 'open', :urgency, :now, :now)
            ON CONFLICT (pickup_id) WHERE state = 'open'
                DO UPDATE SET urgency = greatest(known.urgency, excluded.urgency)
            """;
    private static final String END_JOB =
            "UPDATE collection_job SET state = :state, ended_at = :at WHERE job_id = :id AND state = 'open'";

    @Test
    void addsChangesAndRemovesBins() {
        UUID point = point(0, standardBin("paper"));
        UUID paper = binId(point, 0);

        write(ADD_BIN, point, "glass", 100);
        write(PUT_BIN, point, "metal", 200);
        write(PUT_BIN, point, "glass", 300);
        int removed = jdbc.sql(REMOVE_BIN)
                .param("id", paper)
                .param("at", Row.utc(city.now()))
                .update();

        assertThat(removed).isOne();
        assertThat(bins(point)).containsExactlyInAnyOrder("glass 300", "metal 200");
        write(PUT_BIN, point, "paper", 400);
        assertThat(bins(point)).containsExactlyInAnyOrder("glass 300", "metal 200", "paper 400");
        assertThat(jdbc.sql(LOCK_BIN)
                        .param("binId", paper)
                        .query((_, _) -> true)
                        .list())
                .hasSize(1);
        assertThat(count("ONLY bin")).isZero();
    }

    @Test
    void changesOneOfTwoBinsOfAFamily() {
        UUID point = point(0, standardBin("paper"), standardBin("paper"));

        write(PUT_BIN, point, "paper", 660);

        assertThat(bins(point)).containsExactly("paper 660", "paper 240");
    }

    @Test
    void putsTheDueBinsOfAPointIntoOneJobAndEndsIt() {
        UUID point = point(0, standardBin("paper"), standardBin("glass"));
        UUID paper = binId(point, 0);
        UUID glass = binId(point, 1);

        transactions.executeWithoutResult(_ -> {
            UUID job = addToJob(point, paper, "soon_full", 4);

            assertThat(addToJob(point, glass, "full", 10)).isEqualTo(job);
            assertThat(addToJob(point, paper, "full", 9)).isEqualTo(job);
            assertThat(jobs(point)).containsExactly("10 glass full, paper full");
            assertThat(count("ONLY collection_job")).isZero();
            jdbc.sql(END_JOB)
                    .params(Map.of("state", "collected", "at", Row.utc(city.now()), "id", job))
                    .update();
        });

        assertThat(openJobs(point)).isEmpty();
        assertThat(binAt(point, 0).has("lastEmptiedAt")).isTrue();
    }

    @Test
    void readsAndRaisesTheJobsThatThisReleaseHasCreatedAtOnePoint() {
        UUID point = point(0, standardBin("paper"), standardBin("glass"));
        UUID glass = binId(point, 1);
        ok(city.operator().post(binPath(point, 0) + "/send-crew"));
        ok(city.operator().post(binPath(point, 1) + "/send-crew"));
        assertThat(openJobs(point)).hasSize(2);

        transactions.executeWithoutResult(_ -> {
            addToJob(point, glass, "full", 10);

            assertThat(jobs(point)).containsExactlyInAnyOrder("10 glass full", "10 paper soon_full");
        });

        assertThat(causes(point, 0)).containsExactly("requested");
    }

    @Test
    void keepsOneJobForAPickup() {
        city.catalogue();
        UUID pickup = city.booked(
                UUID.randomUUID(),
                city.slot(Duration.ofHours(4), 1),
                "at_door",
                RecyclingFixture.item("sofa", "broken", 1));

        transactions.executeWithoutResult(_ -> {
            jdbc.sql(LOCK_JOBS).query((_, _) -> true).list();
            for (int urgency : List.of(9, 10, 9)) {
                jdbc.sql(ADD_PICKUP_JOB)
                        .params(Map.of("id", UUID.randomUUID(), "pickupId", pickup, "urgency", urgency))
                        .param("now", Row.utc(city.now()))
                        .update();
            }

            assertThat(jdbc.sql("SELECT urgency FROM collection_job WHERE pickup_id = :id")
                            .param("id", pickup)
                            .query(Integer.class)
                            .list())
                    .containsExactly(10);
        });
    }

    private static Map<String, Object> standardBin(String family) {
        return Map.of("materialCode", family, "volumeLitres", 240);
    }

    private UUID binId(UUID point, int index) {
        return UUID.fromString(binAt(point, index).path("binId").asString());
    }

    private void write(String statement, UUID point, String material, int litres) {
        jdbc.sql(statement)
                .params(Map.of("id", UUID.randomUUID(), "pointId", point, "material", material, "litres", litres))
                .update();
    }

    private UUID addToJob(UUID point, UUID bin, String cause, int urgency) {
        jdbc.sql(LOCK_JOBS).query((_, _) -> true).list();
        UUID job = jdbc.sql(ADD_POINT_JOB)
                .params(Map.of("id", UUID.randomUUID(), "pointId", point, "urgency", urgency))
                .param("now", Row.utc(city.now()))
                .query(UUID.class)
                .single();
        jdbc.sql(ADD_JOB_BIN)
                .params(Map.of("id", job, "binId", bin, "cause", cause))
                .update();
        return job;
    }

    /// Lists a point's bins as this release's API shows them.
    private List<String> bins(UUID point) {
        return city.operator()
                .get("/v1/recycling-points/" + point)
                .json()
                .path("bins")
                .valueStream()
                .map(bin -> bin.path("materialCode").asString() + " "
                        + bin.path("volumeLitres").asInt())
                .toList();
    }

    /// Lists the urgency and the bins of a point's open jobs, from the tables and columns that 0.7.0 reads.
    private List<String> jobs(UUID point) {
        return jdbc.sql("""
                        SELECT urgency || ' ' || string_agg(material || ' ' || cause, ', ' ORDER BY material COLLATE "C")
                        FROM collection_job j JOIN collection_job_bin USING (job_id) JOIN bin USING (bin_id)
                        WHERE j.point_id = :id AND state = 'open' GROUP BY job_id, urgency
                        """)
                .param("id", point)
                .query((row, _) -> Objects.requireNonNull(row.getString(1)))
                .list();
    }

    private long count(String table) {
        return jdbc.sql("SELECT count(*) FROM " + table).query(Long.class).single();
    }
}
