package io.yike.benchmarks.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// Samples the resident memory of a process on Linux during a measurement.
final class MemorySampler implements AutoCloseable {

    private final Path status;
    private final long before;
    private final AtomicLong peak;
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
    private final ScheduledFuture<?> sampling;

    private MemorySampler(long process) {
        this.status = Path.of("/proc", Long.toString(process), "status");
        this.before = now();
        this.peak = new AtomicLong(before);
        this.sampling = scheduler.scheduleAtFixedRate(
                () -> peak.accumulateAndGet(now(), Math::max), 200, 200, TimeUnit.MILLISECONDS);
    }

    static MemorySampler watch(long process) {
        return new MemorySampler(process);
    }

    /// Returns the megabytes in use when sampling began.
    long before() {
        return before;
    }

    /// Returns the peak megabytes since sampling began.
    long peak() {
        return peak.get();
    }

    private long now() {
        try (var lines = Files.lines(status)) {
            return lines.filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) / 1024)
                    .findFirst()
                    .orElse(0);
        } catch (IOException gone) {
            throw new UncheckedIOException(gone);
        }
    }

    @Override
    public void close() {
        sampling.cancel(false);
        scheduler.shutdownNow();
    }
}
