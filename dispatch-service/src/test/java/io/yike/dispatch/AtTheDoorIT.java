package io.yike.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.Tokens;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// A resident is at fault for a failed hand-over only if the courier was at the door, and a photo alone does not prove
/// that.
@Tag("short")
class AtTheDoorIT extends Journey {

    private static final Map<String, Object> UNREACHABLE = Map.of("reason", "recipient_unreachable");

    /// The courier gives up right after the pickup, and then reports an arrival while waiting somewhere else.
    @Test
    void aCourierWhoWasNotAtTheDoorCannotBlameTheRecipient() {
        UUID courierId = town.onShift();
        UUID deliveryId = town.accepted();
        town.pickedUp(deliveryId, courierId);
        Map<String, Object> withPhoto =
                Map.of("reason", "recipient_unreachable", "photoId", town.uploadPhoto(deliveryId, courierId));

        for (String reason :
                new String[] {"recipient_unreachable", "recipient_refused", "wrong_address", "cannot_pay"}) {
            assertThat(fail(courierId, deliveryId, Map.of("reason", reason)).code())
                    .isEqualTo("not_arrived");
        }
        town.step(courierId, deliveryId, "arrive-at-dropoff");
        assertThat(fail(courierId, deliveryId, UNREACHABLE).code()).isEqualTo("photo_or_call_required");
        assertThat(fail(courierId, deliveryId, withPhoto).code()).isEqualTo("too_early");
        clock.advance(Duration.ofMinutes(5));
        town.reportPosition(courierId);
        ApiResponse elsewhere = fail(courierId, deliveryId, withPhoto);

        assertThat(elsewhere.status()).isEqualTo(409);
        assertThat(elsewhere.code()).isEqualTo("not_seen_at_door");
        assertThat(town.state(deliveryId)).isEqualTo("at_dropoff");
        JsonNode raised = events.await("delivery.incident_raised.v1", deliveryId);
        assertThat(raised.at("/data/reason").asString()).isEqualTo("not_seen_at_door");
        assertThat(fail(courierId, deliveryId, withPhoto).code()).isEqualTo("not_seen_at_door");
        assertThat(events.all("delivery.incident_raised.v1", deliveryId)).hasSize(1);
    }

    /// The address's coordinates are on another street, so the courier is at the real door but outside the geofence.
    @Test
    void anOperatorDecidesTheFaultWhenTheCoordinatesAreWrong() {
        UUID courierId = town.onShift();
        UUID deliveryId = town.accepted();
        town.pickedUp(deliveryId, courierId);
        town.reportPosition(courierId, 20);
        town.step(courierId, deliveryId, "arrive-at-dropoff");
        clock.advance(Duration.ofMinutes(5));
        town.reportPosition(courierId, 20);
        fail(
                courierId,
                deliveryId,
                Map.of("reason", "wrong_address", "calledAt", clock.instant().toString()));
        String incident = events.await("delivery.incident_raised.v1", deliveryId)
                .at("/data/incidentId")
                .asString();

        town.operator()
                .post("/v1/incidents/" + incident + "/resolve", Map.of("decision", "bring_back", "fault", "resident"));

        assertThat(fault("delivery.returning.v1", deliveryId)).isEqualTo("resident");
        town.store().post("/v1/deliveries/" + deliveryId + "/return", Map.of());
        assertThat(fault("delivery.returned.v1", deliveryId)).isEqualTo("resident");
    }

    @Test
    void aRecipientWhoDoesNotOpenIsGivenFiveMinutesFromWhenTheCourierIsSeenThere() {
        UUID courierId = town.onShift();
        UUID deliveryId = town.accepted();
        town.pickedUp(deliveryId, courierId);
        town.step(courierId, deliveryId, "arrive-at-dropoff");
        assertThat(town.delivery(deliveryId).json().has("unreachableFrom")).isFalse();
        clock.advance(Duration.ofMinutes(2));
        town.reportPosition(courierId, 12);
        assertThat(Instant.parse(town.delivery(deliveryId).text("/unreachableFrom")))
                .isBetween(clock.instant().plusSeconds(240), clock.instant().plusSeconds(300));

        clock.advance(Duration.ofMinutes(4));
        town.reportPosition(courierId, 13);
        Map<String, Object> called = Map.of(
                "reason", "recipient_unreachable", "calledAt", clock.instant().toString());
        ApiResponse early = fail(courierId, deliveryId, called);
        clock.advance(Duration.ofMinutes(1));
        ApiResponse response = fail(courierId, deliveryId, called);

        assertThat(early.code()).isEqualTo("too_early");
        assertThat(Integer.parseInt(early.header("Retry-After"))).isBetween(1, 60);
        assertThat(early.text("/detail")).startsWith("Possible from ");
        assertThat(response.text("/state")).isEqualTo("returning");
        assertThat(response.text("/fault")).isEqualTo("resident");
        assertThat(response.json().has("calledAt")).isTrue();
        assertThat(fault("delivery.returning.v1", deliveryId)).isEqualTo("resident");
    }

