package io.yike.kit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.yike.kit.SampleTest;
import io.yike.kit.deadline.Deadlines;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

@SampleTest
class DeferredWritesTest {

    private static final DeferredWrite<String> THINGS = DeferredWrite.<String>of("new_thing")
            .column("id", "text", id -> id)
            .writtenBy("added_thing AS (INSERT INTO thing (id) SELECT id FROM new_thing)");

    private static final DeferredWrite<String> READABLE_THINGS = DeferredWrite.<String>of("new_readable_thing")
            .column("id", "text", id -> id)
            .flushedBeforeUseOf("thing")
            .writtenBy("added_readable_thing AS (INSERT INTO thing (id) SELECT id FROM new_readable_thing)");

    private static final LockedRows<String, String> LOCKED = new LockedRows<>(String.class, "thing");

    private final String prefix = UUID.randomUUID().toString();

    @Autowired
    private DeferredWrites writes;

    @Autowired
    private Deadlines deadlines;

    @Autowired
    private TransactionTemplate transactions;

    @Autowired
    private JdbcClient jdbc;

    @Test
    void writesAtTheCommitAndKeepsTextAsItIs() {
        transactions.executeWithoutResult(_ -> {
            add("a");
            add("{\"b\\\", NULL, :c} 一刻");
            assertThat(written()).isEmpty();
        });

        assertThat(written()).containsExactlyInAnyOrder("a", "{\"b\\\", NULL, :c} 一刻");
    }

    @Test
    void rollsTheWholeTransactionBackIfTheWriteFails() {
        assertThatThrownBy(() -> transactions.executeWithoutResult(_ -> {
                    jdbc.sql("INSERT INTO thing (id) VALUES (?)")
                            .param(prefix + "a")
                            .update();
                    add("a");
                }))
                .isInstanceOf(DataAccessException.class);

        assertThat(written()).isEmpty();
    }

    @Test
    void dropsWhatWasAddedAfterASavepointAndRewritesWhatItsRollbackUndid() {
        transactions.executeWithoutResult(transaction -> {
            Object beforeAll = transaction.createSavepoint();
            add("dropped");
            transaction.rollbackToSavepoint(beforeAll);
            add("kept");
            Object savepoint = transaction.createSavepoint();
            add("also dropped");
            writes.flush();
            assertThat(written()).hasSize(2);
            transaction.rollbackToSavepoint(savepoint);
        });

        assertThat(written()).containsExactly("kept");
    }

    @Test
    void flushesOnlyTheKindsWhoseTableAStatementNamesAndAgainAfterARollback() {
        transactions.executeWithoutResult(transaction -> {
            add("at the commit");
            writes.add(READABLE_THINGS, prefix + "first");
            assertThat(written()).containsExactly("first");
            writes.add(READABLE_THINGS, prefix + "second");
            Object savepoint = transaction.createSavepoint();
            assertThat(written()).containsExactlyInAnyOrder("first", "second");
            transaction.rollbackToSavepoint(savepoint);
            assertThat(written()).containsExactlyInAnyOrder("first", "second");
        });

        assertThat(written()).containsExactlyInAnyOrder("at the commit", "first", "second");
    }

    @Test
    void cachesALockedRowUntilItsTableIsChangedOrTheLockMayHaveEnded() {
        LOCKED.put("a", "outside a transaction");
        transactions.executeWithoutResult(transaction -> {
            assertThat(LOCKED.find("a")).isEmpty();

            LOCKED.put("a", "locked");
            assertThat(written()).isEmpty();
            assertThat(LOCKED.find("a")).contains("locked");

            for (String change : List.of(
                    "UPDATE thing SET id = id WHERE false",
                    "WITH gone AS (delete\nfrom thing WHERE false) DELETE FROM deadline WHERE false",
                    "INSERT INTO thing (id) SELECT '' WHERE false ON CONFLICT (id) DO UPDATE SET id = ''")) {
                LOCKED.put("a", "locked");
                jdbc.sql(change).update();
                assertThat(LOCKED.find("a")).as(change).isEmpty();
            }

            Object savepoint = transaction.createSavepoint();
            LOCKED.put("a", "locked");
            transaction.rollbackToSavepoint(savepoint);
            assertThat(LOCKED.find("a")).isEmpty();
            LOCKED.put("a", "locked");
        });

        assertThat(LOCKED.find("a")).isEmpty();
    }

    @Test
    void keepsTheRowsOfAnInnerTransactionApart(@Autowired PlatformTransactionManager manager) {
        var inner = new TransactionTemplate(manager);
        inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);

        transactions.executeWithoutResult(outer -> {
            add("outer");
            inner.executeWithoutResult(_ -> add("inner"));
            outer.setRollbackOnly();
        });

        assertThat(written()).containsExactly("inner");
    }

    @Test
    void writesWhatASynchronizationAddsBeforeTheCommitAndRefusesItAfterwards() {
        transactions.executeWithoutResult(_ ->
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void beforeCommit(boolean readOnly) {
                        add("in time");
                    }

                    @Override
                    public void afterCommit() {
                        assertThatThrownBy(() -> add("late")).hasMessageContaining("too late");
                    }
                }));

        assertThat(written()).containsExactly("in time");
    }

    @Test
    void appliesTheLastChangeOfEachDeadlineToTheMicrosecond() {
        Instant due = Instant.parse("9999-12-31T23:59:59.123456Z");
        transactions.executeWithoutResult(_ -> {
            deadlines.set("step", prefix + "cleared", due);
            deadlines.set("step", prefix + "moved", Instant.EPOCH);
            deadlines.clear("step", prefix + "moved");
            deadlines.set("step", prefix + "moved", due);
            deadlines.clear("step", prefix + "cleared");
        });

        assertThat(jdbc.sql("DELETE FROM deadline WHERE starts_with(id, ?) RETURNING id, due")
                        .param(prefix)
                        .query(Row.to(row -> row.text("id") + " " + row.instant("due")))
                        .list())
                .containsExactly(prefix + "moved " + due);
    }

    private void add(String name) {
        writes.add(THINGS, prefix + name);
    }

    private List<String> written() {
        return jdbc.sql("SELECT id FROM thing WHERE starts_with(id, ?)")
                .param(prefix)
                .query(Row.to(row -> row.text("id").substring(prefix.length())))
                .list();
    }
}
