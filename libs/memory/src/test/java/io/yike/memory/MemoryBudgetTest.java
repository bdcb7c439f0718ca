package io.yike.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {

    private static final long MB = 1 << 20;

    private final MemoryBudget budget = new MemoryBudget(100 * MB, Duration.ofSeconds(30));

    private static String hold(long megabytes) {
        MemoryBudget.hold(megabytes * MB);
        return "done";
    }

    /// Starts the work, and returns once it waits.
    private static FutureTask<String> waiting(MemoryBudget budget, MemoryBudget.Work<String, Exception> work) {
        var task = new FutureTask<>(() -> budget.run(work));
        Thread thread = Thread.ofPlatform().daemon().start(task);
        await().until(() ->
                thread.getState() == Thread.State.TIMED_WAITING || thread.getState() == Thread.State.WAITING);
        return task;
    }

    @Test
    void refusesWorkThatCanNeverFitAndFreesItsMemory() {
        assertThatThrownBy(() -> budget.run(() -> hold(60) + hold(41)))
                .isInstanceOfSatisfying(BudgetExceeded.class, exceeded -> {
                    assertThat(exceeded.isTemporary()).isFalse();
                    assertThat(exceeded).hasMessageContaining("100 MB").hasMessageContaining("server.memory");
                });

        assertThat(budget.run(() -> hold(100))).isEqualTo("done");
    }

    @Test
    void workWaitsUntilOtherWorkHasEnded() throws Exception {
        FutureTask<String> second = budget.run(() -> {
            hold(70);
            return waiting(budget, () -> hold(70));
        });

        assertThat(second.get()).isEqualTo("done");
    }

    @Test
    void ofTwoThatWouldWaitForEachOtherOneGivesUpAtOnce() throws Exception {
        var mayGrow = new CountDownLatch(1);
        FutureTask<String> first = waiting(budget, () -> {
            hold(45);
            mayGrow.await();
            return hold(45);
        });
        FutureTask<String> second = waiting(budget, () -> {
            hold(45);
            return hold(45);
        });

        mayGrow.countDown();

        assertThatThrownBy(first::get)
                .cause()
                .isInstanceOfSatisfying(
                        BudgetExceeded.class,
                        exceeded -> assertThat(exceeded.isTemporary()).isTrue());
        assertThat(second.get()).isEqualTo("done");
    }

    @Test
    void workThatWaitsTooLongIsRefusedUnlessItOnlyTakesItsTurn() {
        var impatient = new MemoryBudget(100 * MB, Duration.ofMillis(10));

        impatient.run(() -> {
            hold(70);
            assertThatThrownBy(() -> impatient.run(() -> hold(70))).hasMessageContaining("Retry later");
            assertThat(impatient.runInTurn(500 * MB, () -> "read")).isEqualTo("read");
            return "done";
        });
    }

    @Test
    void releasedMemoryCountsNoLonger() {
        String result = budget.run(() -> {
            MemoryBudget.Holding batch = MemoryBudget.holding();
            for (int round = 0; round < 3; round++) {
                batch.add(60 * MB);
                batch.release();
            }
            return hold(100);
        });

        assertThat(result).isEqualTo("done");
    }
}
