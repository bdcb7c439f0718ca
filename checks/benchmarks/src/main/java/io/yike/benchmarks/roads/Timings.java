package io.yike.benchmarks.roads;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// Collects CPU times of the current thread. Other load on the machine affects them less than elapsed times.
final class Timings {

    private final List<Double> millis = new ArrayList<>();

    <T> T measure(Supplier<T> work) {
        long began = now();
        T result = work.get();
        millis.add(millisSince(began));
        return result;
    }

    static long now() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    static double millisSince(long began) {
        return (now() - began) / 1e6;
    }

    /// Returns a percentile of the second half of the measurements. The first half warms up the JIT compiler.
    double percentile(int percent) {
        List<Double> sorted = millis.stream().skip(millis.size() / 2).sorted().toList();
        return sorted.get(Math.min(sorted.size() - 1, sorted.size() * percent / 100));
    }
}
