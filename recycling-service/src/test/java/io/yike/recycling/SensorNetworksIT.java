package io.yike.recycling;

import static io.yike.recycling.SensorServer.chirpStack;
import static io.yike.recycling.SensorServer.thingsStack;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.recycling.collecting.CreateCollectionJobs;
import io.yike.recycling.figures.Figures;
import io.yike.recycling.sensors.UnknownSensors;
import io.yike.recycling.telemetry.Alarms;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/// Network servers report for their sensors over HTTP.
class SensorNetworksIT extends RecyclingTestBase {

    private static final String EUI = "24e124329c090021";
    private static final String NETWORKS = "/v1/sensor-networks";
    private static final Map<String, Object> DEFINITION = Map.of("name", "South", "preset", "custom");

    @Autowired
    private TransactionTemplate transactions;

    @Autowired
    private UnknownSensors unknownSensors;

    @Autowired
    private Figures figures;

    @Autowired
    private Alarms alarms;

    @Autowired
    private CreateCollectionJobs createJobs;

    @Autowired
    private RecyclingSettings settings;

    /// The test of silent sensors also finds the bins of other tests, which expect no such alarms.
    @AfterEach
    void deleteSilentAlarms() {
        jdbc.sql("DELETE FROM silent_alarm").update();
    }

    @Test
    void aChirpStackUplinkIsStoredOnceAndOtherEventsAreIgnored() {
        SensorServer server = SensorServer.create(city, "chirpstack");
        UUID pointId = server.connectBin("24E124329C090021");
        String uplink = chirpStack(EUI, city.now().minusNanos(876_543_211), 640);

        assertThat(server.post("?event=up", uplink).status()).isEqualTo(204);
        assertThat(server.post("?event=status", "{\"batteryLevel\": 97}").status())
                .isEqualTo(204);

        assertThat(server.outcome()).isEqualTo("stored");
        assertThat(server.network().at("/lastMessage/body").asString()).contains("北门");
        assertThat(server.bin(pointId).path("fillPercent").asDouble()).isEqualTo(56);
        assertThat(server.send(uplink)).isEqualTo("repeated");
        assertThat(server.send(chirpStack(EUI, city.now().minusSeconds(600), 1100)))
                .isEqualTo("stored");
        assertThat(server.bin(pointId).path("fillPercent").asDouble())
                .as("after a late message")
                .isEqualTo(56);
    }

    @Test
    void anUnknownBatteryLevelHidesNeitherAFireNorTheFillLevel() {
        SensorServer server = SensorServer.create(city, "things_stack");
        UUID pointId = server.connectBin(EUI);

        assertThat(server.send(
                        thingsStack(EUI, city.now(), "{\"distance\": 250, \"temperature\": 95, \"battery\": 255}")))
                .isEqualTo("stored");

        assertThat(server.bin(pointId).path("fillPercent").asDouble()).isEqualTo(95);
        assertThat(openAlarmKinds(pointId)).containsExactly("fire");
    }

    @Test
    void aSilentSensorRaisesAnAlarmAndGetsOneJobUntilItReportsAgain() {
        SensorServer server = SensorServer.create(city, "things_stack");
        UUID pointId = server.connectBin(EUI);
        server.send(thingsStack(EUI, city.now().minus(Duration.ofDays(20)), "{\"distance\": 600}"));
        // A message without a level does not count.
        server.send(thingsStack(EUI, city.now().minusSeconds(60), "{\"battery\": 1}"));

        findSilentSensors();
        assertThat(openAlarmKinds(pointId)).containsExactly("silent");
        assertThat(openJobCauses(pointId)).isEmpty();

        jdbc.sql("""
                UPDATE bin_state SET filled_at = filled_at - interval '11 years'
                WHERE bin_id IN (SELECT bin_id FROM recycling_bin WHERE point_id = :id)
                """).param("id", pointId).update();
        findSilentSensors();
        findSilentSensors();
        assertThat(openAlarmKinds(pointId)).containsExactly("silent");
        assertThat(openJobCauses(pointId)).containsExactly("sensor_silent");

        server.send(thingsStack(EUI, city.now(), "{\"distance\": 1100}"));
        findSilentSensors();
        assertThat(openAlarmKinds(pointId)).isEmpty();
    }

