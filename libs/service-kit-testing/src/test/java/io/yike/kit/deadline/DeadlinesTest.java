package io.yike.kit.deadline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import io.yike.kit.SampleTest;
import io.yike.kit.jdbc.Row;
import io.yike.kit.loop.Activity;
import io.yike.kit.loop.IdleCheck;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.trace.TraceContexts;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/// Tests deadlines on a real database, with a clock that the tests advance.
@SampleTest
class DeadlinesTest {

    @Autowired
    private Deadlines deadlines;

    @Autowired
    private TransactionTemplate transactions;

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    private MutableClock clock;

    @Autowired
    private DataSource dataSource;

    @Autowired
    private JdbcTransactionManager transactionManager;

    @Autowired
    private Tracer tracer;

    @Autowired
    private ObservationRegistry observations;

    @Autowired
    private Environment environment;

    @Autowired
    private DeadlineHandler handler;

    @Autowired
    private TraceContexts traces;

    @Autowired
    private Activity activity;

    @Test
    void endsTheStepWhenItIsDueAndNotBefore() {
        String soon = step(Duration.ofMinutes(5));
        String later = step(Duration.ofMinutes(20));

        clock.advance(Duration.ofMinutes(6));

        await().untilAsserted(() -> assertThat(endings(soon)).isEqualTo(1));
        assertThat(endings(later)).isZero();
    }

    @Test
    void sparesAStepWhoseDeadlineWasCleared() {
        String cleared = step(Duration.ofMinutes(5));
        String kept = step(Duration.ofMinutes(5));
        inTransaction(set -> set.clear("step", cleared));

        clock.advance(Duration.ofMinutes(6));

        await().untilAsserted(() -> assertThat(endings(kept)).isEqualTo(1));
        assertThat(endings(cleared)).isZero();
    }

    @Test
    void movesADeadlineThatIsSetAgain() {
        String moved = step(Duration.ofMinutes(5));
        Instant later = clock.instant().plus(Duration.ofMinutes(60));
        inTransaction(set -> set.set("step", moved, later));
        String marker = step(Duration.ofMinutes(5));

        clock.advance(Duration.ofMinutes(6));
        await().untilAsserted(() -> assertThat(endings(marker)).isEqualTo(1));
        assertThat(endings(moved)).isZero();

        clock.advance(Duration.ofMinutes(60));
        await().untilAsserted(() -> assertThat(endings(moved)).isEqualTo(1));
    }

    @Test
    void dropsADeadlineWhoseTransactionRolledBack() {
        String rolledBack = UUID.randomUUID().toString();
        Instant due = clock.instant().plus(Duration.ofMinutes(5));
        transactions.executeWithoutResult(transaction -> {
            deadlines.set("step", rolledBack, due);
            transaction.setRollbackOnly();
        });
        String marker = step(Duration.ofMinutes(5));

        clock.advance(Duration.ofMinutes(6));

        await().untilAsserted(() -> assertThat(endings(marker)).isEqualTo(1));
        assertThat(endings(rolledBack)).isZero();
    }

    @Test
    void rollsBackAndTriesAgainWhenTheHandlerFails() {
        String broken = "broken-" + UUID.randomUUID();
        inTransaction(set -> set.set("step", broken, clock.instant()));

        await().untilAsserted(() -> assertThat(jdbc.sql("SELECT failures FROM deadline WHERE id = ?")
                        .param(broken)
                        .query(Integer.class)
                        .single())
                .isGreaterThanOrEqualTo(2));
        assertThat(endings(broken)).isZero();
        inTransaction(set -> set.clear("step", broken));
    }

    @Test
    void aFailingDeadlineDoesNotBlockOthers() {
        String broken = "broken-" + UUID.randomUUID();
        inTransaction(set -> set.set("step", broken, clock.instant()));

        String healthy = step(Duration.ZERO);

        await().untilAsserted(() -> assertThat(endings(healthy)).isEqualTo(1));
        inTransaction(set -> set.clear("step", broken));
    }

    /// The connection simulates an instance that has claimed the deadline, and aborting it simulates a crash.
    @Test
    void takesOverADeadlineFromACrashedInstance() throws SQLException {
        String begun = step(Duration.ofMinutes(5));
        String marker = step(Duration.ofMinutes(5));
        try (Connection dying = DriverManager.getConnection(
                environment.getRequiredProperty("YIKE_DB_URL"),
                environment.getRequiredProperty("YIKE_DB_USER"),
                environment.getRequiredProperty("YIKE_DB_PASSWORD"))) {
            dying.setAutoCommit(false);
            try (PreparedStatement claim = dying.prepareStatement("SELECT pg_advisory_xact_lock(?)")) {
                claim.setLong(1, token(begun).getLeastSignificantBits());
                claim.execute();
            }
            clock.advance(Duration.ofMinutes(6));
            await().untilAsserted(() -> assertThat(endings(marker)).isEqualTo(1));
            assertThat(endings(begun)).isZero();

            dying.abort(Runnable::run);
        }

        await().untilAsserted(() -> assertThat(endings(begun)).isEqualTo(1));
    }

