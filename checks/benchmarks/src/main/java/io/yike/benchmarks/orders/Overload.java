package io.yike.benchmarks.orders;

import io.yike.benchmarks.orders.FixedRateLoad.Response;
import io.yike.demo.DemoCity.DayResult;
import io.yike.demo.city.SyntheticCity;
import io.yike.drills.check.OpenOrders;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/// Offers ten times the orders that the platform can complete, and prints what becomes of them.
final class Overload {

    private static final int FACTOR = 10;
    private static final int EARLIER_ORDERS = 30;

    /// The demo city places its orders within this time, and delivers hardly any.
    private static final Duration HEAD_START = Duration.ofSeconds(5);

    private Overload() {}

    /// Runs the overload and waits until the accepted orders have ended.
    ///
    /// @param peak the orders per second that the platform completed before
    static void measure(RunningPlatform platform, FixedRateLoad load, double peak, Duration time, PrintWriter out)
            throws IOException, InterruptedException, SQLException {
        long memoryBefore = Memory.mebibytes(platform);
        Instant begun = Instant.now();
        List<Response> responses = load.place(FACTOR * peak, time);
        long open = OpenOrders.placedSince(platform.addresses(), begun);
        double seconds = Duration.between(begun, Instant.now()).toMillis() / 1000.0;
        long accepted = responses.stream().filter(each -> each.status() == 201).count();
        double ended = (accepted - open) / seconds;
        out.printf(
                Locale.ROOT,
                "overload: %,.0f orders/s offered for %.0f s; %,.0f ended/s, %.0f %% of the peak; %,d open at the end%n",
                responses.size() / seconds,
                seconds,
                ended,
                100 * ended / peak,
                open);
        print(responses, out);
        out.printf(Locale.ROOT, "  memory: %,d MiB before, %,d MiB after%n", memoryBefore, Memory.mebibytes(platform));
        out.flush();
        OrdersBench.awaitOrdersEnded(platform.addresses(), begun);
    }

    /// Lets the demo city place some orders, starts the overload, and prints how its stores and couriers finish them.
    static void measureDeliveries(
            RunningPlatform platform,
            SyntheticCity city,
            FixedRateLoad load,
            double peak,
            Duration time,
            PrintWriter out)
            throws IOException, InterruptedException, SQLException {
        city.stockUp();
        Instant begun = Instant.now();
        CompletableFuture<String> day = CompletableFuture.supplyAsync(() -> {
            DayResult result = city.ordersOnly(EARLIER_ORDERS);
            return "  %d of %d earlier orders were delivered; the last ended %d s after the overload began"
                    .formatted(
                            result.delivered(),
                            result.placed(),
                            Duration.between(begun.plus(HEAD_START), Instant.now())
                                    .toSeconds());
        });
        Thread.sleep(HEAD_START);
        measure(platform, load, peak, time, out);
        out.println(day.join());
        out.flush();
    }

    /// Prints the number and the times of the responses with each status.
    static void print(List<Response> responses, PrintWriter out) {
        responses.stream()
                .collect(Collectors.groupingBy(Overload::outcome, TreeMap::new, Collectors.toList()))
                .forEach((outcome, outcomeResponses) -> print(outcome, outcomeResponses, out));
        out.flush();
    }

    private static String outcome(Response response) {
        return response.status() + (response.hasRetryAfter() ? " with Retry-After" : "");
    }

    private static void print(String outcome, List<Response> responses, PrintWriter out) {
        long[] millis = responses.stream()
                .mapToLong(each -> each.took().toMillis())
                .sorted()
                .toArray();
        out.printf(
                Locale.ROOT,
                "  %s: %,d responses, median %,d ms, p99 %,d ms%n",
                outcome,
                millis.length,
                millis[millis.length / 2],
                millis[millis.length * 99 / 100]);
    }
}
