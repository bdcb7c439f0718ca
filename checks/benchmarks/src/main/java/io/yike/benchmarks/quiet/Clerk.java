package io.yike.benchmarks.quiet;

import io.yike.demo.city.api.ApiResult;
import io.yike.demo.city.district.SeededRandom;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/// A store's clerk, who accepts each offer after a random time, if it is still open, and then packs the order.
record Clerk(Day day, Store store) implements Runnable {

    @Override
    public void run() {
        SeededRandom random = day.random("clerk/" + store.name());
        String path = "/v1/stores/" + store.id() + "/offers?state=open&waitSeconds=20";
        Set<String> seen = new HashSet<>();
        String etag = null;
        while (day.clock().isRunning()) {
            ApiResult<JsonNode> result = store.api().getIfChanged(path, etag, JsonNode.class);
            if (result instanceof ApiResult.Success<JsonNode> success) {
                etag = success.etag();
            } else if (result instanceof ApiResult.Unchanged) {
                continue;
            }
            for (JsonNode offer : result.get().path("items")) {
                if (seen.add(offer.path("id").asString())) {
                    double delay = random.between(0, day.people().slowestAnswerMinutes());
                    day.execute(() -> answer(offer, delay));
                }
            }
        }
    }

    private void answer(JsonNode offer, double delay) {
        Instant offeredAt = Instant.parse(offer.path("offeredAt").asString());
        day.clock().passUntil(day.clock().minuteOf(offeredAt) + delay);
        String path = "/v1/offers/" + offer.path("id").asString();
        boolean isOpen = day.get(store.api(), path).path("state").asString().equals("open");
        if (isOpen && day.tryPost(store.api(), path + "/accept")) {
            day.clock().pass(District.PACKING_MINUTES);
            day.tryPost(store.api(), path + "/ready");
        }
    }
}
