package io.yike.drills.trace;

import io.yike.demo.city.api.CancellableWait;
import io.yike.drills.trace.TraceCollector.Span;
import java.time.Duration;
import java.util.List;

/// Checks that one trace follows an order from the gateway across the broker to its delivery.
///
/// @param spans the spans of the trace that covers the most steps of an order
/// @param missing the steps that this trace lacks
public record OrderTrace(List<Span> spans, List<Span> missing) {

    private static final String ORDERS = "order-service";

    /// The spans that the trace of a delivered order must have: the request, and each consumed event on its way.
    private static final List<Span> STEPS = List.of(
            new Span("gateway", "http post"),
            new Span("store-service", "order.placed.v1"),
            new Span(ORDERS, "store.offer_accepted.v1"),
            new Span("dispatch-service", "order.accepted.v1"),
            new Span(ORDERS, "delivery.delivered.v1"));

    private static final int POLLS = 40;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    public OrderTrace {
        spans = List.copyOf(spans);
        missing = List.copyOf(missing);
    }

    /// Polls for a complete trace, because the services export their spans a few seconds late.
    public static OrderTrace find(TraceCollector collector) {
        var waits = new CancellableWait();
        var trace = of(collector);
        for (int poll = 0; poll < POLLS && !trace.isComplete() && waits.wait(POLL_INTERVAL); poll++) {
            trace = of(collector);
        }
        return trace;
    }

    private static OrderTrace of(TraceCollector collector) {
        var spans = collector.bestMatchingTrace(STEPS);
        return new OrderTrace(
                spans, STEPS.stream().filter(step -> !spans.contains(step)).toList());
    }

    public boolean isComplete() {
        return missing.isEmpty();
    }

    /// The services that have a span in the trace.
    public List<String> services() {
        return spans.stream().map(Span::service).distinct().sorted().toList();
    }
}
