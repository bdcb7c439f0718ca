package io.yike.kit.jdbc;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// One kind of row that [DeferredWrites] writes at the commit, with the SQL that writes it. Create it once.
///
/// ```java
/// DeferredWrite<Note> NOTES = DeferredWrite.<Note>of("new_note")
///         .column("id", "uuid", Note::id)
///         .time("at", Note::at)
///         .writtenBy("noted AS (INSERT INTO note (id, at) SELECT id, at FROM new_note)");
/// ```
///
/// @param <R> the type of a row
public final class DeferredWrite<R> {

    /// One column of the rows.
    /// @param read the SQL expression that turns an element of the parameter array into the column's value
    private record Column<R>(String name, String type, String read, Function<R, @Nullable Object> value) {}

    private final String name;
    private final List<Column<R>> columns;
    private final String sql;
    private final String result;
    private final Consumer<String> onResult;
    private final @Nullable Pattern table;

    private DeferredWrite(Builder<R> builder, String queries) {
        this.name = builder.name;
        this.columns = List.copyOf(builder.columns);
        this.result = builder.result;
        this.onResult = builder.onResult;
        this.table = builder.table;
        // Each array is a subquery, which hides its length from the planner. PostgreSQL would otherwise plan the
        // statement again for every call.
        this.sql = "%s AS (SELECT %s, number FROM unnest(%s) WITH ORDINALITY AS given (%s, number)),\n%s"
                .formatted(
                        name,
                        joined(column -> column.read + " AS " + column.name),
                        joined(column -> "(SELECT CAST(:%s AS %s[]))".formatted(parameter(column), column.type)),
                        joined(Column::name),
                        queries.strip());
    }

    /// Starts to describe a kind of row.
    ///
    /// @param name the name under which the SQL reads the rows; their order is in the column `number`
    public static <R> Builder<R> of(String name) {
        return new Builder<>(name);
    }

    String name() {
        return name;
    }

    String sql() {
        return sql;
    }

    String result() {
        return result;
    }

    /// Whether pending rows of this kind must be written before the statement.
    boolean precedes(String statement) {
        return table != null && table.matcher(statement).find();
    }

    void accept(String value) {
        onResult.accept(value);
    }

    void bind(List<R> rows, Map<String, Object> parameters) {
        for (Column<R> column : columns) {
            @Nullable String[] values = new String[rows.size()];
            for (int i = 0; i < values.length; i++) {
                Object value = column.value.apply(rows.get(i));
                values[i] = value == null ? null : value.toString();
            }
            parameters.put(parameter(column), values);
        }
    }

    private String parameter(Column<R> column) {
        return name + "_" + column.name;
    }

    private String joined(Function<Column<R>, String> part) {
        return columns.stream().map(part).collect(Collectors.joining(", "));
    }

    /// Collects the columns.
    public static final class Builder<R> {

        private final String name;
        private final List<Column<R>> columns = new ArrayList<>();
        private String result = "NULL";
        private Consumer<String> onResult = _ -> {};
        private @Nullable Pattern table;

        private Builder(String name) {
            this.name = name;
        }

        /// Adds a column whose value PostgreSQL reads from its `toString()`.
        public Builder<R> column(String column, String sqlType, Function<R, @Nullable Object> value) {
            columns.add(new Column<>(column, sqlType, column, value));
            return this;
        }

        /// Adds a `timestamptz` column.
        public Builder<R> time(String column, Function<R, @Nullable Instant> value) {
            columns.add(new Column<>(
                    column,
                    "bigint",
                    "to_timestamp(%1$s / 1000000) + (%1$s %% 1000000) * interval '1 microsecond'".formatted(column),
                    row -> micros(value.apply(row))));
            return this;
        }

        /// Passes the value of a text expression to the consumer after the write, unless it is null.
        public Builder<R> returning(String expression, Consumer<String> consumer) {
            this.result = expression;
            this.onResult = consumer;
            return this;
        }

        /// Writes pending rows of this kind before any statement that names the table, so that the transaction reads
        /// its own writes. That does not cover a view or function that reads the table.
        public Builder<R> flushedBeforeUseOf(String tableName) {
            this.table = Pattern.compile("\\b" + tableName + "\\b", Pattern.CASE_INSENSITIVE);
            return this;
        }

        /// Completes the description with the SQL that writes the rows.
        ///
        /// @param queries one or more `name AS (…)`, separated by commas. They share one statement with
        ///     other kinds of rows, so their names must be unique, and no two kinds may write the same
        ///     table.
        public DeferredWrite<R> writtenBy(String queries) {
            return new DeferredWrite<>(this, queries);
        }

        /// Converts a time to epoch microseconds, rounded as the JDBC driver does.
        private static @Nullable Long micros(@Nullable Instant time) {
            return time == null
                    ? null
                    : Math.multiplyExact(time.getEpochSecond(), 1_000_000L) + (time.getNano() + 500) / 1000;
        }
    }
}