    private void findSilentSensors() {
        alarms.updateSilent(city.now(), settings.telemetry().staleAfter());
        createJobs.run();
    }

    private List<String> openAlarmKinds(UUID pointId) {
        return listOf("/v1/alarms?open=true&limit=200", pointId)
                .map(alarm -> alarm.path("kind").asString())
                .toList();
    }

    private List<String> openJobCauses(UUID pointId) {
        return listOf("/v1/collection-jobs?state=open&limit=200", pointId)
                .map(job -> job.at("/bins/0/cause").asString())
                .toList();
    }

    /// Returns a point's items from all pages of a list.
    private Stream<JsonNode> listOf(String path, UUID pointId) {
        return Stream.iterate(
                        city.operator().get(path).json(),
                        page -> !page.isMissingNode(),
                        page -> page.has("nextCursor")
                                ? city.operator()
                                        .get(path + "&cursor="
                                                + page.path("nextCursor").asString())
                                        .json()
                                : MissingNode.getInstance())
                .flatMap(page -> page.required("items").valueStream())
                .filter(item -> item.path("pointId").asString("").equals(pointId.toString()));
    }

    @Test
    void aTiltFromTheThingsStackRaisesTheAlarmAndItsDistanceIsIgnored() {
        SensorServer server = SensorServer.create(city, "things_stack");
        UUID pointId = server.connectBin(EUI);
        String upper = "24E124329C090021";
        Instant start = city.now().minusSeconds(60);

        server.send(thingsStack(upper, start, "{\"distance\": 900, \"position\": \"normal\", \"battery\": 97}"));
        assertThat(server.send(thingsStack(upper, start.plusSeconds(1), "{\"distance\": 40, \"position\": \"tilt\"}")))
                .isEqualTo("stored_without_fill");

        assertThat(server.bin(pointId).path("fillPercent").asDouble()).isEqualTo(30);
        assertThat(openAlarms(pointId)).containsExactly("tilt");
        server.send(thingsStack(upper, start.plusSeconds(2), "{\"temperature\": 85.5, \"position\": \"normal\"}"));
        assertThat(openAlarms(pointId)).containsExactly("fire");
        server.send(thingsStack(upper, start.plusSeconds(3), "{\"temperature\": 20}"));
        assertThat(server.send(thingsStack(upper, start.plusSeconds(4), "{\"firmware_version\": \"v1.1\"}")))
                .isEqualTo("nothing_measured");
    }

    @Test
    void aNetworkReportsOnlyForItsOwnSensors() {
        SensorServer own = SensorServer.create(city, "chirpstack");
        SensorServer other = SensorServer.create(city, "chirpstack");
        UUID pointId = own.connectBin(EUI);
        String uplink = chirpStack(EUI, city.now(), 640);

        assertThat(new SensorServer(city, own.id(), other.secret())
                        .post("", uplink)
                        .code())
                .isEqualTo("sensor_secret_wrong");
        assertThat(other.send(uplink)).isEqualTo("device_unknown");

        assertThat(own.bin(pointId).path("state").asString()).isEqualTo("unknown");
        assertThat(own.network().has("lastMessage")).isFalse();
    }

    @Test
    void anUnknownDeviceIsListedUntilItIsConnected() {
        SensorServer server = SensorServer.create(city, "chirpstack");
        server.send(chirpStack(EUI, city.now(), 1190));
        server.send(chirpStack(EUI, city.now(), 1185));

        JsonNode unknown = server.network().at("/unknownDevices/0");
        assertThat(unknown.path("externalId").asString()).isEqualTo(EUI);
        assertThat(unknown.path("messageCount").asInt()).isEqualTo(2);
        assertThat(unknown.path("distanceMillimetres").asDouble()).isEqualTo(1185);
        assertThat(city.operator().get("/v1/refused-telemetry").json().findValuesAsString("code"))
                .contains("device_unknown");

        server.connectBin(EUI);
        assertThat(server.network().path("unknownDevices")).isEmpty();
        assertThat(server.network().path("sensorCount").asInt()).isEqualTo(1);
    }

    @Test
    void onlyTheLatestUnknownDevicesAreKept() {
        UUID networkId = SensorServer.create(city, "custom").id();

        transactions.executeWithoutResult(_ -> {
            for (int number = 0; number <= 200; number++) {
                unknownSensors.count(networkId, "d" + number, null, city.now().plusSeconds(number));
            }
        });

        assertThat(unknownSensors.list(networkId))
                .hasSize(200)
                .noneMatch(one -> one.externalId().equals("d0"));
    }