    @Test
    void handlesEachDeadlineOnceWithSeveralInstances() {
        List<String> many =
                Stream.generate(() -> step(Duration.ofMinutes(5))).limit(200).toList();
        DeadlineSweep other = new DeadlineSweep(runner(), List::of, clock, Duration.ofMillis(100), activity);
        other.start();
        try {
            clock.advance(Duration.ofMinutes(6));

            await().untilAsserted(() ->
                    assertThat(many).allSatisfy(id -> assertThat(endings(id)).isEqualTo(1)));
        } finally {
            other.stop();
        }
        assertThat(many).allSatisfy(id -> assertThat(endings(id)).isEqualTo(1));
    }

    @Test
    void continuesTheTraceOfTheStepThatSetIt() {
        Observation observation = Observation.start("first", observations);
        String trace;
        String id;
        try (var _ = observation.openScope()) {
            trace = Objects.requireNonNull(tracer.currentSpan()).context().traceId();
            id = step(Duration.ofMinutes(5));
        } finally {
            observation.stop();
        }

        clock.advance(Duration.ofMinutes(6));

        await().untilAsserted(() -> assertThat(jdbc.sql("SELECT trace FROM ended_step WHERE id = ?")
                        .param(id)
                        .query((row, number) -> String.valueOf(row.getString("trace")))
                        .optional())
                .contains(trace));
    }

    @Test
    void registersTheLatenessMetricBeforeAnyDeadlineIsDue() {
        var meters = new SimpleMeterRegistry();

        runner(meters).registerMeters();

        assertThat(meters.get("yike.deadline.lateness")
                        .tag("kind", handler.kind())
                        .timer()
                        .count())
                .isZero();
    }

    @Test
    void runsRecurringWorkOnOneInstanceAgainAndAgain() {
        AtomicInteger runs = new AtomicInteger();
        Recurring hourly =
                Deadlines.every(Duration.ofHours(1), "hourly-" + UUID.randomUUID(), _ -> runs.incrementAndGet());
        List<DeadlineSweep> instances = Stream.generate(() ->
                        new DeadlineSweep(runner(), () -> List.of(hourly), clock, Duration.ofMillis(100), activity))
                .limit(2)
                .toList();
        instances.forEach(DeadlineSweep::start);
        try {
            await().untilAsserted(() -> assertThat(runs).hasValue(1));

            await().until(() -> jdbc.sql("select unfinished_runs = 0 from deadline where kind = ?")
                    .param(hourly.kind())
                    .query(Boolean.class)
                    .single());

            clock.advance(Duration.ofMinutes(61));

            await().untilAsserted(() -> assertThat(runs).hasValue(2));
        } finally {
            instances.forEach(DeadlineSweep::stop);
        }
        assertThat(runs).hasValue(2);
    }

    @Test
    void triesRecurringWorkAgainSoonAfterItFailed() {
        AtomicInteger runs = new AtomicInteger();
        Recurring daily = Deadlines.every(Duration.ofDays(1), "daily-" + UUID.randomUUID(), _ -> {
            if (runs.incrementAndGet() == 1) {
                throw new IllegalStateException("the first run fails");
            }
        });
        DeadlineSweep instance =
                new DeadlineSweep(runner(), () -> List.of(daily), clock, Duration.ofMillis(100), activity);
        instance.start();
        try {
            await().untilAsserted(() -> assertThat(runs).hasValue(1));

            await().untilAsserted(() -> {
                clock.advance(Duration.ofMinutes(1));
                assertThat(runs).hasValue(2);
            });
        } finally {
            instance.stop();
        }
    }

    /// Ends a run as the end of the process would: nothing after it runs.
    private static final class Crash extends Error {}

    @Test
    void aRecurringJobThatEndsTheProcessWaitsLongerEachTimeUntilARunEnds() {
        var unfinished = new UnfinishedRuns(jdbc, clock);
        String kind = "crashing-" + UUID.randomUUID();
        AtomicInteger crashes = new AtomicInteger(5);
        Recurring job = Deadlines.every(Duration.ofSeconds(2), kind, _ -> {
            if (crashes.getAndDecrement() > 0) {
                throw new Crash();
            }
        });
        DeadlineRunner runner =
                new DeadlineRunner(jdbc, transactions, Map::of, clock, new SimpleMeterRegistry(), traces);
        List<Long> pauses = new ArrayList<>();

        for (int start = 0; start < 5; start++) {
            runner.scheduleRecurring(List.of(job));
            DeadlineRunner.Next next = runner.next(List.of(job), 1).getFirst();
            assertThatThrownBy(() -> runner.run(next, job, job::every)).isInstanceOf(Crash.class);
            runner.scheduleRecurring(List.of(job));
            Duration pause = Duration.between(
                    clock.instant(), runner.next(List.of(job), 1).getFirst().at());
            pauses.add(Math.round(pause.toSeconds() / 60.0));
            clock.advance(Duration.ofSeconds(20));
        }

        assertThat(pauses).containsExactly(0L, 4L, 16L, 60L, 60L);
        assertThat(unfinished.list())
                .filteredOn(listed -> listed.kind().equals(kind))
                .singleElement()
                .matches(listed -> listed.interruptions() == 5 && listed.isWaiting());
        unfinished.retryNow(kind);
        DeadlineRunner.Next retry = runner.next(List.of(job), 1).getFirst();
        assertThat(retry.at()).isBeforeOrEqualTo(clock.instant());
        runner.run(retry, job, job::every);
        assertThat(unfinished.list()).noneMatch(listed -> listed.kind().equals(kind));
    }

