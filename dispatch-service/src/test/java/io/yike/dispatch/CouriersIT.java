package io.yike.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.Tokens;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Couriers' profiles, shifts, positions and tasks.
class CouriersIT extends Journey {

    @Test
    void refusesAFleetThatDoesNotExist() {
        Map<String, Object> courier = Map.of("name", "Li Na", "fleetId", town.fleetId);

        BOOKINGS.onOrganisation(town.fleetId, 404, "fleet");
        assertThat(town.operator().post("/v1/couriers", courier).code()).isEqualTo("organisation_unknown");
        BOOKINGS.onOrganisation(town.fleetId, 200, "platform");
        assertThat(town.operator().post("/v1/couriers", courier).code()).isEqualTo("organisation_unknown");
    }

    @Test
    void theRecipientCodeOfATestOrderIsAllZeros() {
        String path = "/v1/deliveries/5a9d0000-0000-4000-8000-000000000001/recipient-code";

        assertThat(town.platform().get(path).text("/code")).isEqualTo("000000");
        assertThat(town.store().get(path).status()).isEqualTo(404);
    }

    @Test
    void savesAnEditAndRejectsAStaleOne() {
        UUID courierId = town.registerCourier();
        String path = "/v1/couriers/" + courierId;
        ApiResponse before = town.fleet().get(path);
        ApiClient editor = town.fleet().withHeader("If-Match", before.header("ETag"));
        Map<String, Object> edited = Map.of("name", "Zhang Wei", "phone", "+8613800000002", "capacity", 5);

        ApiResponse after = editor.put(path, edited);
        ApiResponse late = editor.put(path, edited);

        assertThat(after.text("/phone")).isEqualTo("+8613800000002");
        assertThat(after.json().path("capacity").asInt()).isEqualTo(5);
        assertThat(after.header("ETag")).isNotEqualTo(before.header("ETag"));
        assertThat(late.status()).isEqualTo(412);
        assertThat(late.code()).isEqualTo("stale");
    }

    /// Clients of the first release do not send a vehicle.
    @Test
    void anEditWithoutAVehicleKeepsIt() {
        UUID courierId = town.registerCourier();
        String path = "/v1/couriers/" + courierId;
        editing(path).put(path, Map.of("name", "Zhang Wei", "capacity", 3, "vehicle", "cargo_bike", "coolBox", false));

        ApiResponse after = editing(path).put(path, Map.of("name", "Zhang Wei", "capacity", 2));

        assertThat(after.text("/vehicle")).isEqualTo("cargo_bike");
        assertThat(after.json().path("coolBox").asBoolean(true)).isFalse();
    }

    @Test
    void aCourierSetsAndChangesTheEndOfTheShift() {
        UUID courierId = town.registerCourier();
        String start = "/v1/couriers/" + courierId + "/shift/start";
        String six = clock.instant().plus(Duration.ofHours(2)).toString();
        String seven = clock.instant().plus(Duration.ofHours(3)).toString();

        assertThat(town.courier(courierId).post(start + "?until=" + six).text("/shiftEndsAt"))
                .isEqualTo(six);
        assertThat(town.courier(courierId).post(start).text("/shiftEndsAt")).isEqualTo(six);
        assertThat(town.courier(courierId).post(start + "?until=" + seven).text("/shiftEndsAt"))
                .isEqualTo(seven);
        assertThat(town.courier(courierId)
                        .post(start + "?until=" + clock.instant())
                        .code())
                .isEqualTo("validation_failed");
        assertThat(town.courier(courierId)
                        .post("/v1/couriers/" + courierId + "/shift/end")
                        .json()
                        .has("shiftEndsAt"))
                .isFalse();
    }

    private ApiClient editing(String path) {
        return town.fleet().withHeader("If-Match", town.fleet().get(path).header("ETag"));
    }

    @Test
    void aRetiredCourierCannotStartAShift() {
        UUID courierId = town.onShift();
        UUID deliveryId = town.accepted();
        town.assign(deliveryId, courierId);
        String path = "/v1/couriers/" + courierId;
        Map<String, Object> leaves = Map.of("name", "Zhang Wei", "capacity", 3, "retired", true);

        assertThat(editing(path).put(path, leaves).code()).isEqualTo("delivery_under_way");
        town.step(courierId, deliveryId, "withdraw", Map.of("reason", "other"));
        ApiResponse left = editing(path).put(path, leaves);

        assertThat(left.json().path("onShift").asBoolean(true)).isFalse();
        assertThat(left.json().path("retired").asBoolean(false)).isTrue();
        assertThat(town.courier(courierId).post(path + "/shift/start").code()).isEqualTo("courier_retired");
        assertThat(town.fleet().get("/v1/couriers").json().path("items")).isEmpty();
        assertThat(town.fleet().get("/v1/couriers?retired=true").json().path("items"))
                .hasSize(1);

        Map<String, Object> returns = Map.of("name", "Zhang Wei", "capacity", 3, "retired", false);
        assertThat(town.courier(courierId)
                        .withHeader("If-Match", left.header("ETag"))
                        .put(path, returns)
                        .status())
                .isEqualTo(403);
        assertThat(editing(path).put(path, returns).status()).isEqualTo(200);
        assertThat(town.courier(courierId).post(path + "/shift/start").status()).isEqualTo(200);
    }

