package io.yike.benchmarks.quiet;

import io.yike.demo.city.api.CancellableWait;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CancellationException;

/// Simulated time, in minutes since the day began. It passes [#FACTOR] times faster than real time.
final class DayClock {

    static final int FACTOR = 12;

    private static final double MILLIS_PER_MINUTE = 60_000.0 / FACTOR;

    private final Instant begun = Instant.now();
    private final CancellableWait waits = new CancellableWait();

    /// Returns the real duration of simulated minutes.
    static Duration real(double minutes) {
        return Duration.ofMillis(Math.round(minutes * MILLIS_PER_MINUTE));
    }

    double now() {
        return minuteOf(Instant.now());
    }

    double minuteOf(Instant instant) {
        return Duration.between(begun, instant).toMillis() / MILLIS_PER_MINUTE;
    }

    Instant instantOf(double minute) {
        return begun.plus(real(minute));
    }

    /// Waits for simulated minutes.
    ///
    /// @throws CancellationException if the day is over
    void pass(double minutes) {
        if (!waits.wait(real(minutes))) {
            throw new CancellationException();
        }
    }

    void passUntil(double minute) {
        pass(minute - now());
    }

    boolean isRunning() {
        return waits.isActive();
    }

    void stop() {
        waits.cancel();
    }
}
