package io.yike.recycling;

import static io.yike.recycling.CrewVisits.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DuplicateKeyException;
import tools.jackson.databind.JsonNode;

/// A job is what one vehicle can take, and lasts as long as its cause.
class BinJobsIT extends WithBins {

    /// These are the levels that a glass container in Prague reported within an hour.
    @Test
    void aSensorsSpikeLeavesNoJobBehind() {
        UUID crewId = crew(Map.of());
        UUID point = point(0, bin(2500));
        RecyclingFixture.Bin sensor = sensor(point, 0);

        report(sensor, 18);
        report(sensor, 100);
        JsonNode sent = route(crewId);
        report(sensor, 18);
        report(sensor, 15);

        assertThat(sent).hasSize(1);
        assertThat(openJobs(point)).isEmpty();
        assertThat(route(crewId)).isEmpty();
        report(sensor, 85);
        report(sensor, 72);
        assertThat(causes(point, 0))
                .as("a withdrawn job is no visit, and 72 % withdraws nothing")
                .contains("full");
    }

    @Test
    void aBinStaysWhileItsCrewIsDrivingThere() {
        UUID crewId = crew(Map.of());
        UUID point = point(0, bin(2500));
        RecyclingFixture.Bin sensor = sensor(point, 0);
        report(sensor, 100);
        route(crewId);
        city.pass(Duration.ofMinutes(1));
        startShift(crewId);

        report(sensor, 10);

        assertThat(route(crewId)).hasSize(1);
        assertThat(causes(point, 0)).isEmpty();
        assertThat(binAt(point, 0).path("crewOnTheWay").asBoolean()).isTrue();
        visit(crewId, route(crewId).path(0), RecyclingFixture.failed("no_access"));
        assertThat(openJobs(point)).isEmpty();
    }

    @Test
    void anIdleCrewKeepsNoTripForAFalseReading() {
        UUID crewId = crew(Map.of());
        UUID point = point(0, bin(2500));
        RecyclingFixture.Bin sensor = sensor(point, 0);
        startShift(crewId);
        report(sensor, 99);
        assertThat(route(crewId)).hasSize(1);
        assertThat(binAt(point, 0).path("crewOnTheWay").asBoolean()).isFalse();

        report(sensor, 32);

        assertThat(openJobs(point)).isEmpty();
        assertThat(route(crewId)).isEmpty();
    }

    /// Reports a level every 2.5 hours for two days, at a steady rate that ends with this level.
    private void fillSteadily(RecyclingFixture.Bin sensor, double perHour, double percent) {
        for (int step = 20; step >= 0; step--) {
            String at = city.now().minus(Duration.ofMinutes(150L * step)).toString();
            ok(city.reportReadings(sensor, Map.of("measuredAt", at, "fillPercent", percent - perHour * 2.5 * step)));
        }
    }

    @Test
    void aBinThatWouldOverflowAtTheWeekendIsEmptiedOnFriday() {
        crew(Map.of());
        goTo(monday.plusDays(4), 12);
        UUID point = point(0, bin(2500), bin(2500));
        RecyclingFixture.Bin fast = sensor(point, 0);
        fillSteadily(fast, 1, 55);
        RecyclingFixture.Bin slow = sensor(point, 1);
        fillSteadily(slow, 0.05, 82);
        assertThat(causes(point, 0)).as("a crew could still come later today").isEmpty();

        goTo(monday.plusDays(4), 14);
        report(fast, 57);
        report(slow, 82);

        assertThat(causes(point, 0)).containsExactly("soon_full");
        assertThat(causes(point, 1)).as("it has room until next week").isEmpty();
        report(fast, 21);
        assertThat(causes(point, 0)).isEmpty();
    }

    @Test
    void aBinLeavesItsJobWithItsLastCause() {
        UUID point = point(0, bin(240), bin(240));
        RecyclingFixture.Bin sensor = sensor(point, 1);
        report(sensor, 95);
        for (int bin : List.of(0, 1, 1)) {
            ok(city.operator().post(binPath(point, bin) + "/send-crew"));
        }
        assertThat(causes(point, 1)).containsExactly("full", "requested");
        assertThat(openJobs(point))
                .singleElement()
                .satisfies(job -> assertThat(job.path("bins")).hasSize(2));

        report(sensor, 20);
        assertThat(causes(point, 1)).containsExactly("requested");
        ok(city.operator().post(binPath(point, 1) + "/withdraw-request"));
        assertThat(openJobs(point))
                .singleElement()
                .satisfies(job -> assertThat(job.path("bins")).hasSize(1));
        ok(city.operator().post(binPath(point, 0) + "/withdraw-request"));
        assertThat(openJobs(point)).isEmpty();
    }

    @Test
    void aCrewThatWasOfflineCanReportAWithdrawnStop() {
        UUID crewId = crew(Map.of());
        UUID point = point(0, bin(1000));
        ok(city.operator().post(binPath(point, 0) + "/send-crew"));
        JsonNode stop = route(crewId).path(0);
        ok(city.operator().post(binPath(point, 0) + "/withdraw-request"));
        assertThat(route(crewId)).isEmpty();
        startShift(crewId);

        visit(crewId, stop, RecyclingFixture.collected(90_000));

        assertThat(binAt(point, 0).has("lastEmptiedAt")).isTrue();
    }

