package io.yike.recycling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.yike.kit.jdbc.Row;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.recycling.RecyclingFixture.Bin;
import io.yike.recycling.collecting.CreateCollectionJobs;
import io.yike.recycling.collecting.PlanRoutes;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.assertj.core.data.Offset;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Follows full bins and booked pickups through route planning to the unloading at the plant.
class CollectingIT extends RecyclingTestBase {

    private static final ZoneId SHANGHAI = ZoneId.of("Asia/Shanghai");

    @Autowired
    private TransactionTemplate transactions;

    @Autowired
    private CreateCollectionJobs createJobs;

    @Autowired
    private PlanRoutes planRoutes;

    /// Advances to 9:00 on the next day, and disables the jobs and crews of earlier tests.
    @BeforeEach
    void setUp() {
        city.catalogue();
        Instant tomorrow = LocalDate.ofInstant(city.now(), SHANGHAI)
                .plusDays(1)
                .atTime(9, 0)
                .atZone(SHANGHAI)
                .toInstant();
        clock.advance(Duration.between(city.now(), tomorrow));
        // A pickup that an earlier test has just booked may not have its job yet.
        createJobs.run();
        transactions.executeWithoutResult(_ -> {
            lockPlanning();
            jdbc.sql("UPDATE stop SET state = 'dropped' WHERE state IN ('planned', 'arrived')")
                    .update();
            jdbc.sql("UPDATE recycling_job SET not_before = :never WHERE state = 'open'")
                    .param("never", Row.utc(city.now().plus(Duration.ofDays(9000))))
                    .update();
            // A crew whose shift starts later in the day would be planned for.
            jdbc.sql("UPDATE crew SET retired_at = :now WHERE retired_at IS NULL")
                    .param("now", Row.utc(city.now()))
                    .update();
        });
    }

