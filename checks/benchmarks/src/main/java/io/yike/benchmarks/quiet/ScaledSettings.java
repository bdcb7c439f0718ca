package io.yike.benchmarks.quiet;

import io.yike.demo.stack.StackOverrides;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/// The services' settings for the day: every time that measures people is divided by [DayClock#FACTOR].
///
/// Timeouts between services keep their defaults, because the machine is no faster than usual. So does
/// `yike.store.longest-promise`, because a promise includes a fixed ten minutes while the courier is busy.
final class ScaledSettings implements StackOverrides {

    /// A shorter timeout would measure the machine's latency.
    private static final Duration SHORTEST_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration SHORTEST_INTERVAL = Duration.ofSeconds(1);

    /// The services' defaults, as the manual lists them.
    static final Map<String, String> TIMEOUTS = Map.ofEntries(
            Map.entry("yike.order.quote-holds", "10m"),
            Map.entry("yike.order.waits.routing", "10m"),
            Map.entry("yike.order.waits.packing", "2h"),
            Map.entry("yike.order.waits.courier", "22m"),
            Map.entry("yike.order.waits.pickup", "2h"),
            Map.entry("yike.order.waits.first-reminder", "1h"),
            Map.entry("yike.order.waits.last-reminder", "30m"),
            Map.entry("yike.store.answer-within", "60s"),
            Map.entry("yike.store.last-store-wait", "10m"),
            Map.entry("yike.store.courier-when-silent", "300s"),
            Map.entry("yike.store.hand-over-time", "90s"),
            Map.entry("yike.dispatch.unreachable-after", "5m"),
            Map.entry("yike.dispatch.positions.fresh-for", "2m"),
            Map.entry("yike.dispatch.offers.answer-within", "20s"),
            Map.entry("yike.dispatch.offers.ask-again-after", "5m"),
            Map.entry("yike.dispatch.waits.silent-before-pickup", "3m"),
            Map.entry("yike.dispatch.waits.silent-with-bag", "10m"),
            Map.entry("yike.dispatch.waits.courier-wanted", "3m"),
            Map.entry("yike.dispatch.waits.no-courier", "20m"),
            Map.entry("yike.dispatch.waits.never-ready", "80m"),
            Map.entry("yike.dispatch.waits.overdue", "60m"),
            Map.entry("yike.dispatch.assignment.horizon", "15m"),
            Map.entry("yike.dispatch.assignment.longest-wait", "5m"),
            Map.entry("yike.dispatch.assignment.farthest", "30m"),
            Map.entry("yike.dispatch.assignment.pickup-handling", "60s"),
            Map.entry("yike.dispatch.assignment.dropoff-handling", "90s"),
            Map.entry("yike.dispatch.assignment.patience", "60m"),
            Map.entry("yike.dispatch.bundling.tolerance", "1m"),
            Map.entry("yike.dispatch.bundling.longest-detour", "8m"),
            Map.entry("yike.dispatch.bundling.near", "3m"),
            Map.entry("yike.dispatch.bundling.waits-for-bag", "5m"));

    static final Map<String, String> INTERVALS = Map.of(
            "yike.store.supply-poll", "5s",
            "yike.dispatch.supply.kept-for", "2s",
            "yike.dispatch.assignment.every", "3s");

    @Override
    public void editVariables(String instance, Map<String, String> variables) {
        Map<String, String> settings = new HashMap<>();
        TIMEOUTS.forEach((key, time) -> settings.put(key, scaled(time, SHORTEST_TIMEOUT)));
        INTERVALS.forEach((key, time) -> settings.put(key, scaled(time, SHORTEST_INTERVAL)));
        String prefix = "yike." + instance.replace("-service", "") + ".";
        settings.forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                variables.put(key.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_"), value);
            }
        });
    }

    private static String scaled(String time, Duration shortest) {
        return Math.max(Duration.parse("PT" + time).toMillis() / DayClock.FACTOR, shortest.toMillis()) + "ms";
    }
}
