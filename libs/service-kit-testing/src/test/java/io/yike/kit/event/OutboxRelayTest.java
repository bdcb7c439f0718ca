package io.yike.kit.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.yike.kit.SampleTest;
import io.yike.kit.testing.MutableClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.TestPropertySource;
import org.springframework.transaction.support.TransactionTemplate;

/// Tests the outbox relay on a real database, with a fake bus that fails on demand.
@SampleTest
@TestPropertySource(properties = "yike.events.relay=false")
class OutboxRelayTest {

    private record Counted(int count) {}

    private record Located(UUID person, double lat, double lng) {}

    /// A fake bus that records the events and returns the results that the test chose.
    private static final class ScriptedBus implements EventBus {

        private final List<PendingEvent> received = new ArrayList<>();
        private final Function<PendingEvent, PublishResult> resultOf;
        private int declared;

        ScriptedBus(Function<PendingEvent, PublishResult> resultOf) {
            this.resultOf = resultOf;
        }

        @Override
        public List<PublishResult> publish(List<PendingEvent> batch) {
            received.addAll(batch);
            return batch.stream().map(resultOf).toList();
        }

        @Override
        public void declareQueues() {
            declared++;
        }
    }

    @Autowired
    private Outbox outbox;

    @Autowired
    private PublishedEventLog published;

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    private TransactionTemplate transactions;

    @Autowired
    private MutableClock clock;

    @BeforeEach
    void emptyTheOutbox() {
        jdbc.sql("DELETE FROM outbox_event").update();
        jdbc.sql("DELETE FROM outbox_published").update();
    }

    @Test
    void deletesPublishedEvents() {
        append("thing.counted.v1", "a");
        ScriptedBus bus = new ScriptedBus(event -> new PublishResult.Confirmed());

        assertThat(relay(bus).relay()).isEqualTo(new OutboxRelay.Round.Worked(1));

        assertThat(bus.received).hasSize(1);
        assertThat(waiting()).isEmpty();
    }

    @Test
    void republishesWithTheSameIdAfterACrashBeforeTheDelete() {
        append("thing.counted.v1", "a");
        ScriptedBus dying = new ScriptedBus(event -> {
            throw new IllegalStateException("killed after the broker had it");
        });
        assertThatThrownBy(() -> relay(dying).relay()).hasMessageContaining("killed");

        ScriptedBus next = new ScriptedBus(event -> new PublishResult.Confirmed());
        relay(next).relay();

        assertThat(next.received)
                .extracting(PendingEvent::id)
                .containsExactly(dying.received.getFirst().id());
        assertThat(waiting()).isEmpty();
    }

    @Test
    void keepsAllEventsWhileTheBrokerIsUnavailable() {
        append("thing.counted.v1", "a");
        append("thing.counted.v1", "b");
        ScriptedBus unavailable = new ScriptedBus(event -> new PublishResult.Unknown("connection refused"));

        assertThat(relay(unavailable).relay()).isEqualTo(new OutboxRelay.Round.BrokerUnavailable("connection refused"));

        assertThat(waiting()).hasSize(2);
    }

    @Test
    void keepsTheOrderAndTheAttemptsOfEventsThatTheBrokerDidNotConfirm() {
        append("thing.counted.v1", "a");
        relay(new ScriptedBus(event -> new PublishResult.Refused("queue is full")))
                .relay();
        clock.advance(Duration.ofSeconds(1));
        append("thing.counted.v1", "confirmed");
        append("thing.counted.v1", "b");
        ScriptedBus failing = new ScriptedBus(event -> event.subject().equals("confirmed")
                ? new PublishResult.Confirmed()
                : new PublishResult.Unknown("timeout"));
        relay(failing).relay();
        append("thing.counted.v1", "c");

        ScriptedBus next = new ScriptedBus(event -> new PublishResult.Confirmed());
        relay(next).relay();

        assertThat(next.received).extracting(PendingEvent::subject).containsExactly("a", "b", "c");
        assertThat(next.received.getFirst()).isEqualTo(failing.received.getFirst());
        assertThat(next.received.getFirst().attempts()).isEqualTo(1);
        assertThat(afterRestore()).isEqualTo(4);
    }

    @Test
    void doesNotHoldUpOthersBehindAnEventThatIsRefused() {
        append("thing.counted.v1", "refused");
        append("thing.counted.v1", "fine");
        ScriptedBus bus = new ScriptedBus(event -> event.subject().equals("refused")
                ? new PublishResult.Refused("queue is full")
                : new PublishResult.Confirmed());

        relay(bus).relay();

        assertThat(waiting()).containsExactly("refused");
        assertThat(relay(bus).relay()).isEqualTo(new OutboxRelay.Round.Idle());
        clock.advance(Duration.ofSeconds(1));
        assertThat(relay(bus).relay()).isEqualTo(new OutboxRelay.Round.Worked(1));
    }

    @Test
    void keepsAnUnroutableEventWithASubscriberAndRedeclaresTheQueues() {
        append("thing.counted.v1", "a");
        ScriptedBus bus = new ScriptedBus(event -> new PublishResult.Unroutable());

        relay(bus).relay();

        assertThat(waiting()).containsExactly("a");
        assertThat(bus.declared).isEqualTo(1);
    }

    @Test
    void dropsAnUnroutableEventWithoutSubscribers() {
        append("thing.whispered.v1", "a");
        ScriptedBus bus = new ScriptedBus(event -> new PublishResult.Unroutable());

        relay(bus).relay();

        assertThat(waiting()).isEmpty();
        assertThat(bus.declared).isZero();
    }

