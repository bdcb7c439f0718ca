package io.yike.benchmarks.quiet;

import io.yike.demo.city.api.ApiClient;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/// The steps of a delivery that are the same for the courier and for a store that delivers.
record Carrier(Day day, ApiClient api) {

    static final double MINUTES_AT_STORE = 1;
    static final double MINUTES_AT_DOOR = 1.5;

    static String pathOf(JsonNode delivery) {
        return "/v1/deliveries/" + delivery.path("deliveryId").asString();
    }

    /// Reports a position, and returns the next task if it is wanted.
    JsonNode report(String courierId, Place place, boolean wantsTask) {
        var position = Map.of("point", place.point(), "at", Instant.now().toString());
        var report = Map.of("positions", List.of(position), "nextTask", wantsTask);
        return api.post("/v1/couriers/" + courierId + "/positions", report, JsonNode.class)
                .get()
                .path("nextTask");
    }

    /// Picks up the bag with the code that the store shows.
    void pickUp(JsonNode delivery) {
        JsonNode code = day.get(day.district().storeOf(delivery).api(), pathOf(delivery) + "/bag-code");
        day.tryPost(api, pathOf(delivery) + "/pick-up", Map.of("bagCode", code.path("code")));
    }

    /// Hands the bag over with the code that the resident shows, and collects the cash.
    void handOver(JsonNode delivery) {
        JsonNode code = day.get(day.district().buyers(), pathOf(delivery) + "/recipient-code");
        day.tryPost(
                api,
                pathOf(delivery) + "/hand-over",
                Map.of(
                        "proof", "recipient_code",
                        "recipientCode", code.path("code"),
                        "collected", delivery.path("collect")));
    }
}