    @Test
    void anOperatorMapsAnyJson() {
        SensorServer server = SensorServer.create(city, "custom");
        UUID pointId = server.connectBin("868120301234567");
        String message = "{\"imei\": 868120301234567, \"ts\": %s, \"gps\": null, \"data\": [{\"level\": \"%s\"}]}";
        long seconds = city.now().getEpochSecond();
        assertThat(server.send(message.formatted(seconds, 41.5))).isEqualTo("device_id_missing");
        Map<String, Object> edit = Map.of(
                "name", "NB-IoT",
                "preset", "custom",
                "mapping", Map.of("deviceId", "/imei", "time", "/ts", "fillPercent", "/data/0/level"));
        ApiClient editor = city.operator()
                .withHeader("If-Match", city.operator().get(server.path()).header("ETag"));

        assertThat(editor.put(server.path(), edit).text("/mapping/deviceId")).isEqualTo("/imei");

        assertThat(editor.put(server.path(), edit).code()).isEqualTo("stale");
        assertThat(server.send(message.formatted(seconds, 41.5))).isEqualTo("stored");
        assertThat(server.bin(pointId).path("fillPercent").asDouble()).isEqualTo(41.5);
        assertThat(server.send(message.formatted(seconds * 1000, 41.5))).isEqualTo("repeated");
        assertThat(server.send(message.formatted(seconds + 1, 140))).isEqualTo("fill_out_of_range");
        assertThat(server.send(message.formatted("1e40", 10))).isEqualTo("measured_in_future");
        assertThat(server.send(message.formatted("\"noon\"", 10))).isEqualTo("time_unreadable");
        assertThat(server.post("", "[]").status()).isEqualTo(400);
    }

    @Test
    void aReadingStaysCurrentForItsNetworksConfiguredPeriod() {
        SensorServer server = SensorServer.create(city, "chirpstack");
        UUID current = server.connectBin("a1");
        UUID stale = server.connectBin("a2");
        Instant start = city.now().minus(Duration.ofDays(20));
        Instant end = start.plus(Duration.ofDays(1));
        Duration before = figures.overflow(start, end, Duration.ofMinutes(30));

        server.send(chirpStack("a1", city.now().minus(Duration.ofMinutes(170)), 900));
        server.send(chirpStack("a2", city.now().minus(Duration.ofMinutes(190)), 900));
        server.send(chirpStack("a2", start.plusSeconds(1), 200));

        assertThat(server.bin(current).path("state").asString()).isEqualTo("known");
        assertThat(server.bin(stale).path("state").asString()).isEqualTo("unknown");
        assertThat(figures.overflow(start, end, Duration.ofMinutes(30)).minus(before))
                .hasHours(3);
    }

    @Test
    void aBinWithASensorGivesNoCode() {
        city.setPlasticPrice();
        SensorServer server = SensorServer.create(city, "chirpstack");
        UUID pointId = server.connectBin(EUI);

        assertThat(server.bin(pointId).path("hasDevice").asBoolean()).isTrue();
        assertThat(server.bin(pointId).path("opensByCode").asBoolean()).isFalse();
        assertThat(city.open(UUID.randomUUID(), pointId).code()).isEqualTo("bin_without_device");
    }

    @Test
    void aSensorIsInOneBinAndCanBeCalibratedAgain() {
        SensorServer server = SensorServer.create(city, "chirpstack");
        UUID pointId = server.connectBin(EUI);
        RecyclingFixture.Bin other = city.bin();

        assertThat(server.connect(other.pointId(), EUI, 1200, 200).code()).isEqualTo("sensor_in_use");
        assertThat(server.connect(pointId, EUI, 200, 200).code()).isEqualTo("sensor_distances_invalid");
        assertThatThrownBy(() -> jdbc.sql("UPDATE device SET network_id = ?, external_id = ? WHERE device_id = ?")
                        .params(server.id(), EUI, other.deviceId())
                        .update())
                .isInstanceOf(DuplicateKeyException.class);

        assertThat(server.connect(pointId, EUI, 1000, 0).text("/sensor/emptyMillimetres"))
                .isEqualTo("1000");
        server.send(chirpStack(EUI, city.now(), 640));
        assertThat(server.bin(pointId).path("fillPercent").asDouble()).isEqualTo(36);
    }