    @Test
    void skipsPartitionsThatAnotherInstanceHasLocked() throws Exception {
        append("thing.counted.v1", "a");
        CountDownLatch sending = new CountDownLatch(1);
        CountDownLatch finish = new CountDownLatch(1);
        ScriptedBus slow = new ScriptedBus(event -> {
            sending.countDown();
            try {
                assertThat(finish.await(10, TimeUnit.SECONDS)).isTrue();
            } catch (InterruptedException interrupted) {
                throw new IllegalStateException(interrupted);
            }
            return new PublishResult.Confirmed();
        });
        Thread first = Thread.ofVirtual().start(() -> relay(slow).relay());
        assertThat(sending.await(10, TimeUnit.SECONDS)).isTrue();

        ScriptedBus second = new ScriptedBus(event -> new PublishResult.Confirmed());
        assertThat(relay(second).relay()).isEqualTo(new OutboxRelay.Round.Idle());
        finish.countDown();
        first.join();

        assertThat(second.received).isEmpty();
        assertThat(waiting()).isEmpty();
    }

    @Test
    void reportsTheNumberAndAgeOfPendingEvents() {
        append("thing.counted.v1", "a");
        clock.advance(Duration.ofSeconds(90));
        OutboxRelay relay = relay(new ScriptedBus(event -> new PublishResult.Confirmed()));

        relay.observe("broker away");

        assertThat(relay.status().pending()).isEqualTo(1);
        assertThat(relay.status().age(clock.instant())).isBetween(Duration.ofSeconds(90), Duration.ofSeconds(100));
        assertThat(new OutboxHealthIndicator(relay, clock).health().getStatus().getCode())
                .isEqualTo("DOWN");
    }

    @Test
    void publishesEventsAgainUnchangedAndInOrderAfterARestore() {
        append("thing.counted.v1", "a");
        append("thing.counted.v1", "b");
        ScriptedBus before = new ScriptedBus(event -> new PublishResult.Confirmed());
        relay(before).relay();
        append("thing.counted.v1", "unpublished");

        assertThat(afterRestore()).isEqualTo(2);
        assertThat(afterRestore()).isZero();

        assertThat(waiting()).containsExactly("a", "b", "unpublished");
        ScriptedBus after = new ScriptedBus(event -> new PublishResult.Confirmed());
        relay(after).relay();
        assertThat(after.received).startsWith(before.received.toArray(PendingEvent[]::new));
    }

    @Test
    void keepsNoCopyOfAnEventThatReachedNoQueue() {
        append("thing.whispered.v1", "a");
        relay(new ScriptedBus(event -> new PublishResult.Unroutable())).relay();

        assertThat(afterRestore()).isZero();
    }

    @Test
    void keepsPublishedEventsForADay() {
        OutboxRelay relay = relay(new ScriptedBus(event -> new PublishResult.Confirmed()));
        append("thing.counted.v1", "old");
        relay.relay();
        clock.advance(Duration.ofHours(2));
        append("thing.counted.v1", "recent");
        relay.relay();
        clock.advance(Duration.ofHours(23));

        published.prune();

        afterRestore();
        assertThat(waiting()).containsExactly("recent");
    }

    @Test
    void blursTheCoordinatesOfAnErasedPersonAndKeepsTheEvents() {
        UUID erased = UUID.randomUUID();
        UUID other = UUID.randomUUID();
        transactions.executeWithoutResult(_ -> {
            outbox.append(new OutgoingEvent("thing.counted.v1", "a", 1, new Located(erased, 41.1523, -8.6121)));
            outbox.append(new OutgoingEvent("thing.counted.v1", "theirs", 1, new Located(other, 41.1523, -8.6121)));
            outbox.append(new OutgoingEvent("thing.counted.v1", "b", 1, new Located(other, 41.1523, -8.6121)));
        });
        relay(new ScriptedBus(event -> new PublishResult.Confirmed())).relay();

        published.blurCoordinates(erased, List.of("theirs"));

        afterRestore();
        ScriptedBus after = new ScriptedBus(event -> new PublishResult.Confirmed());
        relay(after).relay();
        assertThat(after.received)
                .extracting(event -> event.data().substring(event.data().indexOf("\"lat\"")))
                .containsExactly(
                        "\"lat\":41.15,\"lng\":-8.61}",
                        "\"lat\":41.15,\"lng\":-8.61}",
                        "\"lat\":41.1523,\"lng\":-8.6121}");
        assertThat(after.received).extracting(PendingEvent::actor).containsOnly("system");
    }

    private long afterRestore() {
        return jdbc.sql("SELECT after_restore()").query(Long.class).single();
    }

    private OutboxRelay relay(EventBus bus) {
        Subscriptions subscriptions = new Subscriptions(Map.of("late-service", Set.of("thing.counted.v1")));
        return new OutboxRelay(jdbc, transactions, bus, subscriptions, clock, 100, new SimpleMeterRegistry());
    }

    private void append(String type, String subject) {
        transactions.executeWithoutResult(
                transaction -> outbox.append(new OutgoingEvent(type, subject, 1, new Counted(1))));
    }

    private List<String> waiting() {
        return jdbc.sql("SELECT subject FROM outbox_event ORDER BY position")
                .query((row, number) -> String.valueOf(row.getString("subject")))
                .list();
    }
}
