package io.yike.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.dispatch.trips.PublishArrivalTimes;
import io.yike.kit.jdbc.Row;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.ErasureMarkers;
import io.yike.kit.testing.Tokens;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/// A delivery departs from its plan, and the people involved put it right.
class CorrectionsIT extends Journey {

    private static final Map<String, Object> CARD = Map.of("method", "card_at_door", "amount", Town.money(1700));

    @Autowired
    private PublishArrivalTimes arrivalTimes;

    @Autowired
    private JdbcClient jdbc;

    @SuppressWarnings("NullAway.Init")
    private UUID courier;

    @Test
    void theCodeCompletesADeliveryAfterTheCourierGaveUp() {
        UUID deliveryId = carried(Map.of("collect", Town.cash()));
        fail(deliveryId, "vehicle_broken");

        assertThat(handOver(deliveryId, Town.cash()).text("/state")).isEqualTo("delivered");

        assertThat(events.await("delivery.delivered.v1", deliveryId)
                        .at("/data/collected/amount/amount")
                        .asLong())
                .isEqualTo(1700);
        assertThat(earnings()).containsExactlyInAnyOrder("delivered", "cash_collected");
    }

    @Test
    void aReturningBagOfAnEndedOrderNeverReachesItsRecipient() {
        UUID deliveryId = carried(Map.of());
        fail(deliveryId, "vehicle_broken");
        stop(town.orderOf(deliveryId), Map.of("reason", "order_cancelled", "recallFault", "courier"));

        assertThat(handOver(deliveryId, null).code()).isEqualTo("delivery_state");
        assertThat(undo(town.operator(), deliveryId, "returning").code()).isEqualTo("delivery_state");
        assertThat(sendAgain(deliveryId).code()).isEqualTo("cannot_send_again");
    }

    @Test
    void cashIsAlwaysAcceptedAndACardOnlyWhereTheCityAllowsIt() {
        UUID byCard = carried(Map.of("collect", CARD));
        assertThat(handOver(byCard, Town.cash()).text("/collected/method")).isEqualTo("cash");
        assertThat(handOver(byCard, Town.cash()).status()).as("a second tap").isEqualTo(200);
        assertThat(earnings()).contains("cash_collected");
        assertThat(correctPayment(town.courier(courier), byCard, "card_at_door").text("/collected/method"))
                .isEqualTo("card_at_door");

        town = newTown();
        UUID inCash = carried(Map.of("collect", Town.cash()));
        assertThat(handOver(inCash, CARD).code()).isEqualTo("must_be_collected");
        handOver(inCash, Town.cash());
        assertThat(correctPayment(town.courier(courier), inCash, "card_at_door").code())
                .isEqualTo("must_be_collected");
    }

    @Test
    void aCourierCorrectsThePaymentForFiveMinutesAndAnOperatorLater() {
        UUID deliveryId = carried(Map.of("collect", Town.cash(), "cardAtDoor", true));
        assertThat(correctPayment(town.courier(courier), deliveryId, "cash").code())
                .isEqualTo("delivery_state");
        handOver(deliveryId, Town.cash());

        correctPayment(town.courier(courier), deliveryId, "card_at_door");
        assertThat(correctPayment(town.courier(courier), deliveryId, "card_at_door")
                        .text("/collected/method"))
                .isEqualTo("card_at_door");
        assertThat(earnings()).containsExactly("delivered");

        clock.advance(Duration.ofMinutes(6));
        assertThat(correctPayment(town.courier(courier), deliveryId, "cash").code())
                .isEqualTo("correction_too_late");
        assertThat(town.operator()
                        .post(path(deliveryId, "/correct-payment"), Map.of("method", "cash"))
                        .status())
                .as("without a reason")
                .isEqualTo(400);
        assertThat(correctPayment(town.operator(), deliveryId, "cash").status()).isEqualTo(200);

        assertThat(earnings()).containsExactlyInAnyOrder("delivered", "cash_collected");
        assertThat(history(town.operator(), deliveryId, "reason"))
                .endsWith("recipient_code", "payment_corrected", "payment_corrected");
        assertThat(history(town.operator(), deliveryId, "note")).last().isEqualTo("As it happened");
        assertThat(history(town.platform(), deliveryId, "note")).containsOnly("");
    }

    @Test
    void aPrepaidDeliveryHasNoPaymentToCorrect() {
        UUID deliveryId = carried(Map.of());
        handOver(deliveryId, null);

        assertThat(correctPayment(town.operator(), deliveryId, "cash").code()).isEqualTo("nothing_to_collect");
    }

