package io.yike.kit.step;

import io.yike.kit.loop.Backoff;
import io.yike.kit.loop.IdleCheck;
import io.yike.kit.loop.Loop;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/// Polls for due steps and runs several concurrently. A step is a row that a process leases for a limited
/// time. If the process crashes, another one picks up the step after the lease expires.
///
/// @param <S> the leased step, or the entity it belongs to
public final class LeasedSteps<S> extends Loop {

    private static final Logger log = LoggerFactory.getLogger(LeasedSteps.class);

    /// The upper bound of the poll backoff while no step is due.
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(50);

    private final String name;
    private final Pace pace;
    private final IntFunction<? extends Collection<S>> lease;
    private final Consumer<S> step;
    private final Function<S, ?> subject;
    private final Semaphore freeSlots;
    private volatile ExecutorService steps = Executors.newVirtualThreadPerTaskExecutor();
    private int emptyPolls;

    /// The concurrency and timing of the steps.
    ///
    /// @param atOnce the maximum number of concurrent steps
    /// @param pollEvery the poll interval for steps that do not wake this process; doubles up to 5 s while
    ///     idle
    /// @param longest the maximum duration of a step, the minimum lease, and how long shutdown waits
    public record Pace(int atOnce, Duration pollEvery, Duration longest) {}

    /// @param name the name used in logs and threads, such as `payment-steps`
    /// @param lease leases up to the given number of due steps for this process, in its own transaction
    /// @param step runs outside any transaction; after any exception it is retried when its lease expires
    /// @param subject returns the subject shown in the step's log lines
    public LeasedSteps(
            String name,
            Pace pace,
            IntFunction<? extends Collection<S>> lease,
            Consumer<S> step,
            Function<S, ?> subject) {
        super(name);
        this.name = name;
        this.pace = pace;
        this.lease = lease;
        this.step = step;
        this.subject = subject;
        this.freeSlots = new Semaphore(pace.atOnce());
    }

    /// Skips polls while the service is idle, and returns this.
    ///
    /// @param check knows when the next step is due
    public LeasedSteps<S> idling(IdleCheck check) {
        skipIdleRounds(check);
        return this;
    }

    @Override
    public synchronized void start() {
        steps = Executors.newVirtualThreadPerTaskExecutor();
        super.start();
    }

    /// Stops polling and waits for the running steps.
    @Override
    public void stop() {
        super.stop();
        try {
            steps.shutdown();
            if (!steps.awaitTermination(pace.longest().toMillis(), TimeUnit.MILLISECONDS)) {
                log.warn("Some {} are still running at shutdown; their leases will expire", name);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    protected Duration round() {
        int freeSlotCount = freeSlots.drainPermits();
        if (freeSlotCount == 0) {
            // Each step wakes the loop when it ends.
            return pace.pollEvery();
        }
        int startedCount = 0;
        try {
            for (S leased : lease.apply(freeSlotCount)) {
                steps.execute(() -> runStep(leased));
                startedCount++;
            }
        } finally {
            freeSlots.release(freeSlotCount - startedCount);
        }
        if (startedCount > 0) {
            emptyPolls = 0;
            // Few due steps remain if slots are still free, and a quick step's end wakes the loop anyway.
            return startedCount < freeSlotCount ? SHORTEST_PAUSE : Duration.ZERO;
        }
        // Back off while idle. Retries of failed steps also back off exponentially, so a poll finds one within
        // twice its retry delay.
        emptyPolls = isWoken() ? 1 : emptyPolls + 1;
        return pace.pollEvery().compareTo(LONGEST_PAUSE) < 0
                ? Backoff.after(emptyPolls, pace.pollEvery(), LONGEST_PAUSE)
                : pace.pollEvery();
    }

    private void runStep(S leased) {
        try (MDC.MDCCloseable _ = MDC.putCloseable("subject", String.valueOf(subject.apply(leased)))) {
            step.accept(leased);
        } catch (RuntimeException failed) {
            log.warn("A step of {} failed and will be retried when its lease expires", name, failed);
        } finally {
            freeSlots.release();
            wake();
        }
    }
}
