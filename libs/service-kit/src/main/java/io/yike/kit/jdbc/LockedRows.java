package io.yike.kit.jdbc;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Caches the aggregates that the current transaction has locked, so that it reads each only once. The lock keeps
/// other transactions from changing them. Create it once.
///
/// The repository puts an aggregate here when it locks it, and again when it saves it as a [DeferredWrite]. Any
/// other update or delete of the table empties the cache, and so does a rollback to a savepoint.
///
/// @param <K> the type of an aggregate's id
/// @param <V> the type of an aggregate, which must be immutable
public final class LockedRows<K, V> {

    /// The caches of one transaction.
    private static final class Caches implements TransactionSynchronization {

        private final IdentityHashMap<LockedRows<?, ?>, Map<Object, Object>> byOwner = new IdentityHashMap<>();

        @Override
        public void savepointRollback(Object savepoint) {
            byOwner.clear();
        }

        @Override
        public void beforeCompletion() {
            byOwner.clear();
        }
    }

    private final Class<V> type;
    private final Pattern change;

    public LockedRows(Class<V> type, String table) {
        this.type = type;
        this.change = Pattern.compile(
                "(?:update|delete\\s+from|merge\\s+into)\\s+" + table + "\\b|into\\s+" + table + "\\b.*do\\s+update",
                Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
    }

    public Optional<V> find(K id) {
        return Synchronizations.find(Caches.class)
                .map(caches -> caches.byOwner.get(this))
                .map(rows -> rows.get(id))
                .map(type::cast);
    }

    /// Caches an aggregate that the current transaction has locked, and returns it. Outside a transaction, the lock
    /// has already ended, so nothing is cached.
    public V put(K id, V locked) {
        if (TransactionSynchronizationManager.isActualTransactionActive()) {
            Synchronizations.current(Caches.class, Caches::new)
                    .byOwner
                    .computeIfAbsent(this, _ -> new HashMap<>())
                    .put(id, locked);
        }
        return locked;
    }

    /// Empties the current transaction's caches of the tables that the statement changes.
    static void evictBefore(String statement) {
        Synchronizations.find(Caches.class)
                .ifPresent(caches -> caches.byOwner
                        .keySet()
                        .removeIf(owner -> owner.change.matcher(statement).find()));
    }
}
