package io.yike.drills.chaos;

import io.yike.cli.process.Part;
import io.yike.cli.stack.Narrator;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Follows the parts' state changes, and measures the time from each death until the part is healthy again.
final class Recoveries implements Narrator {

    private final Narrator next;
    private final Clock clock;
    private final Map<String, Instant> downSince = new HashMap<>();
    private final Set<String> retired = new HashSet<>();
    private int recoveryCount;
    private String slowestPart = "";
    private Duration longestRecovery = Duration.ZERO;

    Recoveries(Narrator next, Clock clock) {
        this.next = next;
        this.clock = clock;
    }

    /// Records that a part is about to be killed or stopped. The supervisor will restart it.
    synchronized void goesDown(String part) {
        if (!retired.contains(part)) {
            downSince.putIfAbsent(part, clock.instant());
        }
    }

    /// Records that a part is stopped permanently. No recovery is expected, even if it was killed before.
    synchronized void retires(String part) {
        retired.add(part);
        downSince.remove(part);
    }

    /// Whether the part has not recovered yet.
    synchronized boolean isDown(String part) {
        return downSince.containsKey(part);
    }

    /// How many times a part has recovered.
    synchronized int recoveryCount() {
        return recoveryCount;
    }

    synchronized Duration longestRecovery() {
        return longestRecovery;
    }

    /// The part whose recovery took the longest.
    synchronized String slowestPart() {
        return slowestPart;
    }

    /// The parts that have not recovered yet.
    synchronized List<String> stillDown() {
        return downSince.keySet().stream().sorted().toList();
    }

    @Override
    public void restarted(Part part, Duration took) {
        synchronized (this) {
            var since = downSince.remove(part.name());
            if (since != null) {
                recoveryCount++;
                var recovery = Duration.between(since, clock.instant());
                if (recovery.compareTo(longestRecovery) > 0) {
                    longestRecovery = recovery;
                    slowestPart = part.name();
                }
            }
        }
        next.restarted(part, took);
    }

    @Override
    public void note(String line) {
        next.note(line);
    }

    @Override
    public void healthy(Part part, Duration took) {
        next.healthy(part, took);
    }

    @Override
    public void failed(Part part, Duration took, String reason, List<String> tail) {
        next.failed(part, took, reason, tail);
    }

    @Override
    public void died(Part part, String how, Duration pause) {
        next.died(part, how, pause);
    }

    @Override
    public void stopped(Part part, boolean byItself) {
        next.stopped(part, byItself);
    }
}
