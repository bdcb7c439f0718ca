package io.yike.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Actors;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.Tokens;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/// A cancellation and a handover exclude each other. No test here sends `order.cancelled.v1`: the event
/// may be delayed for any length of time.
class StopDeliveryIT extends Journey {

    private static final Map<String, Object> RECALL = Map.of("reason", "order_cancelled", "recallFault", "resident");

    @Test
    void refusesThePickupAfterAStop() {
        UUID courierId = town.onShift();
        UUID deliveryId = town.accepted();
        town.assign(deliveryId, courierId);
        String code = town.bagCode(deliveryId);

        assertThat(stop(town.orderOf(deliveryId), RECALL).text("/outcome")).isEqualTo("stopped");
        assertThat(stop(town.orderOf(deliveryId), RECALL).text("/outcome")).isEqualTo("stopped");

        assertThat(town.step(courierId, deliveryId, "pick-up", Map.of("bagCode", code))
                        .status())
                .isIn(404, 409);
        assertThat(town.state(deliveryId)).isEqualTo("cancelled");
        assertThat(events.await("delivery.cancelled.v1", deliveryId)
                        .at("/data/fault")
                        .asString())
                .isEqualTo("resident");
        assertThat(List.of("delivery.assigned.v1", "delivery.cancelled.v1"))
                .extracting(type -> events.await(type, deliveryId).path("actor").asString())
                .containsExactly("courier", "resident");
    }

    @Test
    void anEventHasTheActorOfTheOneThatCausedItOrNone() {
        UUID orderId = UUID.randomUUID();
        sender.send(
                UUID.randomUUID(),
                "/order-service",
                "order.accepted.v1",
                orderId,
                1,
                town.acceptance(orderId),
                "store");

        assertThat(List.of(town.created(orderId), town.accepted()))
                .extracting(id ->
                        events.await("delivery.created.v1", id).path("actor").asString("unknown"))
                .containsExactly("store", "unknown");
    }

    @Test
    void refusesTheHandoverAfterARecall() {
        UUID courierId = town.onShift();
        UUID deliveryId = town.accepted();
        town.pickedUp(deliveryId, courierId);
        String code = town.recipientCode(deliveryId);

        ApiResponse stopped = stop(town.orderOf(deliveryId), RECALL);

        assertThat(stopped.text("/outcome")).isEqualTo("returning");
        assertThat(stopped.text("/courierId")).isEqualTo(courierId.toString());
        assertThat(stopped.text("/fault")).isEqualTo("resident");
        assertThat(handOver(courierId, deliveryId, code).status()).isEqualTo(409);
        assertThat(town.state(deliveryId)).isEqualTo("returning");
    }

    @Test
    void leavesABagInTransitWithoutARecallAndReportsItsHandover() {
        UUID courierId = town.onShift();
        UUID deliveryId = town.accepted();
        UUID orderId = town.orderOf(deliveryId);
        town.pickedUp(deliveryId, courierId);

        assertThat(stop(orderId, Map.of("reason", "order_returned")).text("/outcome"))
                .isEqualTo("in_transit");
        assertThat(handOver(courierId, deliveryId, town.recipientCode(deliveryId))
                        .status())
                .isEqualTo(200);

        assertThat(stop(orderId, RECALL).text("/outcome")).isEqualTo("ended");
        assertThat(town.state(deliveryId)).isEqualTo("delivered");
    }

    @Test
    void stopsADeliveryWhoseAcceptanceArrivesLater() {
        UUID orderId = UUID.randomUUID();
        assertThat(stop(orderId, RECALL).text("/outcome")).isEqualTo("stopped");

        UUID deliveryId = town.accepted(orderId, town.acceptance(orderId));
        clock.advance(Duration.ofSeconds(2));

        events.await("delivery.cancelled.v1", deliveryId);
    }

    @Test
    void rejectsAnUnknownReason() {
        assertThat(stop(UUID.randomUUID(), Map.of("reason", "no_courier")).status())
                .isEqualTo(400);
    }

    private ApiResponse stop(UUID orderId, Map<String, Object> request) {
        return api.as(Tokens.service())
                .withHeader(Actors.HEADER, "resident")
                .put("/v1/delivery-stops/" + orderId, request);
    }

    private ApiResponse handOver(UUID courierId, UUID deliveryId, String code) {
        return town.step(courierId, deliveryId, "hand-over", Map.of("proof", "recipient_code", "recipientCode", code));
    }
}
