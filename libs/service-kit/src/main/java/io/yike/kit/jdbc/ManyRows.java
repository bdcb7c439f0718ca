package io.yike.kit.jdbc;

import java.util.Collection;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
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

    /// Like [#expect(JdbcClient)], if a statement writes so many rows that it matters.
    public static void expect(JdbcClient jdbc, int rows) {
        if (rows >= MIN_ROWS_FOR_NEW_PLAN) {
            expect(jdbc);
        }
    }

    /// Returns one value of each row as text, for an array parameter that the statement casts and passes to `unnest`.
    public static <T> @Nullable String[] column(Collection<T> rows, Function<T, @Nullable Object> value) {
        return rows.stream()
                .map(row -> Objects.toString(value.apply(row), null))
                .toArray(String[]::new);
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
