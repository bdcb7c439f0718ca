package io.yike.kit.loop;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BinaryOperator;

/// Counts what happens too often to be told one by one, and tells it once a minute together. What could not be told is
/// told with the next; only what a process counted in its last minute is lost when it dies.
///
/// @param <K> what makes cases alike
/// @param <V> their sum
public abstract class BatchedCounter<K, V> extends Loop {

    private static final Duration TOGETHER = Duration.ofMinutes(1);

    /// Of a flood the known kinds are counted on, and no new ones kept.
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

    /// All of it, or nothing and an exception.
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

    /// With what was counted since the last round.
    @Override
    public void stop() {
        super.stop();
        round();
    }
}
