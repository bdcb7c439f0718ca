package io.yike.benchmarks.quiet;

import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.ApiResult;
import io.yike.demo.city.district.SeededRandom;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import tools.jackson.databind.JsonNode;

/// What the simulated people share: the district, the clock, the seed and the log.
///
/// @param arrivals the minute at which a courier reached the door, by the id of the order
/// @param failure completes with the first exception of a person, which ends the day
record Day(
        District district,
        People people,
        DayClock clock,
        long seed,
        PrintWriter log,
        Map<String, Double> arrivals,
        CompletableFuture<Void> failure)
        implements Executor {

    /// The longest time that a resident takes to react to a notification.
    static final double SLOWEST_REACTION_MINUTES = 5;

    SeededRandom random(String name) {
        return SeededRandom.of(seed, name);
    }

    /// Runs a person's work in its own thread.
    @Override
    public void execute(Runnable work) {
        Thread.startVirtualThread(() -> {
            try {
                work.run();
            } catch (RuntimeException thrown) {
                if (clock.isRunning()) {
                    failure.completeExceptionally(thrown);
                }
            }
        });
    }

    JsonNode get(ApiClient api, String path) {
        return api.get(path, JsonNode.class).get();
    }

    boolean tryPost(ApiClient api, String path) {
        return tryPost(api, path, Map.of());
    }

    /// Sends a request that may come too late, and logs a conflict. Any other problem ends the day.
    ///
    /// @return whether it succeeded
    boolean tryPost(ApiClient api, String path, Object body) {
        ApiResult<JsonNode> result = api.post(path, body, JsonNode.class);
        if (result instanceof ApiResult.Refused<JsonNode> refused) {
            if (refused.status() != 409) {
                throw new IllegalStateException("POST " + path + " failed: " + refused);
            }
            note("POST " + path + " is refused: " + refused.code());
            return false;
        }
        return true;
    }

    void note(String line) {
        log.printf(Locale.ROOT, "minute %5.1f: %s%n", clock.now(), line);
        log.flush();
    }
}
