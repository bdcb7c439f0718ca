package io.yike.drills.check;

import io.yike.cli.commands.Console;
import io.yike.cli.commands.DataOption;
import io.yike.cli.invariants.InvariantCheck.Invariant;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Secrets;
import io.yike.demo.StackAddresses;
import io.yike.demo.cli.InvariantChecker;
import io.yike.drills.trace.OrderTrace;
import io.yike.drills.trace.TraceCollector;
import java.io.IOException;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The checks of `yike up --exit`: every invariant, then the metrics and one complete trace of the shown order.
public final class DemoChecks implements InvariantChecker {

    private static final String COLLECTOR = "YIKE_OTLP_ENDPOINT";

    private @Nullable TraceCollector collector;

    /// Starts a trace collector, unless the environment names one. Traces that go elsewhere are not checked.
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
    public boolean check(StackAddresses addresses, DataFolder data, boolean hasShownAnOrder, Console console)
            throws IOException {
        var held = invariantsHold(addresses, data, console);
        if (!hasShownAnOrder) {
            return held;
        }
        // Both checks print their result, even if the first one fails.
        var measured = isMeasured(addresses, console);
        var traced = isTraced(console);
        return held && measured && traced;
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
        invariants.forEach(invariant -> print(invariant, console));
        return invariants.stream().allMatch(Invariant::held);
    }

    /// Prints whether the invariant held, and each violation.
    public static void print(Invariant invariant, Console console) {
        console.line("  %s invariant %d: %s (%,d rows)"
                .formatted(
                        invariant.held() ? "✓" : "✗",
                        invariant.number(),
                        invariant.statement(),
                        invariant.rowsChecked()));
        invariant.violations().forEach(violation -> console.line("      " + violation));
    }

    private static boolean isMeasured(StackAddresses addresses, Console console) throws IOException {
        var watched = WatchedMetrics.metricsNamedIn(List.of(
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

    /// Whether one trace follows the shown order from start to end.
    private boolean isTraced(Console console) {
        var spans = collector;
        if (spans == null) {
            return true;
        }
        var trace = OrderTrace.find(spans);
        console.line(
                "  %s one trace follows an order from the gateway across the bus to its delivery (%d spans of %s)%s"
                        .formatted(
                                trace.isComplete() ? "✓" : "✗",
                                trace.spans().size(),
                                String.join(", ", trace.services()),
                                trace.isComplete() ? "" : ": it lacks " + trace.missing()));
        return trace.isComplete();
    }
}
