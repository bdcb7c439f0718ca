package io.yike.kit.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.SimpleTransactionStatus;

/// Tests which rounds a loop skips. The loop's interval is 2 ms, and its clock moves only when a test moves it.
class ActivityTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final AtomicReference<Instant> now = new AtomicReference<>(START);
    private final Clock clock = ((InstantSource) now::get).withZone(ZoneOffset.UTC);
    private final Activity activity = activity(true);
    private final Semaphore rounds = new Semaphore(0);
    private volatile Runnable work = () -> {};
    private final Loop loop = new Loop("test") {
        @Override
        protected Duration round() {
            work.run();
            rounds.release();
            return Duration.ofMillis(2);
        }
    };

    @AfterEach
    void stop() {
        loop.stop();
    }

    @Test
    void runsOneRoundAfterEachChangeOrWakeUp() throws InterruptedException {
        start(activity.untilChange());

        activity.recordChange();
        expectOneRound();
        loop.wake();
        expectOneRound();
    }

    @Test
    void runsWhenTheNextRowIsDueAndAsksForThatTimeOnce() throws InterruptedException {
        var queries = new Semaphore(0);
        Instant due = START.plusSeconds(7);
        start(activity.untilChangeOr(() -> {
            Optional<Instant> next = Optional.of(due).filter(clock.instant()::isBefore);
            queries.release();
            return next;
        }));
        assertThat(queries.tryAcquire(30, TimeUnit.SECONDS)).isTrue();

        now.set(due.minusMillis(1));
        expectNoRound();
        assertThat(queries.availablePermits()).isZero();
        now.set(due);
        expectOneRound();
    }

    @Test
    void runsOnceAMinuteAndAfterTheClockWasSetBack() throws InterruptedException {
        start(activity.untilChange());

        now.set(START.plus(IdleCheck.LONGEST_SKIP));
        expectOneRound();
        now.set(START);
        expectOneRound();
    }

    @Test
    void skipsNothingWithSeveralInstances() throws InterruptedException {
        loop.skipIdleRounds(activity(false).ignoringLocalChanges(Optional::empty));
        loop.start();

        assertThat(rounds.tryAcquire(10, 30, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void skipsNothingForAWhileAfterACommitWithAnUnknownOutcome() throws InterruptedException {
        start(activity.ignoringLocalChanges(Optional::empty));

        activity.afterCommit(new SimpleTransactionStatus(), new IllegalStateException("connection lost"));

        assertThat(rounds.tryAcquire(10, 30, TimeUnit.SECONDS)).isTrue();
        now.set(START.plusSeconds(30));
        loop.stop();
        rounds.drainPermits();
        loop.start();
        assertThat(rounds.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
        // The wake-up that stopped the loop may cause one more round.
        assertThat(rounds.tryAcquire(2, 50, TimeUnit.MILLISECONDS)).isFalse();
    }

    @Test
    void repeatsAFailedRoundWithoutAnotherChange() throws InterruptedException {
        start(activity.untilChange());
        work = () -> {
            work = () -> {};
            throw new DataAccessResourceFailureException("unavailable");
        };

        activity.recordChange();

        expectOneRound();
    }

    @Test
    void countsAChangeDuringAPollUnlessThePollMadeIt() throws InterruptedException {
        IdleCheck own = activity.untilChange();
        IdleCheck other = activity.untilChange();
        other.beginPoll();
        other.endPoll();
        own.beginPoll();

        activity.recordChange();
        assertThat(own.isChanged()).isFalse();
        assertThat(other.isChanged()).isTrue();

        Thread.startVirtualThread(activity::recordChange).join();
        assertThat(own.isChanged()).isTrue();
    }

    @Test
    void cachesAQueryUntilAChangeButNotPastAFailure() {
        var calls = new AtomicInteger();
        var isDown = new AtomicBoolean();
        Supplier<Integer> cached = activity.cacheUntilChange(() -> {
            if (isDown.get()) {
                throw new DataAccessResourceFailureException("unavailable");
            }
            return calls.incrementAndGet();
        });
        assertThat(cached.get()).isEqualTo(1);
        assertThat(cached.get()).isEqualTo(1);

        activity.recordChange();
        isDown.set(true);
        assertThatThrownBy(cached::get).isInstanceOf(DataAccessResourceFailureException.class);
        isDown.set(false);

        assertThat(cached.get()).isEqualTo(2);
    }

    private Activity activity(boolean isSingleInstance) {
        return new Activity(isSingleInstance, JdbcClient.create(new JdbcTemplate()), clock);
    }

    private void start(IdleCheck check) throws InterruptedException {
        loop.skipIdleRounds(check);
        loop.start();
        expectOneRound();
    }

    private void expectOneRound() throws InterruptedException {
        assertThat(rounds.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
        expectNoRound();
    }

    private void expectNoRound() throws InterruptedException {
        assertThat(rounds.tryAcquire(50, TimeUnit.MILLISECONDS)).isFalse();
    }
}
