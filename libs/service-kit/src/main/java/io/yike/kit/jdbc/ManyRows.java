package io.yike.kit.jdbc;

import java.util.function.Supplier;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Disables cached query plans for transactions that access thousands of rows at once.
///
/// PostgreSQL caches the plan of a prepared statement. A plan made while a table was small compares every
/// row of the grown table with every requested row, which takes minutes for a hundred thousand rows.
public final class ManyRows {

    private static final int MIN_ROWS_FOR_NEW_PLAN = 100;

    private ManyRows() {}

    /// Forces a new plan for each later statement of the current transaction, including the checks on
    /// written rows.
    public static void expect(JdbcClient jdbc) {
        jdbc.sql("SET LOCAL plan_cache_mode = force_custom_plan").update();
    }

    /// Runs a query, with a new plan if it requests many rows. That needs a transaction, because PostgreSQL ignores
    /// `SET LOCAL` outside one and logs a warning.
    public static <T> T read(JdbcClient jdbc, int rows, Supplier<T> query) {
        if (rows < MIN_ROWS_FOR_NEW_PLAN || !TransactionSynchronizationManager.isActualTransactionActive()) {
            return query.get();
        }
        expect(jdbc);
        T found = query.get();
        jdbc.sql("SET LOCAL plan_cache_mode TO DEFAULT").update();
        return found;
    }
}
