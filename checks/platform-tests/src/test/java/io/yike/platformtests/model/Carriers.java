package io.yike.platformtests.model;

import static io.yike.platformtests.model.District.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.platformtests.model.District.Carrier;
import io.yike.platformtests.model.ServiceApi.Response;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/// What couriers and stores do with a bag, and the operator who corrects them.
///
/// @param waiting lets that much time pass
record Carriers(District district, ServiceApi dispatch, Consumer<Duration> waiting) {
    private static final List<String> UNDOABLE = List.of("at_pickup", "picked_up", "at_dropoff", "returning");

    /// Finds a carrier for a delivery that has none, and returns whether there is one.
    boolean assign(Sale sale) {
        if (district.oneIn(3)
                && !dispatch.post(sale.shop.party(), path(sale, "/take-over"), null)
                        .isRefused("delivery_state")) {
            district.note("own delivery", sale);
            return true;
        }
        for (Carrier courier : district.oneIn(2) ? district.couriers : district.couriers.reversed()) {
            String path = "/v1/couriers/" + courier.id();
            dispatch.post(courier.caller(), path + "/shift/start", null).ok();
            move(courier, sale.shop.point());
            if (!dispatch.post(courier.caller(), path + "/open-deliveries/" + sale.deliveryId + "/take", null)
                    .isRefused("delivery_state")) {
                district.note("courier", sale, courier);
                return true;
            }
            dispatch.post(courier.caller(), path + "/shift/end", null);
        }
        return false;
    }

    /// Takes the next step of a delivery that has a carrier.
    void proceed(Sale sale) {
        JsonNode delivery = read(sale);
        Carrier carrier = carrier(sale, delivery);
        switch (sale.deliveryState) {
            case "assigned" -> step(sale, carrier, "arrive-at-pickup", Map.of());
            case "at_pickup" ->
                step(sale, carrier, "pick-up", Map.of("bagCode", code(sale, sale.shop.party(), "/bag-code")));
            case "picked_up" -> {
                move(carrier, district.home());
                step(sale, carrier, "arrive-at-dropoff", Map.of());
            }
            case "at_dropoff" -> handOver(sale, delivery, carrier);
            default -> endReturn(sale, delivery, carrier);
        }
    }

    private void handOver(Sale sale, JsonNode delivery, Carrier carrier) {
        Map<String, Object> body = new TreeMap<>(
                Map.of("proof", "recipient_code", "recipientCode", code(sale, sale.buyer, "/recipient-code")));
        if (delivery.has("collect")) {
            String method = district.anyOf(List.of("cash", "card_at_door"));
            if (!method.equals(delivery.at("/collect/method").asString())) {
                district.note("other payment", sale, method);
            }
            body.put("collected", Map.of("method", method, "amount", delivery.at("/collect/amount")));
            sale.moneyHolder = carrier.holderOf(method);
        }
        step(sale, carrier, "hand-over", body);
        sale.paidTrips.add(carrier.account());
    }

    /// Ends a return with a late hand-over, a second trip or the bag on the store's shelf.
    private void endReturn(Sale sale, JsonNode delivery, Carrier carrier) {
        assertThat(delivery.has("resumable"))
                .as("Only the bag of an open order can still reach its buyer")
                .isIn(false, sale.isOpen());
        if (delivery.has("resumable") && district.oneIn(3)) {
            district.note("late hand-over", sale);
            handOver(sale, delivery, carrier);
            return;
        }
        String fault = delivery.path("fault").asString();
        boolean isAgain = delivery.has("canSendAgain") && district.firstOrOneIn("second trip", 2);
        if (isAgain) {
            String sender = district.anyOf(List.of(sale.shop.party(), OPERATOR));
            district.note("second trip", sale, sender.equals(OPERATOR) ? "by the operator" : "by its store");
            dispatch.post(sender, path(sale, "/send-again"), null).ok();
            if (sale.wasAbsent && !sender.equals(OPERATOR) && !carrier.isStore()) {
                sale.liable.add(sender);
            }
            sale.wasAbsent = false;
        } else {
            district.note("return", sale);
            dispatch.post(sale.shop.party(), path(sale, "/return"), Map.of()).ok();
        }
        if (carrier.isPaidForFailedTrip(fault) && !(isAgain && carrier.isStore())) {
            sale.paidTrips.add(carrier.account());
        }
        if (!isAgain && delivery.path("reason").asString().equals("goods_damaged")) {
            sale.liable.add(carrier.account());
        }
    }

