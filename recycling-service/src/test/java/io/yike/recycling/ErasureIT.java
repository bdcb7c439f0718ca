package io.yike.recycling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.PublishedEvents;
import io.yike.kit.testing.ServiceTest;
import io.yike.kit.testing.Tokens;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Tests that no data identifies a resident once this service confirms their erasure.
@ServiceTest
class ErasureIT {

    @Autowired
    private ApiClient api;

    @Autowired
    private PublishedEvents events;

    @Autowired
    private EventSender sender;

    @Autowired
    private MutableClock clock;

    @Autowired
    private JdbcClient jdbc;

    private final UUID resident = UUID.randomUUID();

    @Test
    void cancelsAFuturePickupAndErasesItsAddress() {
        RecyclingFixture city = new RecyclingFixture(api, clock);
        city.catalogue();
        UUID slot = city.slot(Duration.ofDays(5), 2);
        UUID pickup = RecyclingFixture.id(
                city.request(resident, slot, RecyclingFixture.item("fridge", "working", 1)), "/pickupId");
        city.confirm(resident, pickup, "credit");
        UUID erasureId = UUID.randomUUID();
        assertThat(pickupsWithPersonalData()).isEqualTo(1);

        erase(erasureId);
        events.await("resident.forgotten_by_recycling.v1", erasureId);

        assertThat(pickupsWithPersonalData()).isZero();
        assertThat(state(city, pickup)).isEqualTo("cancelled");

        // A second erasure of the same resident is confirmed too.
        UUID again = UUID.randomUUID();
        erase(again);
        events.await("resident.forgotten_by_recycling.v1", again);
    }

    @Test
    void waitsForACrewThatIsAboutToCome() {
        RecyclingFixture city = new RecyclingFixture(api, clock);
        city.catalogue();
        UUID pickup = city.booked(
                resident, city.slot(Duration.ofDays(5), 2), "credit", RecyclingFixture.item("fridge", "working", 1));
        clock.advance(Duration.ofDays(5).plusMinutes(1));
        UUID erasureId = UUID.randomUUID();

        erase(erasureId);
        RecyclingFixture.eventually(() -> assertThat(closed()).isTrue());
        clock.advance(Duration.ofMinutes(30));
        assertThat(pickupsWithPersonalData()).isEqualTo(1);
        assertThat(underWay().text("/items/0/id")).isEqualTo(pickup.toString());

        ApiResponse collected =
                city.operator().post("/v1/pickups/" + pickup + "/outcome", Map.of("outcome", "collected"));
        assertThat(collected.status()).as(collected.body()).isEqualTo(200);
        clock.advance(Duration.ofSeconds(61));
        events.await("resident.forgotten_by_recycling.v1", erasureId);

        assertThat(pickupsWithPersonalData()).isZero();
        assertThat(state(city, pickup)).isEqualTo("collected");
        assertThat(deadLetters()).isZero();
    }

    /// The resident's token stays valid for some minutes after the erasure.
    @Test
    void refusesNewPickupsAndDropOffsOfAnErasedResident() {
        RecyclingFixture city = new RecyclingFixture(api, clock);
        city.catalogue();
        city.setPlasticPrice();
        RecyclingFixture.Bin bin = city.bin();
        UUID erasureId = UUID.randomUUID();
        erase(erasureId);
        events.await("resident.forgotten_by_recycling.v1", erasureId);

        ApiResponse pickup =
                city.request(resident, city.slot(Duration.ofDays(5), 2), RecyclingFixture.item("fridge", "working", 1));
        ApiResponse dropOff = city.open(resident, bin.pointId());

        assertThat(pickup.code()).isEqualTo("resident_forgotten");
        assertThat(dropOff.code()).isEqualTo("resident_forgotten");
        assertThatThrownBy(() -> jdbc.sql("""
                        INSERT INTO drop_off (drop_off_id, resident_id, bin_id, state, code, created_at, expires_at)
                        SELECT gen_random_uuid(), :id, bin_id, 'awaiting', '000000', now(), now() + interval '1 minute'
                        FROM recycling_bin LIMIT 1
                        """).param("id", resident).update()).hasMessageContaining("no open account");
    }

    @Test
    void listsActivePickupsAndExportsPersonalData() {
        RecyclingFixture city = new RecyclingFixture(api, clock);
        city.catalogue();
        city.setPlasticPrice();
        city.weighed(city.bin(), resident, 2000);
        assertThat(underWay().json().at("/items")).isEmpty();
        UUID pickup = city.booked(
                resident, city.slot(Duration.ofDays(5), 2), "credit", RecyclingFixture.item("fridge", "working", 1));

        ApiResponse underWay = underWay();
        ApiResponse export = api.as(Tokens.service()).get("/v1/residents/" + resident + "/record");

        assertThat(underWay.text("/items/0/what")).isEqualTo("pickup");
        assertThat(underWay.text("/items/0/id")).isEqualTo(pickup.toString());
        assertThat(underWay.text("/credit/amount")).isEqualTo("240");
        assertThat(export.text("/pickups/0/address")).isEqualTo("Lane 88, house 5, room 301");
        assertThat(export.text("/pickups/0/things/0/name")).isEqualTo("Refrigerator");
        assertThat(export.text("/dropOffs/0/weightGrams")).isEqualTo("2000");
        assertThat(export.text("/credit/balances/0/amount")).isEqualTo("240");
        assertThat(export.text("/credit/entries/0/kind")).isEqualTo("weigh_in_credited");
    }

    private ApiResponse underWay() {
        return api.as(Tokens.service()).get("/v1/residents/" + resident + "/under-way");
    }

    private boolean closed() {
        return jdbc.sql(
                        "SELECT EXISTS (SELECT FROM resident_account WHERE resident_id = :id AND closed_at IS NOT NULL)")
                .param("id", resident)
                .query(Boolean.class)
                .single();
    }

    private static String state(RecyclingFixture city, UUID pickup) {
        return city.operator().get("/v1/pickups/" + pickup).text("/state");
    }

    private void erase(UUID erasureId) {
        sender.send(
                "/order-service",
                "resident.erased.v1",
                erasureId,
                1,
                Map.of(
                        "erasureId",
                        erasureId,
                        "residentId",
                        resident,
                        "erasedAt",
                        clock.instant().toString()));
    }

    private long pickupsWithPersonalData() {
        return jdbc.sql("""
                        SELECT count(*) FROM pickup WHERE resident_id = :id AND (address IS NOT NULL OR note IS NOT NULL
                            OR latitude <> round(latitude::numeric, 2) OR longitude <> round(longitude::numeric, 2))
                        """).param("id", resident).query(Long.class).single();
    }

    private long deadLetters() {
        return jdbc.sql("SELECT count(*) FROM dead_letter").query(Long.class).single();
    }
}
