package io.yike.platform.check;

import io.yike.local.StackAddresses;
import io.yike.local.cli.Console;
import io.yike.local.cli.DataOption;
import io.yike.local.cli.Judge;
import io.yike.local.stack.DataFolder;
import io.yike.local.stack.Secrets;
import io.yike.platform.check.InvariantCheck.Invariant;
import io.yike.platform.trace.OrderStory;
import io.yike.platform.trace.TraceCollector;
import java.io.IOException;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Every invariant; then whether those who watch would have seen the order: its metrics, and one trace of it.
public final class Judgement implements Judge {

    private static final String COLLECTOR = "YIKE_OTLP_ENDPOINT";

    private @Nullable TraceCollector collector;

    /// Whoever has a collector looks at the traces there.
    @Override
    public Map<String, String> watch(Map<String, String> environment) throws IOException {
        if (environment.containsKey(COLLECTOR)) {
            return environment;
        }
        var own = TraceCollector.listen();
        collector = own;
        var watched = new HashMap<>(environment);
        watched.put(COLLECTOR, own.address().toString());
        return watched;
    }

    @Override
    public boolean judge(StackAddresses addresses, DataFolder data, boolean hasShownAnOrder, Console console)
            throws IOException {
        var held = invariantsHold(addresses, data, console);
        if (!hasShownAnOrder) {
            return held;
        }
        // Both are said, whatever the first one says.
        var measured = isMeasured(addresses, console);
        var told = isTold(console);
        return held && measured && told;
    }

    @Override
    public void close() {
        var own = collector;
        if (own != null) {
            own.close();
        }
    }

    private static boolean invariantsHold(StackAddresses addresses, DataFolder data, Console console)
            throws IOException {
        var providerKey = Secrets.in(data.of("secrets.properties")).get("payment-provider");
        var invariants = Stream.concat(
                        new StackCheck(addresses, providerKey, Clock.systemUTC()).check().stream(),
                        Leaks.of(addresses, providerKey, data.logs()).check().stream())
                .toList();
        invariants.forEach(invariant -> tell(invariant, console));
        return invariants.stream().allMatch(Invariant::held);
    }

    /// Says whether it held, and what breaks it.
    public static void tell(Invariant invariant, Console console) {
        console.line("  %s invariant %d: %s (%,d rows)"
                .formatted(invariant.held() ? "✓" : "✗", invariant.number(), invariant.statement(), invariant.facts()));
        invariant.violations().forEach(violation -> console.line("      " + violation));
    }

    private static boolean isMeasured(StackAddresses addresses, Console console) throws IOException {
        var watched = WatchedMetrics.named(List.of(
                DataOption.checkout().resolve("deploy/prometheus/alerts.yaml"),
                DataOption.checkout().resolve("deploy/grafana/yike.json")));
        var missing = WatchedMetrics.missing(
                watched,
                addresses.services().entrySet().stream()
                        // The gateway shows its metrics to operators only, and has none that the services lack.
                        .filter(service -> !service.getKey().equals("gateway"))
                        .map(service -> service.getValue().getFirst())
                        .toList());
        console.line("  %s every metric that dashboards and alerts use is exposed (%d metrics)%s"
                .formatted(missing.isEmpty() ? "✓" : "✗", watched.size(), missing.isEmpty() ? "" : ": not " + missing));
        return missing.isEmpty();
    }

    /// Whether the order that was shown can be followed in one trace.
    private boolean isTold(Console console) {
        var spans = collector;
        if (spans == null) {
            return true;
        }
        var story = OrderStory.find(spans);
        console.line(
                "  %s one trace follows an order from the gateway across the bus to its delivery (%d spans of %s)%s"
                        .formatted(
                                story.isWhole() ? "✓" : "✗",
                                story.spans().size(),
                                String.join(", ", story.services()),
                                story.isWhole() ? "" : ": it lacks " + story.missing()));
        return story.isWhole();
    }
}
