package io.yike.store.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.yike.store.routing.domain.Offer.State;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

class ActiveOffersTest {

    private static final UUID STORE = new UUID(0, 1);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final AtomicInteger queries = new AtomicInteger();

    @Test
    void queriesOnceAfterEachChange() {
        var offers = new ActiveOffers(_ -> {
            queries.incrementAndGet();
            return List.of();
        });

        offers.list(STORE, State.OPEN, 1, 50);
        offers.list(STORE, State.ACCEPTED, 1, 50);
        assertThat(queries).hasValue(1);

        offers.list(STORE, State.OPEN, 2, 50);
        assertThat(queries).hasValue(2);
    }

    @Test
    void commitsWhileAPollWaitsForAConnectionAndDiscardsThatPollsResult() {
        var isWaiting = new CompletableFuture<Boolean>();
        var connection = new CompletableFuture<Boolean>();
        var offers = new ActiveOffers(_ -> {
            queries.incrementAndGet();
            isWaiting.complete(true);
            connection.join();
            return List.of();
        });
        var poll = inBackground(() -> offers.list(STORE, State.OPEN, 1, 50));
        assertThat(isWaiting).succeedsWithin(TIMEOUT);

        try {
            assertThat(inBackground(() -> commit(offers))).succeedsWithin(TIMEOUT);
        } finally {
            connection.complete(true);
        }

        assertThat(poll).succeedsWithin(TIMEOUT);
        offers.list(STORE, State.OPEN, 1, 50);
        assertThat(queries).hasValue(2);
    }

    @Test
    void repeatsAFailedQuery() {
        var offers = new ActiveOffers(_ -> {
            if (queries.incrementAndGet() == 1) {
                throw new IllegalStateException("the database is unavailable");
            }
            return List.of();
        });

        assertThatIllegalStateException().isThrownBy(() -> offers.list(STORE, State.OPEN, 1, 50));

        assertThat(offers.list(STORE, State.OPEN, 1, 50)).isEmpty();
        assertThat(queries).hasValue(2);
    }

    private static CompletableFuture<?> inBackground(Runnable task) {
        return CompletableFuture.runAsync(task, Thread::startVirtualThread);
    }

    private static void commit(ActiveOffers offers) {
        TransactionSynchronizationManager.initSynchronization();
        try {
            offers.evictAfterCommit(STORE);
            TransactionSynchronizationUtils.triggerAfterCommit();
        } finally {
            TransactionSynchronizationManager.clearSynchronization();
        }
    }
}
