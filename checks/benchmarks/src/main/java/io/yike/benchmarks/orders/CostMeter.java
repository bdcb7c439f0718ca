package io.yike.benchmarks.orders;

import io.yike.demo.city.api.ApiClient;
import io.yike.sdk.Call;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;

/// Sends one request through the gateway, without a retry, and measures what it costs the city.
final class CostMeter {

    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final Duration QUIET_FOR = Duration.ofSeconds(1);
    /// An idle city uses about half of this in [#QUIET_FOR].
    private static final Duration QUIET_CPU = Duration.ofMillis(100);

    private static final Duration QUIET_WITHIN = Duration.ofMinutes(1);

    private final ServedCity city;
    private final SqlCounter sql;

    CostMeter(ServedCity city) throws IOException, SQLException {
        this.city = city;
        this.sql = city.sqlCounter();
    }

    /// What one request cost.
    ///
    /// @param wall until the end of the response
    record Cost(int status, Duration cpu, Duration wall, long statements) {}

    record Measured(Cost cost, String body) {}

    Measured read(ApiClient caller, String path) throws IOException, InterruptedException, SQLException {
        Measured measured = measure(caller, new Call("GET", path).header("Accept", "*/*"), false);
        if (measured.cost().cpu().compareTo(QUIET_CPU) > 0) {
            // A burst of background work would otherwise be charged to many reads.
            awaitQuiet();
        }
        return measured;
    }

    /// The cost includes the background work that follows the response.
    Measured write(ApiClient caller, String path, String csv) throws IOException, InterruptedException, SQLException {
        Call call = new Call("POST", path).keyed();
        if (!csv.isEmpty()) {
            call.bytes(csv.getBytes(StandardCharsets.UTF_8), "text/csv");
        }
        awaitQuiet();
        return measure(caller, call, true);
    }

    private Measured measure(ApiClient caller, Call call, boolean withBackgroundWork)
            throws IOException, InterruptedException, SQLException {
        // A token request would add to the cost.
        caller.bearer();
        sql.reset();
        Duration before = city.cpuTime();
        long begun = System.nanoTime();
        HttpResponse<byte[]> response = caller.sendOnce(call, TIMEOUT);
        Duration wall = Duration.ofNanos(System.nanoTime() - begun);
        Duration after = withBackgroundWork ? awaitQuiet() : city.cpuTime();
        // The time of a process that is just ending can be missing from a sample.
        Duration cpu = after.compareTo(before) > 0 ? after.minus(before) : Duration.ZERO;
        return new Measured(
                new Cost(response.statusCode(), cpu, wall, sql.read().statements()),
                new String(response.body(), StandardCharsets.UTF_8));
    }

    /// Waits until the background work has ended, and returns the city's CPU time at that moment.
    Duration awaitQuiet() throws IOException, InterruptedException {
        Instant giveUp = Instant.now().plus(QUIET_WITHIN);
        Duration before;
        do {
            before = city.cpuTime();
            Thread.sleep(QUIET_FOR);
        } while (city.cpuTime().minus(before).compareTo(QUIET_CPU) > 0
                && Instant.now().isBefore(giveUp));
        return before;
    }
}
