package io.yike.benchmarks.booking;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/// The base of benchmarks that query a facility with many bookings.
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public abstract class BookedFacilityBenchmark {

    @Param("10000")
    public int bookings = 10_000;

    private @Nullable BookedFacility facility;

    @Setup
    public void build() throws IOException {
        facility = BookedFacility.of(bookings);
    }

    @TearDown
    public void tearDown() throws IOException {
        facility().close();
    }

    final BookedFacility facility() {
        return Objects.requireNonNull(facility);
    }
}
