package io.yike.order;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ErasureMarkers;
import io.yike.kit.testing.Tokens;
import io.yike.order.erasure.TypedTexts;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/// Tests that no text or photo about a resident outlasts the erasure.
class FreeTextErasureIT extends ProgrammeJourney {

    private static final String PHONE = "+8613800000000";

    @Autowired
    private TypedTexts typedTexts;

    @Test
    void erasesEveryFreeText() {
        var markers = new ErasureMarkers("order-service", jdbc);
        String members = members(programme(meals()));
        String residentId = expect(201, asPlatform().post(members, member(markers, "addProgrammeMember")))
                .text("/residentId");
        markers.noteStored();
        expect(200, asPlatform().put(members + "/" + residentId, member(markers, "saveProgrammeMember")));
        Caller resident = Tokens.caller(Role.RESIDENT, "resident:" + residentId);
        ApiClient buyer = api.as(resident);
        UUID orderId = packed(resident, order(markers));
        String order = "/v1/orders/" + orderId;
        markers.noteStored();
        expect(
                200,
                buyer.withHeader("If-Match", "\"1\"")
                        .put(
                                order + "/hand-over",
                                Map.of(
                                        "recipient",
                                        recipient(markers, "editHandOver"),
                                        "address",
                                        markers.text("editHandOver.address"))));
        handedOver(orderId, null, 400, 0);
        expect(200, buyer.put(order + "/invoice", invoice(markers, "requestInvoice")));
        String rating = "/v1/ratings/"
                + buyer.put(order + "/rating", Map.of("stars", 1, "comment", markers.text("rateOrder.comment")))
                        .text("/ratingId");
        markers.noteStored();
        buyer.put(rating, Map.of("stars", 2, "comment", markers.text("editRating.comment")));
        api.as(Tokens.caller(Role.STORE, "store:" + STORE))
                .put(rating + "/reply", Map.of("text", markers.text("replyToRating.text")));
        String claim = buyer.post(
                        order + "/refund-claims",
                        Map.of(
                                "reason",
                                "item_damaged",
                                "note",
                                markers.text("claimRefund.note"),
                                "photoIds",
                                markers.photos("claimRefund.photoIds")))
                .text("/claimId");
        expect(
                200,
                asOperator()
                        .post(
                                "/v1/refund-claims/" + claim + "/decision",
                                Map.of("decision", "declined", "answer", markers.text("decideRefundClaim.answer"))));
        ApiClient retrying = asOperator().withHeader("Idempotency-Key", "adjust-" + orderId);
        Map<String, Object> adjustment = Map.of(
                "from",
                "city",
                "to",
                "store:" + STORE,
                "amount",
                yuan(100),
                "reason",
                markers.text("adjustOrder.reason"));
        expect(201, retrying.post(order + "/adjustments", adjustment));
        organise(resident, markers);
        String card = asPlatform().get(members).text("/items/0/card");
        String standing = standingOrder(with(standing(markers, "createStandingOrder"), "card", card));
        markers.noteStored();
        expect(
                200,
                api.as(store).withHeader("If-Match", "\"1\"").put(standing, standing(markers, "editStandingOrder")));
        markers.assertAllStored();

        expect(201, buyer.post("/v1/erasures", Map.of("residentId", residentId)));

        markers.assertAllErased();
        assertThat(retrying.post(order + "/adjustments", adjustment).code()).isEqualTo("idempotency_key_reused");

        // As if an earlier release had left them.
        jdbc.sql("update refund_claim set answer = :text, photo_ids = :photos where order_id = :id")
                .param("text", markers.text("decideRefundClaim.answer"))
                .param("photos", markers.photos("claimRefund.photoIds").toArray(UUID[]::new))
                .param("id", orderId)
                .update();
        expect(201, asOperator().post(order + "/adjustments", adjustment));
        typedTexts.eraseLeftovers();
        markers.assertAllErased();
    }

    /// Has the resident organise a pickup point, and collect a bag of their own there.
    private void organise(Caller resident, ErasureMarkers markers) {
        String point = api.as(store)
                .post("/v1/pickup-points", with(newPoint(), "directions", markers.text("createPickupPoint.directions")))
                .header("Location");
        markers.noteStored();
        api.as(resident)
                .post(
                        point + "/acceptance",
                        Map.of(
                                "token",
                                invitationTo(point),
                                "name",
                                markers.text("acceptOrganiserInvitation.name"),
                                "directions",
                                markers.text("acceptOrganiserInvitation.directions")));
        markers.noteStored();
        api.as(resident)
                .withHeader("If-Match", "\"2\"")
                .put(
                        point,
                        with(without(newPoint(), "storeId"), "directions", markers.text("editPickupPoint.directions")));
        UUID roundId = openRound(newRoundAt(point));
        UUID orderId = packed(resident, bag(roundId, markers.text("placeOrder.bagName")));
        expect(204, api.as(resident).post("/v1/rounds/" + roundId + "/bags/" + orderId + "/hand-over"));
        expect(200, api.as(store).post("/v1/rounds/" + roundId + "/cancel"));
    }

    private static Map<String, Object> standing(ErasureMarkers markers, String operation) {
        return with(
                regular(markers.text(operation + ".name")),
                "delivery",
                door(markers.text(operation + ".delivery.address"), markers.text(operation + ".delivery.note")));
    }

    private static Map<String, Object> order(ErasureMarkers markers) {
        Map<String, Object> order = delivery();
        order.putAll(Map.of(
                "destination",
                        Map.of(
                                "point",
                                Map.of("lat", 31.2304, "lng", 121.4737),
                                "address",
                                markers.text("placeOrder.destination.address")),
                "recipient", recipient(markers, "placeOrder"),
                "payer", Map.of("name", markers.text("placeOrder.payer.name"), "phone", PHONE),
                "invoice", invoice(markers, "placeOrder.invoice")));
        return order;
    }

    private static Map<String, Object> recipient(ErasureMarkers markers, String operation) {
        return Map.of(
                "name",
                markers.text(operation + ".recipient.name"),
                "phone",
                PHONE,
                "note",
                markers.text(operation + ".recipient.note"));
    }

    private static Map<String, Object> invoice(ErasureMarkers markers, String field) {
        return Map.of("title", markers.text(field + ".title"), "taxNumber", markers.text(field + ".taxNumber"));
    }

    private static Map<String, Object> member(ErasureMarkers markers, String operation) {
        return Map.of(
                "name",
                markers.text(operation + ".name"),
                "reference",
                markers.text(operation + ".reference"),
                "household",
                markers.text(operation + ".household"));
    }
}
