package io.yike.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.yike.dispatch.couriers.NearbyCouriers;
import io.yike.dispatch.couriers.Positions;
import io.yike.dispatch.couriers.domain.Position;
import io.yike.engines.TemporaryRedis;
import io.yike.kit.jdbc.Row;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.Engines;
import io.yike.kit.testing.Tokens;
import io.yike.proxy.TcpProxy;
import io.yike.travel.Coordinate;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import tools.jackson.databind.JsonNode;

/// Deliveries continue while Redis dies, restarts empty or hangs.
class RedisOutageIT extends Journey {

    private static final int PORT = Engines.freePort();
    private static final TcpProxy PROXY = new TcpProxy("127.0.0.1", PORT);
    private static TemporaryRedis redis = TemporaryRedis.start(PORT);

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    private Positions positions;

    @Autowired
    private NearbyCouriers nearby;

    @DynamicPropertySource
    static void useRedisProxy(DynamicPropertyRegistry registry) {
        PROXY.open();
        registry.add("spring.data.redis.url", () -> "redis://127.0.0.1:" + PROXY.port());
    }

    @BeforeEach
    void openProxy() {
        PROXY.open();
    }

    @AfterAll
    static void end() {
        PROXY.close();
        redis.close();
    }

    @Test
    void deliveriesContinueWithoutRedisAndTheIndexIsRebuilt() {
        UUID courierId = town.onShift();
        await().atMost(Duration.ofSeconds(20))
                .pollInterval(Duration.ofMillis(500))
                .until(() -> area().isPresent());

        redis.close();
        ApiResponse receipt = town.reportPosition(courierId, 1);
        UUID deliveryId = town.accepted();
        town.pickedUp(deliveryId, courierId);
        ApiResponse delivered = town.step(
                courierId,
                deliveryId,
                "hand-over",
                Map.of("proof", "recipient_code", "recipientCode", town.recipientCode(deliveryId)));

        assertThat(receipt.status()).isEqualTo(200);
        assertThat(receipt.json().path("accepted").asInt()).isEqualTo(1);
        assertThat(delivered.text("/state")).isEqualTo("delivered");
        ApiResponse courier = town.courier(courierId).get("/v1/couriers/" + courierId);
        assertThat(courier.json().at("/position/point/lat").asDouble()).isEqualTo(town.lat + 0.001);
        assertThat(area())
                .as("the supply feed omits the area while Redis is down")
                .isEmpty();

        // Redis restarts empty, as after losing its disk, and the courier sends no new position.
        redis = TemporaryRedis.start(PORT);

        await().atMost(Duration.ofSeconds(20))
                .pollInterval(Duration.ofMillis(500))
                .until(() -> area().isPresent());
        assertThat(area())
                .hasValueSatisfying(
                        area -> assertThat(area.path("freeCouriers").asInt()).isEqualTo(1));
    }

    @Test
    void restoresAllPositionsThatRedisLost() {
        Coordinate elsewhere = new Coordinate(30.5, 120.5);
        List<UUID> couriers =
                jdbc.sql("""
                        INSERT INTO courier (courier_id, name, capacity, registered_at)
                        SELECT gen_random_uuid(), 'One of many', 1, now() FROM generate_series(1, 1200)
                        RETURNING courier_id""").query(Row.to(row -> row.uuid("courier_id"))).list();
        couriers.forEach(courierId -> positions.saveIfNewer(courierId, new Position(elsewhere, clock.instant())));

        redis.close();
        redis = TemporaryRedis.start(PORT);

        await().atMost(Duration.ofSeconds(20)).until(() -> {
            assertThat(positions.of(couriers)).hasSameSizeAs(couriers);
            return nearby.near(elsewhere, 100, 2_000).map(List::size).equals(Optional.of(couriers.size()));
        });
    }

    @Test
    void aHangingRedisDelaysOnlyTheFirstReports() {
        List<UUID> couriers =
                IntStream.range(0, 20).mapToObj(_ -> town.onShift()).toList();

        await().atMost(Duration.ofSeconds(20))
                .pollInterval(Duration.ofMillis(500))
                .until(() -> area().isPresent());
        Duration slowestBefore = Collections.max(reportAtOnce(couriers));
        Duration allBefore = reportOneByOne(couriers);

        PROXY.swallow();
        Duration slowest = Collections.max(reportAtOnce(couriers));
        Duration all = reportOneByOne(couriers);
        UUID deliveryId = town.accepted();
        ApiResponse task = await().atMost(Duration.ofSeconds(15))
                .until(() -> offered(couriers, deliveryId), Optional::isPresent)
                .orElseThrow();

        // The first reports wait for one or two Redis timeouts of 400 ms. The limits scale with the timings
        // from before the outage, to allow for a busy machine.
        assertThat(slowest).isLessThan(slowestBefore.multipliedBy(3).plus(Duration.ofSeconds(2)));
        assertThat(all)
                .as("20 reports, which would take 8 s longer if each waited for a timeout")
                .isLessThan(allBefore.multipliedBy(2).plus(Duration.ofSeconds(4)));
        assertThat(task.text("/offer/deliveryId")).isEqualTo(deliveryId.toString());

        PROXY.open();
        await().atMost(Duration.ofSeconds(20))
                .pollInterval(Duration.ofMillis(500))
                .until(() -> area().isPresent());
    }

    private List<Duration> reportAtOnce(List<UUID> couriers) {
        clock.advance(Duration.ofSeconds(1));
        ConcurrentLinkedQueue<Duration> waits = new ConcurrentLinkedQueue<>();
        List<Thread> reports = couriers.stream()
                .map(courierId -> Thread.ofVirtual().start(() -> {
                    long began = System.nanoTime();
                    ApiResponse answer = town.reportPosition(courierId, 1);
                    assertThat(answer.json().path("accepted").asInt()).isEqualTo(1);
                    waits.add(Duration.ofNanos(System.nanoTime() - began));
                }))
                .toList();
        await().atMost(Duration.ofSeconds(20)).until(() -> reports.stream().noneMatch(Thread::isAlive));
        assertThat(waits).hasSameSizeAs(couriers);
        return List.copyOf(waits);
    }

    private Duration reportOneByOne(List<UUID> couriers) {
        clock.advance(Duration.ofSeconds(1));
        long began = System.nanoTime();
        couriers.forEach(courierId -> assertThat(town.reportPosition(courierId, 1)
                        .json()
                        .path("accepted")
                        .asInt())
                .isEqualTo(1));
        return Duration.ofNanos(System.nanoTime() - began);
    }

    private Optional<ApiResponse> offered(List<UUID> couriers, UUID deliveryId) {
        return couriers.stream()
                .map(courierId -> town.courier(courierId).get("/v1/couriers/" + courierId + "/next-task"))
                .filter(task -> task.text("/kind").equals("offer")
                        && task.text("/offer/deliveryId").equals(deliveryId.toString()))
                .findFirst();
    }

    /// Returns the courier supply of the town's area, as store-service reads it.
    private Optional<JsonNode> area() {
        clock.advance(Duration.ofSeconds(3));
        ApiResponse supply = api.as(Tokens.service()).get("/v1/supply");
        assertThat(supply.status()).isEqualTo(200);
        return supply.json()
                .path("areas")
                .valueStream()
                .filter(area -> area.path("freeCouriers").asInt() > 0)
                .filter(area -> Math.abs(area.at("/centre/lat").asDouble() - town.lat) < 0.01)
                .findFirst();
    }
}
