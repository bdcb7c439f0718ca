package io.yike.kit.loop;

import java.time.Duration;

/// Exponential backoff with an upper bound.
public final class Backoff {

    private Backoff() {}

    /// The delay after the given number of failures, counted from 1.
    public static Duration after(int failures, Duration first, Duration longest) {
        int doublings = Math.clamp(failures - 1L, 0, 30);
        Duration pause = first.multipliedBy(1L << doublings);
        return pause.compareTo(longest) > 0 ? longest : pause;
    }
}
