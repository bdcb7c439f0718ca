package io.yike.kit.importjob;

import java.util.concurrent.atomic.AtomicLong;

/// How many of its rows or stores an import has dealt with. Another thread reads it.
public final class ImportProgress {

    final AtomicLong done = new AtomicLong();

    /// 0 if the total is unknown.
    final AtomicLong total = new AtomicLong();

    /// Starts counting again, towards this total.
    public void expect(long steps) {
        done.set(0);
        total.set(steps);
    }

    public void advance() {
        done.incrementAndGet();
    }
}
