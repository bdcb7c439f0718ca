package io.yike.kit.deadline;

import io.yike.kit.loop.Loop;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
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
    private static final Duration SOON = Duration.ofMillis(250);

    private static final Duration LAST_ONES = Duration.ofSeconds(10);

    /// How many deadlines run concurrently. The pool has ten connections by default.
    private static final int PARALLEL = 4;

    private static final int ONE_LOOK = 64;

    private final DeadlineRunner runner;
    private final Supplier<List<Recurring>> declared;
    private final Clock clock;
    private final Duration poll;
    private final Set<UUID> running = ConcurrentHashMap.newKeySet();
    private final Semaphore free = new Semaphore(PARALLEL);
    private @Nullable Map<String, Recurring> recurring;

    /// When the next poll is due. The maximum during a poll, so that any new deadline wakes the loop.
    private volatile Instant nextLook = Instant.MAX;

    /// @param poll the longest sleep, which bounds the delay of deadlines set by an instance that then
    ///     crashed
    DeadlineSweep(DeadlineRunner runner, Supplier<List<Recurring>> recurring, Clock clock, Duration poll) {
        super("deadlines");
        this.runner = runner;
        this.declared = recurring;
        this.clock = clock;
        this.poll = poll;
    }

    @Override
    public synchronized void start() {
        runner.offerMeters();
        super.start();
    }

    /// Called after a new deadline is committed.
    void isSet(Instant due) {
        if (due.isBefore(nextLook)) {
            wake();
        }
    }

    /// Waits a limited time for running deadlines. The rest are left to another instance or the next start.
    @Override
    public void stop() {
        super.stop();
        try {
            if (free.tryAcquire(PARALLEL, LAST_ONES.toMillis(), TimeUnit.MILLISECONDS)) {
                free.release(PARALLEL);
            } else {
                log.warn("Stopped while a deadline was running; it will be retried");
            }
        } catch (InterruptedException impatient) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    protected Duration round() throws InterruptedException {
        nextLook = Instant.MAX;
        Map<String, Recurring> ofKinds = recurring();
        List<DeadlineRunner.Next> next = runner.next(ofKinds.values(), ONE_LOOK + 1);
        Instant now = clock.instant();
        List<DeadlineRunner.Next> due =
                next.stream().filter(one -> !one.at().isAfter(now)).toList();
        List<DeadlineRunner.Next> mine = new ArrayList<>(due);
        mine.removeIf(one -> running.contains(one.token()));
        // Shuffle, so that instances that poll at the same time start with different deadlines.
        Collections.shuffle(mine);
        for (DeadlineRunner.Next one : mine) {
            free.acquire();
            if (!isRunning()) {
                free.release();
                break;
            }
            running.add(one.token());
            Thread.ofVirtual().name("deadline").start(() -> run(one.token(), ofKinds.get(one.kind())));
        }
        Duration rest;
        if (due.size() > ONE_LOOK) {
            rest = mine.isEmpty() ? SOON : Duration.ZERO;
        } else if (!due.isEmpty()) {
            rest = SOON;
        } else {
            rest = next.isEmpty() ? poll : Duration.between(now, next.getFirst().at());
        }
        Duration atMost = rest.compareTo(poll) < 0 ? rest : poll;
        nextLook = now.plus(atMost);
        return atMost;
    }

    private Map<String, Recurring> recurring() {
        Map<String, Recurring> known = recurring;
        if (known == null) {
            known = declared.get().stream().collect(Collectors.toUnmodifiableMap(Recurring::kind, Function.identity()));
            runner.begin(known.values());
            recurring = known;
        }
        return known;
    }

    private void run(UUID token, @Nullable Recurring recurringWork) {
        try {
            if (recurringWork == null) {
                runner.run(token);
            } else {
                runner.run(token, recurringWork);
            }
        } catch (RuntimeException failure) {
            // The database is unavailable. The row remains, so the deadline is retried.
            log.warn("Running a deadline failed; it will be retried: {}", failure.getMessage());
        } finally {
            running.remove(token);
            free.release();
        }
    }
}
