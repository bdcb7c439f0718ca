package io.yike.drills.year;

import io.yike.sdk.Call;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Times the [ListRequests] through the gateway, one request at a time and without retries.
public final class ListLatencies {

    private static final int WARM_UP = 10;
    private static final int SAMPLES = 100;

    /// The time limit for sampling one list, in case it is far too slow.
    private static final Duration MAX_TIME_PER_LIST = Duration.ofSeconds(20);

    private static final Duration TIMEOUT_AT_LEAST = Duration.ofSeconds(1);

    /// The latencies of one list, in milliseconds.
    ///
    /// @param items the mean number of items on a page
    /// @param cpu the mean CPU time of PostgreSQL and the services, which a busy machine hardly changes
    public record Latency(String request, double median, double p99, double cpu, long items) {

        @Override
        public String toString() {
            return "p50 %4.0f  p99 %4.0f  CPU %3.0f ms  %3d items  %s".formatted(median, p99, cpu, items, request);
        }
    }

    /// Measures the CPU time that the platform uses for a piece of work.
    @FunctionalInterface
    public interface CpuMeter {

        /// Starts measuring. The returned callable gives the CPU milliseconds used since this call.
        Callable<Long> start() throws IOException;
    }

    private record Response(double millis, JsonNode body) {

        /// The number of items in the response. Account statements list theirs under other field names.
        int items() {
            return Stream.of("/items", "/lines", "/entries", "/currencies/0/entries")
                    .mapToInt(pointer -> body.at(pointer).size())
                    .sum();
        }
    }

    private final ListRequests requests;
    private final CpuMeter meter;

    private ListLatencies(ListRequests requests, CpuMeter meter) {
        this.meter = meter;

        this.requests = requests;
    }

    /// Measures every list.
    ///
    /// @throws IOException if a response is neither 200 nor a timeout
    public static List<Latency> measure(ListRequests requests, CpuMeter meter, Consumer<String> progress)
            throws Exception {
        var lists = new ListLatencies(requests, meter);
        for (var line : ListRequests.ALL) {
            lists.measure(line, WARM_UP);
        }
        var latencies = new ArrayList<Latency>();
        for (var line : ListRequests.ALL) {
            latencies.add(lists.measure(line, SAMPLES));
            progress.accept(latencies.getLast().toString());
        }
        return latencies;
    }

    /// Measures one list. Every second request is for the next page, if there is one.
    private Latency measure(String line, int samples) throws Exception {
        var cpu = meter.start();
        var responses = new ArrayList<Double>();
        long items = 0;
        long until = System.nanoTime() + MAX_TIME_PER_LIST.toNanos();
        while (responses.size() < samples && System.nanoTime() - until < 0) {
            var request = requests.next(line);
            var first = get(request, "");
            responses.add(first.millis);
            items += first.items();
            var cursor = first.body.path("nextCursor").asString("");
            if (!cursor.isEmpty() && responses.size() < samples) {
                var second = get(
                        request,
                        (request.path().contains("?") ? "&cursor=" : "?cursor=")
                                + URLEncoder.encode(cursor, StandardCharsets.UTF_8));
                responses.add(second.millis);
                items += second.items();
            }
        }
        Collections.sort(responses);
        return new Latency(
                line,
                percentile(responses, 50),
                percentile(responses, 99),
                (double) cpu.call() / responses.size(),
                items / responses.size());
    }

    /// The nearest-rank percentile.
    private static double percentile(List<Double> sorted, int percent) {
        return sorted.get(Math.ceilDiv(sorted.size() * percent, 100) - 1);
    }

    private Response get(ListRequests.Request request, String cursor) throws IOException, InterruptedException {
        var get = new Call("GET", request.path() + cursor);
        long begun = System.nanoTime();
        var response = request.caller().sendOnce(get, MAX_TIME_PER_LIST);
        double millis = (System.nanoTime() - begun) / 1e6;
        // A query that timed out is a slow sample, and the other lists are still worth timing.
        boolean isTimeout = response.statusCode() == 503 && millis >= TIMEOUT_AT_LEAST.toMillis();
        if (response.statusCode() != 200 && !isTimeout) {
            throw new IOException("GET " + response.uri() + " returned " + response.statusCode() + ": "
                    + new String(response.body(), StandardCharsets.UTF_8));
        }
        return new Response(millis, JsonMapper.shared().readTree(response.body()));
    }
}
