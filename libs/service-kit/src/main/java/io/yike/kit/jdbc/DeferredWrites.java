package io.yike.kit.jdbc;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Collects rows that a transaction writes, such as events and deadlines, and writes them all with one statement
/// just before the commit. If that statement fails, the transaction rolls back.
public final class DeferredWrites {

    private static final class Entry {

        private final DeferredWrite<?> kind;
        private final Object row;

        /// The number of the statement that wrote the row; 0 while it is pending.
        private int writtenBy;

        Entry(DeferredWrite<?> kind, Object row) {
            this.kind = kind;
            this.row = row;
        }
    }

    /// How many entries there were at a savepoint, and how many statements had written some.
    private record Mark(int entries, int statements) {}

    /// The rows of one transaction. As a synchronization, it is suspended and resumed with the transaction.
    private static final class Pending implements TransactionSynchronization {

        private final JdbcClient jdbc;
        private final List<Entry> entries = new ArrayList<>();
        private final IdentityHashMap<Object, Mark> savepoints = new IdentityHashMap<>();

        /// The kinds that may have pending rows. They are sorted, so that the same kinds give the same prepared
        /// statement and lock their tables in the same order.
        private final Set<DeferredWrite<?>> kinds = new TreeSet<>(Comparator.comparing(DeferredWrite::name));

        private int statements;
        private boolean isCommitting;

        Pending(JdbcClient jdbc) {
            this.jdbc = jdbc;
        }

        @Override
        public void savepoint(Object savepoint) {
            savepoints.put(savepoint, new Mark(entries.size(), statements));
        }

        @Override
        public void savepointRollback(Object savepoint) {
            // A savepoint without a mark was set before the first entry, so all entries are dropped.
            Mark mark = savepoints.getOrDefault(savepoint, new Mark(0, 0));
            entries.subList(mark.entries, entries.size()).clear();
            kinds.clear();
            for (Entry entry : entries) {
                if (entry.writtenBy == 0 || entry.writtenBy > mark.statements) {
                    entry.writtenBy = 0;
                    kinds.add(entry.kind);
                }
            }
        }

        /// Writes the pending rows of the selected kinds with one statement.
        void write(Predicate<DeferredWrite<?>> selected) {
            List<DeferredWrite<?>> due = kinds.stream().filter(selected).toList();
            if (due.isEmpty()) {
                return;
            }
            List<Entry> rows = entries.stream()
                    .filter(entry -> entry.writtenBy == 0 && due.contains(entry.kind))
                    .toList();
            Map<String, Object> parameters = new HashMap<>();
            due.forEach(kind -> bind(kind, rows, parameters));
            String sql = "WITH " + due.stream().map(DeferredWrite::sql).collect(Collectors.joining(",\n")) + "\nSELECT "
                    + due.stream().map(DeferredWrite::result).collect(Collectors.joining(", "));
            jdbc.sql(sql).params(parameters).query((RowCallbackHandler) row -> {
                for (int i = 0; i < due.size(); i++) {
                    Optional.ofNullable(row.getString(i + 1)).ifPresent(due.get(i)::accept);
                }
            });
            statements++;
            rows.forEach(entry -> entry.writtenBy = statements);
            due.forEach(kinds::remove);
        }
    }

    private final JdbcClient jdbc;

    /// @param jdbc a client that does not flush
    public DeferredWrites(JdbcClient jdbc, ConfigurableTransactionManager transactions) {
        this.jdbc = jdbc;
        // Write from a transaction listener, because it runs after all synchronizations, whose `beforeCommit`
        // may still add rows.
        transactions.addListener(new TransactionExecutionListener() {
            @Override
            public void beforeCommit(TransactionExecution transaction) {
                if (transaction.isNewTransaction() && TransactionSynchronizationManager.isSynchronizationActive()) {
                    Pending pending = pending();
                    pending.isCommitting = true;
                    pending.write(_ -> true);
                }
            }
        });
    }

    /// Adds a row to the current transaction. Queries do not see it before [#flush()], unless its kind is
    /// [DeferredWrite.Builder#flushedBeforeUseOf] their table.
    ///
    /// @throws IllegalStateException if no transaction is active, or it has already committed
    public <R> void add(DeferredWrite<R> kind, R row) {
        if (!TransactionSynchronizationManager.isActualTransactionActive()) {
            throw new IllegalStateException("Writing " + kind.name() + " requires an active transaction");
        }
        Pending pending = pending();
        if (pending.isCommitting) {
            throw new IllegalStateException("The transaction has committed; it is too late to write " + kind.name());
        }
        pending.entries.add(new Entry(kind, row));
        pending.kinds.add(kind);
    }

    /// Writes the current transaction's rows now, for a query that must see them.
    public void flush() {
        pending().write(_ -> true);
    }

    /// Starts a statement without a flush. It must neither read nor change a row that has a pending write.
    public JdbcClient.StatementSpec sqlWithoutFlush(String sql) {
        return jdbc.sql(sql);
    }

    /// Writes the current transaction's rows of the tables that the statement names. The other kinds wait for the
    /// commit, so that their locks are still taken last.
    static void flushBefore(String statement) {
        Synchronizations.find(Pending.class).ifPresent(pending -> pending.write(kind -> kind.precedes(statement)));
    }

    private Pending pending() {
        return Synchronizations.current(Pending.class, () -> new Pending(jdbc));
    }

    @SuppressWarnings("unchecked") // `add` pairs each kind with a row of its type.
    private static <R> void bind(DeferredWrite<R> kind, List<Entry> entries, Map<String, Object> parameters) {
        kind.bind(
                entries.stream()
                        .filter(entry -> entry.kind.equals(kind))
                        .map(entry -> (R) entry.row)
                        .toList(),
                parameters);
    }
}
