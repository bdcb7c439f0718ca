package io.yike.recycling.routes;

import java.util.List;
import java.util.function.ToIntFunction;

/// Which jobs go first if not all fit.
public enum Priority {
    ROUTINE(1),
    /// A bin that is forecast to overflow before the crews' next chance.
    SOON_FULL(10),
    /// A full or requested bin.
    URGENT(100),
    /// A pickup that a resident has booked.
    BOOKED(100);

    /// How many of the weightiest lower jobs one job outweighs. No job can displace 100.
    private final int factor;

    Priority(int factor) {
        this.factor = factor;
    }

    /// Returns how much it matters to leave each job out.
    ///
    /// @param own a job's weight among those of its priority
    static long[] weights(List<Job> jobs, ToIntFunction<Job> own) {
        long[] weights = new long[jobs.size()];
        long highest = 0;
        for (Priority priority : values()) {
            long floor = priority.factor * highest;
            for (int job = 0; job < weights.length; job++) {
                if (jobs.get(job).priority() == priority) {
                    weights[job] = floor + own.applyAsInt(jobs.get(job));
                    highest = Math.max(highest, weights[job]);
                }
            }
        }
        return weights;
    }
}
