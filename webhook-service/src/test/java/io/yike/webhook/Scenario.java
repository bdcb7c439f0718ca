package io.yike.webhook;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The ids of an order and its parties. Its events are the contracts' examples with these ids.
record Scenario(
        UUID orderId,
        UUID deliveryId,
        UUID platformId,
        UUID residentId,
        UUID storeId,
        UUID courierId,
        @Nullable UUID fleetId,
        UUID facilityId,
        UUID crewId) {

    private static final JsonMapper JSON = JsonMapper.shared();

    static Scenario some() {
        return new Scenario(
                UUID.randomUUID(),
                UUID.randomUUID(),
                UUID.randomUUID(),
                UUID.randomUUID(),
                UUID.randomUUID(),
                UUID.randomUUID(),
                UUID.randomUUID(),
                UUID.randomUUID(),
                UUID.randomUUID());
    }

    /// Returns another order of the same platform.
    Scenario another() {
        return new Scenario(
                UUID.randomUUID(),
                UUID.randomUUID(),
                platformId,
                residentId,
                storeId,
                courierId,
                fleetId,
                facilityId,
                crewId);
    }

    static ObjectNode example(String type) {
        try (InputStream in =
                Scenario.class.getResourceAsStream("/io/yike/contracts/events/" + type + ".example.json")) {
            return (ObjectNode) JSON.readTree(Objects.requireNonNull(in, type));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /// Returns the data of this scenario's event of the type.
    ObjectNode data(String type) {
        ObjectNode data = (ObjectNode) example(type).get("data");
        Map<String, @Nullable UUID> ids = new HashMap<>();
        ids.put("orderId", orderId);
        ids.put("deliveryId", deliveryId);
        ids.put("bookingId", orderId);
        ids.put("weighInId", orderId);
        ids.put("pickupId", orderId);
        ids.put("platformId", platformId);
        ids.put("storeId", storeId);
        ids.put("courierId", courierId);
        ids.put("fleetId", fleetId);
        ids.put("facilityId", facilityId);
        ids.put("crewId", crewId);
        ids.forEach((name, id) -> {
            if (data.has(name) && id != null) {
                data.put(name, id.toString());
            } else if (data.has(name)) {
                data.remove(name);
            }
        });
        if (type.equals("account.order_adjusted.v1")) {
            data.put("party", "platform:" + platformId);
        }
        if (type.equals("order.placed.v1")
                || type.equals("order.accepted.v1")
                || type.startsWith("booking.")
                || type.startsWith("medicine.")
                || type.startsWith("cell.")
                || type.startsWith("wish.")
                || type.startsWith("application.")
                || type.startsWith("claim.")
                || type.startsWith("refund.")
                || (type.startsWith("recycling.") && data.has("residentId"))) {
            data.put("residentId", residentId.toString());
        }
        return data;
    }

    UUID subject(String type) {
        if (type.equals("delivery.offered.v1")) {
            return UUID.fromString(data(type).path("offerId").asString());
        }
        if (type.startsWith("claim.")) {
            return UUID.fromString(data(type).path("claimId").asString());
        }
        if (type.startsWith("refund.")) {
            return UUID.fromString(data(type).path("refundId").asString());
        }
        if (type.startsWith("round.")) {
            return UUID.fromString(data(type).path("roundId").asString());
        }
        return type.startsWith("delivery.") ? deliveryId : type.equals("recycling.route_changed.v1") ? crewId : orderId;
    }

    static String source(String type) {
        return switch (type.substring(0, type.indexOf('.'))) {
            case "order", "round", "claim", "refund" -> "/order-service";
            case "account" -> example(type).path("source").asString();
            case "store" -> "/store-service";
            case "delivery" -> "/dispatch-service";
            case "booking", "medicine", "cell" -> "/booking-service";
            case "recycling" -> "/recycling-service";
            case "outlet", "project", "circle", "wish" -> "/city-service";
            case "application" -> "/identity-service";
            default -> throw new IllegalArgumentException(type);
        };
    }

    static JsonNode json(String text) {
        return JSON.readTree(text);
    }
}
