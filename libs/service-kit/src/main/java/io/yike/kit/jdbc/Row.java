package io.yike.kit.jdbc;

import io.yike.kit.name.BilingualName;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A result row. Use `text`, `uuid`, … for non-null columns and `find…` for nullable ones.
///
/// ```java
/// jdbc.sql("SELECT id, name FROM store")
///         .query(Row.to(row -> new Store(row.uuid("id"), row.text("name"))))
///         .list();
/// ```
public final class Row {

    /// Maps a row to a value.
    @FunctionalInterface
    public interface Mapping<T extends @Nullable Object> {

        T map(Row row) throws SQLException;
    }

    private final ResultSet columns;

    private Row(ResultSet columns) {
        this.columns = columns;
    }

    public static <T extends @Nullable Object> RowMapper<T> to(Mapping<T> mapping) {
        return (columns, number) -> mapping.map(new Row(columns));
    }

    /// Converts an instant to a statement parameter.
    public static OffsetDateTime utc(Instant instant) {
        return instant.atOffset(ZoneOffset.UTC);
    }

    public String text(String column) throws SQLException {
        return requireValue(column, columns.getString(column));
    }

    public Optional<String> findText(String column) throws SQLException {
        return Optional.ofNullable(columns.getString(column));
    }

    /// Reads the columns `name` and `second_name`.
    public BilingualName names() throws SQLException {
        return new BilingualName(text("name"), columns.getString("second_name"));
    }

    /// Reads a column of type `text[]`.
    public List<String> texts(String column) throws SQLException {
        return List.of((String[]) array(column));
    }

    /// Reads a column of type `uuid[]`.
    public List<UUID> uuids(String column) throws SQLException {
        return List.of((UUID[]) array(column));
    }

    /// Reads a column of type `integer[]`.
    public List<Integer> integers(String column) throws SQLException {
        return List.of((Integer[]) array(column));
    }

    /// Reads a column of type `bigint[]`.
    public List<Long> numbers(String column) throws SQLException {
        return List.of((Long[]) array(column));
    }

    /// Reads the child rows that `json_agg` has collected, as objects with a field for each column.
    public Stream<JsonNode> children(String column) throws SQLException {
        return JsonMapper.shared().readTree(findText(column).orElse("[]")).valueStream();
    }

    public UUID uuid(String column) throws SQLException {
        return requireValue(column, columns.getObject(column, UUID.class));
    }

    public Optional<UUID> findUuid(String column) throws SQLException {
        return Optional.ofNullable(columns.getObject(column, UUID.class));
    }

    public Instant instant(String column) throws SQLException {
        return requireValue(column, columns.getObject(column, OffsetDateTime.class))
                .toInstant();
    }

    public Optional<Instant> findInstant(String column) throws SQLException {
        return Optional.ofNullable(columns.getObject(column, OffsetDateTime.class))
                .map(OffsetDateTime::toInstant);
    }

    public int integer(String column) throws SQLException {
        return requireValue(column, columns.getObject(column, Integer.class));
    }

    public Optional<Integer> findInteger(String column) throws SQLException {
        return Optional.ofNullable(columns.getObject(column, Integer.class));
    }

    public long number(String column) throws SQLException {
        return requireValue(column, columns.getObject(column, Long.class));
    }

    public Optional<Long> findNumber(String column) throws SQLException {
        return Optional.ofNullable(columns.getObject(column, Long.class));
    }

    public double real(String column) throws SQLException {
        return requireValue(column, columns.getObject(column, Double.class));
    }

    public Optional<Double> findReal(String column) throws SQLException {
        return Optional.ofNullable(columns.getObject(column, Double.class));
    }

    public boolean flag(String column) throws SQLException {
        return requireValue(column, columns.getObject(column, Boolean.class));
    }

    public byte[] bytes(String column) throws SQLException {
        return requireValue(column, columns.getBytes(column));
    }

    private Object array(String column) throws SQLException {
        return requireValue(column, columns.getArray(column)).getArray();
    }

    private static <T> T requireValue(String column, @Nullable T value) throws SQLException {
        if (value == null) {
            throw new SQLException("The column " + column + " is null");
        }
        return value;
    }
}