    /// Lets something go wrong with a delivery that has a carrier.
    void depart(Sale sale) {
        JsonNode delivery = read(sale);
        Carrier carrier = carrier(sale, delivery);
        if (UNDOABLE.contains(sale.deliveryState) && district.oneIn(3)) {
            undo(sale, delivery, carrier);
        } else if (sale.isDelivery("assigned", "at_pickup")) {
            step(sale, carrier, "withdraw", Map.of("reason", "other"));
        } else if (sale.isDelivery("at_dropoff")) {
            findNobodyHome(sale, delivery, carrier);
        } else if (sale.isDelivery("picked_up")) {
            String reason = district.firstOrOneIn("goods_damaged", 2) ? "goods_damaged" : "vehicle_broken";
            district.note(reason, sale);
            dispatch.post(carrier.caller(), path(sale, "/fail"), Map.of("reason", reason))
                    .ok();
        }
    }

    private void findNobodyHome(Sale sale, JsonNode delivery, Carrier carrier) {
        Instant from = Sale.time(delivery, "/unreachableFrom");
        waiting.accept(Duration.between(district.now(), from));
        if (sale.isDelivery("at_dropoff")) {
            move(carrier, district.home());
            district.note("nobody home", sale);
            dispatch.post(
                            carrier.caller(),
                            path(sale, "/fail"),
                            Map.of("reason", "recipient_unreachable", "calledAt", district.now()))
                    .ok();
            sale.wasAbsent = true;
        }
    }

    private void undo(Sale sale, JsonNode delivery, Carrier carrier) {
        if (!sale.isDelivery("returning") || delivery.has("resumable")) {
            district.note("wrong tap", sale, sale.deliveryState);
            correct(sale, delivery, carrier, "/undo", Map.of("state", sale.deliveryState, "note", "Wrong tap"));
            sale.wasAbsent = false;
        }
    }

    /// Reports that the buyer has paid in the other way after all.
    void correctPayment(Sale sale) {
        if (district.firstOrOneIn("operator's correction", 4)) {
            waiting.accept(Duration.ofMinutes(6));
        }
        JsonNode delivery = read(sale);
        Carrier carrier = carrier(sale, delivery);
        String method = delivery.at("/collected/method").asString().equals("cash") ? "card_at_door" : "cash";
        district.note("corrected payment", sale, method);
        correct(sale, delivery, carrier, "/correct-payment", Map.of("method", method, "note", "Wrong tap"));
        sale.moneyHolder = carrier.holderOf(method);
    }

    /// The carrier tries the correction, and asks the operator if it is too late.
    private void correct(Sale sale, JsonNode delivery, Carrier carrier, String correction, Map<String, ?> body) {
        boolean isLate =
                dispatch.post(carrier.caller(), path(sale, correction), body).isRefused("correction_too_late");
        if (!district.now().isBefore(Sale.time(delivery, "/correctableUntil"))) {
            assertThat(isLate).as("A carrier's time for a correction ends").isTrue();
        }
        if (isLate) {
            district.note("operator's correction", sale);
            dispatch.post(OPERATOR, path(sale, correction), body).ok();
        }
    }

    /// Writes the bag off, if its carrier has been silent or late for so long that the operator was alerted.
    void declareLost(Sale sale) {
        JsonNode incident = dispatch.get(OPERATOR, "/v1/incidents?state=open&deliveryId=" + sale.deliveryId)
                .ok()
                .at("/items/0/incidentId");
        if (!incident.isMissingNode()) {
            district.note("lost bag", sale);
            sale.liable.add(carrier(sale, read(sale)).account());
            sale.wasAbsent = false;
            dispatch.post(
                            OPERATOR,
                            "/v1/incidents/" + incident.asString() + "/resolve",
                            Map.of("decision", "declare_lost"))
                    .ok();
        }
    }

    private void step(Sale sale, Carrier carrier, String step, Map<String, ?> body) {
        district.note(step, sale);
        Response response = dispatch.post(carrier.caller(), path(sale, "/" + step), body);
        response.ok();
        if (district.oneIn(8) && !step.equals("withdraw")) {
            // A second tap.
            dispatch.post(carrier.caller(), path(sale, "/" + step), body).ok();
        }
    }

    private void move(Carrier carrier, Object point) {
        dispatch.post(
                        carrier.caller(),
                        "/v1/couriers/" + carrier.id() + "/positions",
                        Map.of("positions", List.of(Map.of("point", point, "at", district.now()))))
                .ok();
    }

    private Carrier carrier(Sale sale, JsonNode delivery) {
        String id = delivery.path("courierId").asString();
        return district.couriers.stream()
                .filter(courier -> courier.id().equals(id))
                .findFirst()
                .orElseGet(() -> new Carrier(id, sale.shop.party(), sale.shop.party()));
    }

    private JsonNode read(Sale sale) {
        return dispatch.get(OPERATOR, path(sale, "")).ok();
    }

    private JsonNode code(Sale sale, String reader, String kind) {
        return dispatch.get(reader, path(sale, kind)).ok().path("code");
    }

    private static String path(Sale sale, String rest) {
        return "/v1/deliveries/" + sale.deliveryId + rest;
    }
}