    @Test
    void undoingAStepDoesNotRenewTheTimeForTheStepBefore() {
        UUID deliveryId = carried(Map.of());
        String usedCode = town.bagCode(deliveryId);
        clock.advance(Duration.ofMinutes(6));
        town.step(courier, deliveryId, "arrive-at-dropoff");

        assertThat(undo(town.courier(courier), deliveryId, "at_dropoff").text("/state"))
                .isEqualTo("picked_up");
        assertThat(undo(town.courier(courier), deliveryId, "at_dropoff").text("/state"))
                .as("a second tap")
                .isEqualTo("picked_up");
        assertThat(undo(town.courier(courier), deliveryId, "picked_up").code()).isEqualTo("correction_too_late");

        assertThat(undo(town.operator(), deliveryId, "picked_up").text("/state"))
                .isEqualTo("at_pickup");
        assertThat(town.bagCode(deliveryId)).isNotEqualTo(usedCode);
        assertThat(history(town.operator(), deliveryId, "reason")).endsWith("at_dropoff_undone", "picked_up_undone");
    }

    @Test
    void aRepeatedUndoLeavesAStepThatWasTakenAgain() {
        UUID deliveryId = carried(Map.of());
        town.step(courier, deliveryId, "arrive-at-dropoff");
        String changedAt = town.operator().get(path(deliveryId, "")).text("/changedAt");
        var undo = Map.of("state", "at_dropoff", "changedAt", changedAt, "note", "Wrong tap");
        assertThat(town.operator().post(path(deliveryId, "/undo"), undo).text("/state"))
                .isEqualTo("picked_up");

        clock.advance(Duration.ofSeconds(10));
        town.step(courier, deliveryId, "arrive-at-dropoff");

        assertThat(town.operator().post(path(deliveryId, "/undo"), undo).text("/state"))
                .isEqualTo("at_dropoff");
    }

    @Test
    void aCourierUndoesOnlyTheirOwnFailure() {
        UUID deliveryId = carried(Map.of());
        fail(deliveryId, "goods_damaged");
        assertThat(undo(town.courier(courier), deliveryId, "returning").text("/state"))
                .isEqualTo("picked_up");
        assertThat(events.await("delivery.corrected.v1", deliveryId)
                        .at("/data/to")
                        .asString())
                .isEqualTo("picked_up");

        town.operator().post(path(deliveryId, "/fail"), Map.of("reason", "wrong_address"));

        assertThat(undo(town.courier(courier), deliveryId, "returning").code()).isEqualTo("correction_too_late");
    }

    @Test
    void anIntactBagGoesOutAgainWithAnotherCarrierAndTheSameCode() {
        UUID first = carried(Map.of());
        UUID orderId = town.orderOf(first);
        String code = town.recipientCode(first);
        fail(first, "vehicle_broken");

        ApiResponse returned = sendAgain(first);
        UUID second = UUID.fromString(returned.text("/nextDeliveryId"));

        assertThat(returned.text("/state")).isEqualTo("returned");
        assertThat(sendAgain(first).text("/nextDeliveryId")).as("a second tap").isEqualTo(second.toString());
        assertThat(events.await("delivery.returned.v1", first)
                        .at("/data/secondTrip/deliveryId")
                        .asString())
                .isEqualTo(second.toString());
        assertThat(town.store()
                        .get("/v1/deliveries?orderId=" + orderId)
                        .json()
                        .path("items")
                        .valueStream()
                        .map(item -> item.path("deliveryId").asString()))
                .containsExactly(second.toString(), first.toString());
        assertThat(town.orderOf(first)).isEqualTo(orderId);
        assertThat(town.delivery(second).json().path("items")).hasSize(1);

        assertThat(town.store().post(path(second, "/take-over")).text("/handledBy"))
                .isEqualTo("store");
        town.store().post(path(second, "/pick-up"), Map.of("bagCode", town.bagCode(second)));
        assertThat(town.store()
                        .post(path(second, "/hand-over"), Map.of("proof", "recipient_code", "recipientCode", code))
                        .text("/state"))
                .isEqualTo("delivered");
    }

    @Test
    void cancellingAnOrderStopsItsSecondTrip() {
        UUID first = carried(Map.of());
        fail(first, "vehicle_broken");
        UUID second = UUID.fromString(sendAgain(first).text("/nextDeliveryId"));

        assertThat(stop(town.orderOf(first), Map.of("reason", "order_cancelled"))
                        .text("/deliveryId"))
                .isEqualTo(second.toString());
        assertThat(town.state(second)).isEqualTo("cancelled");
    }

    @Test
    void damagedGoodsDoNotGoOutAgain() {
        UUID deliveryId = carried(Map.of());
        fail(deliveryId, "goods_damaged");

        assertThat(sendAgain(deliveryId).code()).isEqualTo("cannot_send_again");
    }