    /// Eight crews have 320 stops, which are planned by district. Then five more points become full.
    @Test
    void replansThreeHundredStopsAndKeepsManyAssignments() {
        for (int crew = 0; crew < 8; crew++) {
            city.startedCrew(Map.of(
                    "depot", Map.of("lat", 31.20 + 0.02 * crew, "lng", 121.40 + 0.02 * crew), "shiftEnd", "22:00"));
        }
        insertJobs(320);
        planRoutes.plan();
        Map<UUID, UUID> promised = firstStops();
        Map<UUID, UUID> before = liveStops();
        insertJobs(5);

        PlanRoutes.Answer outcome =
                Awaitility.await().until(planRoutes::plan, PlanRoutes.Answer.Planned.class::isInstance);

        Map<UUID, UUID> after = liveStops();
        assertThat(promised).hasSizeGreaterThan(2);
        assertThat(firstStops()).containsAllEntriesOf(promised);
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        PlanRoutes.Answer.Planned.class,
                        planned -> assertThat(after.size() + planned.unplanned().size())
                                .isEqualTo(325));
        assertThat(before.entrySet().stream().filter(stop -> stop.getValue().equals(after.get(stop.getKey()))))
                .as("stops that kept their crew and id")
                .hasSizeGreaterThan(before.size() / 4);
    }

    /// More places than one search may hold, whatever the heap is.
    @Test
    void plansALargeDayInRegionsThatLeaveEachOthersRoutesAlone() {
        List<UUID> crews = Stream.generate(() -> city.startedCrew(Map.of("shiftEnd", "22:00")))
                .limit(4)
                .toList();
        insertJobs(2100);

        runCollectingLoop();
        Map<UUID, UUID> promised = firstStops();
        ApiResponse again = plan();

        assertThat(promised).containsOnlyKeys(crews);
        assertThat(firstStops()).isEqualTo(promised);
        assertThat(again.json().path("routes")).hasSize(4);
        assertThat(liveStops().size() + again.json().path("unplanned").size()).isEqualTo(2100);
        assertThat(countJobsWithoutStopOrReason()).isZero();
    }

    @Test
    void aCrewThatIsAheadOfItsPlanKeepsItsNextStop() {
        for (int bin = 0; bin < 7; bin++) {
            reportFull(city.bin());
        }
        UUID crewId = city.startedCrew();
        Awaitility.await().atMost(Duration.ofSeconds(15)).until(() -> {
            runCollectingLoop();
            return route(crewId).size() == 7;
        });
        for (int finished = 0; finished < 4; finished++) {
            String stop = path(route(crewId).path(0));
            city.crew(crewId).post(stop + "/arrive");
            city.crew(crewId).post(stop + "/finish", RecyclingFixture.collected(1000));
        }
        String headingTo = path(route(crewId).path(0));

        runCollectingLoop();

        assertThat(route(crewId)).hasSize(3).extracting(CollectingIT::path).startsWith(headingTo);
    }

    /// The search time is 2 s, and the background gives it once for every 33 new jobs.
    @Test
    void searchesLongerInTheBackgroundOnlyWhileManyJobsAreNew() {
        city.startedCrew(Map.of("shiftEnd", "22:00"));

        BackgroundSearch many = planInTheBackground(132, false);
        BackgroundSearch one = planInTheBackground(1, false);

        assertThat(many.elapsed()).isGreaterThanOrEqualTo(Duration.ofSeconds(8));
        assertThat(many.skipped()).isLessThan(Duration.ofSeconds(10));
        assertThat(one.skipped()).isLessThan(Duration.ofSeconds(4));
        assertThat(liveStops()).isNotEmpty();
        assertThat(countJobsWithoutStopOrReason()).isZero();
    }

    @Test
    void savesTheBestPlanSoFarWhenTheServiceStopsDuringALongSearch() {
        city.startedCrew(Map.of("shiftEnd", "22:00"));

        BackgroundSearch stopped = planInTheBackground(132, true);

        assertThat(stopped.skipped()).isLessThan(Duration.ofSeconds(4));
        assertThat(liveStops()).isNotEmpty();
        assertThat(countJobsWithoutStopOrReason()).isZero();
    }

    /// @param elapsed the time by the service's clock
    /// @param skipped the part of it that the test advanced, which a slow machine cannot increase
    private record BackgroundSearch(Duration elapsed, Duration skipped) {}

    /// Plans new jobs as the collecting loop does, but advances the clock by 100 ms for each step of the search. One
    /// transaction hides the jobs from the real loop until they are planned.
    private BackgroundSearch planInTheBackground(int newJobs, boolean isStopping) {
        Duration step = Duration.ofMillis(100);
        AtomicInteger steps = new AtomicInteger();
        return Objects.requireNonNull(transactions.execute(_ -> {
            lockPlanning();
            insertJobs(newJobs);
            Instant start = clock.instant();
            planRoutes.planIfNeeded(() -> {
                steps.incrementAndGet();
                clock.advance(step);
                return isStopping;
            });
            return new BackgroundSearch(Duration.between(start, clock.instant()), step.multipliedBy(steps.get()));
        }));
    }

    private int countJobsWithoutStopOrReason() {
        return jdbc.sql("""
                SELECT count(*) FROM recycling_job j
                WHERE state = 'open' AND not_before <= :now AND unplanned IS NULL
                  AND NOT EXISTS (SELECT FROM stop t WHERE t.job_id = j.job_id AND t.state = 'planned')
                  AND point_id IN (SELECT point_id FROM recycling_point WHERE name = 'Gate')
                """)
                .param("now", Row.utc(city.now()))
                .query(Integer.class)
                .single();
    }

    private void lockPlanning() {
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('yike.recycling.plan'))")
                .query((_, _) -> true)
                .list();
    }

    private void insertJobs(int points) {
        jdbc.sql("""
                WITH point AS (
                    INSERT INTO recycling_point (point_id, name, latitude, longitude, registered_at)
                    SELECT gen_random_uuid(), 'Gate', 31.18 + 0.0011 * (n * 37 % 180), 121.38 + 0.0011 * (n * 101 % 180) + 0.0001 * (n / 180), :now
                    FROM generate_series(1, :points) AS n
                    RETURNING point_id)
                INSERT INTO recycling_job (job_id, point_id, state, urgency, raised_at, not_before)
                SELECT gen_random_uuid(), point_id, 'open', 5, :now, :now FROM point
                """).param("points", points).param("now", Row.utc(city.now())).update();
    }

    /// Returns the planned stop of each job.
    private Map<UUID, UUID> liveStops() {
        return stops("SELECT job_id AS key, stop_id FROM stop WHERE state = 'planned'");
    }

    /// Returns the next stop of each crew.
    private Map<UUID, UUID> firstStops() {
        return stops("""
                SELECT DISTINCT ON (crew_id) crew_id AS key, stop_id FROM stop
                WHERE state = 'planned' ORDER BY crew_id, planned_at, position
                """);
    }

    private Map<UUID, UUID> stops(String sql) {
        Map<UUID, UUID> stops = new HashMap<>();
        jdbc.sql(sql)
                .query(Row.to(row -> Map.entry(row.uuid("key"), row.uuid("stop_id"))))
                .list()
                .forEach(stop -> stops.put(stop.getKey(), stop.getValue()));
        return stops;
    }

    private void reportFull(Bin bin) {
        city.reportReadings(bin, Map.of("measuredAt", city.now().toString(), "fillPercent", 92));
    }

    /// Runs one iteration of the collecting loop immediately.
    private void runCollectingLoop() {
        createJobs.run();
        Awaitility.await().until(planRoutes::plan, PlanRoutes.Answer.Planned.class::isInstance);
    }

    private ApiResponse plan() {
        return Awaitility.await()
                .until(() -> city.operator().post("/v1/route-plans"), answer -> answer.status() != 409);
    }

    private JsonNode route(UUID crewId) {
        return city.crew(crewId).get("/v1/crews/" + crewId + "/route").json().path("stops");
    }

    private JsonNode next(UUID crewId) {
        return Awaitility.await()
                .atMost(Duration.ofSeconds(15))
                .until(
                        () -> {
                            runCollectingLoop();
                            return route(crewId).path(0);
                        },
                        stop -> !stop.isMissingNode());
    }

    private static String path(JsonNode stop) {
        return "/v1/stops/" + stop.path("stopId").asString();
    }

    /// The reading is older than the city's limit of 30 minutes, but current for its network.
    @Test
    void aFullBinThatASensorNetworkReportsIsOnACrewsRoute() {
        UUID crewId = city.startedCrew();
        SensorServer server = SensorServer.create(city, "chirpstack");
        UUID pointId = server.connectBin("24e124329c090021");

        server.send(SensorServer.chirpStack("24e124329c090021", city.now().minus(Duration.ofHours(2)), 280));

        JsonNode stop = next(crewId);
        assertThat(stop.path("pointId").asString()).isEqualTo(pointId.toString());
        assertThat(stop.at("/materials/0").asString()).isEqualTo("plastic");
    }

    @Test
    void aFullBinIsPlannedWithinTenSecondsAndIsEmptiedAndUnloaded() {
        UUID crewId = city.startedCrew();
        Bin bin = city.bin();
        reportFull(bin);

        JsonNode stop = Awaitility.await()
                .atMost(Duration.ofSeconds(10))
                .until(() -> route(crewId).path(0), found -> !found.isMissingNode());
        ApiClient crew = city.crew(crewId);

        assertThat(stop.path("pointId").asString()).isEqualTo(bin.pointId().toString());
        assertThat(stop.path("name").asString()).isEqualTo("Compound gate");
        assertThat(crew.post(path(stop) + "/finish", RecyclingFixture.collected(1))
                        .code())
                .isEqualTo("stop_not_arrived");
        assertThat(crew.post(path(stop) + "/arrive").text("/stop/state")).isEqualTo("arrived");
        assertThat(crew.post(path(stop) + "/arrive").text("/stop/state")).isEqualTo("arrived");
        assertThat(crew.post("/v1/crews/" + crewId + "/shift/end").code()).isEqualTo("stop_under_way");
        assertThat(crew.post("/v1/crews/" + crewId + "/unload", Map.of()).code())
                .isEqualTo("stop_under_way");
        assertThat(crew.post(path(stop) + "/finish", Map.of("outcome", "collected"))
                        .code())
                .isEqualTo("weight_required");
        assertThat(crew.post(path(stop) + "/finish", Map.of("outcome", "no_access"))
                        .code())
                .isEqualTo("reason_required");
        assertThat(crew.post(path(stop) + "/finish", Map.of("outcome", "no_access", "reason", "the gate is shut"))
                        .code())
                .isEqualTo("photo_required");
        assertThat(crew.post(path(stop) + "/finish", RecyclingFixture.collected(86_000))
                        .text("/stop/state"))
                .isEqualTo("finished");
        assertThat(crew.post(path(stop) + "/finish", RecyclingFixture.collected(86_000))
                        .status())
                .isEqualTo(200);
        assertThat(crew.post(path(stop) + "/finish", RecyclingFixture.failed("refused"))
                        .code())
                .isEqualTo("stop_finished");
        assertThat(crew.post(path(stop) + "/arrive").code()).isEqualTo("stop_finished");
        assertThat(events.await(
                                "recycling.stop_finished.v1",
                                stop.path("stopId").asString())
                        .at("/data/weightGrams")
                        .asLong())
                .isEqualTo(86_000);
        assertThat(jobs("collected")).contains(bin.pointId().toString());
        assertThat(crew.post("/v1/crews/" + crewId + "/shift/end").code()).isEqualTo("crew_loaded");
        ApiClient once = crew.withHeader("Idempotency-Key", "unload-" + crewId);
        ApiResponse unloaded = once.post("/v1/crews/" + crewId + "/unload", Map.of());
        assertThat(unloaded.text("/kilograms")).isEqualTo("86");
        assertThat(once.post("/v1/crews/" + crewId + "/unload", Map.of()).body())
                .isEqualTo(unloaded.body());
        assertThat(crew.post("/v1/crews/" + crewId + "/unload", Map.of()).code())
                .isEqualTo("nothing_loaded");
        double driven = kilometres();
        assertThat(crew.post("/v1/crews/" + crewId + "/shift/end").text("/shift"))
                .isEqualTo("ended");
        assertThat(kilometres() - driven).as("from the plant to the depot").isBetween(1.0, 3.0);
        assertThat(crew.post("/v1/crews/" + crewId + "/shift/end").status()).isEqualTo(200);
        assertThat(crew.post("/v1/crews/" + crewId + "/shift/start").code()).isEqualTo("shift_ended");
    }

    @Test
    void showsWhereAWeighInWentOnceItsBinIsEmptiedAndUnloaded() {
        UUID resident = UUID.randomUUID();
        city.setPlasticPrice();
        setUp();
        UUID crewId = city.startedCrew();
        ApiClient crew = city.crew(crewId);
        Bin bin = city.bin();
        String before = "/v1/weigh-ins/" + city.weighed(bin, resident, 1500);
        assertThat(city.resident(resident).get(before).json().has("collectedAt"))
                .isFalse();
        reportFull(bin);
        JsonNode stop = next(crewId);
        crew.post(path(stop) + "/arrive");
        crew.post(path(stop) + "/finish", RecyclingFixture.collected(40_000));
        city.pass(Duration.ofMinutes(1));
        String after = "/v1/weigh-ins/" + city.weighed(bin, resident, 700);

        JsonNode onTheTruck = city.resident(resident).get(before).json();
        JsonNode route = crew.get("/v1/crews/" + crewId + "/route").json();
        String plantId = crew.post("/v1/crews/" + crewId + "/unload", Map.of()).text("/plantId");

        assertThat(onTheTruck.has("collectedAt")).isTrue();
        assertThat(onTheTruck.has("plantId")).isFalse();
        assertThat(route.path("finishedStops").asInt()).isEqualTo(1);
        assertThat(route.path("origin")).isEqualTo(stop.path("place"));
        assertThat(city.resident(resident).get(before).text("/plantId")).isEqualTo(plantId);
        assertThat(city.resident(resident).get("/v1/weigh-ins").text("/items/1/plantName"))
                .isEqualTo("North plant");
        assertThat(city.resident(resident).get(after).json().has("collectedAt")).isFalse();
        assertThat(city.credit(resident).text("/recycledGrams")).isEqualTo("2200");
    }

    @Test
    void copiesBothNamesOfAnItemToThePickupItsStopAndItsCertificate() {
        UUID resident = UUID.randomUUID();
        Map<String, Object> item =
                new HashMap<>(RecyclingFixture.newItem("Washer", "appliance", RecyclingFixture.terms("broken", 0, 0)));
        item.putAll(Map.of("secondName", "洗衣机", "picture", "goods/washer/navy"));
        city.putItem("washer", item);
        UUID crewId = city.startedCrew(Map.of("secondName", "北一队"));
        Map<String, Object> request = new HashMap<>(RecyclingFixture.newPickup(
                city.slot(Duration.ofHours(3), 5), RecyclingFixture.item("washer", "broken", 2)));
        request.put("phone", "+8613812345678");
        UUID pickup = RecyclingFixture.id(city.resident(resident).post("/v1/pickups", request), "/pickupId");
        ApiResponse booked = city.confirm(resident, pickup, "at_door");
        city.operator().post("/v1/pickup-items/washer/retire");
        JsonNode stop = next(crewId);
        city.advanceToSlot(pickup);
        city.crew(crewId).post(path(stop) + "/arrive");
        ApiResponse finished = city.crew(crewId).post(path(stop) + "/finish", Map.of("outcome", "collected"));
        ApiResponse certificate = city.resident(resident).get("/v1/pickups/" + pickup + "/certificate");

        assertThat(booked.text("/lines/0/secondName")).isEqualTo("洗衣机");
        assertThat(stop.at("/items/0/secondName").asString()).isEqualTo("洗衣机");
        assertThat(stop.at("/items/0/picture").asString()).isEqualTo("goods/washer/navy");
        assertThat(stop.path("phone").asString()).isEqualTo("+8613812345678");
        assertThat(finished.json().path("stop").has("phone"))
                .as("after the visit")
                .isFalse();
        assertThat(certificate.text("/entries/0/item")).isEqualTo("2 × Washer");
        assertThat(certificate.text("/entries/0/secondItem")).isEqualTo("2 × 洗衣机");
        assertThat(certificate.text("/holders/0/party")).isEqualTo("crew:" + crewId);
        assertThat(certificate.text("/holders/0/secondName")).isEqualTo("北一队");
        assertThat(city.credit(resident).text("/recycledGrams")).isEqualTo("130000");
    }

    @Test
    void onlyAnOperatorsReplanningGivesAnOverdueStopANewTime() {
        UUID crewId = city.startedCrew();
        reportFull(city.bin());
        JsonNode planned = next(crewId);
        city.pass(Duration.ofMinutes(25));

        assertThat(next(crewId).path("plannedAt")).isEqualTo(planned.path("plannedAt"));
        plan();

        JsonNode retimed = route(crewId).path(0);
        assertThat(retimed.path("stopId")).isEqualTo(planned.path("stopId"));
        assertThat(Instant.parse(retimed.path("plannedAt").asString())).isAfter(city.now());
    }

    private double kilometres() {
        LocalDate day = LocalDate.ofInstant(city.now(), SHANGHAI);
        return city.operator()
                .get("/v1/city-figures?from=" + day + "&to=" + day)
                .json()
                .path("kilometres")
                .asDouble();
    }

    private String jobs(String state) {
        return city.operator()
                .get("/v1/collection-jobs?limit=200&state=" + state)
                .body();
    }

    private List<JsonNode> jobsOf(UUID pointId) {
        return city.operator()
                .get("/v1/collection-jobs?state=open&limit=200")
                .json()
                .path("items")
                .valueStream()
                .filter(job -> job.path("pointId").asString("").equals(pointId.toString()))
                .toList();
    }

    @Test
    void twoFullBinsOfDifferentMaterialsGetAJobEach() {
        Bin plastic = city.bin();
        Bin paper = new Bin(plastic.pointId(), city.device(plastic.pointId(), "paper"));
        reportFull(plastic);
        reportFull(paper);

        runCollectingLoop();
        runCollectingLoop();

        assertThat(jobsOf(plastic.pointId())).hasSize(2).allSatisfy(job -> {
            assertThat(job.path("bins")).hasSize(1);
            assertThat(job.path("urgency").asInt()).isEqualTo(10);
            assertThat(job.path("unplanned").asString("")).isNotEmpty();
        });
    }

    @Test
    void aJobThatFailedIsTriedAgainLaterAndStaysOpenAfterARefusal() {
        UUID crewId = city.startedCrew();
        Bin bin = city.bin();
        reportFull(bin);
        JsonNode first = next(crewId);
        ApiClient crew = city.crew(crewId);
        crew.post(path(first) + "/arrive");
        assertThat(crew.post(path(first) + "/finish", RecyclingFixture.failed("no_access"))
                        .status())
                .isEqualTo(200);
        runCollectingLoop();
        assertThat(route(crewId)).isEmpty();

        clock.advance(Duration.ofMinutes(121));
        JsonNode second = next(crewId);

        assertThat(second.path("stopId").asString())
                .isNotEqualTo(first.path("stopId").asString());
        crew.post(path(second) + "/arrive");
        crew.post(path(second) + "/finish", RecyclingFixture.failed("refused"));
        clock.advance(Duration.ofMinutes(10));
        reportFull(bin);
        runCollectingLoop();
        assertThat(jobsOf(bin.pointId())).hasSize(1);
        assertThat(route(crewId)).isEmpty();
    }

    @Test
    void keepsACrewsNextStopAndPutsNoJobOnTwoRoutes() {
        UUID crewId = city.startedCrew();
        reportFull(city.bin());
        JsonNode first = next(crewId);
        UUID other = city.startedCrew();
        reportFull(city.bin());
        reportFull(city.bin());
        runCollectingLoop();

        assertThat(plan().status()).isEqualTo(201);

        assertThat(route(crewId).path(0).path("stopId").asString())
                .isEqualTo(first.path("stopId").asString());
        assertThat(route(crewId).size() + route(other).size()).isEqualTo(3);
        assertThat(jdbc.sql("""
                        SELECT count(*) FROM (
                            SELECT job_id FROM stop WHERE state IN ('planned', 'arrived') GROUP BY job_id
                            HAVING count(*) > 1) AS twice
                        """).query(Long.class).single()).isZero();
        String jobId = first.path("jobId").asString();
        assertThatThrownBy(() -> jdbc.sql("""
                        INSERT INTO stop (stop_id, job_id, crew_id, day, position, planned_at, state, grams, litres)
                        VALUES (gen_random_uuid(), :jobId::uuid, :crewId, current_date, 0, now(), 'planned', 0, 0)
                        """)
                        .param("jobId", jobId)
                        .param("crewId", other)
                        .update())
                .isInstanceOf(DataAccessException.class);
        reportFull(city.bin());
        runCollectingLoop();
        UUID busy = route(crewId).size() > 1 ? crewId : other;
        String one = path(route(busy).path(0));
        String two = path(route(busy).path(1));
        assertThat(city.crew(busy).post(one + "/arrive").status()).isEqualTo(200);
        assertThat(city.crew(busy).post(two + "/arrive").code()).isEqualTo("crew_elsewhere");
    }

    @Test
    void aFullVehicleUnloadsAndGoesOn() {
        UUID crewId = city.startedCrew(Map.of("maxLitres", 300));
        reportFull(city.bin());
        reportFull(city.bin());

        JsonNode first = next(crewId);
        assertThat(route(crewId)).hasSize(1);
        assertThat(plan().text("/unplanned/0/why")).isEqualTo("awaits_unloading");
        ApiClient crew = city.crew(crewId);
        crew.post(path(first) + "/arrive");
        crew.post(path(first) + "/finish", RecyclingFixture.collected(20_000));
        runCollectingLoop();
        assertThat(route(crewId)).isEmpty();
        assertThat(crew.post("/v1/crews/" + crewId + "/unload", Map.of()).status())
                .isEqualTo(200);

        assertThat(next(crewId).path("jobId").asString())
                .isNotEqualTo(first.path("jobId").asString());
    }

    @Test
    void aLicensedCrewCollectsAPickupInItsSlotAndTheResidentIsCredited() {
        UUID resident = UUID.randomUUID();
        UUID slot = city.slot(Duration.ofHours(3), 5);
        UUID pickup = city.booked(
                resident,
                slot,
                "at_door",
                RecyclingFixture.item("fridge", "working", 1),
                RecyclingFixture.item("sofa", "broken", 1));
        UUID unlicensed = city.startedCrew(Map.of("skills", List.of("bulky")));
        UUID crewId = city.startedCrew();
        ApiClient crew = city.crew(crewId);

        JsonNode stop = next(crewId);

        assertThat(route(unlicensed)).isEmpty();
        assertThat(stop.path("pickupId").asString()).isEqualTo(pickup.toString());
        assertThat(stop.path("address").asString()).contains("Lane 88");
        assertThat(stop.at("/standing/lift").asBoolean()).isTrue();
        assertThat(stop.path("items")).hasSize(2);
        assertThat(Instant.parse(stop.path("plannedAt").asString()))
                .isAfterOrEqualTo(Instant.parse(
                                city.operator().get("/v1/pickups/" + pickup).text("/window/start"))
                        .truncatedTo(ChronoUnit.SECONDS));
        assertThat(crew.post(path(stop) + "/arrive").code())
                .as("hours before the slot")
                .isEqualTo("too_early");
        clock.advance(Duration.ofHours(2).plusMinutes(50));
        assertThat(crew.post(path(stop) + "/arrive").status()).isEqualTo(200);
        assertThat(crew.post(path(stop) + "/finish", RecyclingFixture.failed("no_access"))
                        .code())
                .as("an absence cannot be reported before the slot")
                .isEqualTo("too_early");
        assertThat(crew.post(path(stop) + "/finish", RecyclingFixture.failed("partly"))
                        .code())
                .isEqualTo("lines_required");
        Map<String, Object> partly = new HashMap<>(RecyclingFixture.failed("partly"));
        partly.put("refusedLines", List.of(9));
        assertThat(crew.post(path(stop) + "/finish", partly).code()).isEqualTo("line_unknown");
        partly.put("refusedLines", List.of(1, 2));
        assertThat(crew.post(path(stop) + "/finish", partly).code()).isEqualTo("lines_all_refused");
        partly.put("refusedLines", List.of(2));
        ApiResponse finished = crew.post(path(stop) + "/finish", partly);

        assertThat(finished.text("/stop/weightGrams")).isEqualTo("65000");
        assertThat(city.operator().get("/v1/pickups/" + pickup).text("/lines/1/state"))
                .isEqualTo("refused");
        assertThat(city.credit(resident).text("/balance/amount")).isEqualTo("5000");
        assertThat(crew.get("/v1/crews/" + crewId + "/route").text("/load/kilograms"))
                .isEqualTo("65");
    }

    /// The shift runs from 22:00 to 06:00.
    @Test
    void aNightShiftGoesOnPastMidnight() {
        UUID crewId = city.newCrew(Map.of("shiftStart", "22:00", "shiftEnd", "06:00"));
        ApiClient crew = city.crew(crewId);
        String path = "/v1/crews/" + crewId;
        clock.advance(Duration.ofHours(13));
        assertThat(crew.post(path + "/shift/start").text("/shift")).isEqualTo("started");
        reportFull(city.bin());
        JsonNode evening = next(crewId);
        crew.post(path(evening) + "/arrive");
        assertThat(crew.post(path(evening) + "/finish", RecyclingFixture.collected(1000))
                        .status())
                .isEqualTo(200);
        clock.advance(Duration.ofHours(3));

        reportFull(city.bin());
        JsonNode night = next(crewId);

        assertThat(crew.get(path).text("/shift")).as("at one in the morning").isEqualTo("started");
        assertThat(crew.get(path).text("/shiftEnd")).isEqualTo("06:00");
        assertThat(crew.post(path(night) + "/arrive").status()).isEqualTo(200);
        assertThat(crew.post(path(night) + "/finish", RecyclingFixture.collected(1000))
                        .status())
                .isEqualTo(200);
        assertThat(crew.post(path + "/unload", Map.of()).text("/kilograms")).isEqualTo("2");
        clock.advance(Duration.ofHours(6));
        assertThat(crew.post(path + "/shift/end").text("/shift")).isEqualTo("ended");
        clock.advance(Duration.ofHours(14));
        assertThat(crew.post(path + "/shift/start").text("/shift")).isEqualTo("started");
    }

    /// The demo's crews work around the clock in this way.
    @Test
    void aCrewWhoseShiftIsExtendedGetsAStopBeforeMidnightAndKeepsItInItsNextShift() {
        UUID crewId = city.startedCrew(Map.of("shiftStart", "00:00", "shiftEnd", "23:59"));
        clock.advance(Duration.ofHours(14).plusMinutes(55));
        changeShift(crewId, "10:00", "02:00");
        reportFull(city.bin());
        JsonNode before = next(crewId);

        clock.advance(Duration.ofMinutes(6));
        changeShift(crewId, "00:00", "23:59");

        JsonNode after = next(crewId);
        assertThat(after.path("jobId")).isEqualTo(before.path("jobId"));
        assertThat(city.crew(crewId).post(path(after) + "/arrive").status()).isEqualTo(200);
        assertThat(city.crew(crewId)
                        .post(path(after) + "/finish", RecyclingFixture.collected(1000))
                        .status())
                .isEqualTo(200);
    }

    private void changeShift(UUID crewId, String start, String end) {
        String path = "/v1/crews/" + crewId;
        ApiResponse crew = city.operator().get(path);
        ApiResponse changed = city.operator()
                .withHeader("If-Match", crew.header("ETag"))
                .put(path, ((ObjectNode) crew.json()).put("shiftStart", start).put("shiftEnd", end));
        assertThat(changed.status()).as(changed.body()).isEqualTo(200);
        assertThat(city.crew(crewId).post(path + "/shift/start").text("/shift")).isEqualTo("started");
    }

    @Test
    void aPickupThatIsCancelledLeavesTheRoute() {
        UUID resident = UUID.randomUUID();
        UUID pickup = city.booked(
                resident, city.slot(Duration.ofHours(3), 5), "at_door", RecyclingFixture.item("sofa", "broken", 1));
        UUID second = city.booked(
                resident, city.slot(Duration.ofHours(3), 5), "at_door", RecyclingFixture.item("sofa", "broken", 1));
        UUID crewId = city.startedCrew();
        JsonNode stop = next(crewId);
        clock.advance(Duration.ofHours(2).plusMinutes(50));
        city.crew(crewId).post(path(stop) + "/arrive");
        UUID atHand = UUID.fromString(stop.path("pickupId").asString());
        UUID other = atHand.equals(pickup) ? second : pickup;
        long changesBefore = routeChangeCount(crewId);
        assertThat(changesBefore).as("the crew was notified of its first stop").isPositive();

        for (UUID one : List.of(pickup, second)) {
            assertThat(city.resident(resident)
                            .post("/v1/pickups/" + one + "/cancel", RecyclingFixture.refund(0))
                            .status())
                    .isEqualTo(200);
        }
        runCollectingLoop();

        assertThat(city.crew(crewId)
                        .post(path(stop) + "/finish", RecyclingFixture.collected(1))
                        .code())
                .isEqualTo("pickup_not_booked");
        assertThat(route(crewId)).isEmpty();
        assertThat(route(crewId).toString()).doesNotContain(other.toString());
        assertThat(jobs("void")).contains(pickup.toString(), second.toString());
        assertThat(routeChangeCount(crewId)).isGreaterThan(changesBefore);
        assertThat(events.await("recycling.route_changed.v1", crewId)
                        .at("/data/crewId")
                        .asString())
                .isEqualTo(crewId.toString());
    }

    @Test
    void notifiesTheCrewWhenAResidentChangesThePickupsNote() {
        UUID resident = UUID.randomUUID();
        UUID pickup = city.booked(
                resident, city.slot(Duration.ofHours(3), 5), "at_door", RecyclingFixture.item("sofa", "broken", 1));
        UUID crewId = city.startedCrew();
        next(crewId);
        long changesBefore = routeChangeCount(crewId);

        city.resident(resident).post("/v1/pickups/" + pickup + "/amend", Map.of("note", "By the back door"));

        assertThat(routeChangeCount(crewId)).isGreaterThan(changesBefore);
        assertThat(next(crewId).path("note").asString()).isEqualTo("By the back door");
    }

    /// Returns the number of route-change events that were published for a crew.
    private long routeChangeCount(UUID crewId) {
        return jdbc.sql("SELECT coalesce(sum(told), 0)::bigint FROM route_told WHERE crew_id = :id")
                .param("id", crewId)
                .query(Long.class)
                .single();
    }

    @Test
    void explainsUnplannedJobsAndRefusesInvalidCrews() {
        assertThat(plan().json().path("unplanned")).isEmpty();
        Bin far = city.bin(Map.of("lat", -33.86, "lng", 151.2));
        reportFull(far);
        reportFull(city.bin());
        createJobs.run();
        assertThat(unplannedReasons()).containsExactly("no_crew");
        city.startedCrew(Map.of("maxLitres", 10));
        assertThat(unplannedReasons()).containsExactly("too_large");

        UUID crewId = city.startedCrew();
        assertThat(unplannedReasons()).containsExactly("out_of_reach");
        UUID glass = city.startedCrew(Map.of("materials", List.of("glass"), "skills", List.of()));
        assertThat(route(glass)).isEmpty();
        clock.advance(Duration.ofHours(7).plusMinutes(55));
        reportFull(city.bin());
        createJobs.run();
        assertThat(unplannedReasons()).contains("out_of_reach");
        assertThat(route(crewId).size()).isLessThanOrEqualTo(1);
        UUID late = city.newCrew(Map.of());
        assertThat(plan().body()).doesNotContain(late.toString());
        Map<String, Object> body = city.crewBody(Map.of("shiftEnd", "06:00"));
        assertThat(city.operator().post("/v1/crews", body).code()).isEqualTo("shift_ends_first");
        assertThat(refused(Map.of("breakStart", "06:00", "breakMinutes", 30))).isEqualTo("break_outside_shift");
        assertThat(refused(Map.of("breakStart", "12:00"))).isEqualTo("break_incomplete");
        assertThat(refused(Map.of("plantId", UUID.randomUUID()))).isEqualTo("plant_unknown");
        assertThat(refused(Map.of("materials", List.of(), "skills", List.of("two_persons"))))
                .isEqualTo("nothing_loaded");
        assertThat(city.newCrew(Map.of("breakStart", "12:00", "breakMinutes", 30)))
                .isNotNull();
        assertThat(city.crew(late).post("/v1/crews/" + late + "/shift/end").code())
                .isEqualTo("shift_not_started");
        assertThat(city.operator().get("/v1/crews").body()).contains(late.toString());
    }

    private List<String> unplannedReasons() {
        return plan().json()
                .path("unplanned")
                .valueStream()
                .map(one -> one.path("why").asString())
                .distinct()
                .toList();
    }

    private String refused(Map<String, Object> with) {
        return city.operator().post("/v1/crews", city.crewBody(with)).code();
    }

    @Test
    void runsOnePlanAtATimeAndEnforcesIdempotencyKeys() {
        UUID crewId = city.startedCrew();
        reportFull(city.bin());
        JsonNode stop = next(crewId);
        city.crew(crewId).post(path(stop) + "/arrive");
        city.crew(crewId).post(path(stop) + "/finish", RecyclingFixture.collected(1000));
        String key = UUID.randomUUID().toString();
        ApiClient operator = city.operator().withHeader("Idempotency-Key", key);
        Map<String, Object> crew = city.crewBody(Map.of());
        Map<String, Object> plant = RecyclingFixture.newPlant();
        String unload = "/v1/crews/" + crewId + "/unload";

        List<CompletableFuture<ApiResponse>> first = Objects.requireNonNull(transactions.execute(_ -> {
            jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('yike.recycling.plan'))")
                    .query((_, _) -> true)
                    .list();
            assertThat(city.operator().post("/v1/route-plans").code()).isEqualTo("planning_under_way");
            jdbc.sql("LOCK TABLE plant, unloading IN ACCESS EXCLUSIVE MODE").update();
            var running = List.of(
                    CompletableFuture.supplyAsync(() -> operator.post("/v1/crews", crew)),
                    CompletableFuture.supplyAsync(() -> operator.post("/v1/plants", plant)),
                    CompletableFuture.supplyAsync(() -> operator.post(unload, Map.of())));
            // Wait, so that the first request has locked its idempotency key before the repeat is sent.
            Awaitility.await().pollDelay(Duration.ofSeconds(1)).untilAsserted(() -> {
                assertThat(operator.post("/v1/crews", crew).code()).isEqualTo("idempotency_key_in_progress");
                assertThat(operator.post("/v1/plants", plant).code()).isEqualTo("idempotency_key_in_progress");
                assertThat(operator.post(unload, Map.of()).code()).isEqualTo("idempotency_key_in_progress");
            });
            return running;
        }));

        Awaitility.await().until(() -> first.stream().allMatch(CompletableFuture::isDone));
        assertThat(first.stream().map(answer -> answer.join().status())).containsExactly(201, 201, 200);
        assertThat(operator.post("/v1/crews", city.crewBody(Map.of("name", "Another")))
                        .code())
                .isEqualTo("idempotency_key_reused");
        assertThat(operator.post("/v1/plants", Map.of("name", "Another", "place", Map.of("lat", 31, "lng", 121)))
                        .code())
                .isEqualTo("idempotency_key_reused");
        UUID another = city.startedCrew();
        assertThat(operator.post("/v1/crews/" + another + "/unload", Map.of()).code())
                .isEqualTo("idempotency_key_reused");
    }

    /// A crew collects a fridge, refuses a sofa, empties a bin, and unloads.
    @Test
    void tracksCustodyFromCollectionThroughThePlantToAProcessor() {
        UUID resident = UUID.randomUUID();
        UUID pickup = city.booked(
                resident,
                city.slot(Duration.ofHours(3), 5),
                "at_door",
                RecyclingFixture.item("fridge", "working", 1),
                RecyclingFixture.item("sofa", "broken", 1));
        assertThat(city.resident(resident)
                        .get("/v1/pickups/" + pickup + "/certificate")
                        .code())
                .isEqualTo("pickup_not_collected");
        assertThat(city.resident(resident)
                        .get("/v1/pickups/" + pickup + "/certificate/page")
                        .code())
                .isEqualTo("pickup_not_collected");
        UUID plant = RecyclingFixture.id(city.operator().post("/v1/plants", RecyclingFixture.newPlant()), "/plantId");
        UUID crewId = city.startedCrew(Map.of("plantId", plant));
        ApiClient crew = city.crew(crewId);
        Bin bin = city.bin();
        reportFull(bin);
        for (int visit = 0; visit < 2; visit++) {
            JsonNode stop = next(crewId);
            if (stop.has("pickupId")) {
                city.advanceToSlot(pickup);
            }
            crew.post(path(stop) + "/arrive");
            Map<String, Object> partly = new HashMap<>(RecyclingFixture.failed("partly"));
            partly.put("refusedLines", List.of(2));
            ApiResponse finished = stop.has("pickupId")
                    ? crew.post(path(stop) + "/finish", partly)
                    : crew.post(path(stop) + "/finish", RecyclingFixture.collected(12_000));
            assertThat(finished.status()).as(finished.body()).isEqualTo(200);
        }
        String unload = "/v1/crews/" + crewId + "/unload";
        Map<String, Object> wet = Map.of("stream", "plastic", "weightGrams", 2_000, "reason", "full of food");
        Map<String, Object> tooMuch = Map.of("stream", "plastic", "weightGrams", 12_001, "reason", "full of food");

        ApiResponse refused = crew.post(unload, Map.of("refused", List.of(tooMuch)));
        assertThat(refused.code()).isEqualTo("more_than_loaded");
        assertThat(refused.text("/fields/0/field")).isEqualTo("refused[0].weightGrams");
        assertThat(crew.post(unload, Map.of("refused", List.of(wet, wet))).code())
                .isEqualTo("stream_twice");
        assertThat(crew.post(unload, Map.of("refused", List.of(wet), "proof", "photos/scale.jpg"))
                        .status())
                .isEqualTo(200);

        ApiResponse certificate = city.resident(resident).get("/v1/pickups/" + pickup + "/certificate");
        assertThat(certificate.text("/atPlant")).isEqualTo("true");
        List<JsonNode> entries =
                certificate.json().path("entries").valueStream().toList();
        assertThat(entries).hasSize(3);
        assertThat(entries)
                .anySatisfy(
                        entry -> assertThat(entry.path("refusedGrams").asLong()).isEqualTo(65_000));
        JsonNode atPlant = entries.getLast();
        assertThat(atPlant.path("taker").asString()).isEqualTo("plant:" + plant);
        assertThat(atPlant.path("parents")).isNotEmpty();
        assertThat(entries.stream().map(entry -> entry.path("hash").asString()))
                .contains(atPlant.at("/parents/0/hash").asString());
        ApiResponse page = city.resident(resident).get("/v1/pickups/" + pickup + "/certificate/page");
        assertThat(page.header("Content-Type")).startsWith("text/html");
        assertThat(page.body())
                .contains("Refrigerator", "plant:" + plant, atPlant.path("hash").asString());
        events.await("recycling.custody_recorded.v1", atPlant.path("entryId").asString());

        assertThat(city.operator()
                        .get("/v1/plants/" + plant + "/custody-entries?limit=1")
                        .text("/nextCursor"))
                .isNotEmpty();
        assertThat(balance(plant, "plastic", "inGrams")).isEqualTo(12_000);
        assertThat(balance(plant, "plastic", "refusedGrams")).isEqualTo(2_000);
        assertThat(balance(plant, "plastic", "stockGrams")).isEqualTo(10_000);
        assertThat(handOver(RecyclingFixture.handOver(plant, "plastic", 4_000, 0))
                        .status())
                .isEqualTo(201);
        assertThat(balance(plant, "plastic", "outGrams")).isEqualTo(4_000);
        assertThat(balance(plant, "plastic", "stockGrams")).isEqualTo(6_000);
        assertThat(handOver(RecyclingFixture.handOver(plant, "plastic", 6_001, 0))
                        .code())
                .isEqualTo("stock_insufficient");
        assertThat(handOver(RecyclingFixture.handOver(plant, "plastic", 0, 0)).code())
                .isEqualTo("nothing_handed_over");
        Map<String, Object> noReason = RecyclingFixture.handOver(plant, "plastic", 0, 5);
        noReason.remove("reason");
        assertThat(handOver(noReason).code()).isEqualTo("reason_required");
        assertThat(handOver(RecyclingFixture.handOver(UUID.randomUUID(), "plastic", 1, 0))
                        .code())
                .isEqualTo("giver_unknown");
        Map<String, Object> toUnknownPlant = RecyclingFixture.handOver(plant, "plastic", 1, 0);
        toUnknownPlant.put("takerKind", "plant");
        assertThat(handOver(toUnknownPlant).code()).isEqualTo("taker_unknown");
        Map<String, Object> fromDepot = RecyclingFixture.handOver(plant, "plastic", 2_000, 0);
        fromDepot.put("giverKind", "depot");
        fromDepot.put("giverId", crewId);
        fromDepot.put("takerKind", "plant");
        fromDepot.put("takerId", plant);
        ApiResponse dried = handOver(fromDepot);
        assertThat(dried.status()).as(dried.body()).isEqualTo(201);
        assertThat(dried.json().path("parents")).isNotEmpty();
        assertThat(balance(plant, "plastic", "inGrams")).isEqualTo(14_000);
        assertThat(city.operator().get("/v1/plants/" + plant + "/balance").body())
                .doesNotContain("false");
        figures(plant);
        for (String statement : List.of(
                "UPDATE custody_entry SET accepted_grams = 1",
                "DELETE FROM custody_entry",
                "UPDATE custody_parent SET parent_hash = hash FROM custody_entry",
                "UPDATE custody_stock SET grams = grams + 1",
                "DELETE FROM custody_stock")) {
            assertThatThrownBy(() -> jdbc.sql(statement).update())
                    .as(statement)
                    .isInstanceOf(DataAccessException.class);
        }
    }

    private ApiResponse handOver(Map<String, Object> body) {
        return city.operator().post("/v1/custody-entries", body);
    }

    private long balance(UUID plant, String stream, String figure) {
        return city.operator()
                .get("/v1/plants/" + plant + "/balance")
                .json()
                .path("streams")
                .valueStream()
                .filter(one -> one.path("stream").asString().equals(stream))
                .findAny()
                .orElseThrow()
                .path(figure)
                .asLong();
    }

    private void figures(UUID plant) {
        LocalDate day = LocalDate.ofInstant(city.now(), SHANGHAI);
        String period = "?from=" + day + "&to=" + day;
        ApiResponse figures = city.operator().get("/v1/city-figures" + period);
        assertThat(figures.json().path("collected").toString()).contains("appliance", "plastic");
        assertThat(figures.json().path("kilometres").asDouble()).isPositive();
        assertThat(figures.json().path("kilometresPerTonne").asDouble()).isPositive();
        assertThat(figures.json().path("firstTimeRate").asDouble()).isBetween(0.0, 1.0);
        assertThat(figures.json().path("residents").asLong()).isPositive();
        assertThat(city.operator()
                        .get("/v1/city-figures?from=" + day + "&to=" + day.minusDays(1))
                        .code())
                .isEqualTo("period_refused");
        ApiResponse csv = api.anonymous().get("/v1/open-data/recycling.csv" + period);
        assertThat(csv.body())
                .startsWith("from,to,figure,stream,unit,value\r\n")
                .contains(",collected,plastic,kg,");
        assertThat(csv.body().lines())
                .allSatisfy(line -> assertThat(line.split(",", -1)).hasSize(6));
        assertThat(api.anonymous()
                        .get("/v1/open-data/recycling.csv?from=" + day + "&to=" + day.plusDays(400))
                        .code())
                .isEqualTo("period_refused");
        assertThat(api.anonymous()
                        .get("/v1/open-data/recycling-points.geojson")
                        .json()
                        .at("/features/0/geometry/type")
                        .asString())
                .isEqualTo("Point");
        assertThat(plant).isNotNull();
    }

    @Test
    void countsOverflowTimeOnlyWhileAReadingIsCurrent() {
        LocalDate day = LocalDate.ofInstant(city.now(), SHANGHAI);
        Bin bin = city.bin();
        city.reportReadings(bin, Map.of("measuredAt", city.now().toString(), "fillPercent", 97));
        clock.advance(Duration.ofMinutes(15));
        city.reportReadings(bin, Map.of("measuredAt", city.now().toString(), "fillPercent", 97));
        clock.advance(Duration.ofHours(2));
        city.reportReadings(bin, Map.of("measuredAt", city.now().toString(), "fillPercent", 5));

        assertThat(city.operator()
                        .get("/v1/city-figures?from=" + day + "&to=" + day)
                        .json()
                        .path("overflowHours")
                        .asDouble())
                .isCloseTo(0.75, Offset.offset(0.01));
    }

    @Test
    void refusesARepeatedHandOverWhileTheFirstIsInProgress() {
        UUID plant = RecyclingFixture.id(city.operator().post("/v1/plants", RecyclingFixture.newPlant()), "/plantId");
        ApiClient operator =
                city.operator().withHeader("Idempotency-Key", UUID.randomUUID().toString());
        Map<String, Object> body = RecyclingFixture.handOver(plant, "plastic", 1, 0);

        CompletableFuture<ApiResponse> first = Objects.requireNonNull(transactions.execute(_ -> {
            jdbc.sql("LOCK TABLE custody_stock IN ACCESS EXCLUSIVE MODE").update();
            var running = CompletableFuture.supplyAsync(() -> operator.post("/v1/custody-entries", body));
            // Wait, so that the first request has locked its idempotency key before the repeat is sent.
            Awaitility.await()
                    .pollDelay(Duration.ofSeconds(1))
                    .untilAsserted(() -> assertThat(
                                    operator.post("/v1/custody-entries", body).code())
                            .isEqualTo("idempotency_key_in_progress"));
            return running;
        }));

        Awaitility.await().until(first::isDone);
        assertThat(first.join().code()).isEqualTo("stock_insufficient");
    }

    /// Starts planning in the background. With thirty stops, the search lasts long enough for a concurrent change.
    private CompletableFuture<PlanRoutes.Answer> planning() {
        CompletableFuture<PlanRoutes.Answer> planning = CompletableFuture.supplyAsync(
                () -> Awaitility.await().until(planRoutes::plan, PlanRoutes.Answer.Planned.class::isInstance));
        Awaitility.await()
                .until(() -> planning.isDone()
                        || !Objects.requireNonNull(transactions.execute(
                                _ -> jdbc.sql("SELECT pg_try_advisory_xact_lock(hashtext('yike.recycling.plan'))")
                                        .query(Boolean.class)
                                        .single())));
        return planning;
    }

    /// Another crew is based at the second stop, and could take it at no cost.
    @Test
    void keepsTheStopThatACrewStartsDrivingToDuringASearch() {
        UUID crewId = city.startedCrew();
        insertJobs(32);
        runCollectingLoop();
        JsonNode first = route(crewId).path(0);
        JsonNode second = route(crewId).path(1);
        ApiClient crew = city.crew(crewId);
        assertThat(crew.post(path(first) + "/arrive").status()).isEqualTo(200);
        Map<String, Object> there = Map.of(
                "lat",
                second.at("/place/lat").asDouble(),
                "lng",
                second.at("/place/lng").asDouble());
        UUID plant = RecyclingFixture.id(
                city.operator().post("/v1/plants", Map.of("name", "There", "place", there)), "/plantId");
        city.startedCrew(Map.of("depot", there, "plantId", plant));

        CompletableFuture<PlanRoutes.Answer> planning = planning();
        // The inserted points have no bins that could hold a weight.
        ApiResponse finished = crew.post(path(first) + "/finish", RecyclingFixture.collected(0));
        Awaitility.await().until(planning::isDone);

        assertThat(finished.text("/next/stopId")).isNotEmpty();
        assertThat(route(crewId).path(0).path("stopId").asString()).isEqualTo(finished.text("/next/stopId"));
    }

    @Test
    void aPickupThatIsCancelledDuringASearchIsOnNoRoute() {
        UUID resident = UUID.randomUUID();
        UUID crewId = city.startedCrew();
        insertJobs(32);
        runCollectingLoop();
        UUID pickup = city.booked(
                resident, city.slot(Duration.ofHours(3), 5), "at_door", RecyclingFixture.item("sofa", "broken", 1));
        createJobs.run();

        CompletableFuture<PlanRoutes.Answer> planning = planning();
        assertThat(city.resident(resident)
                        .post("/v1/pickups/" + pickup + "/cancel", RecyclingFixture.refund(0))
                        .status())
                .isEqualTo(200);
        createJobs.run();
        Awaitility.await().until(planning::isDone);

        assertThat(jobs("void")).contains(pickup.toString());
        assertThat(route(crewId)).isNotEmpty();
        assertThat(route(crewId).toString()).doesNotContain(pickup.toString());
    }

    /// The test runs at 7:00, when the shifts start.
    @Test
    void reassignsTheStopsOfACrewThatDoesNotStartItsShift() {
        clock.advance(Duration.ofHours(22));
        UUID absent = city.newCrew(Map.of());
        reportFull(city.bin());
        assertThat(next(absent).isMissingNode()).isFalse();
        UUID present = city.startedCrew();

        clock.advance(Duration.ofMinutes(61));

        RecyclingFixture.eventually(() -> {
            assertThat(route(absent)).isEmpty();
            assertThat(route(present)).hasSize(1);
        });
    }

    /// A stored job of release 0.7.0 has all bins of a point.
    @Test
    void splitsALoadByTheBinsContentsAtTheCrewsArrival() {
        UUID crewId = city.startedCrew();
        Bin plastic = city.bin();
        Bin paper = new Bin(plastic.pointId(), city.device(plastic.pointId(), "paper"));
        jdbc.sql("""
                WITH job AS (
                    INSERT INTO recycling_job (job_id, point_id, state, urgency, raised_at, not_before)
                    VALUES (gen_random_uuid(), :id, 'open', 10, :now, :now) RETURNING *)
                INSERT INTO collection_job_bin (job_id, bin_id, main_cause, causes)
                SELECT job_id, bin_id, 'full', '{full}' FROM job JOIN recycling_bin USING (point_id)
                """)
                .param("id", plastic.pointId())
                .param("now", Row.utc(city.now()))
                .update();
        reportFill(plastic, 90, 10_000);
        reportFill(paper, 90, 30_000);
        JsonNode stop = next(crewId);
        ApiClient crew = city.crew(crewId);
        crew.post(path(stop) + "/arrive");
        clock.advance(Duration.ofMinutes(2));
        reportFill(plastic, 0, 0);
        reportFill(paper, 0, 0);

        assertThat(crew.post(path(stop) + "/finish", RecyclingFixture.collected(44_000))
                        .status())
                .isEqualTo(200);

        assertThat(jdbc.sql("SELECT stream || ' ' || accepted_grams AS taken FROM custody_entry WHERE taker_id = :id")
                        .param("id", crewId)
                        .query(Row.to(row -> row.text("taken")))
                        .list())
                .containsExactlyInAnyOrder("plastic 11000", "paper 33000");
    }

    private void reportFill(Bin bin, int percent, long grams) {
        assertThat(city.reportReadings(
                                bin,
                                Map.of(
                                        "measuredAt",
                                        city.now().toString(),
                                        "fillPercent",
                                        percent,
                                        "weightGrams",
                                        grams))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void limitsTheNumberOfForecastsPerRun() {
        Long forecasts = transactions.execute(_ -> {
            jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('yike.recycling.jobs'))")
                    .query((_, _) -> true)
                    .list();
            jdbc.sql("""
                    WITH point AS (
                        INSERT INTO recycling_point (point_id, name, latitude, longitude, registered_at)
                        SELECT gen_random_uuid(), 'Half full', 31.2, 121.4, :now FROM generate_series(1, 240)
                        RETURNING point_id),
                    bin AS (
                        INSERT INTO recycling_bin (bin_id, point_id, material, material_code, volume_litres)
                        SELECT gen_random_uuid(), point_id, 'glass', 'glass', 240 FROM point RETURNING bin_id)
                    INSERT INTO bin_state (bin_id, last_measured_at, filled_at, fill_percent)
                    SELECT bin_id, :now, :now, 60 FROM bin
                    """).param("now", Row.utc(city.now())).update();
            createJobs.run();
            return halfFullForecasts();
        });

        assertThat(forecasts).isBetween(1L, 100L);
        createJobs.run();
        createJobs.run();
        assertThat(halfFullForecasts()).isEqualTo(240);
    }

    private long halfFullForecasts() {
        return jdbc.sql("""
                        SELECT count(*) FROM bin_forecast JOIN recycling_bin USING (bin_id)
                            JOIN recycling_point USING (point_id) WHERE name = 'Half full'
                        """).query(Long.class).single();
    }
}
