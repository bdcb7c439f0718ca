package io.yike.benchmarks.quiet;

import io.yike.benchmarks.quiet.Outcome.Kind;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.ApiResult;
import io.yike.demo.city.district.SeededRandom;
import io.yike.travel.Mode;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// A resident who wants one product delivered, and orders a pickup if delivery is refused. After the warning that no
/// courier was found, the resident changes to a pickup within 5 minutes, unless a carrier has taken the order by then.
final class Resident {

    /// Residents order this many minutes apart, on average.
    private static final double MINUTES_PER_ORDER = 1.25;

    /// An order that is open for this long counts as failed.
    private static final int LONGEST_ORDER_MINUTES = 90;

    private static final double FARTHEST_HOME_METRES = 600;

    private final Day day;
    private final ApiClient api;
    private final int number;
    private final double ordersAt;
    private final Place home;
    private final String sku;
    private final double reactionMinutes;
    private String deliveryRefusal = "";
    private boolean hadNoCarrier;
    private @Nullable Double minutesLate;

    Resident(Day day, int number, int ordersOfDay) {
        SeededRandom random = day.random("resident/" + number);
        this.day = day;
        this.api = day.district().buyers();
        this.number = number;
        this.ordersAt = random.between(0.0, ordersOfDay * MINUTES_PER_ORDER);
        this.home = new Place(
                random.between(-FARTHEST_HOME_METRES, FARTHEST_HOME_METRES),
                random.between(-FARTHEST_HOME_METRES, FARTHEST_HOME_METRES));
        this.sku = random.chance(0.25)
                ? District.COMMON_SKU
                : random.oneOf(day.district().stores()).sku();
        this.reactionMinutes = random.between(0, Day.SLOWEST_REACTION_MINUTES);
    }

    /// Waits for the resident's time, orders, and follows the order to its end.
    Outcome order() {
        day.clock().passUntil(ordersAt);
        JsonNode quote = quote("delivery");
        if (!quote.path("serviceable").asBoolean()) {
            deliveryRefusal = quote.path("reason").asString();
            day.note("resident " + number + " is refused delivery: " + deliveryRefusal);
            quote = quote("pickup");
            if (!quote.path("serviceable").asBoolean()) {
                return end(Kind.REFUSED, quote.path("reason").asString());
            }
        }
        ApiResult<JsonNode> placed = place(quote);
        if (placed instanceof ApiResult.Refused<JsonNode> refused && refused.status() == 422) {
            return end(Kind.REFUSED, refused.code());
        }
        JsonNode order = placed.get();
        double placedAt = minuteOf(order.path("placedAt"));
        hadNoCarrier = deliveryRefusal.isEmpty() && !day.people().canServeOrderAt(placedAt) && !canAStoreDeliver();
        return follow("/v1/orders/" + order.path("orderId").asString(), minuteOf(quote.path("promiseAt")));
    }

    private boolean canAStoreDeliver() {
        return day.district().stores().stream()
                .anyMatch(store -> store.delivers() && (sku.equals(District.COMMON_SKU) || sku.equals(store.sku())));
    }

    private List<Map<String, Object>> lines() {
        return List.of(Map.of("sku", sku, "name", sku, "quantity", 1, "unitPrice", District.PRICE));
    }

    private JsonNode quote(String fulfilment) {
        var request = Map.of("fulfilment", fulfilment, "lines", lines(), "destination", home.point());
        return api.post("/v1/quotes", UUID.randomUUID().toString(), request, JsonNode.class)
                .get();
    }

    private ApiResult<JsonNode> place(JsonNode quote) {
        Map<String, Object> request = new HashMap<>();
        request.put("quoteId", quote.path("quoteId"));
        request.put("fulfilment", quote.path("fulfilment"));
        request.put("lines", lines());
        request.put("payment", Map.of("method", "cash"));
        if (deliveryRefusal.isEmpty()) {
            request.put("destination", Map.of("point", home.point(), "address", number + " Quiet Street"));
            request.put("recipient", Map.of("name", "Resident " + number, "phone", "+86199006%05d".formatted(number)));
        } else {
            request.put("destination", Map.of("point", home.point()));
        }
        return api.post("/v1/orders", UUID.randomUUID().toString(), request, JsonNode.class);
    }

    private Outcome follow(String path, double promisedAt) {
        while (day.clock().now() < ordersAt + LONGEST_ORDER_MINUTES) {
            day.clock().pass(1);
            JsonNode order = day.get(api, path);
            String state = order.path("state").asString();
            if (order.has("endedAt")) {
                Double arrivedAt = day.arrivals().get(order.path("orderId").asString());
                if (arrivedAt != null) {
                    minutesLate = arrivedAt - promisedAt;
                    day.note(String.format(
                            Locale.ROOT,
                            "the delivery of resident %d came %+.1f minutes after its promise",
                            number,
                            minutesLate));
                }
                return state.equals("completed")
                        ? end(Kind.COMPLETED, wayOf(order))
                        : end(Kind.FAILED, order.path("reason").asString(state));
            } else if (state.equals("ready") && isPickup(order)) {
                collect(path, day.district().storeOf(order));
            } else if (givesUpOnDelivery(order)) {
                day.tryPost(api, path + "/change-to-pickup");
            }
        }
        return end(Kind.FAILED, "still open");
    }

    private double minuteOf(JsonNode time) {
        return day.clock().minuteOf(Instant.parse(time.asString()));
    }

    private static boolean isPickup(JsonNode order) {
        return order.path("fulfilment").asString().equals("pickup");
    }

    private boolean givesUpOnDelivery(JsonNode order) {
        JsonNode warnedAt = order.path("delivery").path("courierWantedAt");
        return order.path("canChangeToPickup").asBoolean(false)
                && warnedAt.isString()
                && minuteOf(warnedAt) + reactionMinutes <= day.clock().now();
    }

    private void collect(String path, Store store) {
        JsonNode code = day.get(api, path + "/pickup-code").path("code");
        day.clock().pass(home.minutesTo(store.place(), Mode.WALKING));
        day.tryPost(store.api(), path + "/collect", Map.of("code", code));
    }

    private String wayOf(JsonNode order) {
        if (isPickup(order)) {
            return deliveryRefusal.isEmpty() ? "changed to a pickup" : "ordered as a pickup";
        }
        return order.path("delivery").has("handledBy") ? "delivered by the store" : "delivered by the courier";
    }

    private Outcome end(Kind kind, String detail) {
        day.note("order of resident " + number + ": " + kind + ", " + detail);
        return new Outcome(number, ordersAt, deliveryRefusal, kind, detail, hadNoCarrier, minutesLate);
    }
}