    @Test
    void aRetiredFleetsCouriersGoOffShiftOnceTheyHaveDelivered() {
        UUID busy = town.onShift();
        UUID deliveryId = town.accepted();
        town.pickedUp(deliveryId, busy);
        UUID idle = town.onShift();
        Predicate<UUID> isOnShift = id ->
                town.operator().get("/v1/couriers/" + id).json().path("onShift").asBoolean();
        String start = "/v1/couriers/" + idle + "/shift/start";
        UUID id = UUID.randomUUID();

        town.sender.send(
                "/identity-service",
                "organisation.retired.v1",
                id,
                1,
                Map.of("retirementId", id, "organisationId", town.fleetId, "retiredAt", town.clock.instant()));
        Awaitility.await()
                .until(() -> !isOnShift.test(idle)
                        && town.operator().get("/v1/couriers/" + busy).json().has("shiftEndsAt"));
        assertThat(town.courier(idle).post(start).code()).isEqualTo("courier_retired");
        assertThat(town.step(
                                busy,
                                deliveryId,
                                "hand-over",
                                Map.of("proof", "recipient_code", "recipientCode", town.recipientCode(deliveryId)))
                        .text("/state"))
                .isEqualTo("delivered");
        town.clock.advance(Duration.ofSeconds(31));
        Awaitility.await().until(() -> !isOnShift.test(busy));

        UUID next = UUID.randomUUID();
        town.sender.send(
                "/identity-service",
                "organisation.restored.v1",
                next,
                1,
                Map.of("restorationId", next, "organisationId", town.fleetId, "restoredAt", town.clock.instant()));
        Awaitility.await().until(() -> town.courier(idle).post(start).status() == 200);
    }

    @Test
    void theBuyerCanCallTheCourierWhoIsReturningTheBag() {
        UUID courierId = town.onShift();
        UUID deliveryId = town.accepted();
        String path = "/v1/deliveries/" + deliveryId + "/recipient-code";
        town.assign(deliveryId, courierId);
        town.step(courierId, deliveryId, "pick-up", Map.of("bagCode", town.bagCode(deliveryId)));
        assertThat(town.platform().get(path).json().has("courierPhone")).isFalse();

        town.step(courierId, deliveryId, "fail", Map.of("reason", "vehicle_broken"));

        assertThat(town.platform().get(path).text("/courierPhone")).isEqualTo("+8613800000001");
    }

    @Test
    void theBuyerSeesTheBagComeFromThePickupToTheHandOver() {
        UUID courierId = town.onShift();
        UUID deliveryId = town.accepted();
        String path = "/v1/deliveries/" + deliveryId + "/position";
        ApiClient orders = api.as(Tokens.service());
        town.assign(deliveryId, courierId);
        assertThat(orders.get(path).code()).isEqualTo("not_on_the_way");
        town.step(courierId, deliveryId, "pick-up", Map.of("bagCode", town.bagCode(deliveryId)));
        town.reportPosition(courierId, 5);

        ApiResponse onTheWay = orders.get(path);

        assertThat(onTheWay.json().at("/position/point/lat").asDouble()).isCloseTo(town.lat + 0.005, within(0.0001));
        assertThat(onTheWay.json().has("dropoffEta")).isTrue();
        town.step(
                courierId,
                deliveryId,
                "hand-over",
                Map.of("proof", "recipient_code", "recipientCode", town.recipientCode(deliveryId)));
        assertThat(orders.get(path).code()).isEqualTo("not_on_the_way");
    }

    @Test
    void aPositionReportCanReturnTheNextTask() {
        UUID courierId = town.onShift();
        UUID deliveryId = town.accepted();
        town.assign(deliveryId, courierId);
        Map<String, Object> here =
                Map.of("point", town.point(1), "at", clock.instant().toString());

        ApiResponse receipt = town.courier(courierId)
                .post("/v1/couriers/" + courierId + "/positions", Map.of("positions", List.of(here), "nextTask", true));

        assertThat(receipt.text("/nextTask/kind")).isEqualTo("go_to_pickup");
        assertThat(receipt.text("/nextTask/delivery/deliveryId")).isEqualTo(deliveryId.toString());
        assertThat(town.reportPosition(courierId).json().has("nextTask")).isFalse();
    }

