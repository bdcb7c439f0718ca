package io.yike.kit.deadline;

import io.yike.kit.loop.Activity;
import io.yike.kit.loop.Loop;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs deadlines when they are due, and sleeps until the next one. Every instance polls all deadlines;
/// [DeadlineRunner] ensures that only one instance runs each.
final class DeadlineSweep extends Loop {

    private static final Logger log = LoggerFactory.getLogger(DeadlineSweep.class);

    /// The poll interval while deadlines are running, so that those of a crashed instance are picked up
    /// quickly.
    private static final Duration BUSY_POLL_INTERVAL = Duration.ofMillis(250);

    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

    /// How many deadlines run concurrently. The pool has ten connections by default.
    private static final int MAX_CONCURRENT_DEADLINES = 4;

    private static final int POLL_BATCH_SIZE = 64;

    private final DeadlineRunner runner;
    private final Supplier<List<Recurring>> declaredJobs;
    private final Clock clock;
    private final Duration poll;
    private final Activity activity;
    private final RecurringJobs jobs;
    private final Set<UUID> running = ConcurrentHashMap.newKeySet();
    private final Semaphore freeSlots = new Semaphore(MAX_CONCURRENT_DEADLINES);
    private @Nullable Map<String, Recurring> recurring;

    /// When the next poll is due. During a poll it is `Instant.MAX`, so that any new deadline wakes the loop.
    private volatile Instant nextPoll = Instant.MAX;

    /// When the first deadline of the last poll is due.
    private @Nullable Instant firstDue;

    /// @param poll the longest sleep, which bounds the delay of deadlines set by an instance that then
    ///     crashed
    DeadlineSweep(
            DeadlineRunner runner, Supplier<List<Recurring>> recurring, Clock clock, Duration poll, Activity activity) {
        super("deadlines");
        this.runner = runner;
        this.declaredJobs = recurring;
        this.clock = clock;
        this.poll = poll;
        this.activity = activity;
        this.jobs = new RecurringJobs(runner, activity, clock, this::wake);
        skipIdleRounds(activity.untilChangeOr(() -> Optional.ofNullable(firstDue)));
    }

    @Override
    public synchronized void start() {
        runner.registerMeters();
        super.start();
    }

    /// Called after a new deadline is committed.
    void onDeadlineSet(Instant due) {
        // Record the change first: a poll that is still ahead is then not skipped.
        activity.recordChange();
        Instant planned = nextPoll;
        if (due.isBefore(planned) || !clock.instant().isBefore(planned)) {
            wake();
        }
    }

    /// Waits a limited time for running deadlines. The rest are left to another instance or the next start.
    @Override
    public void stop() {
        super.stop();
        try {
            if (freeSlots.tryAcquire(MAX_CONCURRENT_DEADLINES, SHUTDOWN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                freeSlots.release(MAX_CONCURRENT_DEADLINES);
            } else {
                log.warn("Stopped while a deadline was running; it will be retried");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    protected Duration round() throws InterruptedException {
        nextPoll = Instant.MAX;
        Map<String, Recurring> jobsByKind = recurring();
        jobs.resumeAfterChanges();
        List<DeadlineRunner.Next> next = runner.next(jobsByKind.values(), POLL_BATCH_SIZE + 1);
        firstDue = next.isEmpty() ? null : next.getFirst().at();
        Instant now = clock.instant();
        List<DeadlineRunner.Next> due =
                next.stream().filter(deadline -> !deadline.at().isAfter(now)).toList();
        List<DeadlineRunner.Next> toRun = new ArrayList<>(due);
        toRun.removeIf(deadline -> running.contains(deadline.token()));
        // Shuffle, so that instances that poll at the same time start with different deadlines.
        Collections.shuffle(toRun);
        for (DeadlineRunner.Next deadline : toRun) {
            freeSlots.acquire();
            if (!isRunning()) {
                freeSlots.release();
                break;
            }
            running.add(deadline.token());
            Thread.ofVirtual().name("deadline").start(() -> run(deadline, jobsByKind.get(deadline.kind())));
        }
        Duration sleepTime;
        if (due.size() > POLL_BATCH_SIZE) {
            sleepTime = toRun.isEmpty() ? BUSY_POLL_INTERVAL : Duration.ZERO;
        } else if (!due.isEmpty()) {
            sleepTime = BUSY_POLL_INTERVAL;
        } else {
            sleepTime = next.isEmpty()
                    ? poll
                    : Duration.between(now, next.getFirst().at());
        }
        Duration atMost = sleepTime.compareTo(poll) < 0 ? sleepTime : poll;
        nextPoll = now.plus(atMost);
        return atMost;
    }

    private Map<String, Recurring> recurring() {
        Map<String, Recurring> jobsByKind = recurring;
        if (jobsByKind == null) {
            jobsByKind = declaredJobs.get().stream()
                    .collect(Collectors.toUnmodifiableMap(Recurring::kind, Function.identity()));
            runner.scheduleRecurring(jobsByKind.values());
            recurring = jobsByKind;
        }
        return jobsByKind;
    }

    private void run(DeadlineRunner.Next deadline, @Nullable Recurring recurringWork) {
        try {
            if (recurringWork == null) {
                runner.run(deadline.token());
            } else {
                jobs.run(deadline, recurringWork);
            }
        } catch (RuntimeException failure) {
            // The database is unavailable. The row remains, so the deadline is retried.
            log.warn("Running a deadline failed; it will be retried: {}", failure.getMessage());
        } finally {
            running.remove(deadline.token());
            freeSlots.release();
        }
    }
}