    @Test
    void rotationEndsTheOldSecretAndNoTableHoldsTheNewOne() {
        SensorServer old = SensorServer.create(city, "custom");
        ApiClient once = city.operator().withHeader("Idempotency-Key", "rotate-" + old.id());

        ApiResponse rotated = once.post(old.path() + "/rotate-secret");

        SensorServer current = SensorServer.of(city, rotated);
        assertThat(rotated.header("Cache-Control")).contains("no-store");
        assertThat(once.post(old.path() + "/rotate-secret").text("/secret")).isEqualTo(current.secret());
        assertThat(old.post("", "{}").status()).isEqualTo(401);
        assertThat(current.post("", "{}").status()).isEqualTo(204);
        assertThat(jdbc.sql("SELECT k::text FROM idempotency_key k UNION ALL SELECT n::text FROM sensor_network n")
                        .query(String.class)
                        .list())
                .noneMatch(row -> String.valueOf(row).contains(current.secret()));
    }

    @Test
    void removingANetworkRetiresItsSensors() {
        SensorServer server = SensorServer.create(city, "chirpstack");
        UUID pointId = server.connectBin(EUI);
        ApiClient operator = city.operator();
        assertThat(operator.get(NETWORKS).body()).contains(server.id().toString());

        assertThat(operator.delete(server.path()).status()).isEqualTo(204);

        assertThat(operator.delete(server.path()).status()).isEqualTo(204);
        assertThat(server.bin(pointId).path("hasDevice").asBoolean()).isFalse();
        assertThat(server.post("", chirpStack(EUI, city.now(), 640)).status()).isEqualTo(401);
        assertThat(server.connect(pointId, EUI, 1200, 200).code()).isEqualTo("sensor_network_unknown");
        assertThat(operator.get(NETWORKS).body()).doesNotContain(server.id().toString());
        assertThat(Stream.of(
                        operator.get(server.path()),
                        operator.withHeader("If-Match", "\"1\"").put(server.path(), DEFINITION),
                        operator.post(server.path() + "/rotate-secret"),
                        operator.delete(NETWORKS + "/" + UUID.randomUUID())))
                .allMatch(answer -> answer.status() == 404);
    }

    @Test
    void anIdempotencyKeyServesOneRequest() {
        String rotate = SensorServer.create(city, "custom").path() + "/rotate-secret";
        ApiClient once = city.operator().withHeader("Idempotency-Key", "once-" + UUID.randomUUID());

        // Of two equal requests, one waits for the table and the other is refused.
        List<CompletableFuture<ApiResponse>> requests = Objects.requireNonNull(transactions.execute(_ -> {
            jdbc.sql("LOCK TABLE sensor_network IN EXCLUSIVE MODE").update();
            var running = List.of(
                    CompletableFuture.supplyAsync(() -> once.post(NETWORKS, DEFINITION), Thread::startVirtualThread),
                    CompletableFuture.supplyAsync(() -> once.post(NETWORKS, DEFINITION), Thread::startVirtualThread),
                    CompletableFuture.supplyAsync(() -> once.post(rotate), Thread::startVirtualThread),
                    CompletableFuture.supplyAsync(() -> once.post(rotate), Thread::startVirtualThread));
            Awaitility.await()
                    .until(() ->
                            running.stream().filter(CompletableFuture::isDone).count() >= 2);
            return running;
        }));

        assertThat(requests.stream().map(request -> request.join().status()))
                .containsExactlyInAnyOrder(201, 409, 200, 409);
        assertThat(once.post(NETWORKS, Map.of("name", "Other", "preset", "custom"))
                        .code())
                .isEqualTo("idempotency_key_reused");
        assertThat(once.post(SensorServer.create(city, "custom").path() + "/rotate-secret")
                        .code())
                .isEqualTo("idempotency_key_reused");
    }

    private List<String> openAlarms(UUID pointId) {
        return city.operator()
                .get("/v1/alarms?open=true&limit=200")
                .json()
                .path("items")
                .valueStream()
                .filter(alarm -> alarm.path("pointId").asString().equals(pointId.toString()))
                .map(alarm -> alarm.path("kind").asString())
                .toList();
    }
}