    @Test
    void eachMaterialGoesToItsCrewInLoadsThatFit() {
        ok(city.operator().put("/v1/materials/garden", Map.of("material", "organic", "gramsPerLitre", 100)));
        UUID food = crew(Map.of("materialCodes", List.of(code), "maxKilograms", 900));
        UUID garden = crew(Map.of("materialCodes", List.of("garden")));
        UUID point = point(0, bin(1000), bin(1000), bin(1000), Map.of("materialCode", "garden", "volumeLitres", 1000));
        IntStream.range(0, 4).forEach(bin -> ok(city.operator().post(binPath(point, bin) + "/send-crew")));

        assertThat(openJobs(point).stream()
                        .map(job -> job.at("/bins/0/materialCode").asString() + " "
                                + job.path("bins").size()))
                .containsExactlyInAnyOrder(code + " 2", code + " 1", "garden 1");
        assertThat(route(food)
                        .valueStream()
                        .map(stop -> stop.at("/bins/0/materialCode").asString()))
                .containsOnly(code);
        assertThat(city.crew(food).get("/v1/crews/" + food + "/route").text("/laterStops"))
                .as("1,200 kg need a second load")
                .isEqualTo("1");
        assertThat(route(garden)
                        .valueStream()
                        .map(stop -> stop.path("expectedGrams").asLong()))
                .containsExactly(100_000L);
    }

    @Test
    void theDatabaseKeepsABinInOneOpenJob() {
        UUID point = point(0, bin(240));
        ok(city.operator().post(binPath(point, 0) + "/send-crew"));

        assertThatThrownBy(() -> jdbc.sql("""
                        WITH job AS (
                            INSERT INTO recycling_job (job_id, point_id, state, urgency, raised_at, not_before)
                            VALUES (gen_random_uuid(), :id, 'open', 10, now(), now()) RETURNING *)
                        INSERT INTO collection_job_bin (job_id, bin_id, main_cause, causes)
                        SELECT job_id, bin_id, 'full', '{full}' FROM job JOIN recycling_bin USING (point_id)
                        """).param("id", point).update()).isInstanceOf(DuplicateKeyException.class);
    }

    private RecyclingFixture.Bin stuckSensor() {
        UUID crewId = crew(Map.of());
        RecyclingFixture.Bin sensor = sensor(point(0, bin(2500)), 0);
        startShift(crewId);
        report(sensor, 100);
        emptyNext(crewId);
        ok(city.operator().post("/v1/crews/" + crewId + "/unload", Map.of()));
        ok(city.operator().post("/v1/crews/" + crewId + "/shift/end"));
        report(sensor, 100);
        assertThat(binAt(sensor.pointId(), 0).has("sensorIgnoredUntil")).isTrue();
        return sensor;
    }

    @Test
    void aSensorThatIsFullAfterAnEmptyingIsIgnoredForSevenDays() {
        RecyclingFixture.Bin sensor = stuckSensor();
        UUID point = sensor.pointId();

        assertThat(openJobs(point)).isEmpty();
        assertThat(binAt(point, 0).path("state").asString()).isEqualTo("unknown");
        JsonNode alarm = city.operator().get("/v1/alarms?open=true").json().at("/items/0");
        assertThat(alarm.path("kind").asString()).isEqualTo("stuck");
        assertThat(events.await(
                                "recycling.alarm_raised.v1",
                                alarm.path("alarmId").asString())
                        .at("/data/materialCode")
                        .asString())
                .isEqualTo(code);
        goTo(monday.plusDays(6), 12);
        report(sensor, 100);
        assertThat(openJobs(point)).isEmpty();
        goTo(monday.plusDays(7), 12);
        report(sensor, 100);
        assertThat(causes(point, 0)).containsExactly("full");
        events.await("recycling.alarm_cleared.v1", alarm.path("alarmId").asString());
    }

    @Test
    void staffCanTrustAStuckSensorAgain() {
        UUID point = stuckSensor().pointId();

        JsonNode bin = ok(city.operator().post(binPath(point, 0) + "/trust-sensor"))
                .json()
                .at("/bins/0");

        assertThat(bin.has("sensorIgnoredUntil")).isFalse();
        assertThat(causes(point, 0)).containsExactly("full");
    }

    @Test
    void aSensorIsNotStuckIfTheCrewReportedBeforeItLiftedTheBin() {
        RecyclingFixture.Bin sensor = stuckSensor();

        report(sensor, 2);

        assertThat(binAt(sensor.pointId(), 0).has("sensorIgnoredUntil")).isFalse();
    }

    @Test
    void aNewSensorReplacesAStuckOne() {
        UUID point = stuckSensor().pointId();

        report(sensor(point, 0), 30);

        assertThat(binAt(point, 0).path("fillPercent").asInt()).isEqualTo(30);
    }
}
