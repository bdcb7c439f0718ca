package io.yike.kit.loop;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// A background loop that runs for the lifetime of the application. Between rounds it sleeps until it is
/// woken or the delay returned by the round has elapsed.
///
/// A failed round does not stop the loop. The next round follows after a backoff that grows from 250 ms to
/// 5 s.
public abstract class Loop implements SmartLifecycle {

    private static final Logger log = LoggerFactory.getLogger(Loop.class);

    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);

    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

    /// How long shutdown waits for the current round.
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

    private final String name;
    private final Duration gatherFor;
    private final Semaphore wakeUps = new Semaphore(0);
    private final TransactionSynchronization wakingAfterCommit = new TransactionSynchronization() {
        @Override
        public void afterCommit() {
            wake();
        }
    };
    private CountDownLatch stopped = new CountDownLatch(0);
    private @Nullable Thread thread;
    private volatile @Nullable IdleCheck idleCheck;
    private boolean woken;
    private long gathersUntil = System.nanoTime();

    /// @param name the name of the thread, also used in logs
    protected Loop(String name) {
        this(name, Duration.ZERO);
    }

    /// @param gatherFor the least time from the start of a woken round to the next woken round. The first
    ///     wake-up after a quiet period is not delayed; under load, one round serves all wake-ups of that
    ///     time.
    protected Loop(String name, Duration gatherFor) {
        this.name = name;
        this.gatherFor = gatherFor;
    }

    /// Does the work that is due now.
    ///
    /// @return how long to sleep unless the loop is woken; zero starts the next round immediately
    protected abstract Duration round() throws InterruptedException;

    /// Runs once at shutdown, after the last round, unless that round failed.
    protected void finish() {}

    /// Skips the rounds that would find nothing. The loop keeps its interval, and consults the check instead of
    /// the database. A woken round, and a round after a failure or a zero delay, always runs.
    public final void skipIdleRounds(IdleCheck check) {
        idleCheck = check;
    }

    /// Whether a wake-up, rather than a timeout, started the current round.
    protected final boolean isWoken() {
        return woken;
    }

    /// Wakes the loop. If a round is running, another follows it.
    public final void wake() {
        wakeUps.release();
    }

    /// Wakes the loop after the current transaction commits, or immediately if there is no transaction.
    public final void wakeAfterCommit() {
        if (TransactionSynchronizationManager.isSynchronizationActive()) {
            // Reusing one synchronization object makes Spring register it only once per transaction.
            TransactionSynchronizationManager.registerSynchronization(wakingAfterCommit);
        } else {
            wake();
        }
    }

    @Override
    public synchronized void start() {
        CountDownLatch stop = new CountDownLatch(1);
        stopped = stop;
        thread = Thread.ofVirtual().name(name).start(() -> run(stop));
    }

    @Override
    public void stop() {
        Thread running;
        synchronized (this) {
            running = thread;
            thread = null;
            stopped.countDown();
        }
        wake();
        if (running != null) {
            try {
                if (!running.join(SHUTDOWN_TIMEOUT)) {
                    log.warn("{}: stopped before the current round finished", name);
                }
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public synchronized boolean isRunning() {
        return thread != null;
    }

    private void run(CountDownLatch stop) {
        int failures = 0;
        try {
            while (stop.getCount() > 0) {
                Duration pause = Duration.ZERO;
                try {
                    Duration interval = checkedRound();
                    Duration delay = interval;
                    do {
                        sleep(delay, stop);
                        delay = idleDelay(interval);
                    } while (delay.isPositive() && stop.getCount() > 0);
                    failures = 0;
                } catch (RuntimeException failure) {
                    failures++;
                    pause = Backoff.after(failures, FIRST_PAUSE, LONGEST_PAUSE);
                    report(failure, failures, pause);
                }
                // Wake-ups do not shorten the backoff: more work does not fix a failure.
                if (stop.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                    break;
                }
            }
            if (failures == 0) {
                finish();
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException failure) {
            log.warn("{}: failed at shutdown: {}", name, failure.getMessage());
        }
    }

    private Duration checkedRound() throws InterruptedException {
        IdleCheck check = idleCheck;
        if (check == null) {
            return round();
        }
        check.beginPoll();
        try {
            return round();
        } finally {
            check.endPoll();
        }
    }

    /// How long to sleep instead of running the next round; zero or negative to run it.
    private Duration idleDelay(Duration interval) {
        IdleCheck check = idleCheck;
        if (check == null || woken || !interval.isPositive()) {
            return Duration.ZERO;
        }
        Duration idleFor = check.idleFor();
        return idleFor.compareTo(interval) < 0 ? idleFor : interval;
    }

    private void sleep(Duration atMost, CountDownLatch stop) throws InterruptedException {
        long end = System.nanoTime() + atMost.toNanos();
        woken = wakeUps.tryAcquire(atMost.toNanos(), TimeUnit.NANOSECONDS);
        if (woken) {
            long now = System.nanoTime();
            if (!stop.await(Math.min(gathersUntil - now, end - now), TimeUnit.NANOSECONDS)) {
                gathersUntil = System.nanoTime() + gatherFor.toNanos();
            }
        }
        // A wake-up just after the timeout counts too, or its round could be skipped.
        woken |= wakeUps.drainPermits() > 0;
    }

    /// Logs an outage occasionally, in one line. Any other failure is a bug and is logged with its stack
    /// trace.
    private void report(RuntimeException failure, int failures, Duration pause) {
        if (!Outage.is(failure)) {
            log.error("{}: failed {} times; retrying in {}", name, failures, pause, failure);
        } else if (failures == 1 || failures % 20 == 0) {
            log.warn("{}: failed {} times; retrying in {}: {}", name, failures, pause, failure.getMessage());
        }
    }
}
