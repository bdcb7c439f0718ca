package io.yike.drills.chaos;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Counts the orders that are confirmed to clients from the start of the fault injection. An order counts once, however
/// often its request is repeated.
final class Confirmations {

    private final Clock clock;
    private final Set<String> orders = new HashSet<>();
    private @Nullable Instant silentSince;
    private boolean haveFaultsEnded;
    private int count;
    private int duringFaults;
    private Duration longestSilence = Duration.ZERO;

    Confirmations(Clock clock) {
        this.clock = clock;
    }

    synchronized void faultsBegin() {
        silentSince = clock.instant();
    }

    /// Records the end of the fault injection. A silence that lasts until then is measured too.
    synchronized void faultsEnd() {
        measureSilence();
        haveFaultsEnded = true;
    }

    synchronized void add(String orderId) {
        if (orders.add(orderId) && silentSince != null) {
            measureSilence();
            silentSince = clock.instant();
            count++;
            if (!haveFaultsEnded) {
                duringFaults++;
            }
        }
    }

    /// The orders that were confirmed during the fault injection or after it.
    synchronized int count() {
        return count;
    }

    synchronized int duringFaults() {
        return duringFaults;
    }

    /// The longest time without a confirmation.
    synchronized Duration longestSilence() {
        return longestSilence;
    }

    private void measureSilence() {
        if (silentSince != null) {
            Duration silence = Duration.between(silentSince, clock.instant());
            longestSilence = silence.compareTo(longestSilence) > 0 ? silence : longestSilence;
        }
    }
}
