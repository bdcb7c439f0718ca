package io.yike.kit.loop;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BinaryOperator;

/// Aggregates occurrences that are too frequent to report individually, and reports them once a minute.
/// Counts from a failed report are included in the next. A crash loses only the last minute's counts.
///
/// @param <K> the key that groups occurrences
/// @param <V> the aggregated value
public abstract class BatchedCounter<K, V> extends Loop {

    private static final Duration TOGETHER = Duration.ofMinutes(1);

    /// Bounds memory during a flood: existing keys are still counted, and new keys are dropped.
    private static final int MOST_KINDS = 10_000;

    private final BinaryOperator<V> sum;
    private Map<K, V> counted = new HashMap<>();

    protected BatchedCounter(String name, BinaryOperator<V> sum) {
        super(name);
        this.sum = sum;
    }

    protected final synchronized void count(K kind, V cases) {
        if (counted.size() < MOST_KINDS || counted.containsKey(kind)) {
            counted.merge(kind, cases, sum);
        }
    }

    /// Reports the counts atomically: either all of them, or none and throws.
    protected abstract void tell(Map<K, V> cases);

    @Override
    protected final Duration round() {
        Map<K, V> told = take();
        try {
            if (!told.isEmpty()) {
                tell(told);
            }
        } catch (RuntimeException untold) {
            told.forEach(this::count);
            throw untold;
        }
        return TOGETHER;
    }

    private synchronized Map<K, V> take() {
        Map<K, V> taken = counted;
        counted = new HashMap<>();
        return taken;
    }

    /// Stops the loop and reports the counts since the last round.
    @Override
    public void stop() {
        super.stop();
        round();
    }
}
