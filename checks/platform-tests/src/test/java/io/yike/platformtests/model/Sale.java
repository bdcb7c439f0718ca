package io.yike.platformtests.model;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// The model of an order: what was promised, what people did with it, and what its buyer last saw.
final class Sale {

    enum Kind {
        INSTANT,
        SLOT,
        ROUND,
        ENTERED,
        PROGRAMME,
        MACHINE,
        COUNTER,
        TEST
    }

    final int number;
    final Kind kind;
    final String id;
    final String buyer;
    final JsonNode quote;
    final JsonNode placed;
    final District.@Nullable Resident resident;

    /// The stores that declined the order or let its offer expire.
    final Set<Shop> refusedBy = new HashSet<>();

    /// The accounts that may lose money on the order, by their own fault or decision.
    final Set<String> liable = new HashSet<>();

    /// The carrier's account of each trip that must be paid.
    final List<String> paidTrips = new ArrayList<>();

    /// The store that has the order, or had it last.
    Shop shop;

    JsonNode seen;
    String seenSequence = "";
    String offerId = "";
    String cancelledBy = "";
    String deliveryId = "";
    String deliveryState = "";

    /// The account that has what was paid at the door.
    String moneyHolder = "";

    /// Whether the bag turned back because its buyer did not open the door.
    boolean wasAbsent;

    Instant refundedAt = Instant.EPOCH;
    Instant stateSince;
    long refunded;

    /// What the buyer owes for an order that ended without a payment.
    long unpaid;

    Sale(
            int number,
            Kind kind,
            String buyer,
            District.@Nullable Resident resident,
            Shop shop,
            JsonNode quote,
            JsonNode placed) {
        this.number = number;
        this.kind = kind;
        this.id = placed.path("orderId").asString();
        this.buyer = buyer;
        this.resident = resident;
        this.shop = shop;
        this.quote = quote;
        this.placed = placed;
        this.seen = placed;
        this.stateSince = time(placed, "/placedAt");
    }

    String path() {
        return "/v1/orders/" + id;
    }

    String text(String field) {
        return seen.path(field).asString("");
    }

    boolean is(String... states) {
        return List.of(states).contains(text("state"));
    }

    boolean isOpen() {
        return !seen.has("endedAt");
    }

    boolean isDelivery(String... states) {
        return List.of(states).contains(deliveryState);
    }

    boolean hasCarrier() {
        return isDelivery("assigned", "at_pickup") || isOnTheRoad();
    }

    boolean isOnTheRoad() {
        return isDelivery("picked_up", "at_dropoff", "returning");
    }

    boolean isPickup() {
        return text("fulfilment").equals("pickup");
    }

    boolean isAtPoint() {
        return seen.path("pickupPlace").has("pickupPointId");
    }

    /// Whether the store is the buyer, and so sees the whole order.
    boolean isStoresOwn() {
        return kind == Kind.COUNTER || kind == Kind.ENTERED;
    }

    boolean isForLater() {
        return seen.has("window");
    }

    Instant placedAt() {
        return time(placed, "/placedAt");
    }

    Instant dueFrom() {
        return isForLater() ? time(seen, "/window/start") : placedAt();
    }

    Instant dueUntil() {
        return isForLater() ? time(seen, "/window/end") : placedAt();
    }

    List<JsonNode> lines() {
        return seen.path("lines").valueStream().toList();
    }

    static String sku(JsonNode line) {
        return line.path("sku").asString();
    }

    static boolean isChangeable(JsonNode line) {
        return line.path("substitution").asString().equals("allowed");
    }

    static Instant time(JsonNode node, String pointer) {
        return Instant.parse(node.at(pointer).asString());
    }

    static long amount(JsonNode node, String field) {
        return node.path(field).path("amount").asLong(0);
    }

    @Override
    public String toString() {
        return "order " + number;
    }
}
