package io.yike.order.adapter;

import java.util.Objects;
import java.util.function.Supplier;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/// Reads an order and its payment from one snapshot, because they are in two tables.
@Component
class Snapshots {

    private static final int MAX_READ_RETRIES = 5;

    private final TransactionTemplate snapshot;

    Snapshots(PlatformTransactionManager transactions) {
        snapshot = new TransactionTemplate(transactions);
        snapshot.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
    }

    /// A read by an operator or agent is audit-logged in the same transaction. That write fails if the order changes
    /// concurrently, and the read is then retried.
    <T> T read(Supplier<T> reading) {
        for (int left = MAX_READ_RETRIES; ; left--) {
            try {
                return Objects.requireNonNull(snapshot.execute(_ -> reading.get()));
            } catch (ConcurrencyFailureException conflict) {
                if (left == 0) {
                    throw conflict;
                }
            }
        }
    }
}