    /// A photo from before the arrival does not count.
    @Test
    void everyReasonNeedsEvidenceFromTheDoorAndOnlyARefusalNeedsNoWait() {
        UUID courierId = town.onShift();
        UUID deliveryId = town.accepted();
        town.pickedUp(deliveryId, courierId);
        String fromTheShop = town.uploadPhoto(deliveryId, courierId);
        clock.advance(Duration.ofMinutes(2));
        town.reportPosition(courierId, 12);
        town.step(courierId, deliveryId, "arrive-at-dropoff");
        String now = clock.instant().toString();

        for (String reason : new String[] {"recipient_refused", "wrong_address", "cannot_pay"}) {
            assertThat(fail(courierId, deliveryId, Map.of("reason", reason, "photoId", fromTheShop))
                            .code())
                    .isEqualTo("photo_or_call_required");
        }
        for (String reason : new String[] {"wrong_address", "cannot_pay"}) {
            assertThat(fail(courierId, deliveryId, Map.of("reason", reason, "calledAt", now))
                            .code())
                    .isEqualTo("too_early");
        }
        assertThat(town.state(deliveryId)).isEqualTo("at_dropoff");

        ApiResponse refused = fail(courierId, deliveryId, Map.of("reason", "recipient_refused", "calledAt", now));
        assertThat(refused.text("/state")).isEqualTo("returning");
        assertThat(refused.text("/fault")).isEqualTo("resident");
    }

    /// The buyer chose to have the bag left at the door, but the courier never leaves the store's street.
    @Test
    void nothingIsLeftAtADoorWhereTheCourierNeverWas() {
        UUID courierId = town.onShift();
        UUID orderId = UUID.randomUUID();
        Map<String, Object> acceptance = town.acceptance(orderId);
        acceptance.put("unreachable", "leave_at_door");
        UUID deliveryId = town.accepted(orderId, acceptance);
        town.pickedUp(deliveryId, courierId);
        String anyDoor = town.uploadPhoto(deliveryId, courierId);

        for (String proof : new String[] {"photo", "left_at_door"}) {
            assertThat(town.step(courierId, deliveryId, "hand-over", Map.of("proof", proof, "photoId", anyDoor))
                            .code())
                    .isEqualTo("not_seen_at_door");
        }

        assertThat(town.state(deliveryId)).isEqualTo("picked_up");
        assertThat(events.await("delivery.incident_raised.v1", deliveryId)
                        .at("/data/reason")
                        .asString())
                .isEqualTo("not_seen_at_door");
        town.reportPosition(courierId, 12);
        assertThat(town.step(courierId, deliveryId, "hand-over", Map.of("proof", "left_at_door", "photoId", anyDoor))
                        .text("/state"))
                .isEqualTo("delivered");
    }

    @Test
    void aCourierMayGiveUpEarlyAtTheirOwnFault() {
        UUID courierId = town.onShift();
        UUID deliveryId = town.accepted();
        town.pickedUp(deliveryId, courierId);

        ApiResponse response = fail(courierId, deliveryId, Map.of("reason", "recipient_unreachable", "ownFault", true));

        assertThat(response.text("/reason")).isEqualTo("recipient_unreachable");
        assertThat(response.text("/fault")).isEqualTo("courier");
        assertThat(fault("delivery.returning.v1", deliveryId)).isEqualTo("courier");
        town.store().post("/v1/deliveries/" + deliveryId + "/return", Map.of());
        assertThat(fault("delivery.returned.v1", deliveryId)).isEqualTo("courier");
        assertThat(town.delivery(deliveryId).text("/fault")).isEqualTo("courier");
    }

    /// The courier's phone is dead, so an operator reports the failure.
    @Test
    void anOperatorsReportNeedsNoEvidence() {
        UUID courierId = town.onShift();
        UUID deliveryId = town.accepted();
        town.pickedUp(deliveryId, courierId);

        ApiResponse response = town.operator().post("/v1/deliveries/" + deliveryId + "/fail", UNREACHABLE);

        assertThat(response.text("/fault")).isEqualTo("resident");
    }

    @Test
    void noPictureReplacesTheCodeWhereTheBagMayNotBeLeft() {
        UUID courierId = town.onShift();
        UUID deliveryId = town.accepted();
        town.atTheDoor(deliveryId, courierId);
        Map<String, Object> picture = Map.of("proof", "photo", "photoId", town.uploadPhoto(deliveryId, courierId));
        Map<String, Object> wrong =
                Map.of("proof", "recipient_code", "recipientCode", Town.codeOtherThan(town.recipientCode(deliveryId)));

        assertThat(town.step(courierId, deliveryId, "hand-over", picture).code())
                .isEqualTo("code_required");
        assertThat(town.step(courierId, deliveryId, "hand-over", wrong).code()).isEqualTo("wrong_code");
        assertThat(town.step(courierId, deliveryId, "hand-over", picture).code())
                .isEqualTo("code_required");
        assertThat(town.state(deliveryId)).isEqualTo("at_dropoff");
    }

    @Test
    void exportsAResidentsDeliveriesWithoutCodes() {
        UUID courierId = town.onShift();
        UUID deliveryId = town.accepted();
        town.atTheDoor(deliveryId, courierId);
        String photoId = town.uploadPhoto(deliveryId, courierId);

        JsonNode record = api.as(Tokens.service())
                .get("/v1/residents/" + town.residentId + "/record")
                .json();

        JsonNode delivery = record.at("/deliveries/0");
        assertThat(delivery.path("deliveryId").asString()).isEqualTo(deliveryId.toString());
        assertThat(delivery.at("/to/lat").asDouble()).isEqualTo(town.lat + 0.012);
        assertThat(delivery.path("history")).hasSize(4);
        assertThat(delivery.at("/photos/0").asString())
                .isEqualTo("/v1/deliveries/" + deliveryId + "/photos/" + photoId);
        assertThat(record.path("incidents")).isEmpty();
        assertThat(record.toString()).doesNotContain(town.recipientCode(deliveryId), town.bagCode(deliveryId));
    }

    private ApiResponse fail(UUID courierId, UUID deliveryId, Map<String, Object> body) {
        return town.step(courierId, deliveryId, "fail", body);
    }

    private String fault(String type, UUID deliveryId) {
        return events.await(type, deliveryId).at("/data/fault").asString();
    }
}
