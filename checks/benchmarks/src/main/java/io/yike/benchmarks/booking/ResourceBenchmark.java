package io.yike.benchmarks.booking;

import io.yike.kit.time.Span;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;

/// Measures computing the free times of one resource for 90 days.
public class ResourceBenchmark extends BookedFacilityBenchmark {

    @Benchmark
    public List<Span> freeTimes() {
        return facility().freeTimesOfOne();
    }

    @Benchmark
    public List<Span> oneSelect() {
        return facility().rowsOfOne();
    }
}