    @Test
    void aStoreTakesAWaitingBagAsSoonAsItTurnsOnItsOwnDelivery() {
        UUID deliveryId = town.accepted();
        String storeId = town.delivery(deliveryId).text("/storeId");
        BOOKINGS.onStore(storeId, "{\"ownDelivery\": \"never\"}");
        assertThat(town.store().post(path(deliveryId, "/take-over")).code()).isEqualTo("delivery_state");

        BOOKINGS.onStore(storeId, "{\"ownDelivery\": \"optional\"}");

        assertThat(town.store().post(path(deliveryId, "/take-over")).text("/handledBy"))
                .isEqualTo("store");
    }

    @Test
    void anyStoreTakesOverFromACourierWhoDoesNotCome() {
        courier = town.onShift(1);
        UUID deliveryId = town.accepted();
        town.assign(deliveryId, courier);
        town.ready(deliveryId);
        assertThat(town.delivery(deliveryId).json().path("courierNearby").asBoolean())
                .isTrue();
        assertThat(town.store().post(path(deliveryId, "/take-over")).code()).isEqualTo("delivery_state");

        Instant overdueAt = Instant.parse(town.delivery(deliveryId).text("/courierOverdueAt"));
        while (clock.instant().isBefore(overdueAt)) {
            clock.advance(Duration.ofMinutes(1));
            town.reportPosition(courier, 5);
        }

        assertThat(town.store().post(path(deliveryId, "/take-over")).text("/handledBy"))
                .isEqualTo("store");
        assertThat(events.await("delivery.unassigned.v1", deliveryId)
                        .at("/data/reason")
                        .asString())
                .isEqualTo("pickup_overdue");
    }

    @Test
    void theNextStoreGetsADeliveryOfItsOwnWhicheverEventComesFirst() {
        UUID orderId = UUID.randomUUID();
        assertThat(stop(orderId, Map.of("reason", "passed_on")).json().has("deliveryId"))
                .isFalse();
        UUID first = town.accepted(orderId, town.acceptance(orderId));
        stop(orderId, Map.of("reason", "passed_on"));
        Town next = newTown();

        sender.send(
                "/order-service",
                "order.ready.v1",
                orderId,
                6,
                Map.of(
                        "orderId",
                        orderId,
                        "storeId",
                        next.storeId,
                        "readyAt",
                        clock.instant().toString()));
        sender.send("/order-service", "order.accepted.v1", orderId, 5, next.acceptance(orderId));

        JsonNode created = events.await(
                "delivery.created.v1",
                event -> event.at("/data/previousDeliveryId").asString("").equals(first.toString()));
        UUID second = UUID.fromString(created.at("/data/deliveryId").asString());
        Awaitility.await()
                .until(() -> town.delivery(second).json().path("ready").asBoolean());
        assertThat(created.at("/data/storeId").asString()).isEqualTo(next.storeId.toString());
        assertThat(town.delivery(first).text("/reason")).isEqualTo("passed_on");
        assertThat(town.store().get(path(second, "")).status()).isEqualTo(404);
    }

    @Test
    void noDeliveryFollowsOnceAPassedOnOrderIsCancelled() {
        UUID orderId = UUID.randomUUID();
        UUID first = town.accepted(orderId, town.acceptance(orderId));
        stop(orderId, Map.of("reason", "passed_on"));
        stop(orderId, Map.of("reason", "order_cancelled"));

        sender.send("/order-service", "order.accepted.v1", orderId, 5, newTown().acceptance(orderId));
        clock.advance(Duration.ofSeconds(1));

        assertThat(town.operator()
                        .get("/v1/deliveries?orderId=" + orderId)
                        .json()
                        .path("items")
                        .valueStream()
                        .map(item -> item.path("deliveryId").asString()))
                .containsExactly(first.toString());
    }

    @Test
    void aCourierWhoIsHeldUpMovesTheBuyersTimeButNotThePlan() {
        UUID deliveryId = carried(Map.of());
        Instant planned = Instant.parse(town.delivery(deliveryId).text("/dropoffEta"));
        arrivalTimes.publish();

        clock.advance(Duration.between(clock.instant(), planned));
        town.reportPosition(courier, 0);
        clock.advance(Duration.ofMinutes(1));
        arrivalTimes.publish();

        JsonNode retimed = events.await(
                "delivery.retimed.v1",
                event -> event.at("/data/deliveryId").asString().equals(deliveryId.toString()));
        assertThat(Instant.parse(retimed.at("/data/dropoffEta").asString()))
                .isAfter(planned.plus(Duration.ofMinutes(2)));
        assertThat(Instant.parse(town.delivery(deliveryId).text("/dropoffEta"))).isEqualTo(planned);
    }

