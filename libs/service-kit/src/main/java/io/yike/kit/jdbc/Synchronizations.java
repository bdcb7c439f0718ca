package io.yike.kit.jdbc;

import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Keeps state for the duration of a transaction, as one of its synchronizations.
public final class Synchronizations {

    private Synchronizations() {}

    /// Returns the current transaction's synchronization of this type, and registers one if there is none.
    public static <S extends TransactionSynchronization> S current(Class<S> type, Supplier<S> create) {
        return find(type).orElseGet(() -> {
            S created = create.get();
            TransactionSynchronizationManager.registerSynchronization(created);
            return created;
        });
    }

    /// Returns the current transaction's synchronization of this type; empty outside a transaction.
    static <S extends TransactionSynchronization> Optional<S> find(Class<S> type) {
        if (TransactionSynchronizationManager.isSynchronizationActive()) {
            for (TransactionSynchronization registered : TransactionSynchronizationManager.getSynchronizations()) {
                if (type.isInstance(registered)) {
                    return Optional.of(type.cast(registered));
                }
            }
        }
        return Optional.empty();
    }
}