    @Test
    void aLongDeadlineThatEndsTheProcessIsRetriedAtOnceAndThenAfterAPause() {
        UUID token = UUID.randomUUID();
        String kind = "crashing-" + token;
        jdbc.sql("INSERT INTO deadline (kind, id, token, due) VALUES (?, 'x', ?, '2000-01-01')")
                .params(kind, token)
                .update();
        AtomicInteger runs = new AtomicInteger();
        DeadlineHandler crashing = new DeadlineHandler() {
            @Override
            public String kind() {
                return kind;
            }

            @Override
            public void on(String id, Instant now) {
                int run = runs.incrementAndGet();
                await().until(() -> jdbc.sql("SELECT unfinished_runs = ? FROM deadline WHERE token = ?")
                        .params(run, token)
                        .query(Boolean.class)
                        .single());
                throw new Crash();
            }
        };
        var runner = new DeadlineRunner(
                jdbc, transactions, () -> Map.of(kind, crashing), clock, new SimpleMeterRegistry(), traces);

        assertThatThrownBy(() -> runner.run(token)).isInstanceOf(Crash.class);
        assertThat(runner.next(List.of(), 1).getFirst().at()).isBeforeOrEqualTo(clock.instant());
        assertThatThrownBy(() -> runner.run(token)).isInstanceOf(Crash.class);

        assertThat(runner.next(List.of(), 1).getFirst().at())
                .isAfter(clock.instant().plusSeconds(30));
        jdbc.sql("DELETE FROM deadline WHERE token = ?").param(token).update();
    }

    @Test
    void postponesAJobWhileIdleAndRunsItAgainAfterAChange() {
        var alone = new Activity(true, jdbc, clock);
        AtomicInteger runs = new AtomicInteger();
        String kind = "follower-" + UUID.randomUUID();
        Recurring job = Deadlines.every(Duration.ofMillis(20), kind, _ -> runs.incrementAndGet())
                .onlyAfterChanges();
        DeadlineSweep instance = new DeadlineSweep(runner(), () -> List.of(job), clock, Duration.ofMillis(50), alone);
        instance.start();
        try {
            await().until(() -> jdbc.sql("SELECT due FROM deadline WHERE kind = ?")
                    .param(kind)
                    .query(Row.to(row -> row.instant("due")))
                    .optional()
                    .filter(clock.instant().plusSeconds(30)::isBefore)
                    .isPresent());
            assertThat(runs).hasValue(1);

            alone.recordChange();

            await().atMost(Duration.ofSeconds(20))
                    .untilAsserted(() -> assertThat(runs).hasValue(2));
        } finally {
            instance.stop();
        }
    }

    @Test
    void countsACommitButNoRollbackAsAChange() {
        var alone = new Activity(true, jdbc, clock);
        var manager = new JdbcTransactionManager(dataSource);
        manager.addListener(alone);
        var own = new TransactionTemplate(manager);
        IdleCheck check = alone.untilChange();
        check.beginPoll();
        check.endPoll();

        own.executeWithoutResult(TransactionStatus::setRollbackOnly);
        assertThat(check.isChanged()).isFalse();
        own.executeWithoutResult(_ -> {});

        assertThat(check.isChanged()).isTrue();
        assertThat(transactionManager.getTransactionExecutionListeners()).contains(activity);
    }

    @Test
    void refusesAKindWithoutAHandler() {
        assertThatThrownBy(() -> inTransaction(set -> set.set("unheard-of", "x", clock.instant())))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void refusesToWorkOutsideATransaction() {
        Instant due = clock.instant();

        assertThatThrownBy(() -> deadlines.set("step", "x", due)).isInstanceOf(IllegalStateException.class);
    }

    private String step(Duration in) {
        String id = UUID.randomUUID().toString();
        inTransaction(set -> set.set("step", id, clock.instant().plus(in)));
        return id;
    }

    private void inTransaction(Consumer<Deadlines> work) {
        transactions.executeWithoutResult(transaction -> work.accept(deadlines));
    }

    private DeadlineRunner runner() {
        return runner(new SimpleMeterRegistry());
    }

    private DeadlineRunner runner(MeterRegistry meters) {
        return new DeadlineRunner(jdbc, transactions, () -> Map.of(handler.kind(), handler), clock, meters, traces);
    }

    private UUID token(String id) {
        return jdbc.sql("SELECT token FROM deadline WHERE id = ?")
                .param(id)
                .query(UUID.class)
                .single();
    }

    private long endings(String id) {
        return jdbc.sql("SELECT count(*) FROM ended_step WHERE id = ?")
                .param(id)
                .query(Long.class)
                .single();
    }
}