    @Test
    void aCourierSilentBeforeThePickupLosesTheDelivery() {
        UUID silent = town.onShift();
        UUID deliveryId = town.accepted();
        town.assign(deliveryId, silent);

        town.advancePastSilenceTimeout(deliveryId, "pickupEta", Duration.ofMinutes(3));

        JsonNode unassigned = events.await("delivery.unassigned.v1", deliveryId);
        assertThat(unassigned.at("/data/reason").asString()).isEqualTo("courier_silent");
        assertThat(unassigned.path("actor").asString()).isEqualTo("system");
        UUID other = town.onShift();
        town.assign(deliveryId, other);
        JsonNode reassigned = events.await(
                "delivery.assigned.v1",
                event -> event.at("/data/courierId").asString("").equals(other.toString()));
        assertThat(reassigned.at("/data/attempt").asInt()).isEqualTo(2);
        assertThat(town.step(silent, deliveryId, "arrive-at-pickup").status()).isEqualTo(404);
    }

    /// While the courier navigates in another app, the browser reports no position until they reach the store.
    @Test
    void aCourierWhoNavigatesInAnotherAppKeepsTheDelivery() {
        UUID courierId = town.onShift();
        UUID deliveryId = town.accepted();
        town.assign(deliveryId, courierId);
        Instant assignedAt = clock.instant();

        town.advancePastSilenceTimeout(deliveryId, "pickupEta", Duration.ofSeconds(170));

        assertThat(clock.instant()).isAfter(assignedAt.plus(Duration.ofMinutes(3)));
        await().during(Duration.ofSeconds(1))
                .atMost(Duration.ofSeconds(20))
                .until(() -> town.state(deliveryId).equals("assigned"));
        assertThat(town.step(courierId, deliveryId, "arrive-at-pickup").status())
                .isEqualTo(200);
    }

    @Test
    void aCourierWhoReportsPositionsKeepsTheDelivery() {
        UUID courierId = town.onShift();
        UUID deliveryId = town.accepted();
        town.assign(deliveryId, courierId);

        town.advancePastSilenceTimeout(deliveryId, "pickupEta", Duration.ofSeconds(150));
        town.reportPosition(courierId);
        clock.advance(Duration.ofSeconds(60));

        await().during(Duration.ofSeconds(1))
                .atMost(Duration.ofSeconds(5))
                .until(() -> town.state(deliveryId).equals("assigned"));
    }

    /// The courier is at the store and keeps reporting, but the order must not wait for ever.
    @Test
    void aCourierWhoNeverFetchesTheBagLosesTheDelivery() {
        UUID courierId = town.onShift();
        UUID deliveryId = town.accepted();
        town.assign(deliveryId, courierId);
        town.step(courierId, deliveryId, "arrive-at-pickup");
        town.ready(deliveryId);

        for (int minute = 0; minute < 58; minute += 2) {
            clock.advance(Duration.ofMinutes(2));
            town.reportPosition(courierId);
        }
        assertThat(town.state(deliveryId)).isEqualTo("at_pickup");
        for (int minute = 0; minute < 8; minute += 2) {
            clock.advance(Duration.ofMinutes(2));
            town.reportPosition(courierId);
        }

        JsonNode unassigned = events.await("delivery.unassigned.v1", deliveryId);
        assertThat(unassigned.at("/data/reason").asString()).isEqualTo("pickup_overdue");
        events.await("delivery.no_courier.v1", deliveryId);
    }

    @Test
    void aCourierWithdrawsAndTheDeliveryIsOfferedToOthers() {
        UUID first = town.onShift();
        UUID deliveryId = town.accepted();
        town.assign(deliveryId, first);

        ApiResponse withdrawn = town.step(first, deliveryId, "withdraw", Map.of("reason", "vehicle_broken"));
        ApiResponse again = town.step(first, deliveryId, "withdraw", Map.of("reason", "vehicle_broken"));

        assertThat(withdrawn.text("/state")).isEqualTo("pending");
        assertThat(again.status()).isEqualTo(200);
        UUID second = town.onShift();
        town.assign(deliveryId, second);
        assertThat(town.step(first, deliveryId, "withdraw", Map.of("reason", "other"))
                        .status())
                .isEqualTo(404);
    }
}
