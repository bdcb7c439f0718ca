package io.yike.benchmarks.booking;

import io.yike.kit.time.Span;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.openjdk.jmh.annotations.Benchmark;

/// Measures computing the free times of a facility's 200 resources for a week.
public class FacilityBenchmark extends BookedFacilityBenchmark {

    @Benchmark
    public Map<UUID, List<Span>> freeTimes() {
        return facility().freeTimesOfAll();
    }

    @Benchmark
    public List<Span> oneSelect() {
        return facility().rowsOfAll();
    }
}