    @Test
    void aStoreThatLeavesWithSeveralBagsPublishesTheTimeOfEachDoor() {
        List<Instant> published = new ArrayList<>();
        for (int door : new int[] {9, -9}) {
            UUID orderId = UUID.randomUUID();
            Map<String, Object> acceptance = town.acceptance(orderId);
            acceptance.putAll(Map.of("ownDelivery", "always", "destination", town.point(door)));
            UUID deliveryId = town.accepted(orderId, acceptance);
            town.store().post(path(deliveryId, "/pick-up"), Map.of("bagCode", town.bagCode(deliveryId)));
            published.add(Instant.parse(events.await("delivery.picked_up.v1", deliveryId)
                    .at("/data/dropoffEta")
                    .asString()));
        }

        assertThat(published.getLast()).isAfter(published.getFirst().plus(Duration.ofMinutes(5)));
    }

    @Test
    void anErasureRemovesEveryNote() {
        var markers = new ErasureMarkers("dispatch-service", jdbc);
        UUID deliveryId = carried(Map.of("collect", Town.cash(), "cardAtDoor", true));
        town.step(courier, deliveryId, "arrive-at-dropoff");
        clock.advance(Duration.ofMinutes(5));
        town.reportPosition(courier);
        town.step(
                courier,
                deliveryId,
                "fail",
                Map.of("reason", "wrong_address", "calledAt", clock.instant().toString()));
        String incident = events.await("delivery.incident_raised.v1", deliveryId)
                .at("/data/incidentId")
                .asString();
        ApiClient operator = town.operator();
        operator.post(
                "/v1/incidents/" + incident + "/resolve",
                Map.of("decision", "keep_going", "note", markers.text("resolveIncident.note")));
        operator.post(
                path(deliveryId, "/undo"),
                Map.of("state", "at_dropoff", "note", markers.text("undoDeliveryStep.note")));
        handOver(deliveryId, Town.cash());
        operator.post(
                path(deliveryId, "/correct-payment"),
                Map.of("method", "card_at_door", "note", markers.text("correctDeliveryPayment.note")));
        markers.assertAllStored();

        UUID erasureId = UUID.randomUUID();
        sender.send(
                "/order-service",
                "resident.erased.v1",
                erasureId,
                1,
                Map.of(
                        "erasureId",
                        erasureId,
                        "residentId",
                        town.residentId,
                        "erasedAt",
                        clock.instant().toString()));
        events.await("resident.forgotten_by_dispatch.v1", erasureId);

        markers.assertAllErased();
    }

    private UUID carried(Map<String, Object> fields) {
        courier = town.onShift();
        UUID orderId = UUID.randomUUID();
        Map<String, Object> acceptance = town.acceptance(orderId);
        acceptance.putAll(fields);
        UUID deliveryId = town.accepted(orderId, acceptance);
        town.pickedUp(deliveryId, courier);
        return deliveryId;
    }

    private void fail(UUID deliveryId, String reason) {
        assertThat(town.step(courier, deliveryId, "fail", Map.of("reason", reason))
                        .text("/state"))
                .isEqualTo("returning");
    }

    private ApiResponse handOver(UUID deliveryId, @Nullable Map<String, Object> collected) {
        Map<String, Object> body =
                new HashMap<>(Map.of("proof", "recipient_code", "recipientCode", town.recipientCode(deliveryId)));
        if (collected != null) {
            body.put("collected", collected);
        }
        return town.step(courier, deliveryId, "hand-over", body);
    }

    private static ApiResponse undo(ApiClient caller, UUID deliveryId, String state) {
        return caller.post(path(deliveryId, "/undo"), Map.of("state", state, "note", "Wrong tap"));
    }

    private static ApiResponse correctPayment(ApiClient caller, UUID deliveryId, String method) {
        return caller.post(path(deliveryId, "/correct-payment"), Map.of("method", method, "note", "As it happened"));
    }

    private ApiResponse sendAgain(UUID deliveryId) {
        return town.store().post(path(deliveryId, "/send-again"));
    }

    private ApiResponse stop(UUID orderId, Map<String, Object> request) {
        return api.as(Tokens.service()).put("/v1/delivery-stops/" + orderId, request);
    }

    private List<String> earnings() {
        return jdbc.sql("SELECT kind FROM earning WHERE courier_id = :id")
                .param("id", courier)
                .query(Row.to(row -> row.text("kind")))
                .list();
    }

    private static List<String> history(ApiClient reader, UUID deliveryId, String field) {
        return reader.get(path(deliveryId, "/history"))
                .json()
                .path("changes")
                .valueStream()
                .map(change -> change.path(field).asString(""))
                .toList();
    }

    private static String path(UUID deliveryId, String rest) {
        return "/v1/deliveries/" + deliveryId + rest;
    }
}
